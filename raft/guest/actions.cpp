// Records the actions of a call.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/files/own_store.hpp"
#include "raft/guest/guest.hpp"
#include "raft/guest/state/own_snapshots.hpp"
#include "raft/guest/status_filter.hpp"
#include "sim/base/check.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft::guest {

namespace {

// In the order of WW_OTHER_MESSAGE, WW_REQUEST_VOTE, ...
constexpr MessageKind message_kinds[] = {
    MessageKind::other,
    MessageKind::request_vote,
    MessageKind::request_vote_reply,
    MessageKind::pre_vote,
    MessageKind::pre_vote_reply,
    MessageKind::append_entries,
    MessageKind::append_entries_reply,
    MessageKind::install_snapshot,
    MessageKind::install_snapshot_reply,
    MessageKind::timeout_now,
    MessageKind::other,
    MessageKind::append_entries_reply,
};

bool is_reply(MessageKind kind) {
    return kind == MessageKind::request_vote_reply || kind == MessageKind::pre_vote_reply ||
           kind == MessageKind::append_entries_reply;
}

// Returns what traces show of the message; nullopt if the adapter tells nothing.
std::optional<MessageContent> content_of(const ww_message& message) {
    if (message.kind == WW_FETCH) {
        if (message.last_term == 0 && message.index != 0) return std::nullopt;
        return MessageContent{Refusal::none, {message.last_term}, {}, {}};
    }
    const MessageContent content{message.accepted == WW_ACCEPTED ? Refusal::none : Refusal::untold,
                                 {message.last_term},
                                 {{message.prev_term}, {message.prev_index}},
                                 {message.commit_index},
                                 message.chunk_offset,
                                 message.chunk_end,
                                 message.snapshot_size};
    const MessageKind kind = message_kinds[message.kind];
    if (kind == MessageKind::install_snapshot || kind == MessageKind::install_snapshot_reply)
        return (content.offset | content.end | content.size) != 0 ? std::optional(content)
                                                                  : std::nullopt;
    const bool is_told = is_reply(kind)
                             ? message.accepted != WW_NOT_TOLD
                             : (message.last_term | message.prev_index | message.commit_index) != 0;
    return is_told ? std::optional(content) : std::nullopt;
}

// A granted vote and an acknowledgement are promises.
Promise promise_of(const ww_message& message) {
    if (message.accepted != WW_ACCEPTED || message.term == 0)
        return {Promise::Kind::none, {}, {}, message.kind == WW_FETCH};
    if (message.kind == WW_FETCH)
        return {Promise::Kind::ack, {message.term}, {message.index}, true};
    if (message.kind == WW_REQUEST_VOTE_REPLY) return {Promise::Kind::vote, {message.term}, {}};
    if (message.kind == WW_APPEND_ENTRIES_REPLY || message.kind == WW_INSTALL_SNAPSHOT_REPLY)
        return {Promise::Kind::ack, {message.term}, {message.index}};
    return {};
}

Envelope::Claim claim_of(const ww_message& message, const Promise& promise) {
    if (promise.kind == Promise::Kind::ack) return Envelope::Claim::acknowledgement;
    const bool may_promise =
        message.kind == WW_OTHER_MESSAGE || message.kind == WW_REQUEST_VOTE_REPLY ||
        message.kind == WW_APPEND_ENTRIES_REPLY || message.kind == WW_INSTALL_SNAPSHOT_REPLY;
    const bool is_told = promise.kind == Promise::Kind::vote || message.accepted == WW_REJECTED;
    return may_promise && !is_told ? Envelope::Claim::unknown : Envelope::Claim::nothing;
}

// The last blocking save has marked the messages before it.
void mark_sent_before_save(Call& call) {
    for (auto earlier = call.actions.rbegin(); earlier != call.actions.rend(); ++earlier) {
        const auto* saving = std::get_if<Call::Saving>(&*earlier);
        if (saving != nullptr && saving->blocks) return;
        if (auto* sending = std::get_if<Call::Sending>(&*earlier))
            sending->message.precedes_save = true;
    }
}

}  // namespace

ww_save Guest::checked(ww_save save) {
    CHECK(!hides_log(), "a server with WW_HIDDEN_LOG only writes files");
    CHECK(is_possible({{save.term}, {save.voted_for}}), "there is no term {} with a vote for {}",
          save.term, save.voted_for);
    CHECK(std::max(save.first_index, save.compact_index) < number_limit, "an index is too high");
    // Before version 5 of the header, the count didn't matter without a first index.
    CHECK(save.first_index != 0 || save.entry_count == 0 || adapter_.functions().header_version < 5,
          "there is no index 0; if your log begins there, add 1 to each index");
    if (save.first_index == 0) save.entry_count = 0;
    for (const ww_entry& entry : std::span(save.entries, save.entry_count))
        CHECK(entry.kind != WW_WRAPPED_COMMAND || entry.tag <= entry.data.size,
              "a wrapped command of {} bytes can't begin with {} of your own", entry.data.size,
              entry.tag);
    if (!has_own_state() || save.snapshot.index == 0) return save;
    // It may have applied these entries in this call, so no status has shown that yet.
    if (const Index end{save.snapshot.index};
        end > applied_ && disk_.log().matches({{save.snapshot.term}, end}))
        follow_own_applied(end);
    save.snapshot = own_snapshots_->wrapped(save.snapshot);
    return save;
}

OwnStore& Guest::own_store() {
    CHECK(store_ != nullptr, "the server has no files; see WW_SUPPORTS_FILES");
    return *store_;
}

void Guest::save(ww_save save) {
    if (save.id != 0 && save.id <= last_save_)
        return fail("adapter", "save_id",
                    fmt::format("save() got the ID {} after {}", save.id, last_save_));
    save = checked(save);
    CHECK(!store_, "a server with files calls intend() and settle() instead");
    if (save.snapshot.index != 0 || save.compact_index != 0) find_entries();
    last_save_ = std::max(last_save_, save.id);
    const std::size_t first_change = call_.changes.size();
    Call::Saving saving{disk_.change(save, call_.bytes, call_.changes),
                        save.id == 0 || adapter_.needs(WW_NEEDS_BLOCKING_WRITES),
                        {first_change, call_.changes.size() - 1}};
    saves_.push_back({saving.write.token, save.id, disk_.log().last().index});
    if (saving.blocks && !adapter_.needs(WW_NEEDS_SAVES_FIRST)) mark_sent_before_save(call_);
    call_.actions.emplace_back(std::move(saving));
}

// Remembers a new message, or finds the one that a retransmission repeats. Returns nullopt if there
// is none.
//
// n2 acknowledges entry 5 in term 2, and that message is lost. n2 replaces the entry in term 3, and
// then its TCP sends the acknowledgement again. That is no false promise: the original was judged
// when it left, and the network could have delayed it for just as long. So the mark can hide
// nothing as long as the copy has the same bytes and labels, and waits for the same save.
std::optional<Guest::Original> Guest::original_of(const ww_message& message) {
    Original own{.after_save = message.after_save};
    if (adapter_.supports(WW_RETRANSMITS)) {
        own.hash = hash_bytes(view_of(message.data), combine(message.term, mix(message.index)));
        for (const std::uint32_t label : {message.to, message.kind, message.accepted})
            own.hash = combine(own.hash, label);
        if (message.is_retransmission == 0) originals_.push_back(own);
    }
    if (message.is_retransmission == 0) return own;
    const auto found = std::find_if(originals_.rbegin(), originals_.rend(),
                                    [&own](const Original& each) { return each.hash == own.hash; });
    return found == originals_.rend() ? std::nullopt : std::optional(*found);
}

void Guest::send(const ww_message& message) {
    CHECK(!is_recovering(), "call recovered() first");
    const NodeId to{message.to};
    const NodeSet servers = settings_.voters | settings_.learners | settings_.spares;
    if (to == settings_.self)
        return fail(
            "adapter", "receiver",
            "send() got the sender as the receiver; let the adapter hand such messages back");
    const bool exists = is_node(to) && servers.contains(to);
    if (!exists && adapter_.supports(WW_SUPPORTS_STREAMS)) return;  // it may dial any address
    if (!exists)
        return fail("adapter", "receiver", fmt::format("send() got the receiver {}", message.to));
    if (message.kind >= std::size(message_kinds))
        return fail("adapter", "message_kind", fmt::format("send() got the kind {}", message.kind));
    const std::optional<Original> original = original_of(message);
    if (!original)
        return fail("adapter", "retransmission",
                    fmt::format("send() got a retransmission to {}, but no earlier message of this "
                                "start was the same, or WW_RETRANSMITS isn't declared",
                                name_of(to)));
    awaited_ = std::max(awaited_, message.after_save);
    auto& sending =
        std::get<Call::Sending>(call_.actions.emplace_back(std::in_place_type<Call::Sending>));
    sending.after_save = std::max(message.after_save, original->after_save);
    Outgoing& outgoing = sending.message;
    outgoing.to = to;
    outgoing.kind = message_kinds[message.kind];
    outgoing.term = {message.term};
    outgoing.index = {message.index};
    outgoing.promise = promise_of(message);
    filter_->sends(outgoing);
    outgoing.is_retransmission = message.is_retransmission != 0;
    const bool is_vote = outgoing.promise.kind == Promise::Kind::vote;
    const Envelope envelope{settings_.incarnation, ++sent_[to.value],
                            is_vote ? outgoing.term : Term{}, outgoing.kind,
                            claim_of(message, outgoing.promise)};
    if (envelope.claim == Envelope::Claim::unknown) {
        if (message.kind == WW_REQUEST_VOTE_REPLY) observer_.missing(Evidence::votes_sent);
        if (message.kind == WW_APPEND_ENTRIES_REPLY) observer_.missing(Evidence::acks_sent);
    }
    const auto begin = static_cast<std::uint32_t>(call_.bytes.size());
    envelope.write(call_.bytes);
    outgoing.bytes = {begin, append(view_of(message.data), call_.bytes).end};
    outgoing.content = content_of(message);
    if (!settings_.is_recorded || message.text == nullptr) return;
    const ByteRange text = append(as_bytes(message.text), call_.bytes);
    outgoing.text_size = text.end - text.begin;
    outgoing.bytes.end = text.end;
}

void Guest::report() {
    ww_status status{};
    status.struct_size = sizeof status;
    adapter_.functions().status(server_, &status);
    const Index applied{status.applied_index};
    // Within a call, the log may still have entries that a later save replaces.
    if (!harness_->is_in_call && has_own_state())
        follow_own_applied(applied);
    else if (!harness_->is_in_call && applied > reporter_.bootstrapped())
        apply_others(applied);
    // A durable state machine is ahead of the commit index after a restart.
    if (has_own_state())
        status.commit_index = std::max(status.commit_index, std::min(applied, applied_).value);
    report(status);
}

void Guest::report(const ww_status& status) {
    call_.report(status, members_.size());
    if (is_recovering()) return;
    // A blocking save has ended by the time that this status takes effect.
    const bool is_saving =
        store_ ? store_->is_writing()
               : std::any_of(saves_.begin(), saves_.end(), [](Save each) { return each.id != 0; });
    filter_->filter(call_.statuses[call_.status_count - 1],
                    {now_us_, disk_.hard_state(), disk_.log().last().term,
                     harness_->is_in_call || call_.leaves || is_saving});
}

void Guest::note(std::string_view line) {
    if (settings_.is_recorded) effects_->notes.push_back(append(as_bytes(line), effects_->bytes));
}

void Guest::stall(std::uint64_t duration_us, std::string_view place) {
    CHECK(duration_us < number_limit, "the duration is too long");
    filter_->stalls_until(now_us_ + static_cast<std::int64_t>(duration_us));
    effects_->stalls.push_back(
        {microseconds(static_cast<std::int64_t>(duration_us)),
         append(as_bytes(settings_.is_recorded ? place : ""), effects_->bytes)});
}

// Odd numbers are reads, and even ones are proposals.
void Guest::refuse(std::uint64_t id, NodeId leader) {
    if (id % 2 == 1)
        call_.actions.emplace_back(
            ReadAnswer{{id / 2}, ReadAnswer::Answer::not_leader, {}, leader});
    else
        call_.actions.emplace_back(Refused{{id / 2}, leader});
}

void Guest::serve_read(std::uint64_t id, Index index) {
    if (id % 2 == 0)
        return fail("adapter", "not_a_read",
                    fmt::format("serve_read() got {}, which is not a read", id));
    call_.actions.emplace_back(ReadAnswer{{id / 2}, ReadAnswer::Answer::at_index, index, nobody});
}

}  // namespace whitewater::raft::guest
