// Conditions: what `await`, `expect`, `always`, and `never` check.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "scenarios/language/outcome.hpp"
#include "scenarios/language/selector.hpp"
#include "sim/base/time.hpp"

namespace whitewater::scenarios {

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
};

// The faults that `fired` can test. The last four are rates from the `network` setup line.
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
};

enum class Role { leader, follower, candidate, learner, down };
enum class Presence { holds, lacks };

// "leader [among A]": some running node (in A) believes that it is the leader.
struct HasLeader {
    std::optional<Selector> among;
    friend bool operator==(const HasLeader&, const HasLeader&) = default;
};

// "leaders = 1": the number of running nodes that believe they lead. Stale leaders count too.
struct LeaderCount {
    Comparison comparison = Comparison::equal;
    std::uint64_t count = 0;
    friend bool operator==(const LeaderCount&, const LeaderCount&) = default;
};

// "A is follower": every node in A has this role.
struct HasRole {
    Selector who;
    Role role = Role::leader;
    friend bool operator==(const HasRole&, const HasRole&) = default;
};

// "term of A > 3": true for each node in A.
struct TermIs {
    Selector who;
    Comparison comparison = Comparison::equal;
    std::uint64_t term = 0;  // is added to `base`
    std::string base{};      // the name of a term, or empty
    friend bool operator==(const TermIs&, const TermIs&) = default;
};

// "log of A holds|lacks V": every log in A has (or no log in A has) an entry that writes V.
// Compacted entries count.
struct LogHas {
    Selector who;
    Presence presence = Presence::holds;
    std::string value;
    friend bool operator==(const LogHas&, const LogHas&) = default;
};

// "log of A terms 1 1 4": the entries of every log in A have exactly these terms.
struct LogIs {
    Selector who;
    std::vector<std::uint64_t> terms;
    friend bool operator==(const LogIs&, const LogIs&) = default;
};

// "committed V [on A]": every node in A has committed it. Without `on`, one node is enough.
struct Committed {
    std::string value;
    std::optional<Selector> on;
    friend bool operator==(const Committed&, const Committed&) = default;
};

// "store of A holds x = 1": true for each node in A.
struct StoreHolds {
    Selector who;
    std::string key;
    std::string value;
    friend bool operator==(const StoreHolds&, const StoreHolds&) = default;
};

// "store of A lacks x": true for each node in A.
struct StoreLacks {
    Selector who;
    std::string key;
    friend bool operator==(const StoreLacks&, const StoreLacks&) = default;
};

// "converged": there is one leader, and all running members have the same term and state and have
// committed and applied their whole log.
struct Converged {
    friend bool operator==(const Converged&, const Converged&) = default;
};

// "c1 idle": no operation of the client is open or queued.
struct ClientIdle {
    NodeId client;
    friend bool operator==(const ClientIdle&, const ClientIdle&) = default;
};

// "load done": every load has ended, and none of their operations is open.
struct LoadDone {
    friend bool operator==(const LoadDone&, const LoadDone&) = default;
};

// "members = A": the committed configuration's voters are exactly A.
struct MembersAre {
    Selector who;
    friend bool operator==(const MembersAre&, const MembersAre&) = default;
};

// "from A to B": the links from each node in A to each node in B.
struct Links {
    Selector from;
    Selector to;
    friend bool operator==(const Links&, const Links&) = default;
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
    friend bool operator==(const MessageCount&, const MessageCount&) = default;
};

// "fired crash": a fault of this kind took effect at least once.
struct Fired {
    FaultKind fault = FaultKind::crash;
    friend bool operator==(const Fired&, const Fired&) = default;
};

// "NAME -> ok or timeout": the operation called NAME has ended in one of these ways.
struct HasOutcome {
    std::string operation;
    std::vector<Outcome> outcomes;  // at least one
    friend bool operator==(const HasOutcome&, const HasOutcome&) = default;
};

struct Condition {
    std::variant<HasLeader, LeaderCount, HasRole, TermIs, LogHas, LogIs, Committed, StoreHolds,
                 StoreLacks, Converged, ClientIdle, LoadDone, MembersAre, MessageCount, Fired,
                 HasOutcome>
        test;
    Spot at;
    friend bool operator==(const Condition&, const Condition&) = default;
};

}  // namespace whitewater::scenarios
