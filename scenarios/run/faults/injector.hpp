// Injects the faults that scenario steps describe.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/run/setup/selection.hpp"

namespace whitewater::scenarios {

// Returns the kind of fault that a step or chaos clause makes, or nullopt if it makes none.
std::optional<FaultKind> fault_kind(const FaultStep& step);
std::optional<FaultKind> fault_kind(const ChaosAction& action);
// Does the same for the first word of a step, which may be followed by the rest.
std::optional<FaultKind> fault_kind(std::string_view text);

// Injects and counts the faults of explicit steps. Each ChaosRun counts its own.
class Injector {
  public:
    // A fault that a step injected.
    struct Injected {
        FaultKind kind{};
        std::uint64_t ordinal = 0;  // from World::inject; 0: the kind is inert
        std::string step;           // the step's text
        Spot at;
        std::string reason;          // why it had no effect, if it turns out to have none
        bool is_precaution = false;  // "just in case": then it may have none
        FaultRow::IfIdle if_idle = FaultRow::IfIdle::vacuous;
        bool ends_its_kind = false;  // such as `resume`, which is no pause that took effect
    };

    // The arguments must outlive the injector.
    Injector(kv::Cluster& cluster, const Selection& selection)
        : cluster_(cluster), selection_(selection) {}

    // Disables faults of this kind, in order to test the vacuity check.
    void make_inert(FaultKind kind) { inert_.insert(kind); }
    bool is_inert(FaultKind kind) const { return inert_.contains(kind); }
    // Lets the fault that would begin with this event hit nothing, and with it the other faults of
    // its step. 0: none.
    void make_inert(sim::Seq fault_on) { inert_fault_ = fault_on; }
    // Takes the targets from a fault of chaos that is about to be injected, if it is that one.
    void disarm_if_inert(sim::Fault& fault);
    // Returns true if the step may find nothing to do: it is "just in case", or it is a repair such
    // as `restart n1`, whose crash may have been the inert fault.
    bool may_be_idle(const FaultStep& fault) const;
    const Selection& selection() const { return selection_; }

    // Injects the fault of a step. `nodes` are those of each of its selectors. Returns an error if
    // the fault makes no sense now, such as a restart of a running server. A fault that is "just in
    // case" does nothing instead.
    std::optional<Unmatched> perform(const FaultStep& fault, const std::vector<NodeSet>& nodes,
                                     const Step& step, Key key);

    // Records a `heal` or `release` that had nothing to end, as a sentence.
    void needless(std::string sentence) { needless_.push_back(std::move(sentence)); }
    const std::vector<std::string>& needless() const { return needless_; }

    std::uint64_t fired(FaultKind kind) const;
    // Returns the steps that never had an effect but should have.
    std::vector<Injected> never_fired() const;

  private:
    struct Planner;

    bool reaches_inert_fault();

    kv::Cluster& cluster_;
    const Selection& selection_;
    std::vector<Injected> injected_;
    std::vector<std::string> needless_;
    std::set<FaultKind> inert_;
    sim::Seq inert_fault_ = 0;
    bool has_reached_inert_fault_ = false;
};

// Returns the simulator's numbers for a kind of message. Vote requests and their replies have two,
// because pre-votes have their own. All others have one; for "any", it is sim::any_kind.
std::vector<std::uint8_t> numbers_of(MessageKind kind);

}  // namespace whitewater::scenarios
