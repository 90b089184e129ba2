// The rules for terms, votes, and timers.
#include <algorithm>

#include "raft/invariants/audit/auditors.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"
#include "raft/invariants/safety/quorums.hpp"

namespace whitewater::raft::audit {

namespace {

// §3.3. A pre-vote and its grant name a term that nobody has entered yet.
void adopts_higher_terms(const Step& step, const Message& message) {
    const auto* request = step.got<RequestVote>();
    const auto* reply = step.got<RequestVoteReply>();
    if (request != nullptr && request->kind == VoteKind::pre_vote) return;
    if (reply != nullptr && reply->kind == VoteKind::pre_vote &&
        reply->answer == VoteAnswer::granted)
        return;
    if (step.got<TimeoutNow>() != nullptr && step.has_heard_leader()) return;  // see transfers.cpp
    const Term term = std::visit([](const auto& m) { return m.term; }, message);
    Rule{step, "adopts_higher_terms"}.require(
        step.after.term == std::max(step.before.term, term), "wrong_term",
        "did not end in the higher of the two terms",
        sides(std::max(step.before.term, term).value, step.after.term.value));
}

// §3.4 and §9.6.
void starts_elections(const Step& step) {
    const bool has_pre_vote = step.settings.pre_vote == Switch::on;
    const MessageKind kind = has_pre_vote ? MessageKind::pre_vote : MessageKind::request_vote;
    Rule{step, "starts_elections"}.require(
        step.receivers_of(kind) == (step.peers() & step.after.configuration.voters()),
        has_pre_vote ? "pre_votes" : "votes",
        has_pre_vote ? "did not ask everybody for a pre-vote" : "did not ask everybody for a vote");
}

// Returns the request if the server has refused it.
const RequestVote* refused_request(const Step& step) {
    const auto* reply = step.reply<RequestVoteReply>();
    const bool has_refused = reply != nullptr && reply->answer == VoteAnswer::refused;
    return has_refused ? step.got<RequestVote>() : nullptr;
}

bool has_vote_for(const Step& step, const RequestVote& request) {
    const State& voter = step.before;
    const bool is_free = voter.vote == nobody || voter.vote == step.from;
    return request.term > voter.term || (request.term == voter.term && is_free);
}

bool has_refused_for_its_log(const Step& step) {
    const RequestVote* request = refused_request(step);
    return request != nullptr && has_vote_for(step, *request) &&
           request->last >= step.settings.joins_after;
}

// Such a candidate doesn't hear of this server's elections.
bool has_refused_a_better_stranger(const Step& step) {
    const RequestVote* request = refused_request(step);
    return request != nullptr && request->last > step.after.last && !step.after.leads() &&
           !step.after.configuration.voters().contains(step.from);
}

// Figure 3.1, RequestVote.
void answers_candidates(const Step& step, const RequestVote& request) {
    const Rule rule{step, "answers_candidates"};
    const auto* reply = step.reply<RequestVoteReply>();
    if (reply == nullptr || reply->kind != request.kind) rule.fail("no_answer", "did not answer");
    const bool is_deserved = has_vote_for(step, request) &&
                             request.last >= std::max(step.before.last, step.settings.joins_after);
    rule.require(
        (reply->answer == VoteAnswer::granted) == is_deserved, is_deserved ? "refused" : "granted",
        is_deserved ? "refused a good candidate" : "granted a vote that it must refuse", [&] {
            return fmt::format("it had {} and the last entry {}, and the candidate's was {}",
                               vote_for(step.before.vote), text(step.before.last),
                               text(request.last));
        });
    rule.require(!step.has_granted_vote() || step.after.follows(), "kept_running",
                 "granted its vote, but went on with its own election");
    rule.require(request.kind == VoteKind::vote || step.effects.messages.front().after == Token{},
                 "waited_for_disk", "let the answer to a pre-vote wait for its disk");
}

}  // namespace

void Elections::check(const Step& step) {
    const auto* request = step.got<RequestVote>();
    if (request != nullptr && must_ignore(step, *request)) {
        Rule{step, "ignores_disruptions"}.require(
            step.sent.empty() && step.after.term == step.before.term, "not_ignored",
            "did not ignore the request, although it had a current leader");
    } else if (step.message) {
        if (request != nullptr) answers_candidates(step, *request);
        adopts_higher_terms(step, *step.message);
    }
    if (step.has_timed_out() && !step.before.leads()) starts_elections(step);
    if (step.has_timed_out() && step.before.leads()) check_quorum(step);
    timer(step);

    if (step.after.leads())
        for (const NodeId id : step.new_peers()) heard_[id.value] = step.uptime;
    if (step.has_heard_leader()) heard_any_leader_ = step.uptime;
    if (step.has_heard_leader() || step.round_of_follower()) heard_[step.from.value] = step.uptime;
}

// §4.2.3. Without CheckQuorum, this holds only for pre-votes without an entry of a later leader.
bool Elections::must_ignore(const Step& step, const RequestVote& request) const {
    if (request.is_transfer) return false;
    const bool may_be_leased = step.uptime - heard_any_leader_ < step.settings.election_min;
    if (step.settings.reads == ReadMode::lease && may_be_leased) return true;
    const NodeId leader = step.before.leader;
    const bool has_leader =
        step.before.leads() || (leader != nobody && leader != step.from &&
                                step.uptime - heard_[leader.value] < step.settings.election_min);
    if (!has_leader || request.term <= step.before.term) return false;
    if (step.settings.check_quorum == Switch::on) return true;
    return request.kind == VoteKind::pre_vote && request.last.term <= step.before.term;
}

// §6.2.
void Elections::check_quorum(const Step& step) const {
    NodeSet in_contact = NodeSet::of(step.settings.self);
    for (const NodeId peer : step.before.configuration.voters())
        if (step.uptime - heard_[peer.value] < step.settings.election_max) in_contact.insert(peer);
    const bool has_quorum = step.settings.check_quorum == Switch::off ||
                            is_majority(in_contact, step.before.configuration);
    if (has_quorum && step.must_retire())
        return Rule{step, "retires"}.require(!step.after.leads() && !step.sent.empty(),
                                             "no_handover", "did not hand over after its removal");
    Rule{step, "check_quorum"}.require(
        step.after.leads() == has_quorum, has_quorum ? "stepped_down" : "kept_leading",
        has_quorum ? "stepped down without a reason" : "went on without a quorum");
}

// §3.4. A timer that restarts too often delays elections, and one that restarts too rarely causes
// them.
void Elections::timer(const Step& step) {
    const Rule rule{step, "timer"};
    const bool has_new_job =
        step.before.leads() != step.after.leads() || step.before.deadline == LocalTime::never() ||
        (step.after.role == Role::candidate && step.after.term > step.before.term);
    const bool restarts = step.input == nullptr || has_new_job || step.has_timed_out() ||
                          step.has_heard_leader() || step.has_granted_vote() ||
                          has_refused_a_better_stranger(step);
    blocks_candidate_ =
        (blocks_candidate_ && !restarts) || (has_refused_for_its_log(step) && !step.may_stand());
    const bool needs_timer =
        step.after.leads() ? !step.peers().is_empty() : step.may_stand() || blocks_candidate_;
    rule.require((step.after.deadline != LocalTime::never()) == needs_timer,
                 needs_timer ? "missing" : "needless",
                 needs_timer ? "had no timer" : "had a needless timer");
    if (!needs_timer) return;
    const Duration left = step.after.deadline - step.now;
    const auto instead_of = [left](Duration expected) {
        return [=] { return "it set " + to_text(left) + " instead of " + to_text(expected); };
    };
    if (!restarts) {
        rule.require(step.after.deadline == step.before.deadline, "moved", "moved its timer",
                     instead_of(step.before.deadline - step.now));
    } else if (step.after.leads()) {
        rule.require(left == step.settings.heartbeat, "heartbeat_interval",
                     "did not wait for one heartbeat interval",
                     instead_of(step.settings.heartbeat));
        rule.require(step.has_asked_all_followers(), "missed_heartbeat",
                     "did not send everybody a heartbeat");
    } else {
        rule.require(
            left >= step.settings.election_min && left <= step.settings.election_max,
            "election_timeout", "did not wait for one election timeout",
            instead_of(std::clamp(left, step.settings.election_min, step.settings.election_max)));
        randomized_timeouts(step, left);
    }
}

// §3.4. Each term and each attempt needs a new draw. In a range of 50 ms, one in 50,000 is equal to
// the one before it.
void Elections::randomized_timeouts(const Step& step, Duration timeout) {
    const bool is_wide =
        step.settings.election_max - step.settings.election_min >= milliseconds(50);
    if (is_wide && (step.after.term != timeout_term_ || !step.after.follows())) {
        ++draws_;
        if (timeout == timeout_) ++equal_draws_;
    }
    timeout_ = timeout;
    timeout_term_ = step.after.term;
    Rule{step, "randomized_timeouts"}.require(equal_draws_ < 4 + draws_ / 10, "repeated",
                                              "used the same election timeout again and again");
}

}  // namespace whitewater::raft::audit
