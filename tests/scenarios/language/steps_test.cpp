// Each kind of step: its meaning and its canonical form.
#include <gtest/gtest.h>

#include "tests/scenarios/language/reading.hpp"
#include "tests/scenarios/language/samples.hpp"

namespace whitewater::scenarios::steps_test {
namespace {

TEST(Steps, EveryFormIsPrintedAsItWasWritten) {
    for (const std::string_view step : sample_steps()) {
        const Scenario scenario = parsed(std::string(sample_setup()) + std::string(step));
        ASSERT_FALSE(scenario.steps.empty()) << step;
        EXPECT_EQ(scenario.steps.back().text, step);
        EXPECT_EQ(print(scenario.steps.back().action), step);
        EXPECT_EQ(parsed(print(scenario)), scenario) << step;
    }
}

TEST(Steps, NoFormAcceptsExtraTokens) {
    for (const std::string_view step : sample_steps()) {
        const std::string text = std::string(sample_setup()) + std::string(step) + " | | |\n";
        EXPECT_EQ(messages(text).size(), 1u) << step;
    }
}

TEST(Steps, AnIncompleteStepHasAtMostOneError) {
    for (const std::string_view step : sample_steps()) {
        for (std::size_t end = step.find(' '); end != std::string_view::npos;
             end = step.find(' ', end + 1)) {
            const auto count =
                messages(std::string(sample_setup()) + std::string(step.substr(0, end)) + "\n")
                    .size();
            EXPECT_LE(count, 1u) << step.substr(0, end);
        }
    }
}

Selector one(Pick pick) {
    SelectorItem item;
    item.pick = pick;
    return {{item}, {}, {}};
}
Selector node_number(std::uint32_t number) {
    SelectorItem item;
    item.pick = Pick::node;
    item.node = node(number);
    return {{item}, {}, {}};
}

TEST(Steps, TimeAndChecks) {
    EXPECT_EQ(action<Wait>("wait 1.5ms").lasting, microseconds(1500));
    EXPECT_EQ(action<At>("at 2.500s").time, Time{2'500'000});
    const auto await = action<Await>("await leader among n1 as old within 2s");
    EXPECT_EQ(await.condition.test, (decltype(Condition::test){HasLeader{node_number(1)}}));
    EXPECT_EQ(await.name, "old");
    EXPECT_EQ(await.within, seconds(2));
    EXPECT_EQ(action<Elect>("elect n1"), (Elect{node_number(1), std::nullopt}));
    EXPECT_EQ(action<Elect>("elect leader within 2s"), (Elect{one(Pick::leader), seconds(2)}));
    EXPECT_EQ(action<Let>("let side = minority"), (Let{"side", one(Pick::minority)}));
    EXPECT_EQ(action<Watch>("never converged"),
              (Watch{Watch::Demand::never, {Converged{}, {}}, std::nullopt}));
    EXPECT_EQ(action<Watch>("always converged for 1s"),
              (Watch{Watch::Demand::always, {Converged{}, {}}, seconds(1)}));
}

TEST(Steps, NamesCanStandForTimesAndTerms) {
    const std::string lines = "let before = now\nlet after = term of n1\n";
    EXPECT_EQ(action<Let>("let before = now"), (Let{"before", Now{}}));
    EXPECT_EQ(action<Let>("let after = term of n1"), (Let{"after", TermOf{node_number(1)}}));
    EXPECT_EQ(action<At>("at before + 5ms", lines), (At{Time{5'000}, "before"}));
    const auto test = [&lines](const std::string& condition) {
        return action<Expect>("expect " + condition, lines).condition.test;
    };
    using Of = decltype(Condition::test);
    EXPECT_EQ(test("term of n1 = after + 2"),
              (Of{TermIs{node_number(1), Comparison::equal, 2, "after"}}));
    EXPECT_EQ(test("messages any = 0 since before"),
              (Of{MessageCount{MessageKind::any, {}, Comparison::equal, 0, {}, "before"}}));
    // Files in which a node has this name keep their meaning.
    const auto let = action<Let>("let b = now", "let now = n1\n");
    EXPECT_TRUE(std::holds_alternative<Selector>(let.value));
}

TEST(Steps, AnOperationCanHaveAName) {
    const std::string lines = "c1 append x 1\nc1 get x as first\n";
    EXPECT_EQ(action<ClientOperation>("c1 get x as first").name, "first");
    const auto await = action<Await>("await first -> 7 or \"ok\" or timeout within 2s", lines);
    const HasOutcome test{
        "first",
        {{Outcome::Kind::value, "7"}, {Outcome::Kind::value, "ok"}, {Outcome::Kind::timeout, ""}}};
    EXPECT_EQ(await.condition.test, decltype(Condition::test){test});
    // The name doesn't change what happens.
    EXPECT_EQ(parsed(lines).steps[1].cause, "c1 get x");
}

TEST(Steps, ConditionsAreParsedIntoTheirValues) {
    using Of = decltype(Condition::test);
    const auto test = [](std::string_view condition) {
        const std::string step = "expect " + std::string(condition);
        return action<Expect>(step, "c1 put x 1\nc1 put y v\n").condition.test;
    };
    EXPECT_EQ(test("leader"), Of{HasLeader{}});
    EXPECT_EQ(test("leaders >= 2"), (Of{LeaderCount{Comparison::greater_or_equal, 2}}));
    EXPECT_EQ(test("leader is down"), (Of{HasRole{one(Pick::leader), Role::down}}));
    EXPECT_EQ(test("term of n1 < 3"), (Of{TermIs{node_number(1), Comparison::less, 3}}));
    EXPECT_EQ(test("log of n1 lacks v"), (Of{LogHas{node_number(1), Presence::lacks, "v"}}));
    EXPECT_EQ(test("log of n1 terms 1 1 4"), (Of{LogIs{node_number(1), {1, 1, 4}}}));
    EXPECT_EQ(test("committed v"), (Of{Committed{"v", std::nullopt}}));
    EXPECT_EQ(test("store of n1 holds x = 1"), (Of{StoreHolds{node_number(1), "x", "1"}}));
    EXPECT_EQ(test("store of n1 lacks x"), (Of{StoreLacks{node_number(1), "x"}}));
    EXPECT_EQ(test("c1 idle"), Of{ClientIdle{client(1)}});
    EXPECT_EQ(test("load done"), Of{LoadDone{}});
    EXPECT_EQ(test("members = n1"), Of{MembersAre{node_number(1)}});
    EXPECT_EQ(test("messages reply from n1 to n2 <= 3 since 1s"),
              (Of{MessageCount{MessageKind::reply, Links{node_number(1), node_number(2)},
                               Comparison::less_or_equal, 3, Time{1'000'000}}}));
    EXPECT_EQ(test("fired wipe"), Of{Fired{FaultKind::wipe}});
}

TEST(Steps, ComparisonsCompare) {
    EXPECT_TRUE(holds(1, Comparison::equal, 1) && !holds(1, Comparison::equal, 2));
    EXPECT_TRUE(holds(1, Comparison::not_equal, 2) && !holds(1, Comparison::not_equal, 1));
    EXPECT_TRUE(holds(1, Comparison::less, 2) && !holds(2, Comparison::less, 2));
    EXPECT_TRUE(holds(2, Comparison::less_or_equal, 2) && !holds(3, Comparison::less_or_equal, 2));
    EXPECT_TRUE(holds(3, Comparison::greater, 2) && !holds(2, Comparison::greater, 2));
    EXPECT_TRUE(holds(2, Comparison::greater_or_equal, 2));
    EXPECT_FALSE(holds(1, Comparison::greater_or_equal, 2));
}

TEST(Steps, SelectorArgumentsEndWhereTheReferenceSays) {
    // Everything after "among" belongs to it, including "except".
    const auto await = action<Await>("await leader among all except n1 within 2s");
    const auto& among = std::get<HasLeader>(await.condition.test).among;
    ASSERT_TRUE(among);
    EXPECT_EQ(among->items.at(0).pick, Pick::all);
    EXPECT_EQ(among->except.at(0).node, node(1));
    // "of" takes only one node.
    const auto crash = action<OnMachines>("crash follower of n1 n2");
    ASSERT_EQ(crash.who.items.size(), 2u);
    EXPECT_EQ(crash.who.items[0].pick, Pick::follower_of);
    EXPECT_EQ(crash.who.items[0].argument.at(0), node_number(1));
    EXPECT_EQ(crash.who.items[1].node, node(2));
}

TEST(Steps, ARangeNamesAllNodesInBetween) {
    const auto crash = action<OnMachines>("crash n2..n4 n5");
    ASSERT_EQ(crash.who.items.size(), 2u);
    EXPECT_EQ(crash.who.items[0].pick, Pick::range);
    EXPECT_EQ(crash.who.items[0].node, node(2));
    EXPECT_EQ(crash.who.items[0].last, node(4));
    EXPECT_EQ(action<OnMachines>("crash n2..n2").who, node_number(2));
}

TEST(Steps, SomeOfASelectorExtendsToTheNextKeyword) {
    const auto crash = action<OnMachines>("crash n1 2 of all except n1 n2 losing");
    ASSERT_EQ(crash.who.items.size(), 2u);
    const SelectorItem& some = crash.who.items[1];
    EXPECT_EQ(some.pick, Pick::some_of);
    EXPECT_EQ(some.count, 2u);
    EXPECT_EQ(some.argument.at(0).items.at(0).pick, Pick::all);
    EXPECT_EQ(some.argument.at(0).except.size(), 2u);
    EXPECT_EQ(action<OnMachines>("crash one of all"), action<OnMachines>("crash 1 of all"));
    // Files in which a node has this name keep their meaning.
    EXPECT_EQ(parsed("let one = n1\ncrash one\n").steps.size(), 2u);
}

TEST(Steps, Faults) {
    const auto partition = action<Partition>("partition n1 | n2 | rest");
    EXPECT_EQ(partition.groups,
              (std::vector<Selector>{node_number(1), node_number(2), one(Pick::rest)}));
    EXPECT_EQ(action<Isolate>("isolate n1").from, std::nullopt);
    EXPECT_EQ(action<Isolate>("isolate n1 from n2").from, node_number(2));
    const Links links{node_number(1), node_number(2)};
    EXPECT_EQ(action<OnLinks>("cut n1 <-> n2"), (OnLinks{links, Cut{}, Direction::both_ways}));
    EXPECT_EQ(action<OnLinks>("slow n1 -> n2 by 50ms"), (OnLinks{links, Slow{milliseconds(50)}}));
    EXPECT_EQ(action<Heal>("heal").who, std::nullopt);
}

TEST(Steps, MessageRules) {
    using enum MessageRule::Effect;
    const Links links{node_number(1), node_number(2)};
    const MessageRule rule{.effect = drop, .nth = 2, .share = Ratio::percent(20)};
    EXPECT_EQ(
        action<FaultStep>("drop request #2 from n1 to n2 20% for 2s"),
        (FaultStep{OnLinks{links, rule, Direction::one_way, MessageKind::request}, seconds(2)}));
    EXPECT_EQ(action<OnLinks>("drop any from n1 to n2"), (OnLinks{links, MessageRule{drop}}));
    EXPECT_EQ(action<OnLinks>("delay any from n1 to n2 by 1ms"),
              (OnLinks{links, MessageRule{.effect = delay, .by = milliseconds(1)}}));
}

TEST(Steps, FaultsOfMachines) {
    const auto fault = [](std::string_view step) { return action<OnMachines>(step).fault; };
    EXPECT_EQ(fault("crash n1"), MachineFault(Crash{}));
    EXPECT_EQ(fault("crash n1 tearing after send #7"),
              MachineFault(Crash{CrashStyle::tearing,
                                 CrashAt{CrashAt::Moment::after, CrashAt::IoAction::send, 7}}));
    EXPECT_EQ(fault("disk n1 fails write once"),
              MachineFault(DiskFails{DiskFails::Operation::write, DiskFails::Extent::once}));
    EXPECT_EQ(fault("disk n1 rots meta"), MachineFault(DiskRots{DiskRots::Area::meta}));
    EXPECT_EQ(fault("clock n1 -200ms"), MachineFault(ClockStep{milliseconds(-200)}));
    EXPECT_EQ(fault("clock n1 drift -2%"), MachineFault(ClockDrift{Ratio::percent(-2)}));
    EXPECT_EQ(action<FaultStep>("clock n1 freezes for 1s"),
              (FaultStep{OnMachines{node_number(1), ClockFreeze{}}, seconds(1)}));
}

// Marking a step must not change what happens in a run.
TEST(Steps, APrecautionChangesNoRandomChoice) {
    const Scenario scenario = parsed(
        "pause follower for 1s just in case\npause follower for 1s\n"
        "chaos for 1s\n crash 1 nodes every 2s just in case\n crash 1 nodes every 2s\n");
    EXPECT_TRUE(std::get<FaultStep>(scenario.steps[0].action).is_precaution);
    EXPECT_EQ(scenario.steps[0].cause, scenario.steps[1].cause);
    EXPECT_EQ(scenario.steps[1].ordinal, 1u);
    const auto& clauses = std::get<Chaos>(scenario.steps[2].action).clauses;
    EXPECT_TRUE(clauses[0].is_precaution);
    EXPECT_EQ(clauses[0].text, clauses[1].text);
    EXPECT_EQ(clauses[1].ordinal, 1u);
}

TEST(Steps, Administration) {
    using Kind = Administration::Kind;
    EXPECT_EQ(action<Administration>("transfer leadership to n1").who, node_number(1));
    EXPECT_EQ(action<Administration>("add n1").kind, Kind::add);
    EXPECT_EQ(action<Administration>("add n1 as learner for 1s"),
              (Administration{Kind::add_learner, node_number(1), seconds(1)}));
    EXPECT_EQ(action<Administration>("members n1 n2").who.items.size(), 2u);
}

TEST(Steps, ClientOperations) {
    const auto cas = action<ClientOperation>("c1 cas x 1 2 via n1 -> ok or failed or timeout");
    EXPECT_EQ(cas.client, client(1));
    EXPECT_EQ(cas.kind, OperationKind::cas);
    EXPECT_EQ(cas.key, "x");
    EXPECT_EQ(cas.expected, "1");
    EXPECT_EQ(cas.value, "2");
    EXPECT_EQ(cas.via, node_number(1));
    EXPECT_EQ(cas.outcomes, (std::vector<Outcome>{{Outcome::Kind::ok, ""},
                                                  {Outcome::Kind::failed, ""},
                                                  {Outcome::Kind::timeout, ""}}));
    EXPECT_TRUE(action<ClientOperation>("c1 put x 1").outcomes.empty());
    EXPECT_EQ(action<ClientOperation>("c1 get x -> none").outcomes.at(0).kind, Outcome::Kind::none);
    EXPECT_EQ(action<ClientOperation>("c1 get x -> \"none\"", "c1 put x none\n").outcomes.at(0),
              (Outcome{Outcome::Kind::value, "none"}));
    // Reserved words can be keys and values.
    const auto put = action<ClientOperation>("c1 put leader via via n1");
    EXPECT_EQ(put.key, "leader");
    EXPECT_EQ(put.value, "via");
    EXPECT_EQ(put.via, node_number(1));
}

TEST(Steps, Loads) {
    const auto load = action<Load>(
        "load c3 c1 put 60% get 40% on 5 keys every 5ms..20ms for 1s via n1", "clients 3\n");
    EXPECT_EQ(load.clients, (std::vector<Range<NodeId>>{client(1), client(3)}));
    EXPECT_EQ(load.mix, (std::vector<Load::Share>{{OperationKind::put, Ratio::percent(60)},
                                                  {OperationKind::get, Ratio::percent(40)}}));
    EXPECT_EQ(load.keys, 5u);
    EXPECT_EQ(load.every, (Range<Duration>{milliseconds(5), milliseconds(20)}));
    EXPECT_EQ(load.via, node_number(1));
    EXPECT_EQ(load.lasting, seconds(1));
    const auto counted = action<Load>(
        "load c5 c1..c3 put 100% on 1 keys every 1ms for 20 operations", "clients 5\n");
    EXPECT_EQ(counted.clients, (std::vector<Range<NodeId>>{{client(1), client(3)}, client(5)}));
    EXPECT_EQ(counted.operations, 20u);
    EXPECT_EQ(counted.lasting, std::nullopt);
}

TEST(Steps, ABlockOfRepeatedStepsIsIndented) {
    const Scenario scenario = parsed(
        "repeat 9 times\n"
        " let old = leader\n"
        " repeat 1 time\n"
        "  crash old\n"
        " chaos for 1s\n"
        "   pause 1 nodes every 1s\n"
        "restart old\n");
    std::vector<std::uint32_t> depths;
    for (const Step& step : scenario.steps) depths.push_back(step.depth);
    EXPECT_EQ(depths, (std::vector<std::uint32_t>{0, 1, 1, 2, 1, 0}));
    EXPECT_EQ(std::get<Repeat>(scenario.steps[0].action).times, 9u);
    EXPECT_EQ(print(scenario),
              "repeat     9 times\n"
              "    let        old = leader\n"
              "    repeat     1 times\n"
              "        crash      old\n"
              "    chaos      for 1s\n"
              "        pause      1 nodes   every 1s\n"
              "restart    old\n");
    // Files in which a node has this name keep their meaning.
    EXPECT_EQ(parsed("let repeat = n1\ncrash repeat\n").steps.size(), 2u);
}

TEST(Steps, EqualStepsAreNumbered) {
    const Scenario scenario = parsed("wait 1s\nheal\nwait 1000ms\nwait   1s   # again\n");
    EXPECT_EQ(scenario.steps[0].ordinal, 0u);
    EXPECT_EQ(scenario.steps[1].ordinal, 0u);
    EXPECT_EQ(scenario.steps[2].ordinal, 1u);
    EXPECT_EQ(scenario.steps[3].ordinal, 2u);
    EXPECT_EQ(scenario.steps[3].text, "wait 1s");
}

TEST(Steps, OperationsAreNumberedWithoutTheirOutcomes) {
    const Scenario scenario = parsed("c1 get x -> none\nc1 get x\nc1 get x -> none or timeout\n");
    for (std::uint32_t i = 0; i < 3; ++i) {
        EXPECT_EQ(scenario.steps[i].cause, "c1 get x");
        EXPECT_EQ(scenario.steps[i].ordinal, i);
    }
    EXPECT_EQ(scenario.steps[2].text, "c1 get x -> none or timeout");
}

TEST(Steps, SpotsPointIntoTheText) {
    const Scenario scenario = parsed("# title\n  crash   n1 leader   losing # why\n");
    const Spot& step = scenario.steps[0].at;
    EXPECT_EQ(step.line, 2);
    EXPECT_EQ(step.column, 3);
    EXPECT_EQ(step.length, 26);
    const auto& crash = std::get<OnMachines>(std::get<FaultStep>(scenario.steps[0].action).fault);
    EXPECT_EQ(crash.who.at.column, 11);
    EXPECT_EQ(crash.who.at.length, 9);
    EXPECT_EQ(crash.who.items[1].at.column, 14);
    EXPECT_EQ(to_text(diagnostic_at(scenario, crash.who.items[1].at, "no leader at 1.204s")),
              "test.scenario:2:14: no leader at 1.204s\n"
              "      crash   n1 leader   losing # why\n"
              "                 ^^^^^^\n");
}

TEST(Conditions, EachExampleIsOfItsKindAndPrintsAsItIsWritten) {
    for (Condition::Test& kind : condition_kinds()) {
        const std::string step = "expect " + std::string(syntax_of(kind).example);
        const Expect expect = action<Expect>(step, "c1 put x 1 as write1\nc1 put y 7\n");
        EXPECT_EQ(expect.condition.test.index(), kind.index()) << step;
        EXPECT_EQ(print(Action(expect)), step);
    }
}

}  // namespace
}  // namespace whitewater::scenarios::steps_test
