// Checks that followers answer, accept the entries that match, and commit.
#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

void on_replication(Model& at, const TrackedEvent& event) {
    const TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    const Link& link = s.links[event.record.peer.value];
    const sim::Seq seq = at.seq();
    if (m.kind == MessageKind::append_entries && !at.is_link_steady(s, event.record.peer)) return;
    at.expect("unanswered_appends", s, at.immediate_limit,
              [&s, &link, &m, seq] { return link.answered > seq || s.term > m.term; });
    const bool is_append = m.kind == MessageKind::append_entries;
    const std::uint64_t term = is_append ? m.prev_term : m.last_term;
    if (term == 0 || s.term_at(is_append ? m.prev : m.index) != term || m.term != s.term) return;
    const std::uint64_t needed = m.index > m.prev ? m.index : 0;
    if (is_append)
        at.expect_in_role("refused_appends", s, at.immediate_limit, [&link, seq, needed] {
            return link.last_grant_or_ack > seq && link.acknowledged >= needed;
        });
    // Expect the follower to advance its commit index, but only up to `prev`, since it may first
    // save the new entries. Skip index 1, because nobody reports the commit of a bootstrap entry.
    const std::uint64_t commit = std::min(m.commit, m.prev);
    if (commit > std::max<std::uint64_t>(s.committed, 1) && at.is_reported(raft::Evidence::commits))
        at.expect_in_role("late_commits", s, at.immediate_limit,
                          [&s, commit] { return s.committed >= commit; });
}

// Compares the two logs when a follower rejects an append, and notes in the rejection where the
// leader should retry (§3.5).
void compare_logs(const TrackedServer& follower, const TrackedServer& leader, TrackedMessage& rejection) {
    const std::uint64_t prev = rejection.request->prev;
    if (!leader.leads() || leader.term != rejection.term) return;
    std::uint64_t last_common_index = std::min(prev, follower.last());
    while (last_common_index > follower.committed &&
           follower.term_at(last_common_index) != leader.term_at(last_common_index))
        --last_common_index;
    if (last_common_index <= leader.snapshot || last_common_index == prev) return;
    std::uint64_t highest_retry_prev = std::min(prev, follower.last());
    while (highest_retry_prev > last_common_index &&
           follower.term_at(highest_retry_prev) == follower.term_at(prev))
        --highest_retry_prev;
    rejection.last_common_index = last_common_index;
    rejection.highest_retry_prev = highest_retry_prev;
}

}  // namespace

void watch_followers(Model& at, const TrackedEvent& event) {
    const TrackedServer& s = event.server;
    TrackedMessage* m = event.message;
    if (event.is(Trigger::gets) && event.can_handle_now && m->replicates() && m->term >= s.term)
        on_replication(at, event);
    if (event.is(Trigger::sends) && m->answer == TrackedMessage::Answer::no && m->request != nullptr &&
        m->request->prev != 0 && m->request->term == m->term)
        compare_logs(s, at[event.record.peer], *m);
    if (event.is(Trigger::writes))
        at.expect("unsynced_writes", s, at.immediate_limit,
                  [&s, file = event.record.label] { return !s.is_dirty.at(file); });
}

}  // namespace whitewater::scenarios::duties
