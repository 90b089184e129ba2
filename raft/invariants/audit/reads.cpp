// The rules for reads without a log entry (§6.4).
#include <algorithm>
#include <ranges>

#include "raft/invariants/audit/auditors.hpp"

namespace whitewater::raft::audit {

namespace {

// Returns the read that a leader got from a client or a follower.
std::optional<ReadId> read_for_leader(const Step& step) {
    if (!step.after.leads()) return std::nullopt;
    if (const auto* read = std::get_if<ReadRequest>(step.input)) return read->id;
    const auto* asked = step.got<ReadIndex>();
    return asked != nullptr ? std::optional(asked->id) : std::nullopt;
}

}  // namespace

void Reads::check(const Step& step) {
    if (step.settings.reads == ReadMode::local) return;  // it promises nothing
    for (const NodeId id : step.new_peers()) answered_[id.value] = 0;
    if (const auto round = step.round_of_follower())
        answered_[step.from.value] = std::max(answered_[step.from.value], *round);
    lease(step);
    const bool had_lease =
        step.now < step.effects.lease_end && step.after.read_round == step.before.read_round;
    if (!step.before.leads()) forwards_reads(step);
    const std::optional<ReadId> read = read_for_leader(step);
    if (read && had_lease)
        return Rule{step, "lease"}.require(step.effects.reads.size() + step.sent.size() == 1,
                                           "unused", "did not use its lease");
    if (read)
        waiting_.push_back({*read, step.before.commit, step.before.read_round + 1, step.from});
    if (step.after.leads()) read_rounds(step);
    if (step.before.leads()) read_index(step);
}

// §6.4.1.
void Reads::lease(const Step& step) {
    const Settings& settings = step.settings;
    const Rule rule{step, "lease"};
    if (step.was_elected()) wants_lease_ = settings.reads == ReadMode::lease;
    if (!step.after.leads() || !step.receivers_of(MessageKind::timeout_now).is_empty())
        wants_lease_ = false;
    if (!wants_lease_ || step.was_set_back) {
        sent_.clear();
        lease_end_.reset();
    }
    const bool knows_commits = step.raft.log().matches({step.after.term, step.after.commit});
    if (wants_lease_ && step.after.read_round > step.before.read_round) {
        rule.require(!read_for_leader(step) || !knows_commits || step.now >= lease_end_, "unused",
                     "did not use its lease");
        sent_[step.after.read_round] = step.now;
    }
    const Duration margin = settings.election_min * settings.drift_bound.ppm / Ratio::one;
    for (; !sent_.empty() && is_confirmed(step, sent_.begin()->first); sent_.erase(sent_.begin()))
        lease_end_ = sent_.begin()->second + settings.election_min - margin;
    const std::optional<LocalTime> expected = knows_commits ? lease_end_ : std::nullopt;
    const auto lease_with = [&step](std::optional<LocalTime> end) -> std::string {
        if (!end) return "no lease";
        return *end > step.now ? "one for " + to_text(*end - step.now)
                               : "one that ended " + to_text(step.now - *end) + " ago";
    };
    rule.require(step.effects.lease_end == expected, "wrong_end",
                 "was wrong about the end of its lease", [&] {
                     return "it should have " + lease_with(expected) + ", but had " +
                            lease_with(step.effects.lease_end);
                 });
}

bool Reads::is_confirmed(const Step& step, std::uint64_t round) const {
    const auto has_answered = [&](NodeId peer) { return answered_[peer.value] >= round; };
    return step.is_majority(NodeSet::of(step.settings.self) | step.peers().where(has_answered));
}

// Entries and heartbeats start a round for free. Other rounds cost messages, so only one of them
// may be in progress.
void Reads::read_rounds(const Step& step) const {
    const Rule rule{step, "read_rounds"};
    const std::uint64_t round = step.before.read_round;
    const bool is_needed = !waiting_.empty() && waiting_.back().round > round;
    const bool adds_member = !step.was_elected() && !step.new_peers().is_empty();
    const bool is_free = step.has_appended_command() || step.has_timed_out() || adds_member;
    const bool is_due = (is_needed && (is_free || is_confirmed(step, round))) ||
                        (wants_lease_ && step.has_timed_out()) || adds_member;
    if (step.after.read_round == round)
        return rule.require(!is_due, "delayed", "let reads wait for a round");
    const bool is_retry = !waiting_.empty() && step.has_timed_out();
    rule.require(
        is_due || is_retry, "needless", "asked its followers to confirm its leadership", [&] {
            const bool had_leases = step.settings.reads == ReadMode::lease && !wants_lease_;
            return had_leases ? "no read needed that, and it had to give up its lease when "
                                "it told a successor to take over"
                              : "no read and no lease needed that";
        });
    rule.require(is_free || step.has_asked_all_followers(), "not_broadcast",
                 "did not send the new round to everybody");
}

void Reads::read_index(const Step& step) {
    const Rule rule{step, "read_index"};
    const auto is_safe = [&](const Waiting& read) {
        const bool knows_commits = step.raft.log().matches({step.after.term, step.after.commit});
        return step.after.leads() && knows_commits && is_confirmed(step, read.round);
    };
    std::map<NodeId, Fifo<ReadAnswer>> answers;  // by follower
    for (const ReadAnswer& answer : step.effects.reads) answers[nobody].push_back(answer);
    for (std::size_t i = 0; i < step.sent.size(); ++i)
        if (const auto* m = std::get_if<ReadIndexReply>(&step.sent[i]))
            answers[step.effects.messages[i].to].push_back(
                {m->id, ReadAnswer::Answer::at_index, m->commit.index, nobody});
    for (; !waiting_.empty(); waiting_.pop_front()) {
        const Waiting& read = waiting_.front();
        if (read.follower != nobody && !step.after.leads()) continue;
        Fifo<ReadAnswer>& given = answers[read.follower];
        if (given.empty() || given.front().id != read.id) break;
        if (given.front().answer == ReadAnswer::Answer::at_index)
            rule.require(is_safe(read) && given.front().index >= read.commit, "stale",
                         "allowed a read that may be stale");
        else
            rule.require(!step.after.leads(), "refused", "refused a read although it leads");
        given.pop_front();
    }
    for (const auto& rest : std::views::values(answers))
        rule.require(rest.empty(), "out_of_order", "answered a read twice or out of order");
    rule.require(waiting_.empty() || (step.after.leads() && !is_safe(waiting_.front())),
                 "unanswered", "left a read without its answer");
}

void Reads::forwards_reads(const Step& step) {
    const Rule rule{step, "forwards_reads"};
    const bool must_refuse = step.after.leader != step.before.leader;
    std::vector<ReadAnswer> expected;
    if (const auto* read = std::get_if<ReadRequest>(step.input)) {
        const bool is_read_replica =
            step.after.role == Role::learner && step.settings.learners.contains(step.settings.self);
        const bool serves = step.after.leader != nobody &&
                            (is_read_replica || step.settings.follower_reads == Switch::on);
        rule.require(step.receivers_of(MessageKind::read_index) ==
                         (serves ? NodeSet::of(step.after.leader) : NodeSet()),
                     "request", "did not ask its leader exactly when it may serve the read");
        if (serves)
            forwarded_.push_back(read->id);
        else
            expected.push_back({read->id, ReadAnswer::Answer::not_leader, {}, nobody});
    }
    const auto* reply = step.got<ReadIndexReply>();
    const bool is_awaited = reply != nullptr && reply->incarnation == step.settings.incarnation &&
                            std::ranges::contains(forwarded_, reply->id);
    if (is_awaited && step.raft.log().matches(reply->commit))
        rule.require(step.after.commit >= reply->commit.index, "delayed",
                     "let a read wait for a heartbeat");
    std::erase_if(forwarded_, [&](ReadId id) {
        if (is_awaited && id <= reply->id)
            expected.push_back({id, ReadAnswer::Answer::at_index, reply->commit.index, nobody});
        else if (must_refuse)
            expected.push_back({id, ReadAnswer::Answer::not_leader, {}, nobody});
        return !expected.empty() && expected.back().id == id;
    });
    const auto agree = [](const ReadAnswer& a, const ReadAnswer& b) {
        return a.id == b.id && a.answer == b.answer && a.index == b.index;
    };
    const std::vector<ReadAnswer>& given = step.effects.reads;
    rule.require(std::ranges::equal(given, expected, agree), "answers",
                 "did not answer its reads as its leader allowed");
}

}  // namespace whitewater::raft::audit
