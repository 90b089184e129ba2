// Chooses the fields that a trace records for each kind of message.
#include "kv/replica/message_details.hpp"

#include <array>
#include <utility>

#include "kv/store/trace_schema.hpp"

namespace whitewater::kv {

using raft::MessageKind;
using raft::Refusal;

namespace {

// Adds the outcome of a reply: `yes` if there is no refusal, or else `no` and the reason.
void add_answer(Refusal refusal, MessageOutcome yes, MessageOutcome no, sim::DetailList& details) {
    details.add(TraceDetail::outcome, refusal == Refusal::none ? yes : no);
    if (refusal != Refusal::none && refusal != Refusal::untold)
        details.add(TraceDetail::reason, refusal);
}

MessageOutcome outcome_of(ReplyStatus status) {
    using enum MessageOutcome;
    return std::array{done, refused, busy, opened, expired, unknown}[std::to_underlying(status)];
}

}  // namespace

// Replaces `details` with the fields that a trace records for this kind of message, so that
// explanations can quote them. They stay empty if the Raft doesn't report its messages' contents.
[[gnu::noinline]] void fill_details(const raft::Outgoing& message, sim::DetailList& details) {
    using enum TraceDetail;
    details.clear();
    if (!message.content) return;
    const raft::MessageContent& content = *message.content;
    if (message.is_retransmission) details.add(retransmission, 1);
    // A fetch has the kind append_entries_reply. last_term_of_fetch() recognizes it by this detail,
    // so a real reply must never get one.
    if (message.promise.is_fetch) {
        details.add(last_term, content.last_term.value);
        return;
    }
    switch (message.kind) {
        case MessageKind::request_vote:
        case MessageKind::pre_vote:
            details.add(last_term, content.last_term.value);
            break;
        case MessageKind::request_vote_reply:
        case MessageKind::pre_vote_reply:
            add_answer(content.refusal, MessageOutcome::granted, MessageOutcome::refused, details);
            break;
        case MessageKind::append_entries:
            details.add(prev_index, content.entry.index.value)
                .add(prev_term, content.entry.term.value)
                .add(last_term, content.last_term.value)
                .add(commit, content.commit.value);
            break;
        case MessageKind::append_entries_reply:
            add_answer(content.refusal, MessageOutcome::accepted, MessageOutcome::rejected,
                       details);
            // In a reply, `entry` is the follower's hint about where the leader should go on.
            if (content.entry.index.value != 0) details.add(next_index, content.entry.index.value);
            if (content.entry.term.value != 0) details.add(conflict_term, content.entry.term.value);
            break;
        case MessageKind::install_snapshot:
            details.add(last_term, content.last_term.value).add(size, content.size);
            [[fallthrough]];
        case MessageKind::install_snapshot_reply:
            details.add(offset, content.offset).add(end, content.end);
            break;
        case MessageKind::timeout_now:
        case MessageKind::request:
        case MessageKind::reply:
        case MessageKind::other:
        case MessageKind::read_index:
        case MessageKind::read_index_reply:
            break;
    }
}

void fill_details(const Reply& reply, sim::DetailList& details) {
    details.clear();
    details.add(TraceDetail::outcome, outcome_of(reply.status));
    if (reply.leader != nobody) details.add(TraceDetail::leader, reply.leader.value);
}

}  // namespace whitewater::kv
