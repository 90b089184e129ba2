// The context for evaluating one condition once. Each evaluation answers one `question`, and builds
// only the text for that. Conditions::holds() runs after every event, and builds none.
#pragma once

#include <fmt/format.h>

#include <string>
#include <variant>
#include <vector>

#include "scenarios/run/conditions/what_it_saw.hpp"

namespace whitewater::scenarios {

struct Evaluation {
    enum class Question { holds, what_it_saw, missing_for_always, missing_for_never };
    // How many of the selected nodes must be up for a condition to mean anything.
    enum class Running { all, one, none };

    const Conditions& conditions;
    Key key;
    Question question = Question::holds;
    std::string answer{};

    static bool is_any(const Selector& who) { return who.items.front().pick == Pick::any_of; }

    // Appends `text()` to the answer if the question is what the condition saw.
    template <class MakeText>
    void saw(MakeText text) {
        if (question == Question::what_it_saw) answer += text();
    }

    // Returns the nodes of each selector, or nothing if one of them matches no node.
    std::vector<NodeSet> choose(const std::vector<const Selector*>& selectors) {
        auto chosen = conditions.selection.choose(selectors, key);
        if (chosen) return std::move(*chosen);
        saw([&] { return "there was no " + chosen.error().wanted; });
        return {};
    }

    // Returns true if `who` matches at least one node and `test` is true for each of them. After
    // `any`, one of them is enough. `predicate_of` describes a node.
    template <class Test, class PredicateOf>
    bool holds_for_nodes(const Selector& who, Test test, PredicateOf predicate_of) {
        const std::vector<NodeSet> chosen = choose({&who});
        if (chosen.empty()) return false;
        saw([&] { return describe_each(chosen.front(), predicate_of); });
        return is_any(who) ? chosen.front().any_of(test) : chosen.front().all_of(test);
    }

    // Sets the answer if `never` would pass vacuously, because `who` matches no node, or too few of
    // its nodes are up.
    void needs(const Selector& who, Running running) {
        if (question != Question::missing_for_never) return;
        const auto nodes = conditions.selection.choose(who, key);
        if (!nodes) {
            answer = "there was " + nodes.error().sentence;
            return;
        }
        const NodeSet down = *nodes - conditions.cluster.up();
        if (down.is_empty() || running == Running::none) return;
        // One node that is down can keep a condition about all nodes false. After `any`, or if not
        // all have to run, the check is only vacuous when every node is down.
        if ((running == Running::all && !is_any(who)) || down == *nodes)
            answer =
                fmt::format("{} {} down at {}", names_of(down), down.size() == 1 ? "was" : "were",
                            to_text(conditions.cluster.world().now()));
    }
};

}  // namespace whitewater::scenarios
