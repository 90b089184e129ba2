// Checks that followers answer, accept the entries that match, and commit.
#include "scenarios/advice/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Sets what is expected of a follower that gets an append or a snapshot from a current leader. It
// must always answer. If the message matches its log, it must also acknowledge the entries, and
// adopt the leader's commit index.
void on_replication(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    const Link& link = server.links[event.record.peer.value];
    const sim::Seq seq = model.seq();
    // After a loss, the transport may drop this append before the Raft sees it.
    if (message.kind == MessageKind::append_entries &&
        !model.is_link_steady(server, event.record.peer))
        return;
    model.expect("unanswered_appends", server, model.immediate_limit,
                 [&server, &link, &message, seq] {
                     return link.answered > seq || server.term > message.term;
                 });
    const bool is_append = message.kind == MessageKind::append_entries;
    // The entry that both logs must share: the one before an append, or the last of a snapshot.
    const std::uint64_t shared_index = is_append ? message.prev : message.index;
    const std::uint64_t shared_term = is_append ? message.prev_term : message.last_term;
    // The term 0 means "unknown" on both sides, so two of them prove no match.
    const bool matches_log = shared_term != 0 && server.term_at(shared_index) == shared_term;
    if (!matches_log || message.term != server.term) return;
    // An append without entries gets 0 here, so any acknowledgment will do.
    const std::uint64_t last_new_index = message.index > message.prev ? message.index : 0;
    if (is_append)
        model.expect_in_role(
            "refused_appends", server, model.immediate_limit, [&link, seq, last_new_index] {
                return link.last_grant_or_ack > seq && link.acknowledged >= last_new_index;
            });
    // Expect the follower to advance its commit index, but only up to `prev`, since it may first
    // save the new entries. Skip index 1, because nobody reports the commit of a bootstrap entry.
    const std::uint64_t commit = std::min(message.commit, message.prev);
    if (commit > std::max<std::uint64_t>(server.committed, 1) &&
        model.is_reported(raft::Evidence::commits))
        model.expect_in_role("late_commits", server, model.immediate_limit,
                             [&server, commit] { return server.committed >= commit; });
}

// Compares the two logs when a follower rejects an append, and notes in the rejection where the
// leader should retry (§3.5).
// on_retransmission() judges the retry by these notes. REQUIRES: `rejection.request` is set.
void compare_logs(const TrackedServer& follower, const TrackedServer& leader,
                  TrackedMessage& rejection) {
    const std::uint64_t prev = rejection.request->prev;
    if (!leader.leads() || leader.term != rejection.term) return;
    std::uint64_t last_common_index = std::min(prev, follower.last());
    while (last_common_index > follower.committed &&
           follower.term_at(last_common_index) != leader.term_at(last_common_index))
        --last_common_index;
    // Leave no notes if the leader may have compacted that entry, and needs a snapshot instead. If
    // the logs match at `prev`, there is nothing to repair.
    if (last_common_index <= leader.snapshot || last_common_index == prev) return;
    // Say the follower's entries 5 to 8 have one conflicting term, and it rejects `prev` = 8. The
    // leader should skip that whole term, and retry with a `prev` of at most 4.
    std::uint64_t highest_retry_prev = std::min(prev, follower.last());
    while (highest_retry_prev > last_common_index &&
           follower.term_at(highest_retry_prev) == follower.term_at(prev))
        --highest_retry_prev;
    rejection.last_common_index = last_common_index;
    rejection.highest_retry_prev = highest_retry_prev;
}

}  // namespace

void watch_followers(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    TrackedMessage* message = event.message;
    if (event.is(Trigger::gets) && event.can_handle_now && message->replicates() &&
        message->term >= server.term)
        on_replication(model, event);
    if (event.is(Trigger::sends) && message->answer == TrackedMessage::Answer::no &&
        message->request != nullptr && message->request->prev != 0 &&
        message->request->term == message->term)
        compare_logs(server, model[event.record.peer], *message);
    if (event.is(Trigger::writes))
        model.expect("unsynced_writes", server, model.immediate_limit,
                     [&server, file = event.record.label] { return !server.is_dirty.at(file); });
}

}  // namespace whitewater::scenarios::duties
