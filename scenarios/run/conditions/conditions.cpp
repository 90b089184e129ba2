// Evaluates each kind of condition, and says what it saw.
#include "scenarios/run/conditions/conditions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "kv/cluster/convergence.hpp"
#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/run/conditions/what_it_saw.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

enum class Question { holds, what_it_saw, missing_for_always, missing_for_never };
// How many of the selected nodes must be up for a condition to mean anything.
enum class Running { all, one, none };

Role role_of(const kv::ServerView& view) {
    if (!view.is_up) return Role::down;
    if (view.role == raft::Role::leader) return Role::leader;
    if (view.role == raft::Role::follower) return Role::follower;
    return view.role == raft::Role::learner ? Role::learner : Role::candidate;
}

bool has_terms(const kv::ServerView& view, const std::vector<std::uint64_t>& terms) {
    if (view.last.value != terms.size()) return false;
    for (std::size_t i = 0; i < terms.size(); ++i)
        if (view.term_at({i + 1}).value != terms[i]) return false;
    return true;
}

// Evaluates one condition once, with one overload for each kind. It answers one `question`, and
// builds only the text for that. Conditions::holds() runs after every event, and builds none.
struct Evaluator {
    const Conditions& conditions;
    Key key;
    Question question = Question::holds;
    std::string answer{};
    const kv::Cluster& cluster = conditions.cluster;

    bool operator()(const HasLeader& test) {
        if (test.among) {
            needs(*test.among, Running::one);
            if (question == Question::what_it_saw) (*this)(HasRole{*test.among, Role::leader});
        } else {
            if (question == Question::missing_for_never && cluster.up().is_empty())
                answer = "every node was down at " + to_text(cluster.world().now());
            saw([&] { return describe_leaders(cluster); });
        }
        return conditions.leader_found(test, key).has_value();
    }

    bool operator()(const LeaderCount& test) {
        saw([&] { return describe_leaders(cluster); });
        return holds(cluster.leader_count(), test.comparison, test.count);
    }

    bool operator()(const HasRole& test) {
        if (test.on)
            return holds_on(*test.on, test.who, [&](const raft::Configuration& used, NodeSet who) {
                const NodeSet voting = who & used.voters();
                return is_any(test.who) ? !voting.is_empty() : voting == who;
            });
        if (test.role == Role::voter) return are_voters(test.who);
        needs(test.who, test.role == Role::down ? Running::none : Running::all);
        const auto fits = [&](NodeId id) { return role_of(cluster.view(id)) == test.role; };
        return holds_for_nodes(test.who, fits, [&](NodeId id) {
            const std::string role(scenarios::word_for(role_of(cluster.view(id))));
            return NodePredicate{"is " + role, "are " + role + (cluster.view(id).is_up ? "s" : "")};
        });
    }

    bool operator()(const IsJoint& test) {
        return holds_for_used_members(
            test.who, [](const raft::Configuration& used) { return used.is_joint(); });
    }

    // Returns true if the selected nodes' terms compare to the test's term as it demands. That term
    // may be relative to one that an earlier `let` has named.
    bool operator()(const TermIs& test) {
        needs(test.who, Running::all);  // the term of a node that is down can't change
        const auto base = conditions.named.terms.find(test.base);
        const bool has_base = base != conditions.named.terms.end();
        if (!has_base && !test.base.empty()) {  // `lenient on` skipped the `let` of this name
            saw([&] { return fmt::format("'{}' names no term", test.base); });
            return false;
        }
        const std::uint64_t sum = test.term + (has_base ? base->second : 0);
        const std::uint64_t term = std::max(sum, test.term);  // even if the sum overflows
        const auto term_of = [&](NodeId id) { return cluster.view(id).term; };
        const bool is_true = holds_for_nodes(
            test.who, [&](NodeId id) { return holds(term_of(id).value, test.comparison, term); },
            [&](NodeId id) { return NodePredicate::has(fmt::format("term {}", term_of(id))); });
        if (has_base)
            saw([&] {
                return fmt::format(", and '{}' is term {}", test.base, raft::Term{base->second});
            });
        return is_true;
    }

    bool operator()(const LogHas& test) {
        needs(test.who, Running::all);
        const bool wanted = test.presence == Presence::holds;
        const auto has_value = [&](NodeId id) { return cluster.log_holds(id, test.value); };
        return holds_for_nodes(
            test.who, [&](NodeId id) { return has_value(id) == wanted; },
            [&](NodeId id) {
                return has_value(id) ? NodePredicate::has("it")
                                     : NodePredicate{"lacks it", "lack it"};
            });
    }

    bool operator()(const LogIs& test) {
        const auto terms_of = [&](NodeId id) {
            const kv::ServerView& view = cluster.view(id);
            std::string terms;
            for (std::uint64_t i = 1; i <= view.last.value; ++i)
                terms += fmt::format(" {}", view.term_at({i}).value);
            return NodePredicate::has(terms.empty() ? "an empty log" : "terms" + terms);
        };
        const auto fits = [&](NodeId id) { return has_terms(cluster.view(id), test.terms); };
        return holds_for_nodes(test.who, fits, terms_of);
    }

    bool operator()(const Committed& test) {
        const auto has_value = [&](NodeId id) { return cluster.has_committed(id, test.value); };
        const auto progress = [&](NodeId id) {
            return NodePredicate::has(has_value(id) ? "committed it" : "not committed it");
        };
        if (test.on) return holds_for_nodes(*test.on, has_value, progress);
        saw([&] { return describe_each(cluster.servers(), progress); });
        return cluster.servers().any_of(has_value);
    }

    bool operator()(const StoreHolds& test) { return store(test.who, test.key, test.value); }
    bool operator()(const StoreLacks& test) { return store(test.who, test.key, {}); }

    // n1 and n2 both campaign in term 1, and n1 wins. If it appends no empty entry, all have the
    // same term and the same empty log, although n2 is a candidate until the first heartbeat
    // arrives.
    bool operator()(const Converged&) {
        const bool agree = is_converged(cluster);
        for (const NodeId id : agree ? converging_members(cluster) : NodeSet()) {
            if (role_of(cluster.view(id)) != Role::candidate) continue;
            saw([&] { return name_of(id) + " is still a candidate"; });
            return false;
        }
        saw([&] { return convergence(cluster); });
        return agree;
    }

    bool operator()(const ClientIdle& test) {
        const bool is_idle = cluster.is_idle(client_ordinal(test.client));
        saw([&] {
            return name_of(test.client) +
                   (is_idle ? " is idle" : " is still waiting for an answer");
        });
        return is_idle;
    }

    // Returns true if every load has ended, and its last operations have their answers.
    bool operator()(const LoadDone&) {
        // Without a load, this condition is true, so `always` would pass without checking anything.
        if (question == Question::missing_for_always && conditions.loads.empty())
            answer = "no load had started";
        const bool is_done =
            std::ranges::all_of(conditions.loads, [](const auto& load) { return load->is_done(); });
        saw([&]() -> std::string {
            // A load is over when it starts no more operations, and done when those have ended,
            // too.
            const auto running = std::ranges::count_if(
                conditions.loads, [](const auto& load) { return !load->is_over(); });
            if (running > 0)
                return fmt::format("{} of {} loads {} not ended yet", running,
                                   conditions.loads.size(), running == 1 ? "has" : "have");
            return is_done ? "every load is done"
                           : "the last operations of a load have no answer yet";
        });
        return is_done;
    }

    bool operator()(const MembersAre& test) {
        if (test.on)
            return holds_on(*test.on, test.who, [](const raft::Configuration& used, NodeSet who) {
                return !used.is_joint() && who == used.voters();
            });
        const raft::Configuration& members = cluster.configuration();
        saw([&] { return "the members are " + describe(members); });
        const auto named = conditions.selection.choose(test.who, key);
        return named && !members.is_joint() && *named == members.voters();
    }

    // Returns true if the number of matching messages since the test's time compares as it demands.
    // A time in the future is reported as missing input, because the check would then see nothing.
    bool operator()(const MessageCount& test) {
        const bool asks_for_input =
            question == Question::missing_for_always || question == Question::missing_for_never;
        if (asks_for_input && test.since > cluster.world().now())
            answer = "it only counts from " + to_text(test.since);
        // `ends` holds the senders and then the receivers. It is empty if a selector matches no
        // node.
        const std::vector<NodeSet> ends =
            test.links ? choose({&test.links->from, &test.links->to})
                       : std::vector(2, cluster.servers() | cluster.clients());
        if (ends.empty()) return false;
        const std::uint64_t sent = conditions.messages.sent(test, ends[0], ends[1]);
        saw([&] {
            return fmt::format("{} such {} sent", sent,
                               sent == 1 ? "message was" : "messages were");
        });
        return holds(sent, test.comparison, test.count);
    }

    bool operator()(const Fired& test) {
        const std::uint64_t count = conditions.fired(test.fault);
        saw([&] {
            return fmt::format("'{}' took effect {}", scenarios::word_for(test.fault),
                               counted(count, "time"));
        });
        return count > 0;
    }

    bool operator()(const HasOutcome& test) {
        const auto named = conditions.named.operations.find(test.operation);
        if (named == conditions.named.operations.end() || !named->second.result) {
            saw([&] { return fmt::format("'{}' has no outcome yet", test.operation); });
            return false;
        }
        const NamedOperation& operation = named->second;
        saw([&] {
            return fmt::format("'{}' ended with '{}'", test.operation,
                               kv::describe(operation_kind(operation.kind), *operation.result));
        });
        return matches(test.outcomes, operation.kind, *operation.result);
    }

    // Returns true if the servers run, and each uses a configuration that fits.
    template <class Fits>
    bool holds_for_used_members(const Selector& servers, Fits fits) {
        needs(servers, Running::all);
        const auto used_by = [&](NodeId id) { return cluster.membership().used_by(id); };
        const auto has_it = [&](NodeId id) { return cluster.view(id).is_up && fits(used_by(id)); };
        return holds_for_nodes(servers, has_it, [&](NodeId id) {
            if (!cluster.view(id).is_up) return NodePredicate{"is down", "are down"};
            return NodePredicate::has("the members " + describe(used_by(id)));
        });
    }

    // Does the same for a test of the nodes `who`.
    template <class Fits>
    bool holds_on(const Selector& servers, const Selector& who, Fits fits) {
        const std::vector<NodeSet> chosen = choose({&who});
        return !chosen.empty() && holds_for_used_members(servers, [&](const auto& used) {
            return fits(used, chosen.front());
        });
    }

    bool are_voters(const Selector& who) {
        needs(who, Running::none);
        const auto votes = [&](NodeId id) { return cluster.configuration().voters().contains(id); };
        return holds_for_nodes(who, votes, [&](NodeId id) {
            return NodePredicate::has(votes(id) ? "a vote" : "no vote");
        });
    }

    bool store(const Selector& who, const std::string& name,
               const std::optional<std::string>& wanted) {
        needs(who, Running::all);
        const auto fits = [&](NodeId id) {
            return cluster.store(id) != nullptr && cluster.store(id)->read(name) == wanted;
        };
        return holds_for_nodes(who, fits, [&](NodeId id) {
            if (cluster.store(id) == nullptr) return NodePredicate{"is down", "are down"};
            const std::optional<std::string> value = cluster.store(id)->read(name);
            return NodePredicate::has(value ? kv::shortened(name) + " = " + kv::shortened(*value)
                                            : "no " + kv::shortened(name));
        });
    }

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
        const NodeSet down = *nodes - cluster.up();
        if (down.is_empty() || running == Running::none) return;
        // One node that is down can keep a condition about all nodes false. After `any`, or if not
        // all have to run, the check is only vacuous when every node is down.
        if ((running == Running::all && !is_any(who)) || down == *nodes)
            answer = fmt::format("{} {} down at {}", names_of(down),
                                 down.size() == 1 ? "was" : "were", to_text(cluster.world().now()));
    }
};

std::string answer_of(Evaluator evaluator, const Condition& condition) {
    std::visit(evaluator, condition.test);
    return std::move(evaluator.answer);
}

}  // namespace

bool Conditions::holds(const Condition& condition, Key key) const {
    return std::visit(Evaluator{*this, key}, condition.test);
}

std::string what_it_saw(const Conditions& conditions, const Condition& condition, Key key) {
    return answer_of({conditions, key, Question::what_it_saw}, condition);
}

std::string missing_input(const Conditions& conditions, const Condition& condition,
                          Watch::Demand demand, Key key) {
    const Question question =
        demand == Watch::Demand::never ? Question::missing_for_never : Question::missing_for_always;
    return answer_of({conditions, key, question}, condition);
}

std::uint64_t Conditions::fired(FaultKind kind) const {
    const sim::NetworkEffects& network = cluster.world().network_effects();
    if (kind == FaultKind::loss) return network.lost;
    if (kind == FaultKind::latency) return network.delayed;
    if (kind == FaultKind::duplication) return network.duplicated;
    if (kind == FaultKind::reorder) return network.reordered;
    std::uint64_t total = faults.fired(kind);
    for (const auto& chaos : chaos_runs) total += chaos->fired(kind);
    return total;
}

std::optional<NodeId> Conditions::leader_found(const HasLeader& test, Key key) const {
    if (!test.among.has_value()) return cluster.leader(cluster.servers());
    const auto among = selection.choose(*test.among, key);
    return among ? cluster.leader(*among) : std::nullopt;
}

// Returns each server's role, term, and indexes on one line, so that people see why a run is stuck.
// It adds the members unless all servers are voters.
std::string describe(const kv::Cluster& cluster) {
    std::string text;
    // The list begins with n1, even if a forced cluster has lost that server.
    for (const NodeId id :
         cluster.servers() | (cluster.world().machines() & NodeSet::first(max_nodes))) {
        const kv::ServerView& view = cluster.view(id);
        if (!text.empty()) text += "; ";
        if (view.is_up)
            text += fmt::format(
                "{} {} in term {} ({}committed {}, applied {})", name_of(id),
                raft::name_of(view.role), view.term,
                cluster.settings().traits.hides_log ? "" : fmt::format("log {}, ", view.last.value),
                view.committed.value, view.applied.value);
        else
            text += name_of(id) + " down";
    }
    if (cluster.configuration() != raft::Configuration(cluster.servers()))
        text += "; members " + describe(cluster.configuration());
    if (const NodeSet old = cluster.with_old_version() & cluster.up(); !old.is_empty())
        text += "; the old version runs on " + list_of(old);
    return text;
}

// Compares the result of an operation with the outcomes that a scenario allows.

namespace {

// Returns true if `result` is this outcome.
bool is_outcome(const Outcome& outcome, OperationKind kind, const kv::OperationResult& result) {
    using Ending = kv::OperationResult::Ending;
    if (outcome.kind == Outcome::Kind::any_outcome) return true;
    if (outcome.kind == Outcome::Kind::any_answer) return result.is_answered();
    if (outcome.kind == Outcome::Kind::refused) return result.ending == Ending::refused;
    if (outcome.kind == Outcome::Kind::timeout) return result.ending == Ending::timed_out;
    if (!result.is_answered()) return false;
    const bool is_get = kind == OperationKind::get;
    const bool is_done = result.response.outcome == kv::Outcome::ok;
    if (outcome.kind == Outcome::Kind::value)
        return (is_get || kind == OperationKind::call) &&
               result.response.value == std::optional(outcome.value);
    if (outcome.kind == Outcome::Kind::none)
        return is_get && is_done && !result.response.value.has_value();
    return outcome.kind == (is_done ? Outcome::Kind::ok : Outcome::Kind::failed);
}

}  // namespace

bool matches(const std::vector<Outcome>& outcomes, OperationKind kind,
             const kv::OperationResult& result) {
    return std::ranges::any_of(
        outcomes, [&](const Outcome& outcome) { return is_outcome(outcome, kind, result); });
}

}  // namespace whitewater::scenarios
