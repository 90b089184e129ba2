// The end of a run with `liveness calm`: without a fault, nothing should need a timer or a retry.
#pragma once

#include <string>
#include <vector>

#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/run/steps/step_runner.hpp"

namespace whitewater::scenarios {

// The constructor releases the held messages. Then call check_rest() and check_service(), each
// after a further `pause`. No fault is repaired, and the servers that a fault has cut off are left
// out.
class CalmCheck {
  public:
    static constexpr Duration pause = seconds(1);

    // The arguments must outlive this object, after which the cluster must execute no event.
    CalmCheck(const Scenario& scenario, const StepRunner& steps, kv::Cluster& cluster);

    // Looks for unfinished work. Returns true if it has asked the leader for a write and a read.
    bool check_rest();
    void check_service();

    std::vector<Finding> findings;
    std::vector<Exemption> exemptions;

  private:
    bool has_quorum() const;
    void check_operations();
    void check_logs();
    std::vector<OperationId> latest_operation_of(NodeId asker) const;
    void fail(const char* id, const std::string& problem, NodeId server = nobody,
              std::vector<OperationId> operations = {});
    void excuse(const char* id, const char* reason);

    const Scenario& scenario_;
    const StepRunner& steps_;
    kv::Cluster& cluster_;
    ServiceProbe probe_;
    NodeId leader_;
};

}  // namespace whitewater::scenarios
