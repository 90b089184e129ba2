// Checks that candidates begin an election at the right time, and go on with it.
#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Returns true if the server's election may be its response to a TimeoutNow.
bool may_follow_timeout_now(const TrackedServer& s) {
    return s.candidacy.timeout_now_term != 0 && s.candidacy.timeout_now_term >= s.term_before;
}

void on_timeout(Model& at, TrackedServer& s) {
    Candidacy& own = s.candidacy;
    at.count("late_elections", s);
    if (!may_follow_timeout_now(s))
        at.count("needless_votes", s,
                 {s.answered_leader < at.now() && at.is_within_timeout(s, s.answered_leader)});
    // A server that is no voter may be the only one whose log can win (§4.2.2).
    at.count("non_voter_elections", s,
             {!s.is_voter() && s.committed >= std::max(s.members_index, s.last_change) &&
              !own.may_block_candidate});
    const Duration pause = at.now() - own.began;
    if (own.attempts >= 2 && at.raft.election.max - at.raft.election.min >= milliseconds(100) &&
        at.time_since(s, own.began - own.pause) > pause)
        at.count("same_timeouts", s, {pause == own.pause});
    own.pause = pause;
    own.began = s.quiet_since = at.now();
    own.supporters = NodeSet::of(s.id);
    if (at.is_unblocked(s) && s.synced < at.now()) own.may_block_candidate = false;
    ++own.attempts;
}

void on_own_vote(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    Candidacy& own = s.candidacy;
    const TrackedMessage* cause = s.cause_of(event.record);
    if (cause != nullptr && cause->kind == MessageKind::timeout_now && cause->term == s.term_before)
        own.transfer_term = s.term;
    // In one step, n1 may apply the change that makes it the only voter, and win its pre-vote.
    if (at.raft.pre_vote && at.has(Feature::majorities) && !may_follow_timeout_now(s) &&
        s.members_index >= s.last_change)
        at.count("ignored_pre_vote", s,
                 {!s.members.is_met_by(own.possible_supporters | NodeSet::of(s.id))});
    if (!own.is_pre_vote) on_timeout(at, s);
    own.is_pre_vote = false;
    own.possible_supporters = own.supporters = NodeSet::of(s.id);
}

void on_vote_granted(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    Candidacy& own = s.candidacy;
    const TrackedMessage& m = *event.message;
    const bool is_pre_vote = m.kind == MessageKind::pre_vote_reply;
    if (s.role != (is_pre_vote ? Role::pre_candidate : Role::candidate)) return;
    if (m.term != s.term + (is_pre_vote ? 1 : 0) || m.sent <= own.began) return;
    if (is_pre_vote && (m.request == nullptr || m.request->sent < own.began)) return;
    // Don't expect a reaction if the candidate's request may have timed out, as after a jump of its
    // clock.
    if (at.now() - own.began > at.raft.election.min / 2 || s.clock.last_ran_fast >= own.began)
        return;
    own.supporters.insert(event.record.peer);
    if (at.has(Feature::majorities) && s.members.is_met_by(own.supporters))
        at.expect_in_role("ignored_votes", s, at.immediate_limit, [] { return false; });
}

void on_message_to_candidate(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    Candidacy& own = s.candidacy;
    const TrackedMessage& m = *event.message;
    const bool is_unknown = m.kind == MessageKind::other;
    if (m.kind == MessageKind::timeout_now || (is_unknown && at.has(Feature::transfers)))
        own.timeout_now_term = std::max({own.timeout_now_term, m.term, m.term == 0 ? s.term : 0});
    if (is_unknown || (m.kind == MessageKind::pre_vote_reply && m.answer != TrackedMessage::Answer::no))
        own.possible_supporters.insert(event.record.peer);
    if (!event.can_handle_now) return;
    if (m.answers_vote() && m.answer == TrackedMessage::Answer::yes) on_vote_granted(at, event);
    // If n1 resigns, and tells both n2 and n3, they would split the vote by starting at once.
    const bool is_only_successor =
        at[event.record.peer].leading.got_timeout_now == NodeSet::of(s.id);
    if (m.kind == MessageKind::timeout_now && m.term == s.term && s.is_voter() &&
        is_only_successor && !s.is_replacement && s.role == Role::follower &&
        s.members_index >= s.last_change)
        at.expect_in_role("late_transfers", s, at.immediate_limit, [] { return false; });
}

}  // namespace

void watch_candidates(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    if (event.is(Trigger::changes_role) || event.is(Trigger::changes_term))
        if (!s.leads()) look_at_election_timer(at, s);
    if (event.is(Trigger::gets)) return on_message_to_candidate(at, event);
    if (event.is(Trigger::votes) && event.record.peer == s.id) return on_own_vote(at, event);
    if (!event.is(Trigger::sends) || event.message->kind != MessageKind::pre_vote) return;
    if (s.candidacy.began == at.now()) return;
    if (!at.raft.pre_vote && at.has(Feature::no_pre_vote)) at.count("ignored_pre_vote", s, {true});
    on_timeout(at, s);
    s.candidacy.is_pre_vote = true;
}

}  // namespace whitewater::scenarios::duties
