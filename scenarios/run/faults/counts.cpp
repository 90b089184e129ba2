// Counting the faults that had an effect.
#include "scenarios/run/faults/counts.hpp"

#include <set>
#include <utility>

#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

// The first word of a fault's step names its kind. `resume` counts as a part of `pause`.
struct KindOf {
    using Kind = std::optional<FaultKind>;

    Kind operator()(const Partition&) const { return FaultKind::partition; }
    Kind operator()(const ChaosPartition&) const { return FaultKind::partition; }
    Kind operator()(const Isolate&) const { return FaultKind::isolate; }
    Kind operator()(const Bridge&) const { return FaultKind::bridge; }
    template <class Other>
    Kind operator()(const Other& on) const {
        if constexpr (requires { on.fault; }) return fault_kind(row_of(on.fault).verb);
        return std::nullopt;
    }
};

}  // namespace

std::optional<FaultKind> fault_kind(const FaultStep& step) {
    return std::visit(KindOf{}, step.fault);
}

std::optional<FaultKind> fault_kind(const ChaosAction& action) {
    return std::visit(KindOf{}, action);
}

std::optional<FaultKind> fault_kind(std::string_view text) {
    const std::string_view word = text.substr(0, text.find(' '));
    if (word == "kill" || word == "stop") return FaultKind::crash;
    if (word == "resume") return FaultKind::pause;
    if (word == "backup" || word == "restore") return FaultKind::disk;
    return value_for<FaultKind>(word);
}

void FaultCounts::withheld(FaultKind kind, const std::string& step, Spot at) {
    steps_.push_back({kind, 0, step, at, "faults of this kind are switched off", false});
}

std::uint64_t FaultCounts::fired(FaultKind kind) const {
    std::uint64_t total = 0;
    for (const Injected& fault : steps_)
        if (fault.kind == kind && fault.ordinal != 0 && !fault.ends_its_kind)
            total += cluster_.world().fired(fault.ordinal);
    return total;
}

// A step may inject several faults, such as one for each kind of message or for each round of a
// `repeat` block. It fired if any of them did.
std::vector<FaultCounts::Idle> FaultCounts::never_fired() const {
    const auto step_of = [](const Injected& fault) {
        return std::pair(fault.at.line, std::string_view(fault.step));
    };
    std::set<std::pair<int, std::string_view>> done;
    for (const Injected& fault : steps_)
        if (fault.ordinal != 0 && cluster_.world().fired(fault.ordinal) > 0)
            done.insert(step_of(fault));
    std::vector<Idle> idle;
    // Say `pause n1` finds n1 down in one round, and meets no message in the next. It was injected
    // once, so the step is idle for the second reason.
    for (const bool is_mild : {true, false})
        for (const Injected& fault : steps_) {
            if (fault.is_precaution || (fault.if_idle != FaultRow::IfIdle::vacuous) != is_mild)
                continue;
            if (done.insert(step_of(fault)).second)
                idle.push_back({fault.step, fault.at, fault.reason, fault.if_idle});
        }
    return idle;
}

}  // namespace whitewater::scenarios
