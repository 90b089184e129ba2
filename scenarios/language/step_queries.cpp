// Lists the selectors of each kind of fault, and the kinds of messages that faults select.
#include "scenarios/language/step_queries.hpp"

#include <type_traits>

namespace whitewater::scenarios {

namespace {

// `S` is Selector or const Selector.
template <class S>
struct Selectors {
    using All = std::vector<S*>;
    template <class Fault>
    using Of = std::conditional_t<std::is_const_v<S>, const Fault, Fault>;

    All operator()(Of<OnMachines>& on) const { return {&on.who}; }
    All operator()(Of<OnLinks>& on) const { return {&on.links.from, &on.links.to}; }
    All operator()(Of<Partition>& partition) const {
        All groups;
        for (S& group : partition.groups) groups.push_back(&group);
        return groups;
    }
    All operator()(Of<Isolate>& isolate) const {
        return isolate.from ? All{&isolate.who, &*isolate.from} : All{&isolate.who};
    }
    All operator()(Of<Bridge>& bridge) const { return {&bridge.who}; }
    All operator()(Of<Release>& release) const {
        return release.links ? All{&release.links->from, &release.links->to} : All{};
    }
    All operator()(Of<Heal>& heal) const { return heal.who ? All{&*heal.who} : All{}; }
};

}  // namespace

std::set<MessageKind> message_kinds_in(const Scenario& scenario, Precautions precautions) {
    std::set<MessageKind> kinds;
    const auto add = [&](const auto* on_links, bool is_precaution) {
        if (on_links != nullptr && (!is_precaution || precautions == Precautions::included))
            kinds.insert(on_links->message_kind);
    };
    for (const Step& step : scenario.steps) {
        if (const auto* fault = std::get_if<FaultStep>(&step.action))
            add(std::get_if<OnLinks>(&fault->fault), fault->is_precaution);
        if (const auto* chaos = std::get_if<Chaos>(&step.action))
            for (const ChaosClause& clause : chaos->clauses)
                add(std::get_if<ChaosOnLinks>(&clause.action), clause.is_precaution);
    }
    return kinds;
}

std::vector<const Selector*> selectors_of(const FaultStep& step) {
    return std::visit(Selectors<const Selector>{}, step.fault);
}

std::vector<Selector*> selectors_of(FaultStep& step) {
    return std::visit(Selectors<Selector>{}, step.fault);
}

}  // namespace whitewater::scenarios
