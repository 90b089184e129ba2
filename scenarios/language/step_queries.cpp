// Lists the selectors of each kind of fault.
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

std::vector<const Selector*> selectors_of(const FaultStep& step) {
    return std::visit(Selectors<const Selector>{}, step.fault);
}

std::vector<Selector*> selectors_of(FaultStep& step) {
    return std::visit(Selectors<Selector>{}, step.fault);
}

}  // namespace whitewater::scenarios
