// How often the faults of each kind had an effect, for `fired` conditions and the vacuity check.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns the kind of fault that a step or chaos clause makes, or nullopt if it makes none.
std::optional<FaultKind> fault_kind(const FaultStep& step);
std::optional<FaultKind> fault_kind(const ChaosAction& action);
// Does the same for the first word of a step, which may be followed by the rest.
std::optional<FaultKind> fault_kind(std::string_view text);

// Counts the faults of explicit steps. Each ChaosRun counts its own.
class FaultCounts {
  public:
    // `cluster` must outlive it.
    explicit FaultCounts(const kv::Cluster& cluster) : cluster_(cluster) {}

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
    void injected(Injected fault) { steps_.push_back(std::move(fault)); }
    // Records a step that did nothing because its kind of fault is inert.
    void withheld(FaultKind kind, const std::string& step, Spot at);
    // Records a `heal` or `release` that had nothing to end, as a sentence.
    void needless(std::string sentence) { needless_.push_back(std::move(sentence)); }
    const std::vector<std::string>& needless() const { return needless_; }
    std::uint64_t fired(FaultKind kind) const;

    struct Idle {
        std::string step;
        Spot at;
        std::string reason;
        FaultRow::IfIdle if_idle = FaultRow::IfIdle::vacuous;
    };
    // Returns the steps that never had an effect but should have.
    std::vector<Idle> never_fired() const;

  private:
    const kv::Cluster& cluster_;
    std::vector<Injected> steps_;
    std::vector<std::string> needless_;
};

}  // namespace whitewater::scenarios
