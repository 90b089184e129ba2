// The steps of a scenario. Each step is one line, except for chaos blocks.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "scenarios/language/chaos.hpp"
#include "scenarios/language/condition.hpp"
#include "scenarios/language/fault.hpp"
#include "scenarios/language/setup.hpp"

namespace whitewater::scenarios {

// "wait 200ms".
struct Wait {
    Duration lasting;
    friend bool operator==(const Wait&, const Wait&) = default;
};

// "at 2.500s" or "at NAME + 500ms". The run fails if this time has already passed.
struct At {
    Time time;         // since the start of the run, or since `base`
    std::string base;  // the name of a time; empty: the start of the run
    friend bool operator==(const At&, const At&) = default;
};

// "await COND [as NAME] within 2s". NAME then stands for the leader that satisfied the condition.
struct Await {
    Condition condition;
    std::optional<std::string> name;  // HasLeader only
    Duration within;
    friend bool operator==(const Await&, const Await&) = default;
};

// "elect A [within 2s]": makes A the leader. The next step waits for that.
struct Elect {
    Selector who;
    std::optional<Duration> within;
    friend bool operator==(const Elect&, const Elect&) = default;
};

// "now" in "let NAME = now".
struct Now {
    friend bool operator==(const Now&, const Now&) = default;
};

// "term of A" in "let NAME = term of A". All nodes in A must be in the same term.
struct TermOf {
    Selector who;
    friend bool operator==(const TermOf&, const TermOf&) = default;
};

// "let NAME = A", "let NAME = now", or "let NAME = term of A".
struct Let {
    std::string name;
    std::variant<Selector, Now, TermOf> value;
    friend bool operator==(const Let&, const Let&) = default;
};

// "expect COND": the condition must hold now.
struct Expect {
    Condition condition;
    friend bool operator==(const Expect&, const Expect&) = default;
};

// "always COND [for D]" and "never COND [for D]". Without `for`, the condition is checked until the
// steps end, and the next step doesn't wait.
struct Watch {
    enum class Demand { always, never };
    Demand demand = Demand::always;
    Condition condition;
    std::optional<Duration> lasting;
    friend bool operator==(const Watch&, const Watch&) = default;
};

// "with pre-vote on option pipeline off": the values that a server has from its next start on.
struct ServerSettings {
    std::set<Setting> written{};
    RaftSettings raft{};  // only the `written` fields count
    OptionValues options{};

    bool is_empty() const { return written.empty() && options.empty(); }
    // Overwrites the values in `setup` that this names.
    void apply_to(Setup& setup) const;
    friend bool operator==(const ServerSettings&, const ServerSettings&) = default;
};

// A request to the cluster, which is repeated until it takes effect.
struct Administration {
    enum class Kind {
        transfer,       // "transfer leadership to A"
        add,            // "add A"
        add_learner,    // "add A as learner"
        promote,        // "promote A"
        remove,         // "remove A"
        members,        // "members A": changes the voters to exactly A by joint consensus
        snapshot,       // "snapshot A", which takes effect at once
        operation,      // "do compact on A [seed 7]", likewise
        force_cluster,  // "force cluster from A", which waits until that cluster answers
        // These stop the servers, and start them again. The next step waits for that.
        upgrade,    // "upgrade A [with ...]"
        downgrade,  // "downgrade A [with ...]"
        restart,    // "restart A with pre-vote on"
    };
    Kind kind{};
    Selector who;
    std::optional<Duration> lasting{};  // "for 1s": doesn't wait for earlier requests, and may fail
    std::optional<Selector> learners{};   // "members A learners B": these become learners
    std::string operation{};              // one that the adapter declares
    std::optional<std::uint64_t> seed{};  // of its random number; none: the run draws one
    ServerSettings settings{};

    bool changes_version() const { return kind == Kind::upgrade || kind == Kind::downgrade; }
    bool restarts_servers() const { return changes_version() || kind == Kind::restart; }
    friend bool operator==(const Administration&, const Administration&) = default;
};

// "c1 put x 1 [via A] [-> ok or timeout [within 1s]]" or "c1 put x 1 [via A] as NAME".
struct ClientOperation {
    NodeId client;
    OperationKind kind = OperationKind::get;
    std::string key;                   // a call has none
    std::string expected;              // cas only: what the key must hold
    std::string value;                 // put, append, cas; the command of a call
    std::optional<Selector> via;       // ask only this node, and don't follow redirects
    std::vector<Outcome> outcomes;     // if empty, the next step doesn't wait for the answer
    std::string name;                  // for later conditions; empty: none, or there are outcomes
    std::optional<Duration> within{};  // the outcome must come this soon
    friend bool operator==(const ClientOperation&, const ClientOperation&) = default;
};

// "load c1 c2 put 50% get 50% on 5 keys every 5ms..20ms [via A] [for 10s|for 100 operations]".
struct Load {
    struct Share {
        OperationKind kind = OperationKind::get;
        Ratio share;
        friend bool operator==(const Share&, const Share&) = default;
    };
    std::vector<Range<NodeId>> clients;  // sorted; they don't overlap
    std::vector<Share> mix;              // the shares add up to 100%
    std::uint64_t keys = 1;
    Range<Duration> every;  // think time, from an answer to the next operation
    std::optional<Selector> via;
    // At most one of these is set. Without them, the load runs until `stop load`.
    std::optional<Duration> lasting;
    std::optional<std::uint64_t> operations;  // of all clients together
    bool is_precaution = false;               // "just in case": no operation has to succeed
    friend bool operator==(const Load&, const Load&) = default;
};

// "stop load": stops every load.
struct StopLoad {
    friend bool operator==(const StopLoad&, const StopLoad&) = default;
};

// "repeat 9 times": executes the steps of its block this often. They follow it and are one deeper.
struct Repeat {
    std::uint64_t times = 1;
    friend bool operator==(const Repeat&, const Repeat&) = default;
};

using ActionVariant = std::variant<Wait, At, Await, Elect, Let, Expect, Watch, FaultStep,
                                   Administration, ClientOperation, Load, StopLoad, Chaos, Repeat>;

// The action of a step. Use it as the std::variant that it derives from.
//
// It is a struct only so that step.cpp can define how it is copied and compared. The alternatives
// hold variants themselves, and each source that copied a Scenario spent seconds on that code.
struct Action : ActionVariant {
    using ActionVariant::ActionVariant;

    Action();
    Action(const ActionVariant& other);
    Action(const Action& other);
    Action(Action&& other) noexcept;
    Action& operator=(const Action& other);
    Action& operator=(Action&& other) noexcept;
    ~Action();

    friend bool operator==(const Action& a, const Action& b);
    friend bool operator==(const Action& a, const ActionVariant& b);
};

struct Step {
    Action action;
    std::uint32_t depth = 0;  // the number of `repeat` blocks around it

    std::string text;  // canonical, without comments; for a chaos block, its first line
    // The text without `just in case`, `just with`, and the outcomes and the name of an operation,
    // which don't change what happens.
    std::string cause;
    std::uint32_t ordinal = 0;  // the number of earlier steps with the same cause
    Layout layout;
    Spot at;
    // "ideally": the step states a quality of service, and no promise of Raft. The word isn't part
    // of `text`, so it changes neither the run nor the ID of a failure.
    bool is_quality = false;
    friend bool operator==(const Step&, const Step&) = default;
};

// Returns the action's fault if it is a `Fault`, such as OnMachines, and otherwise null.
template <class Fault>
auto* fault_in(auto& action) {
    auto* step = std::get_if<FaultStep>(&action);
    return step != nullptr ? std::get_if<Fault>(&step->fault) : nullptr;
}

// Returns the condition of an `await`, `expect`, `always`, or `never`, or null.
inline const Condition* condition_of(const Step& step) {
    if (const auto* await = std::get_if<Await>(&step.action)) return &await->condition;
    if (const auto* expect = std::get_if<Expect>(&step.action)) return &expect->condition;
    const auto* watch = std::get_if<Watch>(&step.action);
    return watch != nullptr ? &watch->condition : nullptr;
}

}  // namespace whitewater::scenarios

// These traits don't accept a type that only derives from a variant.
template <>
struct std::variant_size<whitewater::scenarios::Action>
    : std::variant_size<whitewater::scenarios::ActionVariant> {};
template <std::size_t Index>
struct std::variant_alternative<Index, whitewater::scenarios::Action>
    : std::variant_alternative<Index, whitewater::scenarios::ActionVariant> {};
