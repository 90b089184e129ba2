// Nothing in a line is dropped or taken for something else without a word, and files mean the same
// however they were typed or saved.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "tests/scenarios/language/reading.hpp"
#include "tests/scenarios/language/samples.hpp"

namespace whitewater::scenarios::misreading_test {
namespace {

void expect_only_error(const std::string& text, std::string_view place, std::string_view part) {
    const auto found = messages(text);
    ASSERT_EQ(found.size(), 1U) << text;
    EXPECT_TRUE(found[0].starts_with(place)) << found[0];
    EXPECT_TRUE(found[0].contains(part)) << found[0];
}

void expect_no_warning(const std::string& text) {
    EXPECT_EQ(warnings(text), std::vector<std::string>()) << text;
}

std::string with_each(std::string_view text, char old, std::string_view other) {
    std::string result;
    for (const char c : text) result += c == old ? std::string(other) : std::string(1, c);
    return result;
}

TEST(Misreading, OnlyTheStepMembersHasAListOfLearners) {
    expect_no_warning("members n1 n4 n5 learners n2 n3\n");
    expect_only_error("members all learners n2 except n3\n", "1:13", "without 'except'");
    expect_only_error("let a = n2\nexpect members = n1 learners a\n", "2:21", "only the voters");
    expect_no_warning("members n1 n2 learners\nmembers voters learners\n");
}

TEST(Misreading, ARoleIsNoLabelForTheNodesAfterIt) {
    expect_warning("members n1 spares n2\n", "1:19", "'spares' and also 'n2'");
    expect_warning("add n4 n5 learners\n", "1:11", "did you mean 'as learner'?");
    expect_warning("promote learners n4\n", "1:18", "'learners' and also 'n4'");
    expect_warning("let a = n1\ncrash follower a\n", "2:16", "'follower' and also 'a'");
    expect_warning("isolate minority with n1 n2\n", "1:26", "'minority with n1' and also 'n2'");
    expect_warning("expect leader among followers n2\n", "1:31", "'followers' and also");
    expect_warning("chaos for 2s\n  pause majority n1 every 1s\n", "2:18", "'majority' and also");
    expect_no_warning("crash n2 follower\npartition leader n2 | followers c1\n");
}

TEST(Misreading, AHashInAWordHidesTheRestOfTheLine) {
    expect_warning("c1 put tag a#b -> refused\n", "1:13", "the rest of this line is ignored");
    expect_warning("c1 put ü C# -> ok\n", "1:11", "the rest of this line is ignored");
    expect_warning("c1 put tag a #b -> ok\n", "1:13", "the rest of this line is ignored");
    expect_warning("option color a#b\nheal\n", "1:15", "the rest of this line is ignored");
    expect_only_error("c1 put color #fff -> ok\n", "1:13", "'#' starts a comment");
    expect_only_error("c1 put tag a#1 -> ok\n", "1:13", "in double quotes");
    expect_no_warning("# first\nc1 put tag \"a#b\" -> ok #fine\n");
}

TEST(Misreading, OperandsThatLookLikeSomethingElse) {
    expect_warning("c1 cas x \"a\"b\n", "1:13", "a word of its own");
    expect_warning("c1 put 'a b'\n", "1:8", "a single quote");
    expect_warning("c1 put x 1→ok\n", "1:11", "a typographic arrow (U+2192)");
    expect_warning("c1 put x “a”\n", "1:10", "a smart quote (U+201C)");
    expect_warning("c1 cas x via n1\n", "1:1", "'via n1' counts as operands");
    expect_warning("c1 cas x as first\n", "1:1", "'as first' counts as operands");
    expect_warning("c1 put x none\nc1 get x -> none\n", "2:1", "write \"none\"");
    expect_no_warning("c1 put it’s 1–2\nc1 put via 1\nc1 put x \"“a” → b\"\n");
    expect_no_warning("c1 put x none\nc1 get x -> none or \"none\"\n");
}

TEST(Misreading, PartsThatHaveNoEffect) {
    expect_warning("drop any from n1 to n2 10% 20%\n", "1:24", "this share is ignored");
    expect_warning("transfer leadership to n1 n2\n", "1:24", "only the lowest");
    expect_warning("partition n1 n2 | n2 n3\n", "1:19", "in two groups");
    for (const char* clause : {"wipe 1 nodes", "disk rots log", "snapshot leader"})
        expect_warning(fmt::format("chaos for 9s\n  {} every 1s for 1s\n", clause), "2:3",
                       "its 'for' is ignored");
    expect_no_warning("chaos for 9s\n  members any every 1s for 1s\n  disk full every 1s for 1s\n");
}

TEST(Misreading, IndentationThatMisleads) {
    expect_warning("chaos calm for 9s\n    crash leader\n", "2:5", "happens once");
    expect_warning("repeat 2 times\n    repeat 2 times\n        heal\n\twait 1s\n", "4:2",
                   "mix tabs and spaces");
    expect_no_warning("repeat 2 times\n\trepeat 2 times\n\t\theal\n\twait 1s\nheal\n");
}

TEST(Misreading, ManyWarningsAreCounted) {
    std::string text;
    for (int i = 0; i < 50; ++i) text += "c1 put x a#b\n";
    ASSERT_EQ(warnings(text).size(), 21U);
    EXPECT_EQ(warnings(text).back(), "0:0: warning: and 30 more");
}

TEST(Typing, SpacesMayStandBeforeUnitsAndAroundDots) {
    const char* const text =
        "raft chunk 64_KiB election 150_ms_.._300_ms\nnetwork loss 1.5_% latency 0_..5_ms\n"
        "let s = n1\nwait 5_s\nat 9.5_s\nclock s +200_ms for 250_us\n"
        "drop any from n1 to s 10_% for 500_ms\nawait leader within 2_s\n"
        "load c1 put 50_% get 50_% on 2 keys every 5_ms..9_ms for 2_s\n"
        "chaos for 20_s\n  crash 1_.._2 nodes every 1_s.._2_s\n  drop any 1_%..5_% every 1_s\n";
    EXPECT_EQ(print(parsed(with_each(text, '_', " "))), print(parsed(with_each(text, '_', ""))));
    expect_only_error("wait 5 5s\n", "1:6", "'5' is not a duration");
    expect_only_error("wait 5s s\n", "1:9", "unexpected 's'");
    EXPECT_EQ(action<ClientOperation>("c1 cas x 5 s").value, "s");
}

TEST(Typing, TypographyIsNamedAsTheCause) {
    expect_only_error("c1 put x “a b” -> ok\n", "1:10", "a smart quote (U+201C)");
    expect_only_error("c1 put x \"a b” -> ok\n", "1:10", "a smart quote doesn't close it");
    expect_only_error("c1 put x 'a b' -> ok\n", "1:10", "a single quote");
    expect_only_error("c1 put x 1 → ok\n", "1:12", "a typographic arrow");
    expect_only_error("c1 put x 1 –> ok\n", "1:12", "a typographic dash (U+2013)");
    expect_only_error("raft pre‑vote off\nheal\n", "1:9", "a typographic dash (U+2011)");
    expect_only_error("clock n1 −200ms\n", "1:10", "a typographic minus");
    expect_only_error("disk sync 1ms…4ms\nheal\n", "1:14", "an ellipsis");
    expect_only_error("expect leaders ≤ 1\n", "1:16", "a typographic comparison");
    expect_only_error("wait 5\u202Fs\n", "1:7", "a narrow no-break space");
    expect_only_error("wait 5\u00A0s\n", "1:7", "a no-break space");
    expect_only_error("c1 put x it’s -> okk\n", "1:18", "did you mean 'ok'?");
}

TEST(Saving, LineEndsTabsAndAMarkChangeNothing) {
    const std::string clean = sample_scenario();
    for (const std::string& variant : {with_each(clean, '\n', "\r\n"), with_each(clean, '\n', "\r"),
                                       with_each(clean, '\n', "\r\r\n"), "\xEF\xBB\xBF" + clean,
                                       clean.substr(0, clean.find_last_not_of('\n') + 1)})
        EXPECT_EQ(print(parsed(variant)), print(parsed(clean)));
    const std::string block = "repeat 2 times\n wait 1s\nheal\n";
    EXPECT_EQ(parsed(with_each(block, ' ', "\t")), parsed(block));
}

TEST(Saving, OtherEncodingsAreRefusedAtTheirFirstByte) {
    using namespace std::string_literals;
    EXPECT_EQ(complaints("heal\nheal # caf\xE9\n"),
              "test.scenario:2: this file is not UTF-8 text: byte 16 is 0xE9; save it as UTF-8\n");
    EXPECT_EQ(complaints("\xFF\xFEh\0e\0"s),
              "test.scenario:1: this file is UTF-16 or UTF-32; save it as UTF-8\n");
    for (const auto& [text, place] : {std::pair{"h\0e\0"s, "byte 2 is 0x00"},
                                      {"\0\0\0h"s, "byte 1 is 0x00"},
                                      {"\x1F\x8B\x08\0"s, "byte 2 is 0x8B"}})
        EXPECT_EQ(complaints(text),
                  fmt::format("test.scenario:1: this file is not UTF-8 text: {}; unpack it if it "
                              "is compressed, or save it as UTF-8\n",
                              place));
}

TEST(Saving, WhiteSpaceHasLimitsToo) {
    EXPECT_TRUE(complaints("heal" + std::string(max_scenario_bytes, ' ')).contains("16 MiB"));
    EXPECT_TRUE(complaints("heal" + std::string(1'100'000, '\n')).contains("1048576 lines"));
}

// The words that the first release reserved. Never add one.
constexpr const char* first_reserved =
    "add after all always among any append append_entries append_entries_reply as at attempt await "
    "batch before bridge brutal by calm candidate cas chaos check-quorum chunk client clients "
    "clock "
    "closing committed converged core crash cut delay delete disk done down drift drift-bound drop "
    "duplicate duplication election every except expect exponential failed fails fired follower "
    "followers for freezes from full get heal heartbeat hold holds idle index inflight "
    "install_snapshot install_snapshot_reply is isolate keep keeping keeps-all keeps-any "
    "keeps-nothing keeps-prefix keeps-torn key keys lacks latency leader leaders leadership "
    "learner "
    "learners lease let limit link links load local log losing loss majority members mends "
    "messages "
    "meta minority must mutation network never node nodes none of off offset ok on once or "
    "partition pause pre-vote prefix promote put raft reads refused release remove reorder reply "
    "request request_vote request_vote_reply rest restart resume rots rough seed seeds send since "
    "slow snapshot snapshot-every spares stop store sync tearing term timeout timeout_now to "
    "transfer uniform via violate voters wait wipe with within write";

TEST(OldFiles, NoWordWasReservedSinceTheFirstRelease) {
    std::string all;
    for (const std::string_view word : reserved_words()) all += fmt::format(" {}", word);
    EXPECT_EQ(all.substr(1), first_reserved);
}

TEST(OldFiles, EveryLaterWordCanBeANameEverywhere) {
    std::vector<std::string_view> words = {"just", "terms", "in", "case",    "now",
                                           "one",  "times", "s",  "nothing", "operations"};
    words.append_range(step_words());
    for (const std::string_view word : words_for<Feature>()) words.push_back(word);
    for (const SettingRow& row : setting_rows())
        words.insert(words.end(), {row.statement(), row.part()});
    const char* const text =
        "await leader as @ within 5s\nlet b = @\nexpect @ is leader\ncrash @\ncrash n1 @ losing\n"
        "crash @ just in case\ncrash @ just with noop\nheal @\nheal @ just in case\nelect @\n"
        "heal just in case\ndrop any from @ to @ 10%\nisolate @ from follower of @\n"
        "expect log of @ terms 1 2\nexpect log of n1 @ holds 1\nexpect log of one of @ terms 1\n"
        "load c1 put 100% on 1 keys every 1ms via @\nc1 put x 1 via @ -> ok\n"
        "chaos for 2s\n  clock @ drift 1% every 1s\n";
    const auto used_as_name = [&](std::string_view name) {
        std::string lines;
        for (const Step& step : parsed(with_each(text, '@', name)).steps) lines += step.text + "\n";
        return lines;
    };
    for (const std::string_view word : words) {
        if (word.empty() || is_reserved(word)) continue;
        EXPECT_EQ(used_as_name(word), with_each(used_as_name("Q"), 'Q', word));
    }
    EXPECT_EQ(action<OnMachines>("crash just just in case", "let just = n1\n").who.items.size(),
              1U);
    EXPECT_EQ(action<OnMachines>("crash n2 just", "let just = n1\n").who.items.size(), 2U);
}

TEST(OldFiles, WhatTheFirstReleaseAcceptedIsAtMostDoubtful) {
    expect_warning("c1 put x 1 -> ok\nexpect store of leader lacks y\n", "2:30", "the key 'y'");
    expect_warning("wait 2s  # \x1B[2J\n", "1:8", "a control character");
    expect_warning("c1 put x a\xE2\x80\xAE\n", "1:11", "a control character (U+202E)");
    EXPECT_TRUE(print(parsed("wait 2s  # \x1B[2J\n")).contains("# \\x1b[2J\n"));
}

}  // namespace
}  // namespace whitewater::scenarios::misreading_test
