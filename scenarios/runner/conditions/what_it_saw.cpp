// The words for what each kind of condition saw.
#include "scenarios/runner/conditions/what_it_saw.hpp"

#include <fmt/format.h>

#include <utility>
#include <vector>

#include "kv/explanation/claims/phrases.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/runner/cluster_settings.hpp"

namespace whitewater::scenarios {

namespace {

// A statement about some nodes, for one node and for several: "has term 3" and "have term 3".
struct Predicate {
    std::string one;
    std::string several;
    friend bool operator==(const Predicate&, const Predicate&) = default;
};

// Returns "n2 has term 3, and n1 n3 have term 4". `predicate_of` returns what is true for a node.
template <class PredicateOf>
std::string grouped(NodeSet nodes, PredicateOf predicate_of) {
    std::vector<std::pair<Predicate, NodeSet>> groups;
    for (const NodeId id : nodes) {
        const Predicate predicate = predicate_of(id);
        std::size_t i = 0;
        while (i < groups.size() && !(groups[i].first == predicate)) ++i;
        if (i == groups.size()) groups.push_back({predicate, {}});
        groups[i].second.insert(id);
    }
    std::string text;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const auto& [predicate, group] = groups[i];
        const bool is_last = i + 1 == groups.size();
        if (i > 0) text += is_last ? ", and " : ", ";
        text += fmt::format("{} {}", names_of(group),
                            group.size() == 1 ? predicate.one : predicate.several);
    }
    return text;
}

Predicate has(const std::string& what) {
    return {"has " + what, "have " + what};
}

std::string leaders(const kv::Cluster& cluster) {
    NodeSet leaders;
    for (const NodeId id : cluster.servers())
        if (cluster.is_leader(id)) leaders.insert(id);
    if (leaders.is_empty()) return "no running node believes that it leads";
    return grouped(leaders, [](NodeId) {
        return Predicate{"believes that it leads", "believe that they lead"};
    });
}

// Describes what one condition saw, with one overload for each kind.
struct Describer {
    const Conditions& at;
    Key key;

    std::string operator()(const HasLeader& test) const {
        if (!test.among) return leaders(at.cluster);
        return on(*test.among, [this](NodeId id) { return role_of(id); });
    }
    std::string operator()(const LeaderCount&) const { return leaders(at.cluster); }
    std::string operator()(const HasRole& test) const {
        return on(test.who, [this](NodeId id) { return role_of(id); });
    }
    std::string operator()(const TermIs& test) const {
        const std::string terms = on(test.who, [this](NodeId id) {
            return has(fmt::format("term {}", at.cluster.view(id).term.value));
        });
        const auto base = at.named.terms.find(test.base);
        if (base == at.named.terms.end()) return terms;
        return terms + fmt::format(", and '{}' is term {}", test.base, base->second);
    }
    std::string operator()(const LogHas& test) const {
        return on(test.who, [this, &test](NodeId id) {
            return at.cluster.log_holds(id, test.value) ? has("it")
                                                        : Predicate{"lacks it", "lack it"};
        });
    }
    std::string operator()(const LogIs& test) const {
        return on(test.who, [this](NodeId id) {
            const kv::ServerView& view = at.cluster.view(id);
            std::string terms;
            for (std::uint64_t i = 1; i <= view.last.value; ++i)
                terms += fmt::format(" {}", view.term_at({i}).value);
            return terms.empty() ? has("an empty log") : has("terms" + terms);
        });
    }
    std::string operator()(const Committed& test) const {
        const auto progress = [this, &test](NodeId id) {
            return at.cluster.has_committed(id, test.value) ? has("committed it")
                                                            : has("not committed it");
        };
        return test.on ? on(*test.on, progress) : grouped(at.cluster.servers(), progress);
    }
    std::string operator()(const StoreHolds& test) const { return store(test.who, test.key); }
    std::string operator()(const StoreLacks& test) const { return store(test.who, test.key); }
    std::string operator()(const Converged&) const { return convergence(at.cluster); }
    std::string operator()(const ClientIdle& test) const {
        const bool is_idle = at.cluster.is_idle(test.client.value - client(0).value);
        return fmt::format("{} {}", name_of(test.client),
                           is_idle ? "is idle" : "is still waiting for an answer");
    }
    std::string operator()(const LoadDone&) const {
        std::size_t running = 0;
        std::size_t unanswered = 0;
        for (const auto& load : at.loads) {
            if (!load->is_over())
                ++running;
            else if (!load->is_done())
                ++unanswered;
        }
        if (running > 0)
            return fmt::format("{} of {} loads {} not ended yet", running, at.loads.size(),
                               running == 1 ? "has" : "have");
        return unanswered > 0 ? "the last operations of a load have no answer yet"
                              : "every load is done";
    }
    std::string operator()(const MembersAre&) const {
        return "the members are " + describe(at.cluster.configuration());
    }
    std::string operator()(const MessageCount& test) const {
        NodeSet from = at.cluster.servers() | at.cluster.clients();
        NodeSet to = from;
        if (test.links) {
            const auto chosen = at.selection.choose({&test.links->from, &test.links->to}, key);
            if (const auto* none = std::get_if<Unmatched>(&chosen)) return unmatched(*none);
            from = std::get<0>(chosen)[0];
            to = std::get<0>(chosen)[1];
        }
        const std::uint64_t sent = at.messages.sent(test, from, to);
        return sent == 1 ? "1 such message was sent"
                         : fmt::format("{} such messages were sent", sent);
    }
    std::string operator()(const Fired& test) const {
        const std::uint64_t count = at.fired(test.fault);
        return fmt::format("'{}' took effect {} time{}", scenarios::word_for(test.fault), count,
                           count == 1 ? "" : "s");
    }

    std::string operator()(const HasOutcome& test) const {
        const auto named = at.named.operations.find(test.operation);
        if (named == at.named.operations.end() || !named->second.result)
            return fmt::format("'{}' has no outcome yet", test.operation);
        const auto& operation = named->second;
        return fmt::format("'{}' ended with '{}'", test.operation,
                           kv::describe(operation_kind(operation.kind), *operation.result));
    }

  private:
    // Says what is true for the nodes that `who` matches.
    template <class PredicateOf>
    std::string on(const Selector& who, PredicateOf predicate_of) const {
        const auto chosen = at.selection.choose({&who}, key);
        if (const auto* none = std::get_if<Unmatched>(&chosen)) return unmatched(*none);
        return grouped(std::get<0>(chosen).front(), predicate_of);
    }

    // The sentence is "no follower of n1 at 1.204s".
    static std::string unmatched(const Unmatched& none) {
        return "there was " + none.sentence.substr(0, none.sentence.rfind(" at "));
    }

    Predicate role_of(NodeId id) const {
        const kv::ServerView& view = at.cluster.view(id);
        if (!view.is_up) return {"is down", "are down"};
        const bool is_early = view.role == raft::Role::pre_candidate;
        const std::string role = is_early ? "candidate" : raft::name_of(view.role);
        return {"is " + role, "are " + role + "s"};
    }

    std::string store(const Selector& who, const std::string& name) const {
        return on(who, [this, &name](NodeId id) {
            const kv::Store* store = at.cluster.store(id);
            if (store == nullptr) return Predicate{"is down", "are down"};
            const std::optional<std::string> value = store->read(name);
            return value ? has(fmt::format("{} = {}", kv::shortened(name), kv::shortened(*value)))
                         : has("no " + kv::shortened(name));
        });
    }
};

}  // namespace

std::string what_it_saw(const Conditions& at, const Condition& condition, Key key) {
    return std::visit(Describer{at, key}, condition.test);
}

// Names the first difference between the nodes, in the order in which they disappear.
std::string convergence(const kv::Cluster& cluster) {
    if (cluster.leader_count() != 1) return leaders(cluster);
    if (cluster.is_converged()) return "all running nodes agree";
    if (cluster.membership().is_changing() || !cluster.leader(cluster.configuration().voters()))
        return "a membership change is not complete";
    const kv::ServerView& model = cluster.view(*cluster.leader(cluster.servers()));
    const auto differs = [&](auto value_of) {
        for (const NodeId id : cluster.running_members())
            if (value_of(cluster.view(id)) != value_of(model)) return true;
        return false;
    };
    const auto compared = [&cluster](const char* format, auto value_of) {
        return grouped(cluster.running_members(), [&](NodeId id) {
            return has(fmt::format(fmt::runtime(format), value_of(cluster.view(id))));
        });
    };
    const auto term = [](const kv::ServerView& view) { return view.term.value; };
    const auto last = [](const kv::ServerView& view) { return view.last.value; };
    const auto committed = [](const kv::ServerView& view) { return view.committed.value; };
    const auto applied = [](const kv::ServerView& view) { return view.applied.value; };
    if (differs(term)) return compared("term {}", term);
    if (differs(last)) return compared("{} log entries", last);
    if (differs(committed) || model.committed != model.last)
        return compared("committed {} entries", committed) +
               fmt::format(" of {}", model.last.value);
    if (differs(applied) || model.applied != model.last)
        return compared("applied {} entries", applied) + fmt::format(" of {}", model.last.value);
    return "the stores differ although all nodes applied the same number of entries";
}

}  // namespace whitewater::scenarios
