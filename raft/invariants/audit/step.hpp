// One step of a server as the audit sees it, and the rules that judge it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/core/raft.hpp"

namespace whitewater::raft::audit {

struct State {
    static State of(const Raft& raft);
    bool leads() const { return role == Role::leader; }
    bool follows() const { return role == Role::follower || role == Role::learner; }

    Role role{};
    Term term;
    NodeId vote;
    NodeId leader;
    EntryId last;
    Index commit;
    Token durable;
    std::uint64_t read_round = 0;
    LocalTime deadline;
    Index base;
    Index snapshot;
    Configuration configuration;
    Index configured;  // the index of its entry
};

struct Step {
    const Settings& settings;
    const Raft& raft;  // after the step
    const Effects& effects;
    const Input* input;  // null: the server has just started
    State before;
    State after;
    LocalTime now;
    Duration uptime{};                 // never goes back, even if the clock does
    bool was_set_back = false;         // the clock
    bool was_transferring = false;     // its leadership
    NodeId from{};                     // the sender of a packet
    std::optional<Message> message{};  // its content, unless it is damaged
    std::span<const Message> sent{};   // the content of effects.messages

    template <class I>
    bool is() const {
        return std::get_if<I>(input) != nullptr;
    }
    // Returns null unless the input is an intact message of this type.
    template <class M>
    const M* got() const {
        return message ? std::get_if<M>(&*message) : nullptr;
    }
    // Returns null unless the step sends one message, of this type, and back to the sender.
    template <class M>
    const M* reply() const {
        const bool is_reply = sent.size() == 1 && effects.messages.front().to == from;
        return is_reply ? std::get_if<M>(&sent.front()) : nullptr;
    }
    // Returns null unless the server leads, and the input is a follower's answer in its term.
    const AppendEntriesReply* answer_of_follower() const;
    // Returns the read round if the input is such an answer, or one to a chunk.
    std::optional<std::uint64_t> round_of_follower() const;
    bool has_asked_all_followers() const;
    NodeSet receivers_of(MessageKind kind) const;

    NodeSet peers() const { return after.configuration.members() - NodeSet::of(settings.self); }
    NodeSet new_peers() const;  // the followers that a leader didn't have before the step
    bool is_majority(NodeSet nodes) const;
    bool may_stand() const;
    // Returns true if the server led, and had committed its no-op and its configuration.
    bool was_settled() const;
    bool must_retire() const;
    bool has_said(ObservationKind kind) const;
    bool has_appended_command() const { return is<Propose>() && after.last != before.last; }

    bool has_timed_out() const;
    bool was_elected() const { return after.leads() && !before.leads(); }
    bool has_heard_leader() const;
    bool has_granted_vote() const;
};

//     const Rule rule{step, "pre_vote"};
//     rule.require(step.after.term == step.before.term, "new_term", "changed its term");
struct Rule {
    const Step& step;
    std::string_view name;

    // Throws a ConsensusFailure unless the condition holds. `variant` is part of the finding's ID,
    // so it never changes. `otherwise` says what the server did.
    template <class Condition>
    void require(const Condition& holds, std::string_view variant,
                 std::string_view otherwise) const {
        if (!holds) [[unlikely]]
            fail(variant, otherwise);
    }
    // The same, for a rule that knows more. Only a failure calls `details`, whose text says what
    // was expected in this step, and what was found.
    template <class Condition, class Details>
    void require(const Condition& holds, std::string_view variant, std::string_view otherwise,
                 const Details& details) const {
        if (!holds) [[unlikely]]
            fail(variant, std::string(otherwise) + ": " + details());
    }
    [[noreturn]] void fail(std::string_view variant, std::string_view what) const;
};

// Returns details for Rule::require: "it should be 4, but was 3".
inline auto sides(std::uint64_t expected, std::uint64_t actual) {
    return [=] {
        return "it should be " + std::to_string(expected) + ", but was " + std::to_string(actual);
    };
}

}  // namespace whitewater::raft::audit
