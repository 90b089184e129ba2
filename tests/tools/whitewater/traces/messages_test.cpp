// Tests that traces, `show`, and the exports have the content of messages.
#include <gtest/gtest.h>

#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "sim/trace/files/binary.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tools/whitewater/commands/commands.hpp"

namespace whitewater::tools::messages_test {
namespace {

class MessageContent : public ::testing::Test {
  protected:
    void record(const std::string& scenario) {
        const scenarios::TracedRun run(scenario);
        EXPECT_EQ(complaint(run.result), "");
        write_bytes(file_, sim::to_binary(run.trace));
    }
    void expect_shown(const std::vector<std::string>& parts) const {
        const std::string out = result_of(show_command, {file_}).out;
        for (const std::string& part : parts)
            EXPECT_TRUE(out.contains(part)) << part << "\n" << out;
    }
    std::string exported(const std::string& format) const {
        return result_of(trace_command, {file_, "--to", format}).out;
    }

  private:
    std::string file_ = temporary_file("trace");
};

constexpr const char* conflicting_logs =
    "nodes 3\nlog n1 terms 1 1 3\nlog n2 terms 1 2 2 2\nelect n1\nawait converged within 1s\n";

TEST_F(MessageContent, TellsARejectionFromAnAcknowledgement) {
    record(conflicting_logs);
    expect_shown(
        {"n1 -> n2 request_vote term 4 up to entry 3 (term 3)\n",
         "n2 -> n1 request_vote_reply term 4: granted\n",
         "n1 -> n2 append_entries term 4 up to entry 4 (term 4) after entry 3 (term 3), commit 0\n",
         "n2 -> n1 append_entries_reply term 4: rejected at 3, conflict (it has term 2 from 2",
         "n3 -> n1 append_entries_reply term 4: rejected at 3, log too short (it ends at 0)",
         "n1 -> n2 append_entries term 4 up to entry 4 (term 4) after entry 1 (term 1), commit 0\n",
         "n2 -> n1 append_entries_reply term 4: accepted up to 4\n",
         "up to entry 5 (term 4) after entry 4 (term 4), commit 4\n", "-> refused, try n1\n",
         "-> done\n"});
}

TEST_F(MessageContent, HasNoInternals) {
    record("nodes 3\nelect n1\n");
    const std::string out = result_of(show_command, {temporary_file("trace"), "--all"}).out;
    for (const char* part :
         {"step: the liveness phase begins\n", "c1 asks: Whitewater's final write\n",
          "final read -> value of Whitewater's final write by c1 at entry ",
          "n2 has persisted term 1, vote for n1, log up to 0\n"})
        EXPECT_TRUE(out.contains(part)) << part << out;
    for (const char* part : {"closing", "token", "^", "0x"})
        EXPECT_FALSE(out.contains(part)) << part;
}

TEST_F(MessageContent, KeepsTheNamesThatAUserChose) {
    record("elect n1\nc1 put closing closing1.1 -> ok\nc1 get closing -> closing1.1\n");
    expect_shown({"c1 asks: put closing closing1.1\n", "get closing -> value closing1.1 at"});
}

TEST(MessageWords, NameNoLastEntryIfAGuestsHeartbeatHasNone) {
    using enum kv::TraceDetail;
    sim::DetailList details;
    details.add(prev_index, 5).add(prev_term, 2).add(last_term, 0).add(commit, 4);
    const sim::Schema schema = kv::trace_schema();
    EXPECT_EQ(explain::message_words({}, details.view(), sim::Names(schema)),
              " after entry 5 (term 2), commit 4");
}

// Returns the words for another Raft's rejection with these fields of ww_message.
std::string rejection(std::uint64_t index, std::uint64_t prev_index, std::uint64_t prev_term) {
    sim::DetailList details;
    details.add(kv::TraceDetail::outcome, kv::MessageOutcome::rejected);
    if (prev_index != 0) details.add(kv::TraceDetail::next_index, prev_index);
    if (prev_term != 0) details.add(kv::TraceDetail::conflict_term, prev_term);
    const sim::Schema schema = kv::trace_schema();
    return explain::message_words({.a = index}, details.view(), sim::Names(schema));
}

TEST(MessageWords, ClaimOnlyWhatALibrarysRejectionSays) {
    EXPECT_EQ(rejection(1, 4, 2), ": rejected at 4 (hint: go on at 1, term 2)");  // etcd, raft-rs
    EXPECT_EQ(rejection(7, 4, 0), ": rejected at 4 (it ends at 7)");              // libraft
    EXPECT_EQ(rejection(0, 4, 0), ": rejected (it names entry 4)");               // openraft
    EXPECT_EQ(rejection(6, 0, 0), ": rejected (it names entry 6)");               // hashicorp/raft
    EXPECT_EQ(rejection(0, 0, 0), ": rejected");                                  // MicroRaft
}

TEST_F(MessageContent, IsInEveryExport) {
    record(conflicting_logs);
    EXPECT_TRUE(exported("jsonl").contains(
        R"("outcome":"rejected","reason":"conflict","next_index":2,"conflict_term":2})"));
    for (const char* format : {"shiviz", "perfetto"})
        EXPECT_TRUE(exported(format).contains("rejected at 3, conflict")) << format;
    EXPECT_TRUE(exported("mermaid").contains("accepted up to 5"));
}

TEST_F(MessageContent, SaysWhyAVoteWasRefused) {
    record(
        "nodes 3\nraft pre-vote off\nlog n1 terms 1\nlog n2 terms 1 1\nlog n3 terms 1\nelect n1\n");
    expect_shown({"n2 -> n1 request_vote_reply term 2: refused, log behind\n"});
    record(
        "nodes 3\nraft pre-vote off\nhold request_vote from all to all\nwait 2s\nrelease\nwait "
        "1s\n");
    expect_shown({": refused, stale term\n"});
    record("nodes 3\nraft pre-vote off election 150ms..151ms\nliveness off\nwait 200ms\n");
    expect_shown({"term 1: refused, already voted\n"});
}

TEST_F(MessageContent, SaysThatALeaderIsDeposed) {
    record(
        "nodes 3\nraft check-quorum off\nelect n1\nisolate n1\nelect n2\nheal\ncut n2 -> n1\nwait "
        "1s\n");
    expect_shown({"n3 -> n1 append_entries_reply term 2: rejected, stale term\n"});
}

TEST_F(MessageContent, HasTheOffsetsOfChunks) {
    record("nodes 3\nraft chunk 40B keep 0\nelect n1\ncrash n3\nc1 put x 1 -> ok\nsnapshot n1\n");
    expect_shown({"install_snapshot term 1 up to entry 2 (term 1), bytes 40 to 80 of ",
                  "install_snapshot_reply term 1 for offset 40: has 80 bytes\n"});
}

}  // namespace
}  // namespace whitewater::tools::messages_test
