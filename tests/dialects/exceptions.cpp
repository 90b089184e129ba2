// The table of exceptions.
#include "tests/dialects/exceptions.hpp"

#include <vector>

namespace whitewater::dialects {

namespace {

constexpr std::string_view replaced = "the adapter replaces server.cpp, where it is planted";
constexpr std::string_view only_committed = "it uses only committed configurations";
constexpr std::string_view one_candidate = "a term has only one candidate";
constexpr std::string_view needs_pushing =
    "its scenario needs a leader that is known to go on without answers";
constexpr std::string_view leader_saves_first = "no follower has an entry before its leader's disk";

}  // namespace

std::span<const Exception> exceptions() {
    static const std::vector<Exception> all = {
        {"apply_before_commit", {}, replaced},
        {"failed_sync_ignored", {}, replaced},
        {"truncated_entries_resurrect",
         {},
         "it is planted in the files, to which a guest's saves are only appended"},
        {"commit_regress", {}, "the server learns the commit index again", Seen::advice},
        {"match_not_monotonic", {}, "the leader only sends entries again", Seen::advice},
        {"forget_vote_on_restart", {paired_terms}, one_candidate},
        {"leader_grants_vote", {paired_terms}, one_candidate},
        // A leader's no-op makes it refuse its rivals. An idle leader votes for them.
        {"leader_grants_vote",
         {},
         "it steps down, so its first vote is void",
         Seen::advice,
         idle_leader},
        {"forget_vote_on_stepdown",
         {never_check_quorum},
         "only a beaten candidate steps down within its term, and nobody counts its vote",
         Seen::advice},
        {"learner_never_stands", {only_voters_stand}, "it has declared that limit", Seen::advice},
        {"ack_from_old_term", {}, "the follower still has what it acknowledged", Seen::advice},
        {"async_append_aba", {blocking_saves}, "no entry is replaced while it is being saved"},
        {"async_append_aba", {resumes_term}, leader_saves_first},
        {"ask_before_persist",
         {blocking_saves},
         "a candidate's whole log is on disk",
         Seen::advice},
        {"single_node_commit_before_persist",
         {blocking_saves, applies_late},
         "it applies the entry after the save has returned"},
        {"forget_term_on_restart", {saves_commit}, "a save with a key puts the term in the log"},
        {"removed_leader_counts_itself",
         {switches_when_applied},
         "harmless as below, and quorum_recount has no advice for a Raft that switches late"},
        {"removed_leader_counts_itself",
         {},
         "half of the others have the entry, and they meet every majority",
         Seen::advice},
        {"rejection_keeps_timer", {declares_nothing}, needs_pushing},
        {"rejection_keeps_timer", {pulls}, needs_pushing},
        {"read_index_stays_behind",
         {waits_for_reads},
         "it passes no index, and has applied all that is committed when it answers"},
        {"sole_voter_keeps_term", {resumes_term}, "it may, because it sends only saved entries"},
        {"commit_needs_own_disk", {resumes_term}, leader_saves_first},
        {"commit_needs_own_disk", {blocking_saves}, "a leader whose save blocks is replaced"},
        {"commit_needs_own_disk", {}, "Raft promises no service with a stalled disk", Seen::advice},
        {"pre_candidate_never_stands", {never_pre_vote}, "it has no pre-candidates"},
        {"pre_vote_raises_term", {never_pre_vote}, "it has no pre-votes"},
        {"prevote_reply_as_vote", {never_pre_vote}, "it has no pre-votes"},
        {"prevote_resets_vote", {never_pre_vote}, "it has no pre-votes"},
        {"ack_of_earlier_life", {leaves}, "no ID is used twice"},
        {"read_without_demoted_voters",
         {retires_at_once},
         "the joint configuration ends within a round trip"},
        {"conf_without_noop",
         {repeats_members},
         "a leader's first entry is a configuration, and the next one waits for it"},
        {"no_conf_rollback",
         {repeats_members},
         "a new leader's configuration takes the place of the overwritten one"},
        {"conf_without_noop", {switches_when_applied}, only_committed},
        {"no_conf_rollback", {switches_when_applied}, only_committed},
        {"stale_effective_membership", {switches_when_applied}, only_committed},
        {"leave_joint_early", {switches_when_applied}, only_committed},
        {"snapshot_with_latest_config", {switches_when_applied}, only_committed},
    };
    return all;
}

const Exception* exception_for(std::string_view bug, Dialect dialect) {
    for (const Exception& exception : exceptions())
        if (exception.bug == bug && dialect.has_all(exception.with) &&
            !(exception.unless && dialect.has(*exception.unless)))
            return &exception;
    return nullptr;
}

bool lacks_a_feature(Dialect dialect) {
    return dialect.has(leads_alone) || dialect.has(small_commits);  // changes of members
}

}  // namespace whitewater::dialects
