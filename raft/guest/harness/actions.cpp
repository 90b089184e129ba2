// Records the actions of a call.
#include "raft/guest/harness/actions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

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
    // Without the term of a candidate's last entry, its log would seem worse than it is.
    if (kind == MessageKind::request_vote || kind == MessageKind::pre_vote)
        return message.last_term != 0 ? std::optional(content) : std::nullopt;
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

}  // namespace

ActionRecorder::ActionRecorder(Context& context, Applier& applier, const SaveStore& store)
    : context_(context),
      applier_(applier),
      store_(store),
      filter_(context.settings.self, context.adapter.supports(WW_SUPPORTS_THREADS)
                                         ? context.settings.election_min
                                         : Duration{}) {}

// Remembers a new message, or finds the one that a retransmission repeats. Returns nullopt if there
// is none.
//
// n2 acknowledges entry 5 in term 2, and that message is lost. n2 replaces the entry in term 3, and
// then its TCP sends the acknowledgement again. That is no false promise: the original was judged
// when it left, and the network could have delayed it for just as long. So the mark can hide
// nothing as long as the copy has the same bytes and labels, and waits for the same save.
std::optional<ActionRecorder::RetransmittableMessage> ActionRecorder::original_of(
    const ww_message& message) {
    RetransmittableMessage own{.after_save = message.after_save};
    if (context_.adapter.supports(WW_RETRANSMITS)) {
        own.hash = hash_bytes(view_of(message.data), combine(message.term, mix(message.index)));
        for (const std::uint32_t label : {message.to, message.kind, message.accepted})
            own.hash = combine(own.hash, label);
        if (message.is_retransmission == 0) retransmittable_.push_back(own);
    }
    if (message.is_retransmission == 0) return own;
    const auto found =
        std::ranges::find_last(retransmittable_, own.hash, &RetransmittableMessage::hash);
    return found.empty() ? std::nullopt : std::optional(found.front());
}

void ActionRecorder::send(const ww_message& message) {
    CHECK(!store_.is_recovering(), "call recovered() first");
    const NodeId to{message.to};
    const NodeSet servers =
        context_.settings.voters | context_.settings.learners | context_.settings.spares;
    if (to == context_.settings.self)
        return context_.fail(
            "adapter", "receiver",
            "send() got the sender as the receiver; let the adapter hand such messages back");
    const bool exists = is_node(to) && servers.contains(to);
    if (!exists && context_.adapter.supports(WW_SUPPORTS_STREAMS))
        return;  // it may dial any address
    if (!exists)
        return context_.fail("adapter", "receiver",
                             fmt::format("send() got the receiver {}", message.to));
    if (message.kind >= std::size(message_kinds))
        return context_.fail("adapter", "message_kind",
                             fmt::format("send() got the kind {}", message.kind));
    const std::optional<RetransmittableMessage> original = original_of(message);
    if (!original)
        return context_.fail(
            "adapter", "retransmission",
            fmt::format("send() got a retransmission to {}, but no earlier message of this "
                        "start was the same, or WW_RETRANSMITS isn't declared",
                        name_of(to)));
    const Promise promise = promise_of(message);
    Envelope envelope{context_.settings.incarnation, ++sent_[to.value],
                      promise.kind == Promise::Kind::vote ? Term{message.term} : Term{},
                      message_kinds[message.kind], claim_of(message, promise)};
    const std::optional<StreamLabel> stream =
        message.stream == 0 ? StreamLabel{} : streams_.write(message, envelope);
    if (!stream) return;
    awaited_save_id_ = std::max(awaited_save_id_, message.after_save);
    auto& sending = std::get<RecordedCall::Sending>(
        context_.call.actions.emplace_back(std::in_place_type<RecordedCall::Sending>));
    sending.after_save = std::max(message.after_save, original->after_save);
    Outgoing& outgoing = sending.message;
    const bool has_text = context_.settings.is_recorded && message.text != nullptr;
    envelope.wrap(outgoing, view_of(message.data), has_text ? message.text : "",
                  context_.call.bytes);
    outgoing.to = to;
    outgoing.term = {message.term};
    outgoing.index = {message.index};
    outgoing.promise = promise;
    filter_.sends(outgoing);
    outgoing.is_retransmission = message.is_retransmission != 0;
    outgoing.stream = *stream;
    if (!context_.hides_log()) context_.observer.sends(outgoing, envelope.claim);
    outgoing.content = content_of(message);
}

void ActionRecorder::require_awaited_saves() {
    if (awaited_save_id_ > store_.last_save_id())
        context_.fail(
            "adapter", "unknown_save",
            fmt::format("a message waits for save {}, which doesn't exist", awaited_save_id_));
}

void ActionRecorder::report(When when) {
    ww_status status{};
    status.struct_size = sizeof status;
    context_.adapter.functions().status(context_.server, &status);
    if (context_.watcher) context_.watcher->note_status(status);
    const Index applied{status.applied_index};
    // Within a call, the log may still have entries that a later save replaces.
    if (when == When::after_call) applier_.follow_status(applied);
    // A durable state machine is ahead of the commit index after a restart.
    if (context_.has_own_state())
        status.commit_index =
            std::max(status.commit_index, std::min(applied, applier_.applied()).value);
    report_status(status, when);
}

void ActionRecorder::report_status(const ww_status& status, When when) {
    RecordedCall& call = context_.call;
    call.report(status, context_.first_members.size());
    if (store_.is_recovering() || context_.is_forcing_tool()) return;
    const bool is_waiting = when == When::within_call || call.leaves || store_.is_writing();
    filter_.filter(call.statuses[call.status_count - 1],
                   {context_.clock.now_us, context_.disk.hard_state(),
                    context_.disk.log().last().term, is_waiting});
}

void ActionRecorder::stall(std::uint64_t duration_us, std::string_view place) {
    CHECK(duration_us < number_limit, "the duration is too long");
    filter_.stalls_until(context_.clock.now_us + static_cast<std::int64_t>(duration_us));
    context_.effects->add_rare().stalls.push_back(
        {microseconds(static_cast<std::int64_t>(duration_us)),
         append(as_bytes(context_.settings.is_recorded ? place : ""), context_.effects->bytes)});
}

void ActionRecorder::refuse(std::uint64_t id, NodeId leader) {
    if (id % 2 == 1)
        context_.call.actions.emplace_back(
            ReadAnswer{{id / 2}, ReadAnswer::Answer::not_leader, {}, leader});
    else
        context_.call.actions.emplace_back(Refused{{id / 2}, leader});
}

void ActionRecorder::serve_read(std::uint64_t id, Index index) {
    if (id % 2 == 0)
        return context_.fail("adapter", "not_a_read",
                             fmt::format("serve_read() got {}, which is not a read", id));
    context_.call.actions.emplace_back(
        ReadAnswer{{id / 2}, ReadAnswer::Answer::at_index, index, nobody});
}

}  // namespace whitewater::raft::guest
