// Finds what each kind of condition looks at.
#include "scenarios/runner/conditions/input.hpp"

#include <fmt/format.h>

namespace whitewater::scenarios {

namespace {

// Has one overload for each condition that a missing node makes false. `never` then succeeds.
struct NodeFinder {
    const Conditions& at;
    Key key;

    std::string operator()(const HasLeader& test) const {
        if (!test.among)
            return at.cluster.up().is_empty()
                       ? "every node was down at " + to_text(at.cluster.world().now())
                       : "";
        return down(*test.among, [this](NodeSet nodes) {
            return (nodes & at.cluster.up()).is_empty() ? nodes : NodeSet();
        });
    }
    std::string operator()(const HasRole& test) const {
        return test.role == Role::down ? unmatched(test.who) : any_down(test.who);
    }
    // The term and the log of a node that is down can't change.
    std::string operator()(const TermIs& test) const { return any_down(test.who); }
    std::string operator()(const LogHas& test) const { return any_down(test.who); }
    std::string operator()(const StoreHolds& test) const { return any_down(test.who); }
    std::string operator()(const StoreLacks& test) const { return any_down(test.who); }
    template <class Other>
    std::string operator()(const Other&) const {
        return {};
    }

  private:
    // Returns a sentence if the selector matches nothing or if `find` returns nodes, which are
    // down.
    template <class Find>
    std::string down(const Selector& who, Find find) const {
        const auto chosen = at.selection.choose({&who}, key);
        if (const auto* nobody = std::get_if<Unmatched>(&chosen))
            return "there was " + nobody->sentence;
        const NodeSet nodes = find(std::get<0>(chosen).front());
        if (nodes.is_empty()) return {};
        return fmt::format("{} {} down at {}", names_of(nodes), nodes.size() == 1 ? "was" : "were",
                           to_text(at.cluster.world().now()));
    }
    std::string unmatched(const Selector& who) const {
        return down(who, [](NodeSet) { return NodeSet(); });
    }
    std::string any_down(const Selector& who) const {
        return down(who, [this](NodeSet nodes) { return nodes - at.cluster.up(); });
    }
};

}  // namespace

std::string missing_input(const Conditions& conditions, const Condition& condition,
                          Watch::Demand demand, Key key) {
    const auto* count = std::get_if<MessageCount>(&condition.test);
    if (count != nullptr && count->since > conditions.cluster.world().now())
        return "it only counts from " + to_text(count->since);
    if (demand == Watch::Demand::never)
        return std::visit(NodeFinder{conditions, key}, condition.test);
    const bool is_about_loads = std::holds_alternative<LoadDone>(condition.test);
    return is_about_loads && conditions.loads.empty() ? "no load had started" : "";
}

}  // namespace whitewater::scenarios
