// Describes the state of several nodes in one clause.
#include "scenarios/run/conditions/what_it_saw.hpp"
#include "kv/cluster/convergence.hpp"

#include <fmt/format.h>

namespace whitewater::scenarios {

// Returns a clause such as "n2 has term 3, and n1 n3 have term 4". Nodes with the same predicate
// are named together.
std::string describe_each(NodeSet nodes, const std::function<NodePredicate(NodeId)>& predicate_of) {
    std::string text;
    while (!nodes.is_empty()) {
        const NodePredicate predicate = predicate_of(nodes.lowest());
        const NodeSet group = nodes.where([&](NodeId id) { return predicate_of(id) == predicate; });
        nodes = nodes - group;
        if (!text.empty()) text += nodes.is_empty() ? ", and " : ", ";
        text += names_of(group) + " " + (group.size() == 1 ? predicate.one : predicate.several);
    }
    return text;
}

std::string describe_leaders(const kv::Cluster& cluster) {
    const NodeSet leaders = cluster.servers() & cluster.seen().leaders;
    if (leaders.is_empty()) return "no running node believes that it leads";
    return describe_each(leaders, [](NodeId) {
        return NodePredicate{"believes that it leads", "believe that they lead"};
    });
}

// Returns a clause that says why the cluster hasn't converged, for the message of a failed step. It
// names only the first difference, in the order in which a recovery removes them: the leader, the
// term, the log, the commit index, and the applied index.
std::string convergence(const kv::Cluster& cluster) {
    if (cluster.leader_count() != 1) return describe_leaders(cluster);
    if (is_converged(cluster)) return "all running nodes agree";
    if (!lasting_leader(cluster))
        return cluster.membership().is_changing() ? "a membership change is not complete"
                                                  : "the leader is no voter";
    // There is exactly one leader, or the first line would have returned.
    const kv::ServerView& leader = cluster.view(*cluster.leader(cluster.servers()));
    using View = kv::ServerView;
    const auto differs = [&](auto field) {
        return converging_members(cluster).any_of(
            [&](NodeId id) { return cluster.view(id).*field != leader.*field; });
    };
    const auto compared = [&cluster](const char* format, auto field) {
        return describe_each(converging_members(cluster), [&](NodeId id) {
            const std::uint64_t value = (cluster.view(id).*field).value;
            return NodePredicate::has(fmt::format(fmt::runtime(format), value));
        });
    };
    const std::string of_whole_log = fmt::format(" of {}", leader.last.value);

    if (differs(&View::term))
        return describe_each(converging_members(cluster), [&](NodeId id) {
            return NodePredicate::has(fmt::format("term {}", cluster.view(id).term));
        });
    // Without a log in view, only the applied entries can be compared with the commit index.
    if (cluster.settings().traits.hides_log)
        return compared("applied {} entries", &View::applied) +
               fmt::format(" of {}", leader.committed.value);
    if (differs(&View::last)) return compared("a log up to entry {}", &View::last);
    if (differs(&View::committed) || leader.committed != leader.last)
        return compared("committed {} entries", &View::committed) + of_whole_log;
    if (differs(&View::applied) || leader.applied != leader.last)
        return compared("applied {} entries", &View::applied) + of_whole_log;
    return "the stores differ although all nodes applied the same number of entries";
}

}  // namespace whitewater::scenarios
