// Tells the harness the results of the steps of the core: the actions and the status.
#include <algorithm>
#include <utility>
#include <variant>

#include "raft/guest/adapter.hpp"
#include "raft/guest/bookkeeping/observer.hpp"
#include "tests/dialects/server.hpp"

namespace whitewater::dialects {

using namespace raft;
using guest::bytes_of;

namespace {

// In the order of Role.
constexpr std::array<std::uint32_t, 5> roles = {WW_FOLLOWER, WW_PRE_CANDIDATE, WW_CANDIDATE,
                                                WW_LEADER, WW_LEARNER};

}  // namespace

// Takes a step of the core, and keeps its results for act().
void Server::run(const Event& event) {
    step_core(event);
    for (const Observation& seen : output_.observations) {
        if (seen.kind == ObservationKind::term_changed) votes_ = {};
        if (seen.kind == ObservationKind::vote_received) votes_.insert(seen.peer);
    }
    if (has(commits_early)) commit_in_memory();
    if (output_.persist) saves_.add(*output_.persist);
    for (Send& send : output_.messages) {
        auto* append = std::get_if<AppendEntries>(&send.message);
        if (append != nullptr && has(sends_early_commit)) append->commit = early_commit_;
        outbox_.add(send);
    }
    if (output_.restore) must_restore_ = true;
    reads_.append_range(output_.reads);
}

// A library with threads sets its term first. It may then be interrupted, or wait for the save of
// that term, before it changes its role and clears its counts.
void Server::step_core(const Event& event) {
    const Role role = raft_.role();
    const bool may_tear = has(term_first) && (role == Role::leader || role == Role::candidate);
    ww_status torn{};
    if (may_tear) status(torn);
    raft_.step(now_, event, output_);
    if (raft_.role() != Role::follower) leads_until_ = {};  // it has set another role since
    if (!may_tear || raft_.term().value == torn.term || !shows(term_first)) return;
    torn.struct_size = sizeof torn;
    torn.term = raft_.term().value;
    harness_->report_status(harness_, &torn);
    // A leader that has demoted itself shows its new role at once. If its successor then undoes
    // that change, it must not claim to lead again.
    const bool becomes_follower = role == Role::leader && raft_.role() == Role::follower;
    if (becomes_follower && output_.persist) leads_until_ = output_.persist->token;
}

// Only the status shows this index. Messages and commands wait for the commit index of the core.
void Server::commit_in_memory() {
    if (raft_.role() != Role::leader || !memory_.waiting.empty()) return;
    const Log& log = raft_.log();
    const Index copied = raft_.configuration().reached([&](NodeId voter) {
        const Progress* follower = raft_.progress(voter);
        return follower != nullptr ? follower->match() : log.last().index;
    });
    if (copied > std::max(raft_.commit(), early_commit_) && log.matches({raft_.term(), copied}) &&
        shows(commits_early))
        early_commit_ = copied;
}

void Server::act() {
    if (std::exchange(is_unsaved_, false)) saves_.write();  // nothing may precede the first entries
    const bool saves_log = saves_.has_write() && !must_restore_;
    if (saves_.has_write() && has(commits_early)) report_status();
    // A blocking save holds up everything after it. So what doesn't depend on it comes first.
    if (has(blocking_saves)) outbox_.send_early();
    if (saves_log && !has(applies_late) && applied_ < raft_.commit() &&
        (raft_.role() == Role::leader || shows(applies_first)))
        apply();

    saves_.write();
    saves_.write_truncation();
    if (saves_log) report();
    outbox_.send_all();
    if (std::exchange(must_restore_, false)) {
        applied_ = raft_.snapshot().last().index;
        harness_->restore(harness_, applied_.value, bytes_of(raft_.snapshot().state()));
    }
    if (!has(applies_late)) apply();
    answer_reads();
    report();
}

void Server::answer_reads() {
    for (const ReadAnswer& read : std::exchange(reads_, {})) {
        if (read.answer != ReadAnswer::Answer::at_index)
            harness_->refuse(harness_, read.id.value, read.leader.value);
        else if (!shows(waits_for_reads))
            harness_->serve_read(harness_, read.id.value, read.index.value);
        else if (read.index <= applied_)
            harness_->serve_read(harness_, read.id.value, 0);
        else
            reads_.push_back(read);
    }
}

void Server::apply() {
    const Index end = std::min(raft_.commit(), raft_.log().last().index);
    for (; applied_ < end; applied_ = next(applied_)) {
        const Entry entry = raft_.log().at(next(applied_));
        if (entry.kind == EntryKind::command)
            harness_->apply(harness_, next(applied_).value, bytes_of(entry.command));
    }
}

void Server::report() {
    if (shows(reports)) harness_->report(harness_);
}

// Works during the start, too.
void Server::report_status() {
    ww_status now{};
    now.struct_size = sizeof now;
    status(now);
    harness_->report_status(harness_, &now);
}

// Each first entry stands for one member. So a server that applies them has n1, then n1 n2, and so
// on, although nobody has asked for these members.
void Server::replay_first_members(const ww_start& from) {
    ww_status then{};
    then.struct_size = sizeof then;
    then.role = WW_FOLLOWER;
    then.term = raft_.term().value;
    then.commit_index = memory_.known_commit.value;
    then.members = from.members;
    while (then.member_count < from.member_count && then.member_count < then.commit_index) {
        then.applied_index = then.members_index = ++then.member_count;
        harness_->report_status(harness_, &then);
    }
}

void Server::status(ww_status& out) {
    out.role = roles[static_cast<std::size_t>(raft_.role())];
    if (out.role == WW_FOLLOWER && leads_until_ > raft_.durable()) out.role = WW_LEADER;
    out.leader = raft_.leader().value;
    out.term = raft_.term().value;
    const bool has_only_snapshot = recovered_ > Index{} && raft_.commit() == recovered_;
    out.commit_index = has_only_snapshot && shows(commit_zero) ? 0 : raft_.commit().value;
    out.commit_index = std::max(out.commit_index, early_commit_.value);
    out.applied_index = applied_.value;
    out.lease_end_us = static_cast<std::uint64_t>(raft_.lease_end().value_or(LocalTime{}).us);
    const LocalTime due = std::min({raft_.deadline(), chores_due_, memory_.switch_due});
    if (due != LocalTime::never()) out.next_tick_us = static_cast<std::uint64_t>(due.us);

    if (listed_ != raft_.configuration()) members_ = guest::members_of(raft_.configuration());
    listed_ = raft_.configuration();
    out.members = members_.data();
    out.member_count = static_cast<std::uint32_t>(members_.size());
    if (has(reports)) out.members_index = raft_.configurations().latest().id.index.value;
    for (std::size_t i = 0; i < members_.size(); ++i) {
        const Progress* progress = raft_.progress({members_[i].id});
        match_[i] = progress == nullptr ? 0 : progress->match().value;
        votes_received_[i] = votes_.contains({members_[i].id}) ? 1 : 0;
    }
    if (raft_.role() == Role::leader) out.match_index = match_.data();
    if (raft_.role() == Role::candidate) out.votes_received = votes_received_.data();
}

}  // namespace whitewater::dialects
