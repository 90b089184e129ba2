// Names the steps behind the faults that are in force, because they may explain a failure.
#pragma once

#include <map>
#include <string>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

class FaultsInForce {
  public:
    // `cluster` and the steps must outlive this object.
    explicit FaultsInForce(const kv::Cluster& cluster) : cluster_(cluster) {}

    // Remembers a step that injects faults. Call it while the step's event is the world's current
    // cause.
    void note(const Step& step);

    // Returns ", with 'isolate n1' (line 12, since 1.204s) in force", or "" if no fault is.
    std::string clause() const;

  private:
    struct Noted {
        const Step* step = nullptr;
        Time began;
        bool had_traffic = false;
    };

    const kv::Cluster& cluster_;
    std::map<sim::Seq, Noted> steps_;  // by their events
};

}  // namespace whitewater::scenarios
