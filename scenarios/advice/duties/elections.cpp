// Checks the duties of candidates and voters, and that timers fire on time.
#include <utility>

#include "kv/cluster/observers/server_view.hpp"
#include "scenarios/advice/duties/model.hpp"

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

// Handles a server's vote for itself, which begins a real election.
void on_own_vote(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    Candidacy& candidacy = server.candidacy;
    const TrackedMessage* cause = server.cause_of(event.record);
    if (cause != nullptr && cause->kind == MessageKind::timeout_now &&
        cause->term == server.term_before)
        candidacy.transfer_term = server.term;
    if (!model.raft.pre_vote && !candidacy.is_pre_vote)
        model.count_done("ignored_pre_vote", server);
    // After a pre-vote, this attempt was already judged when the pre-vote began.
    if (!candidacy.is_pre_vote) on_campaign_begun(model, server);
    candidacy.is_pre_vote = false;
    candidacy.supporters = NodeSet::of(server.id);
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

// Notes a received message that may justify an election: a TimeoutNow, or a message of an unknown
// kind, which could be one. Expects a follower to start an election at once if it is the only
// server that the leader has sent TimeoutNow.
void on_message_to_candidate(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    Candidacy& candidacy = server.candidacy;
    const TrackedMessage& message = *event.message;
    const bool is_unknown = message.kind == MessageKind::other;
    // A term of 0 means that the message shows none, so the server's own term stands in.
    if (message.kind == MessageKind::timeout_now || (is_unknown && model.has(Feature::transfers)))
        candidacy.timeout_now_term = std::max(
            {candidacy.timeout_now_term, message.term, message.term == 0 ? server.term : 0});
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
        server.role == Role::follower && server.uses_latest_members())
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

// Checks how servers vote, and how they react to another term.

namespace {

// Returns whether the candidate's log is worse than the voter's, or nullopt if that is unknown.
std::optional<bool> is_behind(const TrackedMessage& request, const TrackedServer& voter) {
    if (!request.has_details) return std::nullopt;
    return std::pair(request.last_term, request.index) <
           std::pair(voter.term_at(voter.last()), voter.last());
}

// Sets what is expected of a voter that is asked for a vote or a pre-vote. It must answer unless a
// live leader lets it ignore candidates. It must grant the request if it also still has its vote,
// and the candidate's log is certainly as good as its own.
void on_vote_request(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    const NodeId candidate = event.record.peer;
    const bool may_be_behind = is_behind(message, server).value_or(true);
    if (may_be_behind || !model.is_unblocked(server)) server.candidacy.may_block_candidate = true;
    if (!event.can_handle_now || message.term < server.term || server.is_replacement) return;
    const bool is_pre_vote = message.kind == MessageKind::pre_vote;
    if (is_pre_vote && message.term > server.term) model.count_done("binding_pre_votes", server);
    if (!server.is_voter() || !server.members.voters().contains(candidate)) return;

    // §4.2.3: a server that hears from a leader may ignore candidates, except for a successor.
    const Time last_contact = std::max(server.may_have_heard_leader, server.slow_sync_ended);
    const bool has_lost_leader =
        !server.leads() && model.time_since(server, last_contact) > model.raft.election.min * 5 / 4;
    const bool is_free_to_vote = message.is_for_transfer || has_lost_leader;
    // Without CheckQuorum and leases, a live leader is no excuse for ignoring a real vote request.
    const bool must_listen = !is_pre_vote && !model.raft.check_quorum &&
                             model.has(Feature::no_check_quorum) &&
                             model.raft.reads != ReadMethod::lease;
    const Link& link = server.links[candidate.value];
    const sim::Seq seq = model.seq();
    // n3 handles a vote and this request in one batch. The vote makes it the leader.
    const bool may_find_leader = !must_listen && !message.is_for_transfer;
    if (is_free_to_vote || must_listen)
        model.expect("unanswered_votes", server, model.heartbeat_limit,
                     [&link, &server, seq, may_find_leader] {
                         return link.answered > seq || (may_find_leader && server.leads());
                     });
    const bool can_still_vote =
        message.term > server.term || (!is_pre_vote && server.leader == nobody &&
                                       (server.vote == nobody || server.vote == candidate));
    if (!is_free_to_vote || !can_still_vote || may_be_behind) return;
    if (server.leader != nobody && !message.is_for_transfer)
        return;  // a voter with a leader may refuse
    // With priorities, a voter may prefer itself or a third server to this candidate.
    if (model.traits.has_priorities) return;
    // It may have handled another message first, so a newer term, log, or vote also excuses a
    // refusal. is_behind() has a value, because an unknown log has set `may_be_behind`.
    model.expect("refused_votes", server, model.heartbeat_limit,
                 [&server, &link, &message, seq, candidate] {
                     return link.last_grant_or_ack > seq || server.term > message.term ||
                            *is_behind(message, server) ||
                            (server.term == message.term && server.vote != nobody &&
                             server.vote != candidate);
                 });
}

// Checks that a voter refuses a pre-vote if it has a leader, or the candidate can't win (§9.6). It
// may grant one if the candidate's log has a later term, which proves that leader outdated.
void on_pre_vote_reply(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    const TrackedMessage& request = *event.message->request;
    const bool follows = server.heard_from != nobody && server.heard_from != event.record.peer &&
                         server.leader == server.heard_from &&
                         model.is_within_timeout(server, server.heard_leader);
    const bool has_leader = (follows || server.leads()) && request.term > server.term &&
                            request.has_details && request.last_term <= server.term;
    const bool is_hopeless = (request.term != 0 && request.term < server.term) ||
                             is_behind(request, server).value_or(false);
    if ((has_leader || is_hopeless) && !server.has_failed_save)
        model.count_case("lax_pre_votes", server,
                         {.is_neglected = event.message->answer == TrackedMessage::Answer::yes});
}

// Checks that a server tells a stale leader its term, and adopts a newer term (§3.3). It may ignore
// the term in a reply that it no longer waits for.
void on_other_term(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    if (!server.members.members().contains(event.record.peer)) return;
    const Link& link = server.links[event.record.peer.value];
    if (message.term < server.term && message.replicates())
        model.expect("untold_terms", server, model.heartbeat_limit,
                     [&link, &message, seq = model.seq()] {
                         return link.answered > seq && link.term > message.term;
                     });
    const bool campaigns = kv::is_campaigning(server.role);
    const bool is_awaited = message.answers_vote()
                                ? campaigns && message.answer == TrackedMessage::Answer::no
                                : message.answers_leader() && server.leads();
    // The refusal of a pre-vote may repeat the term that was asked about.
    const bool is_echo =
        message.kind == MessageKind::pre_vote_reply && message.term != message.senders_term;
    const bool is_timely_reply = is_awaited && model.now() - message.sent < model.raft.heartbeat &&
                                 model.now() - link.sent_at < model.heartbeat_limit;
    if (message.term > server.term && !is_echo && (message.replicates() || is_timely_reply))
        model.expect("ignored_terms", server, model.immediate_limit,
                     [&server, &message, was_leader = server.leads()] {
                         return server.term >= message.term || (was_leader && !server.leads());
                     });
}

}  // namespace

// Passes vote requests, answers to pre-votes, and messages of another term to their checks. Also
// checks that a request for a pre-vote doesn't raise its receiver's term, which is the point of
// PreVote (§9.6).
void watch_voters(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    const TrackedMessage* message = event.message;
    if (event.is(Trigger::gets)) {
        if (message->asks_for_vote()) on_vote_request(model, event);
        if (event.can_handle_now && message->term != server.term) on_other_term(model, event);
    } else if (event.is(Trigger::sends)) {
        if (message->kind == MessageKind::pre_vote_reply && message->request != nullptr)
            on_pre_vote_reply(model, event);
    } else if (event.is(Trigger::changes_term)) {
        const TrackedMessage* cause = server.cause_of(event.record);
        // If n1 is in term 5 and says so in its request, n2 only catches up by entering term 5.
        // Another message with that term, or a TimeoutNow, would also explain the new term.
        if (cause != nullptr && cause->kind == MessageKind::pre_vote &&
            cause->term > cause->senders_term && cause->term == event.record.term &&
            server.highest_term_heard < cause->term && server.role == Role::follower &&
            server.candidacy.timeout_now_term < server.term)
            model.count_neglected("binding_pre_votes", server);
    }
}

// Checks that servers begin elections, send heartbeats, and step down on time.

namespace {

// Checks that a leader with CheckQuorum steps down when no quorum has answered for two election
// timeouts (§6.2). A leader that stays is counted only once in its term.
void look_at_quorum(Model& model, TrackedServer& server) {
    if (!model.raft.check_quorum || server.leading.is_stale || !model.has(Feature::majorities))
        return;
    const Time heard_quorum = server.reached_by_quorum(&Peer::last_any_message, model.now());
    const Time waiting_since =
        std::max({heard_quorum, server.role_began, server.members_began, server.slow_sync_ended});
    const Duration limit = model.raft.election.max * 2 + model.heartbeat_limit;
    server.leading.is_stale =
        model.is_unblocked(server) && model.time_since(server, waiting_since) > limit;
    if (server.leading.is_stale) model.count_neglected("late_step_downs", server);
}

}  // namespace

// Counts a late election if the server has been quiet for longer than its longest timeout. Only its
// first two attempts count, because it may back off. Some libraries ignore our maximum, and use
// twice the minimum.
void look_at_election_timer(Model& model, TrackedServer& server) {
    const int attempts = server.candidacy.attempts;
    if (!server.is_voter() || server.is_replacement || attempts > 1 ||
        !server.uses_latest_members())
        return;
    const Duration longest = std::max(model.raft.election.max, model.raft.election.min * 2);
    const int backoff = attempts == 0 ? 1 : 4;
    if (model.free_time_since(server, server.quiet_since) <=
        longest * backoff + model.immediate_limit)
        return;
    model.count_neglected("late_elections", server);
    server.quiet_since = model.now();
}

// Checks what a server must do without being prompted. A server that doesn't lead must start an
// election in time. A leader must keep its quorum, finish a committed change of members, and send
// heartbeats.
void look_at_timers(Model& model, TrackedServer& server) {
    if (!server.leads()) return look_at_election_timer(model, server);
    look_at_quorum(model, server);
    // The change is committed, so the leader must now leave the joint configuration, or step down
    // if it is no longer a voter.
    if (server.is_settled() && (server.members.is_joint() || !server.is_voter()))
        model.expect_in_role(
            "unfinished_changes", server, model.heartbeat_limit,
            [&server, change = server.last_change] { return server.last_change != change; });
    // A leader may try less often to reach a member that doesn't answer.
    Time oldest_send = Time::never();
    for (const NodeId id : server.others()) {
        const Time sent = std::max(server.links[id.value].sent_at, server.peer(id).added);
        if (server.peer(id).last_reply >= sent) oldest_send = std::min(oldest_send, sent);
    }
    if (oldest_send != Time::never())
        model.count_case(
            "late_heartbeats", server,
            {.is_neglected = model.free_time_since(server, oldest_send) > model.heartbeat_limit});
}

}  // namespace whitewater::scenarios::duties
