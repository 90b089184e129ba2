// Tests the IDs that follow from the last words of programs in several languages.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios::crash_id_test {
namespace {

std::string id_of(const std::string& reason) {
    return finding_of(raft::ConsensusFailure{"failure", "", reason, "reported"}).id;
}

Finding exit_after(const std::string& standard_error) {
    return finding_of(raft::ConsensusFailure{"exit", "", standard_error, "program"});
}

TEST(CrashId, HasTheClassIfTheStandardLibraryOfCppGaveTheReason) {
    raft::ConsensusFailure failure{"failure", "", "map::at", "reported"};
    failure.kind = "std::out_of_range";
    failure.frames = {"mine::Log::get", "mine::Raft::step"};
    const Finding finding = finding_of(failure);
    EXPECT_EQ(finding.id, "failure.std_out_of_range_map_at_in_log_get");
    EXPECT_EQ(finding.aliases.former_ids.back(), "failure.std_out_of_range_map_at_in_get");
}

TEST(CrashId, HasTheReasonAndTheTopFrameInEachLanguage) {
    const std::pair<const char*, const char*> cases[] = {
        {"INFO up\npanic: bad index 7 [recovered]\n\tpanic: again\n\ngoroutine 1 [running]:\n"
         "main.serve.func1()\n\t/a.go:1\npanic({0x4, 0x5})\n\t/p.go:2\nlog.(*Logger).Panicf(0x1)\n"
         "\t/l.go:3\nexample.org/raft.(*log).commitTo(0xc0, 0x7)\n\t/r.go:4\nexit status 2\n",
         "panic_bad_index_recovered_in_committo"},
        {"thread 'main' panicked at src/log.rs:10:5:\nno entry 4\nstack backtrace:\n   0: f\n"
         "      at ./x.rs:1\nthread 'main' panicked at core/src/panicking.rs:1:1:\ncannot unwind\n",
         "panic_no_entry_in_log_rs"},
        {"thread 'main' panicked at 'no entry 4', src/log.rs:10:5\n", "panic_no_entry_in_log_rs"},
        {"Traceback (most recent call last):\n  File \"a.py\", line 9, in <module>\n"
         "  File \"a.py\", line 3, in vote\nValueError: term 5\n",
         "valueerror_term_in_vote"},
        {"Exception in thread \"main\" java.lang.RuntimeException: wrapped\n\tat "
         "a.B.run(B.java:1)\n"
         "Caused by: java.lang.IllegalStateException: gap at 5\n"
         "\tat java.base/java.util.List.get(List.java:2)\n\tat a.Log.append(Log.java:3)\n",
         "illegalstateexception_gap_at_in_append"},
        {"terminate called after throwing an instance of 'std::out_of_range'\n  what():  no log\n",
         "std_out_of_range_no_log"},
        {"==77==ERROR: AddressSanitizer: heap-use-after-free on address 0x60 at pc 0x7f\n"
         "    #0 0x7f in __interceptor_memcpy (/lib/libasan.so+0x1)\n"
         "    #1 0x55 in raft::Log::get(int) /src/log.cpp:3\n",
         "heap_use_after_free_in_get"},
        {"src/log.c:3:5: runtime error: division by zero\n", "division_by_zero_in_log_c"}};
    for (const auto& [text, variant] : cases) {
        EXPECT_EQ(id_of(text), std::string("failure.") + variant);
        EXPECT_EQ(exit_after(text).id, std::string("exit.") + variant);
    }
    const std::string assertion = id_of("a.out: log.c:7: append: Assertion `n > 0' failed.");
    EXPECT_TRUE(assertion.starts_with("failure.assertion_gt_failed_in_append_")) << assertion;
}

TEST(CrashId, IsTheSameForEachSeed) {
    const std::pair<const char*, const char*> cases[] = {
        {"n1: index 7 of -3 at 0x7ffe12", "n12: index 1000 of 4 at 0xdeadbeef"},
        {"2026-01-02T03:04:05Z late by 12ms", "2027-11-12T13:14:15Z late by 1.5 s"},
        {"Mon Jan 2 lost [1 2 3] of a3f9", "Tue Feb 3 lost [] of 77b0"},
        {"bad {Type:MsgApp Entries:[{1} {2}]}", "bad {Type:MsgVote}"},
        {R"(bad command "\x01put")", R"(bad command "\x02get\"x")"},
        {"gap\nin this state", "gap\nin that state"}};
    for (const auto& [one, other] : cases) EXPECT_EQ(id_of(one), id_of(other));
}

TEST(CrashId, DiffersBetweenBugs) {
    const std::string long_start =
        "the server could not go on with the message that it got from the leader: ";
    const std::pair<std::string, std::string> cases[] = {
        {"term < 3", "term > 3"},
        {long_start + "a gap", long_start + "a conflict"},
        {"\u65e5\u5fd7", "\u4efb\u671f"},
        {"a: a.c:1: f: Assertion `n == 0' failed.", "a: a.c:2: f: Assertion `n == 1' failed."}};
    for (const auto& [one, other] : cases) EXPECT_NE(id_of(one), id_of(other));
    EXPECT_EQ(id_of("17"), "failure.reported");
}

TEST(CrashId, IgnoresAReportThatOtherWordsFollow) {
    for (const std::string report :
         {"panic: slow\nvery\n\ngoroutine 1 [running]:\nmain.dial()\n\t/a.go:1\n",
          "Traceback (most recent call last):\n  File \"a.py\", line 3, in dial\nOSError: slow\n",
          "java.io.IOException: slow\n\tat a.Peer.dial(Peer.java:3)\n\t... 2 more\n",
          "thread 'io' panicked at a.rs:1:5:\nslow\nvery\nnote: run with `RUST_BACKTRACE=1`\n",
          "a.out: a.c:7: dial: Assertion `!slow' failed.\n"}) {
        const std::string id = exit_after(report + "make: *** [run] Error 1\n").id;
        EXPECT_TRUE(id.contains("slow")) << id;
        const Finding later = exit_after(report + "FATAL bad checksum\n");
        EXPECT_EQ(later.id, "exit.fatal_bad_checksum");
        EXPECT_EQ(later.aliases.former_ids.at(0), "exit.program");
        EXPECT_TRUE(later.aliases.former_ids.at(1).starts_with(id)) << id;
    }
}

TEST(CrashId, TellsEqualNamesApartIfTheMessageDoesNot) {
    for (const std::string_view form :
         {"java.lang.NullPointerException\n\tat a.{}.handle(A.java:4)\n",
          "panic: runtime error: nil\n\ngoroutine 1:\nx/raft.(*{}).restore(0x1)\n\t/a.go:1\n",
          "thread 'a' panicked at src/{}/mod.rs:1:5:\ngap\n",
          "Exception in thread \"main\" a.Gap\n\tat a.B.{}(B.java:1)\nINFO bye\n"})
        EXPECT_NE(exit_after(fmt::format(fmt::runtime(form), "Log")).id,
                  exit_after(fmt::format(fmt::runtime(form), "Vote")).id);
}

TEST(CrashId, HasNoHelperAndNoLineButKeepsItsOldId) {
    struct Case {
        std::string text, id, old_id;
    };
    const std::string java = "java.lang.Error\n\tat a.Preconditions.checkState(P.java:5)\n\tat a.";
    const Case cases[] = {
        {java + "Log.truncate(Log.java:40)", "error_in_log_truncate", "error_in_checkstate"},
        {java + "Election.vote(Election.java:12)", "error_in_election_vote", "error_in_checkstate"},
        {"thread 'a' panicked at log.rs:10:5:\ngap", "panic_gap_in_log_rs",
         "panic_gap_in_log_rs_10"},
        {"thread 'a' panicked at log.rs:11:5:\ngap", "panic_gap_in_log_rs",
         "panic_gap_in_log_rs_11"},
        {"panic: gap\n\ngoroutine 1:\nmain.must()\n\t/a.go:1\nmain.load()\n\t/a.go:2",
         "panic_gap_in_load", "panic_gap_in_must"},
        {"Error: gap\n    at /a/raft.js:7:1\n    at step (/a/raft.js:9:1)", "error_gap_in_step",
         "error_gap_in_js_7_1"}};
    for (const Case& crash : cases) {
        EXPECT_EQ(exit_after(crash.text).id, "exit." + crash.id);
        EXPECT_EQ(exit_after(crash.text).aliases.former_ids,
                  (std::vector<std::string>{"exit.program", "exit." + crash.old_id}));
    }
}

TEST(CrashId, OfFieldsSkipsTheFunctionsThatOnlyAssert) {
    const std::vector<std::string> stacks[] = {
        {"runtime.goPanicIndex", "a.org/raft.must[...]", "a.org/raft.(*r).checkQuorum.func1.2"},
        {"log.(*Logger).Panicf", "raft.checkQuorum[...]-range1", "main.main"},
        {"java.util.Objects.requireNonNull", "a.Requires.requireTrue", "a.B.lambda$checkQuorum$0"},
        {"core::option::unwrap_failed", "raft::checkQuorum::{{closure}}::h0123456789abcdef"},
        {"check_state", "void raft::Server::checkQuorum(raft::Term) const"}};
    for (const auto& frames : stacks)
        EXPECT_EQ(finding_of(raft::ConsensusFailure{
                                 "failure", "", "gap 7\nmore", "reported", {}, "panic", frames})
                      .id,
                  "failure.panic_gap_in_checkquorum");
}

TEST(CrashId, OfAPanicThatTheKitHasRecoveredKeepsTheIdWithoutThatRemark) {
    const char* const text =
        "gap\npanic: gap [recovered, repanicked]\n\ngoroutine 1:\nmain.must()\n\t/a.go:1\n";
    const Finding finding = finding_of(raft::ConsensusFailure{
        "exit", "", text, "program", {}, "panic", {"main.must", "main.load"}});
    EXPECT_EQ(finding.id, "exit.panic_gap_in_load");
    EXPECT_EQ(finding.aliases.former_ids.back(), "exit.panic_gap_in_must");
}

}  // namespace
}  // namespace whitewater::scenarios::crash_id_test
