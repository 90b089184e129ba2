// Injects the faults that scenario steps describe.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/faults/counts.hpp"
#include "scenarios/run/setup/selection.hpp"

namespace whitewater::scenarios {

class Injector {
  public:
    // The arguments must outlive the injector.
    Injector(kv::Cluster& cluster, const Selection& selection, FaultCounts& counts)
        : cluster_(cluster), selection_(selection), counts_(counts) {}

    // Disables faults of this kind, in order to test the vacuity check.
    void make_inert(FaultKind kind) { inert_.insert(kind); }
    bool is_inert(FaultKind kind) const { return inert_.contains(kind); }
    const Selection& selection() const { return selection_; }

    // Injects the fault of a step. `nodes` are those of each of its selectors. Returns an error if
    // the fault makes no sense now, such as a restart of a running server. A fault that is "just in
    // case" does nothing instead.
    std::optional<Unmatched> perform(const FaultStep& fault, const std::vector<NodeSet>& nodes,
                                     const Step& step, Key key);

  private:
    struct Planner;

    kv::Cluster& cluster_;
    const Selection& selection_;
    FaultCounts& counts_;
    std::set<FaultKind> inert_;
};

// Returns the simulator's numbers for a kind of message. Vote requests and their replies have two,
// because pre-votes have their own. All others have one; for "any", it is sim::any_kind.
std::vector<std::uint8_t> numbers_of(MessageKind kind);

}  // namespace whitewater::scenarios
