// Checks that candidates begin an election at the right time, and go on with it.
#include "scenarios/advice/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Returns true if the server's election may be its response to a TimeoutNow.
bool may_follow_timeout_now(const TrackedServer& server) {
    return server.candidacy.timeout_now_term != 0 &&
           server.candidacy.timeout_now_term >= server.term_before;
}

// Judges the beginning of an election or a pre-vote, and notes it. The server must not have just
// heard from its leader, must not know that it is no voter, and should draw a new timeout for each
// attempt.
void on_campaign_begun(Model& model, TrackedServer& server) {
    // With a narrower range of timeouts, two equal ones may be chance.
    constexpr Duration wide_range = milliseconds(100);
    Candidacy& candidacy = server.candidacy;
    model.count_done("late_elections", server);
    // A TimeoutNow rightly starts an election although the leader is alive.
    if (!may_follow_timeout_now(server)) {
        const bool has_live_leader = server.answered_leader < model.now() &&
                                     model.is_within_timeout(server, server.answered_leader);
        model.count_case("needless_votes", server, {.is_neglected = has_live_leader});
    }
    // A server that is no voter may be the only one whose log can win (§4.2.2).
    // Such a server must stop campaigning only once its latest configuration is committed.
    const bool knows_it_is_no_voter =
        !server.is_voter() &&
        server.committed >= std::max(server.members_index, server.last_change);
    model.count_case("non_voter_elections", server,
                     {.is_neglected = knows_it_is_no_voter && !candidacy.may_block_candidate});

    const Duration pause = model.now() - candidacy.began;
    const Time previous_pause_began = candidacy.began - candidacy.pause;
    // Comparing two pauses takes three attempts in a row. A disturbance of the server could have
    // changed a pause, so it must have run undisturbed for longer than the last one.
    if (candidacy.attempts >= 2 &&
        model.raft.election.max - model.raft.election.min >= wide_range &&
        model.time_since(server, previous_pause_began) > pause)
        model.count_case("same_timeouts", server, {.is_neglected = pause == candidacy.pause});
    candidacy.pause = pause;
    candidacy.began = server.quiet_since = model.now();
    candidacy.supporters = NodeSet::of(server.id);
    if (model.is_unblocked(server) && server.synced < model.now())
        candidacy.may_block_candidate = false;
    ++candidacy.attempts;
}

// Handles a server's vote for itself, which begins a real election. With PreVote, a majority must
// have granted its pre-vote before, unless a TimeoutNow told it to start.
void on_own_vote(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    Candidacy& candidacy = server.candidacy;
    const TrackedMessage* cause = server.cause_of(event.record);
    if (cause != nullptr && cause->kind == MessageKind::timeout_now &&
        cause->term == server.term_before)
        candidacy.transfer_term = server.term;
    // In one step, n1 may apply the change that makes it the only voter, and win its pre-vote.
    if (model.raft.pre_vote && model.has(Feature::majorities) && !may_follow_timeout_now(server) &&
        server.members_index >= server.last_change) {
        const bool may_have_won_pre_vote =
            server.members.is_met_by(candidacy.possible_supporters | NodeSet::of(server.id));
        model.count_case("ignored_pre_vote", server, {.is_neglected = !may_have_won_pre_vote});
    }
    // After a pre-vote, this attempt was already judged when the pre-vote began.
    if (!candidacy.is_pre_vote) on_campaign_begun(model, server);
    candidacy.is_pre_vote = false;
    candidacy.possible_supporters = candidacy.supporters = NodeSet::of(server.id);
}

// Notes a vote or a pre-vote that certainly belongs to the candidate's present attempt. Once a
// majority has granted theirs, the candidate must go on at once, as a real candidate or as the
// leader.
void on_vote_granted(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    Candidacy& candidacy = server.candidacy;
    const TrackedMessage& message = *event.message;
    const bool is_pre_vote = message.kind == MessageKind::pre_vote_reply;
    if (server.role != (is_pre_vote ? Role::pre_candidate : Role::candidate)) return;
    // A granted pre-vote carries the next term, which the candidate hasn't entered yet.
    if (message.term != server.term + (is_pre_vote ? 1 : 0) || message.sent <= candidacy.began)
        return;
    // Repeated pre-votes have the same term, so only the request tells which attempt is meant.
    if (is_pre_vote && (message.request == nullptr || message.request->sent < candidacy.began))
        return;
    // Don't expect a reaction if the candidate's request may have timed out, as after a jump of its
    // clock.
    if (model.now() - candidacy.began > model.raft.election.min / 2 ||
        server.clock.last_ran_fast >= candidacy.began)
        return;
    candidacy.supporters.insert(event.record.peer);
    if (model.has(Feature::majorities) && server.members.is_met_by(candidacy.supporters))
        model.expect_state_change("ignored_votes", server);
}

// Notes a received message that may justify an election: a TimeoutNow, a granted pre-vote, or a
// message of an unknown kind, which could be either. Expects a follower to start an election at
// once if it is the only server that the leader has sent TimeoutNow.
void on_message_to_candidate(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    Candidacy& candidacy = server.candidacy;
    const TrackedMessage& message = *event.message;
    const bool is_unknown = message.kind == MessageKind::other;
    // A term of 0 means that the message shows none, so the server's own term stands in.
    if (message.kind == MessageKind::timeout_now || (is_unknown && model.has(Feature::transfers)))
        candidacy.timeout_now_term = std::max(
            {candidacy.timeout_now_term, message.term, message.term == 0 ? server.term : 0});
    if (is_unknown || (message.kind == MessageKind::pre_vote_reply &&
                       message.answer != TrackedMessage::Answer::no))
        candidacy.possible_supporters.insert(event.record.peer);
    if (!event.can_handle_now) return;
    if (message.answers_vote() && message.answer == TrackedMessage::Answer::yes)
        on_vote_granted(model, event);
    // If n1 resigns, and tells both n2 and n3, they would split the vote by starting at once.
    const bool is_only_successor =
        model[event.record.peer].leading.got_timeout_now == NodeSet::of(server.id);
    // A replacement may abstain, because it has forgotten its votes. A server that doesn't use its
    // last configuration entry yet needn't start either.
    if (message.kind == MessageKind::timeout_now && message.term == server.term &&
        server.is_voter() && is_only_successor && !server.is_replacement &&
        server.role == Role::follower && server.members_index >= server.last_change)
        model.expect_state_change("late_transfers", server);
}

}  // namespace

void watch_candidates(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    if (event.is(Trigger::changes_role) || event.is(Trigger::changes_term))
        if (!server.leads()) look_at_election_timer(model, server);
    if (event.is(Trigger::gets)) return on_message_to_candidate(model, event);
    if (event.is(Trigger::votes) && event.record.peer == server.id)
        return on_own_vote(model, event);
    if (!event.is(Trigger::sends) || event.message->kind != MessageKind::pre_vote) return;
    if (server.candidacy.began == model.now()) return;
    if (!model.raft.pre_vote && model.has(Feature::no_pre_vote))
        model.count_neglected("ignored_pre_vote", server);
    on_campaign_begun(model, server);
    server.candidacy.is_pre_vote = true;
}

}  // namespace whitewater::scenarios::duties
