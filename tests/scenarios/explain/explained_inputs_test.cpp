// A short explanation marks the event that it describes, and says what was unusual about its input.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "kv/cluster/observers/offline.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/statements/messages.hpp"
#include "scenarios/report/result/short_explanation.hpp"
#include "scenarios/report/saved_explanation.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/trace/files/binary.hpp"
#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::explained_inputs_test {
namespace {

using ::testing::IsNotSubstring;
using ::testing::IsSubstring;

constexpr std::size_t unwrapped = 1000;

std::string short_text(const ExplainedRun& run) {
    EXPECT_EQ(run.explanation.refuted, std::vector<std::string>{});
    return to_text(short_explanation(findings_of(run.trace), run.trace, run.explanation), 0,
                   unwrapped);
}

std::string short_text(const std::string& scenario) {
    return short_text(explained(scenario_of(scenario), 1));
}

std::string marked_line(const std::string& text) {
    const std::size_t start = text.find("\n>");
    return start == std::string::npos ? "" : text.substr(start, text.find('\n', start + 1) - start);
}

const std::string deposed =
    "elect n1\nc1 put x 1 -> ok\npartition n1 | n2 n3\nelect n2\nc1 put x 2 via n2 -> ok\n";

TEST(MarkedEvent, IsTheStaleReadThatTheSentenceDescribes) {
    const std::string text = short_text("nodes 3\nclients 2\nraft reads local\n" + deposed +
                                        "delay reply from n1 to c2 by 30ms\nc2 get x via n1\n"
                                        "wait 5ms\nc1 get x via n1\nwait 100ms\n");
    EXPECT_TRUE(text.starts_with("c1's get of x returned")) << text;
    EXPECT_PRED_FORMAT2(IsSubstring, "n1 serves c1's get x", marked_line(text));
}

TEST(MarkedEvent, IsTheCopyOfAReadWhoseAnswerTheClientGot) {
    const ExplainedRun run = explained(
        scenario_of("nodes 3\nraft reads local\n" + deposed +
                    "duplicate request from c1 to n1 by 15ms\ndelay reply from n1 to c1 by 30ms\n"
                    "c1 get x via n1\nwait 100ms\n"),
        1);
    std::vector<sim::Seq> reads;
    for (const sim::Record& event : run.trace.records)
        if (has_kind(event, kv::TraceKind::read_served) && event.node == node(1))
            reads.push_back(event.seq);
    ASSERT_EQ(reads.size(), 2U);
    EXPECT_EQ(run.explanation.cause, reads[0]);
}

TEST(MarkedEvent, IsTheUnsafeReadEvenIfOnlyALaterAnswerCannotBeLinearized) {
    const ExplainedRun run = explained(
        scenario_of("nodes 3\nclients 3\nraft reads local\nelect n1\nc1 put x 0 -> ok\n"
                    "hold reply from n1 to c1\nc1 put x 1 via n1\nwait 50ms\n"
                    "partition n1 | n2 n3\nelect n2\nc2 put x 2 via n2 -> ok\nrelease\n"
                    "await c1 idle within 1s\nc3 get x via n1 -> 1\nc2 get x via n2 -> 2\n"),
        1);
    EXPECT_PRED_FORMAT2(IsSubstring, "n1 serves c3's get x", marked_line(short_text(run)));
    EXPECT_PRED_FORMAT2(IsSubstring, "n1 allowed a read at index 3", run.text());
}

TEST(MarkedEvent, IsNotCalledWrongIfTheMistakeIsWhatDoesNotFollowIt) {
    EXPECT_STREQ(heading_of(run_of("lost_append_not_resent").explanation),
                 "where the mistake shows");
    EXPECT_STREQ(heading_of(run_of("vote_before_persist").explanation), "the wrong decision");
}

TEST(MarkedEvent, IsTheActionEvenIfACheckSeesTheMistakeOnlyLater) {
    const auto marked = [](const std::string& bug) {
        return marked_line(short_text(explained(bug, 1)));
    };
    EXPECT_PRED_FORMAT2(IsSubstring, "n1 recovers", marked("failed_sync_ignored"));
    EXPECT_PRED_FORMAT2(IsSubstring, "may serve reads", marked("read_index_stays_behind"));
    EXPECT_PRED_FORMAT2(IsSubstring, "sets its commit", marked("heartbeat_commits_unmatched"));
    EXPECT_PRED_FORMAT2(IsSubstring, "removes entry", marked("no_conf_rollback"));
}

TEST(MarkedEvent, IsTheLeaseOfTheHolderAndNotAnOldOneOfItsSuccessor) {
    const ExplainedRun run = explained("lease_from_answer", 8);
    const sim::Record& marked = run.trace.records.at(run.explanation.cause - 1);
    EXPECT_TRUE(has_kind(marked, kv::TraceKind::leased));
    EXPECT_PRED_FORMAT2(IsSubstring, "while " + name_of(marked.node) + " had a lease", run.text());
}

TEST(MarkedEvent, IsTheWrongSnapshotAndNotTheFollowerThatLoadsIt) {
    EXPECT_PRED_FORMAT2(IsSubstring, "saves a snapshot",
                        marked_line(short_text(explained("snapshot_without_config", 1))));
}

// The process died in a call that the trace doesn't have, so its last event is a bystander's.
TEST(MarkedEvent, IsNoneIfTheTraceEndsBeforeACrash) {
    sim::Trace trace = explained(scenario_of("nodes 3\nc1 put x 1 -> ok\n"), 1).trace;
    while (trace.records.back().kind != sim::Kind::send || trace.records.back().cause == 0)
        trace.records.pop_back();
    const sim::Record last = trace.records.back();
    const kv::OfflineJudgement offline = kv::judge_offline(trace);
    const linearizability::Verdict verdict = linearizability::check(offline.history);
    for (const Duration later : {Duration{0}, Duration{1}}) {
        trace.findings = {
            {"safety", "crash", "crash.x", "it crashed", last.time + later, last.seq}};
        EXPECT_TRUE(explain::explain(trace, {offline.findings, verdict}).evidence.empty());
    }
}

TEST(MarkedEvent, BlamesNoCandidateForVotesThatWereSentTooEarly) {
    ExplainedRun run = explained(
        scenario_of("nodes 3\nmutation vote_before_persist\ndisk n2 n3 slow by 50ms\nelect n1\n"),
        1);
    // `--known` excuses the votes. It doesn't excuse the election if the voters report their term
    // only later, as another Raft may.
    run.trace.known = {"persisted_before_sent"};
    for (sim::Record& event : run.trace.records)
        if (event.node != node(1) && (has_kind(event, kv::TraceKind::term_changed) ||
                                      has_kind(event, kv::TraceKind::role_changed)))
            event.kind = sim::Kind::timer_fired;
    std::erase_if(run.trace.findings,
                  [](const auto& finding) { return finding.id != "quorum_recount.votes"; });
    const kv::OfflineJudgement offline = kv::judge_offline(run.trace);
    run.explanation = explain::explain(run.trace, {offline.findings, linearizability::Verdict{}});
    EXPECT_PRED_FORMAT2(IsSubstring, "weren't durable when n2 and n3 sent them", run.text());
    EXPECT_FALSE(run.explanation.is_decision) << run.explanation.gist;
}

TEST(SavedExplanation, OpensWithTheHarmBeforeTheProcessDied) {
    sim::Trace trace = run_of("count_stale_votes").trace;
    const sim::Record last = trace.records.back();
    trace.findings = {{"safety", "crash", "crash.x", "it crashed", last.time, last.seq}};
    const FailureFolder folder(::testing::TempDir() + "harm_before_death");
    std::filesystem::create_directories(folder.path());
    std::ofstream(folder.file(failure_files::trace)) << as_text(sim::to_binary(trace));
    const std::optional<ShortExplanation> opening = explanation_in(folder).opening;
    ASSERT_TRUE(opening);
    EXPECT_PRED_FORMAT2(IsSubstring, "became leader", opening->losses.front());
}

TEST(Headline, IsTrueOfTheViolationAndNotOnlyOfItsCheck) {
    Finding finding;
    finding.id = "election_safety.elected_twice";
    EXPECT_EQ(headline_of(raft::Check::election_safety, finding),
              "A server is elected twice in one term");
    finding.id = "election_safety.two_leaders";
    EXPECT_EQ(headline_of(raft::Check::election_safety, finding), "Two leaders in one term");
}

TEST(KeptEntry, IsNotCalledAppended) {
    sim::Trace trace = explained(scenario_of("nodes 3\nelect n1\n"), 1).trace;
    const auto add = [&](kv::TraceKind kind, std::uint64_t index) {
        trace.records.push_back({.seq = trace.records.size() + 1,
                                 .kind = static_cast<sim::Kind>(kind),
                                 .node = node(3),
                                 .peer = node(1),
                                 .term = 1,
                                 .a = index});
        return trace.records.back();
    };
    add(kv::TraceKind::appended, 8);
    add(kv::TraceKind::snapshot_loaded, 7);
    const sim::Record kept = add(kv::TraceKind::appended, 8);
    const sim::Record sent_later = add(kv::TraceKind::appended, 9);
    const explain::EventFormatter formatter(trace);
    EXPECT_EQ(formatter.describe(kept), "n3 has entry 8 (term 1) after the snapshot");
    EXPECT_EQ(formatter.describe(sent_later), "n3 appends entry 9 (term 1)");
}

TEST(MissedAnswer, ARefusalNamesTheRoleAndTheVia) {
    const std::string text =
        short_text("nodes 3\nelect n1\nc1 put x 1 -> ok\nc1 get x via n2 -> 1\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "as a follower in term 1, and 'via' asks only n2.", text);
    EXPECT_PRED_FORMAT2(IsSubstring, "n2 sends reply to c1", marked_line(text));
}

TEST(MissedAnswer, AHeldReadLacksALeaseAndAQuorum) {
    const std::string text = short_text(
        "nodes 3\nraft reads lease\nelect n1\nc1 put x 1 -> ok\nclock n1 freezes\n"
        "partition n1 | n2 n3\nelect n2\nc1 get x via n1 -> 2\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "n1, the leader of term 1, held c1's request", text);
    EXPECT_PRED_FORMAT2(IsSubstring, "It had no lease, and no quorum", text);
}

TEST(MissedAnswer, AHeldWriteLacksOnlyAQuorum) {
    const std::string text = short_text(
        "nodes 3\nraft check-quorum off\nelect n1\nisolate n1\nc1 put x 1 via n1 -> ok\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "It had no quorum", text);
}

TEST(MissedAnswer, ALostRequestIsToldFromALostResponse) {
    const std::string start = "nodes 3\nelect n1\n";
    const std::string write = "c1 put x 1 via n1 -> ok\n";
    EXPECT_PRED_FORMAT2(
        IsSubstring, "No request of c1 reached a server: the last one went to n1, which was down.",
        short_text(start + "crash n1\n" + write));
    EXPECT_PRED_FORMAT2(IsSubstring,
                        "No request of c1 reached a server: the last one, to n1, was lost.",
                        short_text(start + "drop request from c1 to n1\n" + write));
    EXPECT_PRED_FORMAT2(IsSubstring, "n1 responded to c1, but the response was lost.",
                        short_text(start + "drop reply from n1 to c1\n" + write));
}

TEST(MissedAnswer, ACrashIsNamedEvenIfTheServerRefusesTheRetry) {
    const std::string text = short_text(
        "nodes 3\nelect n1\nc1 put x 1 -> ok\nkill n1 after send #1 for 10ms\n"
        "c1 put x 2 via n1 -> ok\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "as entry 3, and crashed at", text);
}

TEST(RepeatedOperation, IsTracedToACopyOrALostResponse) {
    const auto text_with = [](const std::string& fault) {
        return short_text("mutation no_dedup\nnodes 3\nelect n1\nc1 put x 1 -> ok\n" + fault +
                          "\nc1 append x 2 -> ok\nwait 1s\n");
    };
    EXPECT_PRED_FORMAT2(IsSubstring,
                        "a duplicate of one that c1 had sent, because of \"duplicate request #1 "
                        "from c1 to n1 by 100ms\" (line 5).",
                        text_with("duplicate request #1 from c1 to n1 by 100ms"));
    EXPECT_PRED_FORMAT2(IsSubstring, "c1 had retried after a response of n1 was lost.",
                        text_with("drop reply #1 from n1 to c1"));
}

TEST(MissedAnswer, ALateAnswerIsNoRefusalAndHasItsFault) {
    const std::string text = short_text(
        "nodes 3\nelect n1\ndelay reply from n1 to c1 by 20s\nc1 put x 2 via n1 -> ok\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "the response didn't arrive in time, because of \"delay",
                        text);
    EXPECT_PRED_FORMAT2(IsNotSubstring, "refused", text);
    EXPECT_EQ(std::ranges::count(text, '('), std::ranges::count(text, ')')) << text;
}

TEST(MissedAnswer, AWriteThatIsNeverCommittedIsNoRefusal) {
    const std::string text =
        short_text("nodes 3\nelect n1\nc1 put x 1 -> ok\nisolate n1\nc1 put x 2 via n1 -> ok\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "but no server executed that entry", text);
}

TEST(MissedAnswer, ATimeoutAfterRefusalsNamesTheLostQuorum) {
    const std::string start = "nodes 3\nelect n1\nc1 put x 0 -> ok\n";
    const std::string read = short_text(start + "isolate n1\nc1 get x via n1 -> 0\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "was a refusal from n1", read);
    EXPECT_PRED_FORMAT2(IsSubstring, "It stepped down at", read);
    const std::string write = short_text(start + "crash n2 n3\nwait 1s\nc1 put x 1 -> ok\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "It had no quorum", write);
    EXPECT_PRED_FORMAT2(IsNotSubstring, "stepped down", write);
    EXPECT_PRED_FORMAT2(IsSubstring, "A request to n1 was lost.",
                        short_text(start + "isolate n1 from c1\nc1 put x 1 -> ok\n"));
}

const std::string late_vote =
    "nodes 3\nraft pre-vote off check-quorum off\nmutation count_stale_votes\n"
    "slow n2 -> n1 by 1ms\nhold request_vote_reply from n2 to n1\n"
    "drop request_vote from n2 n3 to n1\nisolate n3\nclock n2 freezes\n"
    "await term of n1 >= 2 within 2s\nrelease\nwait 100ms\n";

TEST(UnusualInput, ALateMessageHasItsFaultItsLineAndItsTerm) {
    const std::string text = short_text(late_vote);
    EXPECT_PRED_FORMAT2(IsSubstring, "a granted vote in term 1 from n2, arrived late", text);
    EXPECT_PRED_FORMAT2(IsSubstring, "\"hold request_vote_reply from n2 to n1\" (line 5).", text);
    EXPECT_PRED_FORMAT2(IsSubstring, "It was from the earlier term 1, and n1 was already", text);
    EXPECT_PRED_FORMAT2(IsSubstring, "fault begins: hold", text);
    EXPECT_PRED_FORMAT2(IsNotSubstring, "slow", text);
}

TEST(UnusualInput, AMessageThatAFaultHasSlowedIsLateEvenOnASlowNetwork) {
    EXPECT_PRED_FORMAT2(IsSubstring, "arrived late", short_text(explained("count_stale_votes", 3)));
}

TEST(UnusualInput, ADuplicateHasItsFault) {
    const std::string text = short_text(
        "nodes 5\nraft pre-vote off\nmutation double_count_votes\ncrash n3 n4 n5\n"
        "duplicate request_vote_reply from all to all\nwait 2s\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "was a duplicate of one that was sent", text);
    EXPECT_PRED_FORMAT2(IsSubstring, "(line 5).", text);
}

TEST(UnusualInput, ADuplicateIsNotBlamedOnAFaultThatMayHaveMissedIt) {
    const std::string text = short_text(
        "nodes 5\nraft pre-vote off\nnetwork duplicate 90%\nmutation double_count_votes\n"
        "crash n3 n4 n5\nduplicate any from all to all 0.01%\nwait 2s\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "was a duplicate", text);
    EXPECT_PRED_FORMAT2(IsNotSubstring, "because of", text);
}

TEST(UnusualInput, ADuplicateIsNotBlamedOnARuleForAnotherMessage) {
    const std::string text = short_text(
        "nodes 5\nraft pre-vote off\nmutation double_count_votes\ncrash n3 n4 n5\n"
        "duplicate request_vote_reply from all to all\n"
        "duplicate request_vote_reply #9 from all to all\nwait 2s\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "(line 5).", text);
}

TEST(UnusualInput, AnOrdinaryMessageGetsNoSentence) {
    const std::string text =
        short_text("nodes 3\nraft reads local\n" + deposed + "c1 get x via n1\nwait 50ms\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "n1 answered a read", text);
    EXPECT_PRED_FORMAT2(IsNotSubstring, "was handling", text);
}

TEST(SnapshotReply, MayBeAnAppendReplyThatFollowsAWrite) {
    using enum raft::MessageKind;
    const auto label = [](raft::MessageKind kind) { return static_cast<std::uint8_t>(kind); };
    std::vector<sim::Record> events = {
        {.seq = 1, .kind = sim::Kind::deliver, .label = label(install_snapshot), .node = node(5)},
        {.seq = 2, .cause = 1, .kind = sim::Kind::sync_done, .node = node(5)},
        {.seq = 3, .cause = 2, .kind = sim::Kind::send, .node = node(5)}};
    const sim::Record arrival{.label = label(append_entries_reply), .peer = node(5), .msg = 3};
    const auto event_at = [&](sim::Seq seq) { return events[seq - 1]; };
    EXPECT_TRUE(explain::answers_snapshot(arrival, event_at));
    events[0].label = label(append_entries);
    EXPECT_FALSE(explain::answers_snapshot(arrival, event_at));
}

}  // namespace
}  // namespace whitewater::scenarios::explained_inputs_test
