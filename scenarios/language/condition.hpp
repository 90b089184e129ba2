// Conditions: what `await`, `expect`, `always`, and `never` check.
//
// Each kind is a struct, whose syntax() is all that the parser, the printer, and the search for
// misspelled values know about it. scenarios/run/conditions evaluates it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "scenarios/language/feature_table.hpp"
#include "scenarios/language/selector.hpp"
#include "sim/base/time.hpp"
#include "sim/faults/kinds.hpp"

namespace whitewater::scenarios {

// The operations of clients, and how they can end.

enum class OperationKind { put, get, remove, append, cas, call };  // remove is written "delete"

// An outcome that a step allows for its operation. If none of them matches, the run fails.
struct Outcome {
    enum class Kind {
        ok,
        value,        // get: `value` was returned
        none,         // get: the key doesn't exist
        failed,       // cas: the key didn't have the expected value
        refused,      // every attempt was refused, so the operation had no effect
        timeout,      // no answer in time; the operation may or may not take effect
        any_answer,   // any outcome except `refused` and `timeout`
        any_outcome,  // the step only waits
    };
    Kind kind = Kind::ok;
    std::string value;
    friend bool operator==(const Outcome&, const Outcome&) = default;
};

enum class Comparison { equal, not_equal, less, less_or_equal, greater, greater_or_equal };

constexpr bool holds(std::uint64_t left, Comparison comparison, std::uint64_t right) {
    switch (comparison) {
        case Comparison::equal:
            return left == right;
        case Comparison::not_equal:
            return left != right;
        case Comparison::less:
            return left < right;
        case Comparison::less_or_equal:
            return left <= right;
        case Comparison::greater:
            return left > right;
        case Comparison::greater_or_equal:
            return left >= right;
    }
    return false;
}

// The kinds of messages that faults and counts can select.
enum class MessageKind {
    any,
    request_vote,
    request_vote_reply,
    append_entries,
    append_entries_reply,
    install_snapshot,
    install_snapshot_reply,
    timeout_now,
    request,  // from a client
    reply,    // to a client
    read_index,
    read_index_reply,
    pre_vote,        // `request_vote` selects these, too
    pre_vote_reply,  // `request_vote_reply` selects these, too
    other,           // a message that the adapter doesn't identify
};

// The faults that `fired` can test. `loss` to `reorder` are rates from the `network` setup line.
enum class FaultKind {
    partition,
    isolate,
    bridge,
    cut,
    slow,
    drop,
    delay,
    duplicate,
    hold,
    damage,
    crash,
    restart,
    pause,
    wipe,
    disk,
    clock,
    loss,
    latency,
    duplication,
    reorder,
    apply,
};

// A voter of the committed configuration also has one of the other roles.
enum class Role { leader, follower, candidate, learner, down, voter };
enum class Presence { holds, lacks };

// "from A to B": the links from each node in A to each node in B.
struct Links {
    Selector from;
    Selector to;
    friend bool operator==(const Links&, const Links&) = default;
};

// How a condition is written. Its parts are words, or point to the fields that hold them.
struct Syntax {
    struct OptionalNodes {  // "on A"
        std::string_view word;
        std::optional<Selector>* who;
    };
    struct Number {
        std::uint64_t* value;
        std::string_view noun;  // for error messages: "the number of leaders"
    };
    struct StoreKey {  // an operation of the scenario must write it
        std::string* text;
    };
    struct Value {  // an operation must write it, and to the key if there is one
        std::string* text;
    };
    struct Term {  // "3", "NAME", or "NAME + 1"
        std::string* name;
        std::uint64_t* number;
    };
    struct Moment {  // "2.5s" or "NAME"
        std::string* name;
        Time* time;
    };
    struct Outcomes {  // "NAME -> ok or timeout"
        std::string* operation;
        std::vector<Outcome>* allowed;
    };
    struct Answer {  // "rejected" or nothing, after the kind of a reply
        const MessageKind* kind;
        ReplyAnswer* answer;
    };
    using Terms = std::vector<std::uint64_t>;  // "terms 1 1 4"
    using Part = std::variant<std::string_view, Selector*, OptionalNodes, std::optional<Links>*,
                              NodeId*, Number, StoreKey, Value, Term, Terms*, Moment, Outcomes,
                              Comparison*, Role*, Presence*, MessageKind*, FaultKind*, Answer>;

    std::string_view example;  // for error messages
    // A new condition starts with a word. Only a reserved word or a symbol can end a selector.
    std::vector<Part> parts;
};

// "leader [among A]": some running node (in A) believes that it is the leader.
struct HasLeader {
    std::optional<Selector> among;
    Syntax syntax() {
        return {"leader among n1 n2", {"leader", Syntax::OptionalNodes{"among", &among}}};
    }
    friend bool operator==(const HasLeader&, const HasLeader&) = default;
};

// "leaders = 1": the number of running nodes that believe they lead. Stale leaders count too.
struct LeaderCount {
    Comparison comparison = Comparison::equal;
    std::uint64_t count = 0;
    Syntax syntax() {
        return {"leaders = 1",
                {"leaders", &comparison, Syntax::Number{&count, "the number of leaders"}}};
    }
    friend bool operator==(const LeaderCount&, const LeaderCount&) = default;
};

// "A is follower": every node in A has this role. "A is voter on B": it votes in the configuration
// that each server in B uses, committed or not.
struct HasRole {
    Selector who;
    Role role = Role::leader;
    std::optional<Selector> on{};  // only for Role::voter
    Syntax syntax() {
        return {"n1 is leader", {&who, "is", &role, Syntax::OptionalNodes{"on", &on}}};
    }
    friend bool operator==(const HasRole&, const HasRole&) = default;
};

// "A is in joint configuration": every node in A runs and uses one, committed or not.
struct IsJoint {
    Selector who;
    Syntax syntax() {
        return {"n1 is in joint configuration", {&who, "is", "in", "joint", "configuration"}};
    }
    friend bool operator==(const IsJoint&, const IsJoint&) = default;
};

// "term of A > 3": true for each node in A.
struct TermIs {
    Selector who;
    Comparison comparison = Comparison::equal;
    std::uint64_t term = 0;  // is added to `base`
    std::string base{};      // the name of a term, or empty
    Syntax syntax() {
        return {"term of n1 > 3", {"term", "of", &who, &comparison, Syntax::Term{&base, &term}}};
    }
    friend bool operator==(const TermIs&, const TermIs&) = default;
};

// "log of A holds|lacks V": every log in A has (or no log in A has) an entry that writes V.
// Compacted entries count.
struct LogHas {
    Selector who;
    Presence presence = Presence::holds;
    std::string value;
    Syntax syntax() {
        return {"log of n1 holds 7", {"log", "of", &who, &presence, Syntax::Value{&value}}};
    }
    friend bool operator==(const LogHas&, const LogHas&) = default;
};

// "log of A terms 1 1 4": the entries of every log in A have exactly these terms.
struct LogIs {
    Selector who;
    std::vector<std::uint64_t> terms;
    Syntax syntax() { return {"log of n1 terms 1 1 4", {"log", "of", &who, &terms}}; }
    friend bool operator==(const LogIs&, const LogIs&) = default;
};

// "committed V [on A]": every node in A has committed it. Without `on`, one node is enough.
struct Committed {
    std::string value;
    std::optional<Selector> on;
    Syntax syntax() {
        return {"committed 7 on n1",
                {"committed", Syntax::Value{&value}, Syntax::OptionalNodes{"on", &on}}};
    }
    friend bool operator==(const Committed&, const Committed&) = default;
};

// "store of A holds x = 1": true for each node in A.
struct StoreHolds {
    Selector who;
    std::string key;
    std::string value;
    Syntax syntax() {
        return {"store of n1 holds x = 1",
                {"store", "of", &who, "holds", Syntax::StoreKey{&key}, "=", Syntax::Value{&value}}};
    }
    friend bool operator==(const StoreHolds&, const StoreHolds&) = default;
};

// "store of A lacks x": true for each node in A.
struct StoreLacks {
    Selector who;
    std::string key;
    Syntax syntax() {
        return {"store of n1 lacks x", {"store", "of", &who, "lacks", Syntax::StoreKey{&key}}};
    }
    friend bool operator==(const StoreLacks&, const StoreLacks&) = default;
};

// "converged": there is one leader, and all running members have the same term and state and have
// committed and applied their whole log.
struct Converged {
    static Syntax syntax() { return {"converged", {"converged"}}; }
    friend bool operator==(const Converged&, const Converged&) = default;
};

// "c1 idle": no operation of the client is open or queued.
struct ClientIdle {
    NodeId client;
    Syntax syntax() { return {"c1 idle", {&client, "idle"}}; }
    friend bool operator==(const ClientIdle&, const ClientIdle&) = default;
};

// "load done": every load has ended, and none of their operations is open.
struct LoadDone {
    static Syntax syntax() { return {"load done", {"load", "done"}}; }
    friend bool operator==(const LoadDone&, const LoadDone&) = default;
};

// "members = A [on B]": the voters are exactly A, in the committed configuration or else in the one
// that each server in B uses.
struct MembersAre {
    Selector who;
    std::optional<Selector> on{};
    Syntax syntax() {
        return {"members = n1 n2 n3", {"members", "=", &who, Syntax::OptionalNodes{"on", &on}}};
    }
    friend bool operator==(const MembersAre&, const MembersAre&) = default;
};

// "messages KIND [from A to B] <= 30 since TIME": messages sent at TIME or later. TIME can be a
// name.
struct MessageCount {
    MessageKind kind = MessageKind::any;
    std::optional<Links> links;
    Comparison comparison = Comparison::equal;
    std::uint64_t count = 0;
    Time since;
    std::string since_name{};  // if this is a name, `since` doesn't matter
    ReplyAnswer answer = ReplyAnswer::any;
    Syntax syntax() {
        return {"messages any <= 30 since 2.500s",
                {"messages", &kind, Syntax::Answer{&kind, &answer}, &links, &comparison,
                 Syntax::Number{&count, "the number of messages"}, "since",
                 Syntax::Moment{&since_name, &since}}};
    }
    friend bool operator==(const MessageCount&, const MessageCount&) = default;
};

// "fired crash": a fault of this kind took effect at least once.
struct Fired {
    FaultKind fault = FaultKind::crash;
    Syntax syntax() { return {"fired crash", {"fired", &fault}}; }
    friend bool operator==(const Fired&, const Fired&) = default;
};

// "NAME -> ok or timeout": the operation called NAME has ended in one of these ways.
struct HasOutcome {
    std::string operation;
    std::vector<Outcome> outcomes;  // at least one
    Syntax syntax() { return {"write1 -> ok", {Syntax::Outcomes{&operation, &outcomes}}}; }
    friend bool operator==(const HasOutcome&, const HasOutcome&) = default;
};

struct Condition {
    using Test = std::variant<HasLeader, LeaderCount, HasRole, TermIs, LogHas, LogIs, Committed,
                              StoreHolds, StoreLacks, Converged, ClientIdle, LoadDone, MembersAre,
                              MessageCount, Fired, HasOutcome, IsJoint>;
    Test test;
    Spot at;
    std::optional<Feature> just_with{};  // a Raft that lacks it leaves the step out
    friend bool operator==(const Condition&, const Condition&) = default;
};

// Returns a test of each kind, with its defaults.
std::vector<Condition::Test> condition_kinds();

// Returns the syntax of `test`, which points into it.
Syntax syntax_of(Condition::Test& test);

}  // namespace whitewater::scenarios
