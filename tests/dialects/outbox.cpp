// Describes the messages of the core to the harness.
#include "tests/dialects/outbox.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/codec/codec.hpp"
#include "raft/guest/adapter.hpp"
#include "tests/dialects/spoken.hpp"

namespace whitewater::dialects {

using namespace raft;

namespace {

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

void Outbox::add(const Send& send) {
    Letter letter{message_to(send.to, WW_REQUEST_VOTE), {}, send.after};
    ww_message& message = letter.message;
    std::visit(
        [&](const auto& m) {
            encode(m, letter.bytes);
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
    const auto* reply = std::get_if<AppendEntriesReply>(&send.message);
    if (reply != nullptr && reply->outcome != AppendOutcome::stale_term && shows(pulls))
        turn_into_fetch(*reply, letter);
    letters_.push_back(std::move(letter));
}

// A fetch names an entry of the follower, which the leader may lack. If the leader has it, it may
// count that copy. So even the fetch that stands for a rejection waits for the disk.
void Outbox::turn_into_fetch(const AppendEntriesReply& reply, Letter& letter) const {
    const EntryId own =
        raft_.log().id_if_known(std::min(index_of(reply), raft_.log().last().index));
    letter.message.kind = WW_FETCH;
    letter.message.accepted = WW_NOT_TOLD;
    letter.message.index = own.index.value;
    if (!has(declares_nothing)) letter.message.last_term = own.term.value;
    if (reply.outcome == AppendOutcome::conflict) letter.after = saves_.last();
    if (has(fetches_before_save)) letter.after = {};
}

void Outbox::add_plain(NodeId to, Bytes bytes) {
    letters_.push_back({message_to(to, WW_PLAIN_MESSAGE), std::move(bytes), {}});
}

void Outbox::send_early() {
    const auto is_early = [](const Letter& letter) { return letter.after == Token{}; };
    for (Letter& letter : letters_)
        if (is_early(letter)) send(letter);
    std::erase_if(letters_, is_early);
}

void Outbox::send_all() {
    for (Letter& letter : letters_) send(letter);
    letters_.clear();
}

void Outbox::send(Letter& letter) {
    letter.message.after_save = saves_.id_of(letter.after);
    letter.message.data = guest::bytes_of(letter.bytes);
    harness_->send(harness_, &letter.message);
}

}  // namespace whitewater::dialects
