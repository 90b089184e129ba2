// Tells the harness the results of a step of the core: the actions and the status.
#include <algorithm>
#include <variant>

#include "raft/codec.hpp"
#include "raft/guest/adapter.hpp"
#include "raft/guest/observer.hpp"
#include "tests/dialects/server.hpp"

namespace whitewater::dialects {

using namespace raft;
using guest::bytes_of;

namespace {

// In the order of Role.
constexpr std::array<std::uint32_t, 5> roles = {WW_FOLLOWER, WW_PRE_CANDIDATE, WW_CANDIDATE,
                                                WW_LEADER, WW_LEARNER};

ww_message message_to(NodeId to, std::uint32_t kind) {
    ww_message message{};
    message.struct_size = sizeof message;
    message.to = to.value;
    message.kind = kind;
    return message;
}

// Fills in the optional fields. `log` is the sender's.
void add_details(const Message& sent, const Log& log, ww_message& message) {
    if (const auto* request = std::get_if<RequestVote>(&sent)) {
        message.last_term = request->last.term.value;
    } else if (const auto* append = std::get_if<AppendEntries>(&sent)) {
        message.last_term = log.id_if_known({message.index}).term.value;
        message.prev_index = append->prev.index.value;
        message.prev_term = append->prev.term.value;
        message.commit_index = append->commit.value;
    } else if (const auto* part = std::get_if<InstallSnapshot>(&sent)) {
        message.last_term = part->last.term.value;
        message.chunk_offset = part->chunk.offset;
        message.chunk_end = part->chunk.offset + part->chunk.bytes.size();
        message.snapshot_size = part->size;
    } else if (const auto* reply = std::get_if<InstallSnapshotReply>(&sent)) {
        message.chunk_offset = reply->offset;
        message.chunk_end = reply->received;
    }
}

}  // namespace

void Server::act(std::uint64_t id) {
    for (const Observation& seen : output_.observations) {
        if (seen.kind == ObservationKind::term_changed) votes_ = {};
        if (seen.kind == ObservationKind::vote_received) votes_.insert(seen.peer);
    }
    // A blocking save holds up everything after it. So what doesn't depend on it comes first.
    const auto is_early = [](const Send& send) {
        return has(blocking_saves) && send.after == Token{};
    };
    for (const Send& message : output_.messages)
        if (is_early(message)) send(message);
    if (!has(applies_late) && !output_.restore && applied_ < raft_.commit() && output_.persist &&
        (raft_.role() == Role::leader || shows(applies_first)))
        apply();

    if (output_.persist) {
        saves_.write(*output_.persist);
        written_ = output_.persist->token;
    }
    saves_.write_truncation();
    if (output_.persist && !output_.restore) report();
    for (const Send& message : output_.messages)
        if (!is_early(message)) send(message);
    if (output_.restore) {
        applied_ = output_.restore->last.index;
        harness_->restore(harness_, applied_.value, bytes_of(output_.restore->state));
    }
    if (!has(applies_late)) apply();

    if (output_.proposed && output_.proposed->answer != Proposed::Answer::appended)
        harness_->refuse(harness_, id, output_.proposed->leader.value);
    for (const ReadAnswer& read : output_.reads) {
        if (read.answer == ReadAnswer::Answer::at_index)
            harness_->serve_read(harness_, read.id.value, read.index.value);
        else
            harness_->refuse(harness_, read.id.value, read.leader.value);
    }
    report();
}

void Server::send(const Send& send) {
    Bytes bytes;
    ww_message message = message_to(send.to, WW_REQUEST_VOTE);
    std::visit(
        [&](const auto& m) {
            encode(m, bytes);
            message.kind += static_cast<std::uint32_t>(kind_of(m));  // both lists have this order
            if (kind_of(m) > MessageKind::other) message.kind = WW_PLAIN_MESSAGE;
            message.term = m.term.value;
            message.index = index_of(m).value;
        },
        send.message);
    if (std::holds_alternative<ReadIndexReply>(send.message)) shows(follower_reads);
    if (!has(declares_nothing)) add_details(send.message, raft_.log(), message);
    const auto* vote = std::get_if<RequestVoteReply>(&send.message);
    const bool accepts = send.promise.kind != Promise::Kind::none ||
                         (vote != nullptr && vote->answer == VoteAnswer::granted);
    message.accepted = accepts ? WW_ACCEPTED : WW_REJECTED;
    message.after_save = Saves::id_of(send.after);
    message.data = bytes_of(bytes);
    harness_->send(harness_, &message);
}

void Server::send_receipt(NodeId to) {
    const ww_message receipt = message_to(to, WW_PLAIN_MESSAGE);
    harness_->send(harness_, &receipt);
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

void Server::status(ww_status& out) {
    out.role = roles[static_cast<std::size_t>(raft_.role())];
    out.leader = raft_.leader().value;
    out.term = raft_.term().value;
    const bool has_only_snapshot = recovered_ > Index{} && raft_.commit() == recovered_;
    out.commit_index = has_only_snapshot && shows(commit_zero) ? 0 : raft_.commit().value;
    out.applied_index = applied_.value;
    out.lease_end_us = static_cast<std::uint64_t>(raft_.lease_end().value_or(LocalTime{}).us);
    if (const LocalTime due = std::min(raft_.deadline(), chores_due_); due != LocalTime::never())
        out.next_tick_us = static_cast<std::uint64_t>(due.us);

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
