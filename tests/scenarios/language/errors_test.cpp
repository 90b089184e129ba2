// Error messages: each one points at the mistake and helps to fix it. Most tests check only the
// place and the part of the message that matters, so that messages can be reworded.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/scenarios/language/reading.hpp"

namespace whitewater::scenarios::errors_test {
namespace {

TEST(Errors, QuoteTheLineAndSuggestACorrection) {
    EXPECT_EQ(complaints("# A leader is cut off with one follower.\n"
                         "\n"
                         "nodes      5\n"
                         "clients    2\n"
                         "\n"
                         "await      leader as old              within 2s\n"
                         "c1         put x before via old       -> ok\n"
                         "\n"
                         "\n"
                         "\n"
                         "let        mate = follower of old\n"
                         "\n"
                         "partition  old mte | rest\n",
                         "quorum.scenario"),
              "quorum.scenario:13:16: no node called 'mte' here; did you mean 'mate'? known: mate "
              "old n1 n2 n3 n4 n5\n"
              "    partition  old mte | rest\n"
              "                   ^^^\n");
}

struct Mistake {
    std::string_view line;
    int column;
    std::string_view part;  // the message must contain this
};

// Checks the message "LINE:COLUMN: TEXT".
void expect_message(const std::string& message, std::string_view place, std::string_view part) {
    EXPECT_TRUE(message.starts_with(fmt::format("{}: ", place))) << message;
    EXPECT_TRUE(message.contains(part)) << message << "\nlacks: " << part;
}

// Each line of the table must cause exactly one error if it follows `before`.
void expect_mistakes(const std::string& before, const std::vector<Mistake>& table) {
    const auto line = std::ranges::count(before, '\n') + 1;
    for (const Mistake& mistake : table) {
        const auto found = messages(before + std::string(mistake.line) + "\n");
        ASSERT_EQ(found.size(), 1u) << mistake.line;
        expect_message(found[0], fmt::format("{}:{}", line, mistake.column), mistake.part);
    }
}

// The whole text must cause exactly one error.
void expect_mistake(std::string_view text, std::string_view place, std::string_view part) {
    const auto found = messages(text);
    ASSERT_EQ(found.size(), 1u) << text;
    expect_message(found[0], place, part);
}

TEST(Errors, AFileWithThreeMistakesHasThreeErrors) {
    const auto found = messages(
        "nodes 3\n"
        "await leader as old within 2sec\n"
        "let mate = follower of old   # old is known although line 2 is wrong\n"
        "partition old mte | rest\n"
        "heal\n"
        "crash n4\n");
    ASSERT_EQ(found.size(), 3u);
    expect_message(found[0], "2:28", "'2sec'");
    expect_message(found[1], "4:15", "'mte'");
    expect_message(found[2], "6:7", "n4");
}

TEST(Errors, AMistakeInTheSetupCausesNoErrorsInTheSteps) {
    const auto found = messages("nodes seven\nclients two\ncrash n7\nc2 put x 1\n");
    ASSERT_EQ(found.size(), 2u);
    expect_message(found[0], "1:7", "'seven'");
    expect_message(found[1], "2:9", "'two'");
    expect_mistake("nods 7\nclients 2\ncrash n7\nc2 put x 1\n", "1:1", "did you mean 'nodes'?");
    EXPECT_EQ(messages("crash n9\ncrash n8\n").size(), 2u);
}

TEST(Errors, AtMostTwentyAreShownAndTheOthersAreCounted) {
    std::string text;
    for (int i = 0; i < 20; ++i) text += "krash n1\n";
    EXPECT_EQ(messages(text).size(), 20u);
    text += "krash n1\n";
    ASSERT_EQ(messages(text).size(), 21u);
    EXPECT_TRUE(messages(text).back().contains("1 more mistake"));
    for (int i = 0; i < 6; ++i) text += "krash n1\n";
    EXPECT_TRUE(messages(text).back().contains("7 more mistakes"));
}

TEST(Errors, OnlyAFaultCanBeAPrecaution) {
    expect_mistakes("clients 1\n", {{"crash n1 just", 14, "expected 'in'"},
                                    {"crash n1 just in time", 18, "expected 'case'"},
                                    {"crash n1 just in case for 1s", 23, "'for'"},
                                    {"wait 1s just in case", 9, "only for faults"},
                                    {"wait 1s just with batch", 9, "'just with' is only"},
                                    {"await leader within 1s just in case", 24, "only for faults"},
                                    {"never leader for 1s just in case", 21, "only for faults"},
                                    {"c1 get x just in case", 10, "only for faults"},
                                    {"stop load just in case", 11, "only for faults"},
                                    {"snapshot n1 just in case", 13, "only for faults"},
                                    {"chaos calm for 1s just in case", 19, "only for faults"}});
}

TEST(Errors, InSetupLines) {
    expect_mistakes("", {{"nodes", 6, "the number of nodes"},
                         {"nodes 0", 7, "at least 1"},
                         {"nodes 64", 7, "at most 63"},
                         {"nodes 99999999999999999999", 7, "too large"},
                         {"nodes 5 6", 9, "'6'"},
                         {"learners 60", 10, "at most 63, not 65"},
                         {"clients 64", 9, "at most 63"},
                         {"client", 7, "'client attempt 300ms'"},
                         {"client attempt 0s", 16, "longer than 0s"},
                         {"client timout 5s", 8, "did you mean 'timeout'? known: attempt timeout"},
                         {"limit 0s", 7, "longer than 0s"},
                         {"seed x", 6, "'x' is not a whole number"},
                         {"raft election 300ms..150ms", 15, "backwards"},
                         {"raft election 0..150ms", 15, "longer than 0s"},
                         {"raft pre-vote maybe", 15, "'on' or 'off'"},
                         {"raft batch 0", 12, "at least 1"},
                         {"raft batch 1000001", 12, "at most 1000000"},
                         {"raft inflight 4294967296", 15, "at most 1000000"},
                         {"raft chunk 64kB", 12, "64KiB"},
                         {"raft chunk 0B", 12, "at least 1B"},
                         {"raft drift-bound 51%", 18, "at most 50%"},
                         {"raft batch 1 batch 2", 14, "'batch' is set twice"},
                         {"raft reads lease check-quorum off", 1, "needs 'check-quorum on'"},
                         {"network latency", 16, "such as 5ms..20ms"},
                         {"network latency 5ms..1ms", 17, "backwards"},
                         {"network latency -5ms..1ms", 17, "negative"},
                         {"network latency 1ms..5", 22, "'5' is not a duration"},
                         {"network loss 120%", 14, "more than 100%"},
                         {"network loss -1%", 14, "negative"},
                         {"disk crash gently", 12, "known: losing keeping prefix any tearing"},
                         {"disk synk 1ms", 6, "did you mean 'sync'?"},
                         {"clock drift 60%", 13, "50%"},
                         {"clock drift -60%..0%", 13, "50%"},
                         {"liveness half", 10, "known: all core idle off"},
                         {"closing half", 9, "known: all core idle off"},
                         {"mutation", 9, "the name of a mutation"},
                         {"must hold", 6, "'violate'"},
                         {"must violate durability within 0 seeds", 32, "at least 1"},
                         {"must violate durability", 24, "'within'"}});
}

TEST(Errors, NoSettingMayBeWrittenTwiceOrAfterTheFirstStep) {
    expect_mistake("nodes 3\n\nnodes 5\nheal\n", "3:1", "already set on line 1");
    expect_mistake("raft batch 3\nraft keep 1 batch 5\nheal\n", "2:13", "already set on line 1");
    expect_mistake("closing core\nliveness all\nheal\n", "2:1", "already set on line 1");
    expect_mistake("heal\nnodes 5\n", "2:1", "belongs to the setup");
    expect_mistake("heal\nclock drift 2%\n", "2:1", "belongs to the setup");
}

// Three nodes, two clients, and a name.
const std::string preamble = "nodes 3\nclients 2\nawait leader as old within 2s\n";

TEST(Errors, InSelectorsAndNames) {
    expect_mistakes(preamble, {{"crash n4", 7, "the nodes are n1..n3"},
                               {"crash n0", 7, "the nodes are n1..n3"},
                               {"crash n99999999999", 7, "the nodes are n1..n3"},
                               {"crash n01", 7, "did you mean 'n1'?"},
                               {"crash c1", 7, "c1 is a client"},
                               {"isolate c3", 9, "the clients are c1..c2"},
                               {"crash leadr", 7, "did you mean 'leader'? known: old n1 n2 n3"},
                               {"crash n1 losng", 10, "did you mean 'losing'?"},
                               {"crash xyzzy", 7, "'xyzzy' here; known: old n1 n2 n3"},
                               {"crash", 6, "the end of the line"},
                               {"crash within", 7, "'within'"},
                               {"crash \"n1\"", 7, "\"n1\""},
                               {"crash all except", 17, "the end of the line"},
                               {"crash all except n1 except n2", 21, "only one 'except'"},
                               {"crash follower of all", 19, "one node"},
                               {"crash minority with", 20, "one node"},
                               {"crash n3..n1", 7, "backwards"},
                               {"crash n2..n4", 11, "the nodes are n1..n3"},
                               {"crash n1..c2", 7, "not a range of nodes"},
                               {"crash n1..3", 7, "not a range of nodes"},
                               {"crash c1..c2", 7, "c1 is a client"},
                               {"crash 0 of all", 7, "at least 1"},
                               {"crash one of", 13, "the end of the line"},
                               {"let old = n1", 5, "already defined on line 3"},
                               {"let leader = n1", 5, "reserved"},
                               {"let closing = n1", 5, "reserved"},
                               {"let n2 = n1", 5, "the name of a node"},
                               {"let c9 = n1", 5, "the name of a client"},
                               {"let 2nd = n1", 5, "not a valid name"},
                               {"let mate follower of old", 10, "'let mate = follower of old'"},
                               {"let mate = mate", 12, "before it is defined on line 4"},
                               {"await converged as who within 2s", 17, "'as'"}});
    expect_mistake("crash mate\nlet mate = n1\n", "1:7", "before it is defined on line 2");
    expect_mistake("nodes 12\ncrash who\n", "2:7", "known: n1 .. n12");
}

TEST(Errors, InStepsAboutTimeAndChecks) {
    expect_mistakes(preamble, {{"awiat leader within 2s", 1, "did you mean 'await'?"},
                               {"\"await\" leader", 1, "did you mean 'await'?"},
                               {"| n1", 1, "'|'"},
                               {"wait", 5, "a duration"},
                               {"wait -5ms", 6, "negative"},
                               {"wait 2s 3s", 9, "'3s'"},
                               {"wait 2s #3", 9, "comment"},
                               {"at soon", 4, "'soon' is not a duration"},
                               {"await leader", 13, "'within 2s'"},
                               {"await leader wihtin 2s", 14, "'wihtin'"},
                               {"expect leadr", 8, "did you mean 'leader'?"},
                               {"expect old", 11, "'n1 is leader'"},
                               {"expect old is leeder", 15,
                                "did you mean 'leader'? known: leader follower candidate"},
                               {"expect leader except n1", 8, "'leader among all except ...'"},
                               {"expect leaders 1", 16, "known: = != < <= > >="},
                               {"expect leaders = one", 18, "'one' is not a whole number"},
                               {"expect store of old holds x", 28, "'store of n1 holds x = 1'"},
                               {"expect c3 idle", 8, "the clients are c1..c2"},
                               {"expect fired crashh", 14, "did you mean 'crash'?"},
                               {"always leaders = 1 fur 5s", 20, "did you mean 'for'?"}});
}

TEST(Errors, InNamesOfTimesTermsAndOperations) {
    const std::string names =
        preamble + "let start = now\nlet early = term of old\nc1 put x 1 as first\n";
    expect_mistakes(
        names,
        {{"crash start", 7, "'start' names a time, not nodes"},
         {"at old + 5ms", 4, "'old' names nodes, not a time"},
         {"at strat + 5ms", 4, "did you mean 'start'?"},
         {"at start", 9, "'at start + 500ms'"},
         {"expect messages any = 0 since early", 31, "'early' names a term, not a time"},
         {"expect messages any = 0 since then", 31, "no earlier line defines 'then' as a time"},
         {"expect term of n1 > start", 21, "'start' names a time, not a term"},
         {"expect term of n1 > eraly", 21, "did you mean 'early'?"},
         {"expect term of n1 > late\nlet late = term of n1", 21, "before it is defined on line 8"},
         {"expect first", 13, "'first -> ok'"},
         {"expect first -> none", 17, "known: ok refused timeout"},
         {"expect frist -> ok", 8, "did you mean 'first'?"},
         {"expect old -> ok", 8, "'old' names nodes, not an operation"},
         {"crash first", 7, "'first' names an operation, not nodes"},
         {"let first = now", 5, "already defined on line 6"},
         {"c1 put x 1 as second -> ok", 12, "needs no name"},
         {"let before = n1", 5, "reserved"},
         {"let leader = now", 5, "reserved"},
         {"let late = term n1", 17, "'let before = term of n1'"}});
    // A mistake in the definition of a name causes no other error.
    expect_mistake("let t = term of n9\nexpect term of n1 > t\n", "1:17", "the nodes are n1..n5");
    expect_mistake("c1 put x as first\nexpect first -> ok\n", "1:13", "'first'");
}

TEST(Errors, InFaults) {
    expect_mistakes(preamble, {{"partition n1 n2", 16, "'partition n1 n2 | rest'"},
                               {"partition n1 |", 15, "the end of the line"},
                               {"cut n1 n2", 10, "known: -> <->"},
                               {"slow n1 -> n2", 14, "'slow n1 -> n2 by 50ms'"},
                               {"drop votes from n1 to n2", 6, "known: request_vote"},
                               {"drop any", 9, "'from n1 to n2'"},
                               {"drop any from n1 to n2 120%", 24, "more than 100%"},
                               {"drop any #0 from n1 to n2", 10, "'#1'"},
                               {"drop any from n1 to n2 by 5ms", 24, "'delay'"},
                               {"delay any from n1 to n2", 24, "'delay any from n1 to n2 by 30ms'"},
                               {"crash n1 before write", 22, "'before write #1'"},
                               {"crash n1 before lunch", 17, "known: write sync send"},
                               {"disk n1", 8, "known: slow fails full rots mends loses"},
                               {"disk n1 fails truncation", 15, "known: sync write read"},
                               {"expect store of n1 = 1", 20, "known: holds lacks"},
                               {"clock n1 200ms", 10, "did you mean '+200ms'?"},
                               {"clock n1 drift 0..2%", 16, "range"},
                               {"crash n1 every 3s", 10, "chaos block"},
                               {"transfer leadership n1", 21, "'transfer leadership to n2'"},
                               {"add n1 as voter", 11, "'learner'"}});
}

TEST(Errors, InOperationsAndLoads) {
    expect_mistakes(
        preamble,
        {{"c3 put x 1", 1, "the clients are c1..c2"},
         {"c1 putt x 1", 4, "did you mean 'put'? known: put get delete append cas"},
         {"c1 put x", 9, "a value"},
         {"c1 put -> ok", 8, "a key"},
         {"c1 cas x 1", 11, "a value"},
         {"c1 put x 1 ok", 12, "'ok'"},
         {"c1 put x 1 ->", 14, "known: ok refused timeout"},
         {"c1 put x 1 -> refuesd", 15, "did you mean 'refused'? known: ok refused timeout"},
         {"c1 get x -> ok", 13, "write \"ok\""},
         {"c1 cas x 1 2 -> none", 17, "known: ok failed refused timeout"},
         {"c1 put \"x 1", 8, "not closed"},
         {"load put 100% on 5 keys every 5ms", 6, "'put'"},
         {"load c1 c1 put 100% on 5 keys every 5ms", 9, "c1 is listed twice"},
         {"load c1..c2 c2 put 100% on 5 keys every 5ms", 13, "c2 is listed twice"},
         {"load c1..c3 put 100% on 5 keys every 5ms", 10, "the clients are c1..c2"},
         {"load c2..c1 put 100% on 5 keys every 5ms", 6, "backwards"},
         {"load c1 put 100% on 5 keys every 5ms for 0 operations", 42, "at least 1"},
         {"load c1 put 100% on 5 keys every 5ms for 9 opertions", 44, "did you mean 'operations'?"},
         {"load c1 put 100% on 5 keys every 5ms for 9", 42, "not a duration"},
         {"load c1 put 50% get 40% on 5 keys every 5ms", 9, "90%, not 100%"},
         {"load c1 put 50% put 50% on 5 keys every 5ms", 17, "'put' is listed twice"},
         {"load c1 put 100% on 0 keys every 5ms", 21, "at least 1"},
         {"load c1 put 100% on 5 keys", 27, "'every 5ms..20ms'"},
         {"load c1 put 100% on 5 keys every 5ms fore 2s", 38, "did you mean 'for'?"},
         {"stop it", 6, "no node called 'it'"}});
    expect_mistake("clients 0\nc1 put x 1\n", "2:1", "no clients");
    expect_mistake("c2 put x 1\n", "1:1", "the only client is c1");
}

TEST(Errors, InChaos) {
    expect_mistakes(preamble,
                    {{"chaos ruff for 20s", 7, "known: calm rough brutal"},
                     {"chaos rouhg for 20s", 7, "did you mean 'rough'? known: calm rough brutal"},
                     {"chaos rough", 12, "'for 20s'"},
                     {"chaos for 20s", 1, "calm, rough"}});
    expect_mistakes(preamble + "chaos for 20s\n",
                    {{"  crush 1 nodes every 2s", 3, "did you mean 'crash'?"},
                     {"  crash 1..2 every 3s", 14, "'1..2 nodes'"},
                     {"  crash 2..1 nodes every 3s", 9, "backwards"},
                     {"  crash 0..1 nodes every 3s", 9, "at least 1"},
                     {"  crash 1 nodes", 16, "'every 2s..5s'"},
                     {"  partition any every 0..2s", 23, "1us"},
                     {"  partition every 2s", 13, "'every'"},
                     {"  slow 1..2 links every 2s", 19, "'slow 1..3 links by 20ms..200ms'"},
                     {"  clock drift 0..2% evry 2s", 21, "did you mean 'every'?"}});
}

TEST(Errors, InRepeatBlocks) {
    expect_mistakes(preamble, {{"repeat 9 times", 1, "indent its steps"},
                               {"repeat 0 times\n  heal", 8, "at least 1"},
                               {"repeat 9\n  heal", 9, "'repeat 9 times'"},
                               {"repeat 9 tims\n  heal", 10, "did you mean 'times'?"},
                               {"repeat 100001 times\n  heal", 8, "at most 100000"},
                               {"repeat 100000 times\n  heal\n  heal", 1, "100000 steps"}});
    expect_mistake("repeat 9 times\n  nodes 3\n  heal\n", "2:3", "'nodes'");
    expect_mistake("repeat 2 times\n  let a = n1\n  let a = n2\n", "3:7",
                   "already defined on line 2");
    std::string nested;
    for (std::size_t i = 0; i < 20; ++i) nested += std::string(i, ' ') + "repeat 1 times\n";
    expect_mistake(nested + std::string(20, ' ') + "heal\n", "9:9", "too deeply");
    expect_mistake("repeat 1000 times\n repeat 1000 times\n  heal\n", "2:2", "100000 steps");
}

TEST(Errors, AFileThatIsNotTextHasOneError) {
    const auto expect_error = [](const std::string& file, std::string_view place,
                                 std::string_view part) {
        const std::string error = complaints(file);
        EXPECT_TRUE(error.starts_with(fmt::format("test.scenario{}: ", place))) << error;
        EXPECT_TRUE(error.contains(part)) << error;
        EXPECT_EQ(std::ranges::count(error, '\n'), 1) << error;
    };
    expect_error("", "", "empty");
    expect_error("\n \r\n\t\n", "", "empty");
    expect_error("# only a comment\n", ":1", "at least one step");
    expect_error("nodes 5\n", ":1", "at least one step");
    expect_error(std::string("nodes 5\n\0\x01", 10), ":2", "byte 9 is 0x00");
    expect_error("nodes 5\nwait 2s # \xFF\n", ":2", "byte 19 is 0xFF");
    expect_error(std::string(10 * 1024 * 1024, 'x'), "", "10485760 bytes");
}

TEST(Errors, NameAControlCharacterInAWord) {
    expect_mistake("wait\xC2\x9B 2s\n", "1:5", "a control character (U+009B)");
    expect_mistake("c1 put x \x1B\n", "1:10", "control character 0x1B is not allowed");
    EXPECT_EQ(complaints("wait 2s  # a\ttab\n"), "");
}

TEST(Errors, ContainNoControlCharactersAndAreShort) {
    const std::string escape = complaints("wait \x1B[2J\n");
    EXPECT_FALSE(escape.contains('\x1B')) << escape;
    EXPECT_FALSE(complaints("crash \"\\x1B[2J\"\n").contains('\x1B'));
    EXPECT_LT(complaints("wait " + std::string(500'000, 'x') + "\n").size(), 1000u);
}

}  // namespace
}  // namespace whitewater::scenarios::errors_test
