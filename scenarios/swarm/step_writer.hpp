// Builds steps as values, with calls that read like the lines of a scenario.
//
//     steps.crash(Pick::leader).just_in_case();                    crash leader just in case
//     steps.hold(MessageKind::any, from_to(peer, leader)).nth(2);  hold any #2 from n2 to n1
//     steps.isolate(victim).lasting(seconds(1));                   isolate n3 for 1s
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/language/step.hpp"

namespace whitewater::scenarios {

// A selector, to which a node, a set of nodes, and a word such as `leader` convert.
struct Who : Selector {
    DECLARE_SPECIAL_MEMBERS(Who);
    Who(NodeId id);
    Who(NodeSet ids);  // REQUIRES: the set isn't empty
    Who(Pick word);
    explicit Who(std::initializer_list<Pick> words);

    static Who named(std::string name);
    static Who one_of(Who some);
    Who without(Who others) const;  // "A except B"
};

// "from A to B".
Links from_to(Who from, Who to);

// Adds the optional words to the latest step, which is a fault.
class FaultWords {
  public:
    explicit FaultWords(FaultStep& step) : step_(step) {}

    FaultWords lasting(Duration time) const;
    FaultWords just_in_case() const;
    // These three are only for faults of messages.
    FaultWords nth(std::uint64_t message) const;
    FaultWords percent(std::int64_t share) const;
    FaultWords by(Duration latency) const;

  private:
    MessageRule& rule() const;

    FaultStep& step_;
};

// These return the moments of a crash: "before write #2" and "after sync #1".
constexpr CrashAt before_io(CrashAt::IoAction action, std::uint64_t nth = 1) {
    return {CrashAt::Moment::before, action, nth};
}
constexpr CrashAt after_io(CrashAt::IoAction action, std::uint64_t nth = 1) {
    return {CrashAt::Moment::after, action, nth};
}

// Returns the load "c1..cN put 100% on 3 keys every 1us..100us just in case", which fills a log.
Load burst_of_writes(std::uint32_t clients);
// Returns a part of a load's mix, such as "put 60%".
constexpr Load::Share share_of(OperationKind kind, std::int64_t percent) {
    return {kind, Ratio::percent(percent)};
}

// Returns the clause "ACTION every A..B [for C..D] just in case".
ChaosClause optional_clause(ChaosAction action, Range<Duration> every,
                            std::optional<Range<Duration>> lasting = {});

// Nothing here checks a step as the parser would. The test
// Swarm.DrawsScenariosThatTheirTextRepeats does.
class StepWriter {
  public:
    // Returns the steps, which have no labels yet.
    std::vector<Step> take_steps() { return std::move(steps_); }
    // Does the same, and puts a blank line above the first one.
    std::vector<Step> take_paragraph();

    void add(Action action);
    // The steps between these two calls are the block of "repeat N times".
    void begin_repeat(std::uint64_t times);
    void end_repeat() { --depth_; }
    // Returns the name as a selector.
    Who let(std::string name, Who who);
    void let_now(std::string name);

    void await(Condition::Test test, Duration within);
    void await_leader(Duration within);
    void await_leader_among(Who some, Duration within);
    void await_role(Who who, Role role, Duration within);
    // "await messages KIND [from A to B] >= COUNT since NAME".
    struct Messages {
        MessageKind kind{};
        std::optional<Links> links;
        std::uint64_t count = 0;
        std::string since;
    };
    void await_messages(Messages messages, Duration within);

    // "disk A full", "clock A freezes", and any other fault of machines.
    FaultWords inject(Who who, const MachineFault& fault);
    FaultWords crash(Who who, Crash how = {}) { return inject(std::move(who), how); }
    FaultWords restart(Who who) { return inject(std::move(who), Restart{}); }

    FaultWords partition(Who one_side, Who other_side);
    FaultWords isolate(Who who);
    FaultWords cut(Links links);
    FaultWords slow(Links links, Duration by);
    void heal();
    // "drop KIND from A to B", and the other faults of messages.
    FaultWords disturb(MessageRule::Effect effect, MessageKind kind, Links links);
    FaultWords drop(MessageKind kind, Links links);
    FaultWords hold(MessageKind kind, Links links);
    void release();
    void release(MessageKind kind, Links links);

    // "add A for 1ms", and the other requests. The result is valid until the next step is added.
    Administration& request(Administration::Kind kind, Who who,
                            std::optional<Duration> lasting = {});
    void snapshot(Who who);
    void transfer_to(Who successor);  // for 1ms, so that it is asked only once
    // "members A learners B for 1ms". There may be no learners.
    void change_members(NodeSet voters, NodeSet learners, Duration lasting);
    void do_operation(const std::string& name, Who who);

    // Both use the key x.
    void put(NodeId sender, std::string value, Who via);
    void get(NodeId sender, Who via);
    void chaos(Duration lasting, std::vector<ChaosClause> clauses);

  private:
    template <class Kind>
    Kind& append();
    template <class Fault>
    FaultWords append_fault(Fault fault);

    std::vector<Step> steps_;
    std::uint32_t depth_ = 0;
};

}  // namespace whitewater::scenarios
