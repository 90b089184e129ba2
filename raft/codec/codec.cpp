// Encoding and decoding of messages.
#include "raft/codec/codec.hpp"

#include <utility>

#include "sim/base/bytes.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft {

namespace {

enum class Tag : std::uint32_t {
    request_vote = 1,
    pre_vote,
    vote_granted,
    vote_refused,
    pre_vote_granted,
    pre_vote_refused,
    append_entries,
    append_accepted,
    append_conflict,
    append_stale_term,
    install_snapshot,
    install_snapshot_reply,
    timeout_now,
    request_vote_in_transfer,
    read_index,
    read_index_reply,
};

constexpr std::size_t envelope_size = 4 + 4;  // checksum, tag

// Returns how many 8-byte words follow the tag. Entries or a chunk come after them.
constexpr std::size_t words_of(Tag tag) {
    switch (tag) {
        case Tag::request_vote:
        case Tag::pre_vote:
        case Tag::request_vote_in_transfer:
        case Tag::append_accepted:
        case Tag::read_index:
            return 3;
        case Tag::vote_granted:
        case Tag::vote_refused:
        case Tag::pre_vote_granted:
        case Tag::pre_vote_refused:
        case Tag::append_stale_term:
        case Tag::timeout_now:
            return 1;
        case Tag::append_entries:
        case Tag::append_conflict:
        case Tag::install_snapshot_reply:
        case Tag::read_index_reply:
            return 5;
        case Tag::install_snapshot:
            return 7;
    }
    return 0;
}

Tag tag_of(const RequestVoteReply& m) {
    if (m.kind == VoteKind::vote)
        return m.answer == VoteAnswer::granted ? Tag::vote_granted : Tag::vote_refused;
    return m.answer == VoteAnswer::granted ? Tag::pre_vote_granted : Tag::pre_vote_refused;
}

// Returns the checksum of a message. The tag is no part of the input, so that the checksum reads
// the words just as they were written. A load that covers two recent stores has to wait for both.
//
// Nor is it the seed, because similar seeds can give a single small word the same hash. One flipped
// bit would then turn a granted pre-vote for term 1 into a TimeoutNow (Codec.RejectsAnotherTag).
std::uint32_t checksum_of(Tag tag, ByteView fields) {
    return checksum(fields) + std::to_underlying(tag);
}

// Appends one message: makes room, takes the fields, and adds the checksum at the end.
class Envelope {
  public:
    Envelope(Bytes& out, Tag tag, std::size_t extra = 0)
        : tag_(tag),
          size_(8 * words_of(tag) + extra),
          begin_(appending(envelope_size + size_, out).position()),
          to_(begin_ + envelope_size) {}
    ~Envelope() {
        FixedWriter head(begin_);
        head.u32(checksum_of(tag_, {begin_ + envelope_size, size_}));
        head.u32(std::to_underlying(tag_));
    }
    Envelope(const Envelope&) = delete;
    Envelope& operator=(const Envelope&) = delete;

    template <class... Words>
    void words(Words... values) {
        (to_.u64(values), ...);
    }
    void raw(ByteView bytes) { to_.raw(bytes); }

  private:
    Tag tag_;
    std::size_t size_;  // of the fields
    std::uint8_t* begin_;
    FixedWriter to_;
};

// Reads words, and remembers whether one was too large for a term, an index, or a round.
class WordReader {
  public:
    explicit WordReader(const std::uint8_t* from) : from_(from) {}
    std::uint64_t word() {
        const std::uint64_t value = from_.u64();
        all_ |= value;
        return value;
    }
    std::uint64_t hash() { return from_.u64(); }
    Term term() { return {word()}; }
    Index index() { return {word()}; }
    EntryId entry_id() { return {term(), index()}; }
    bool ok() const { return all_ < message_limit; }

  private:
    FixedReader from_;
    std::uint64_t all_ = 0;
};

// Returns true if there are exactly m.entries.count entries, and if their terms never decrease and
// lie between the term of m.prev and the leader's (§3.5).
bool are_well_formed(const AppendEntries& m) {
    EntryReader reader(m.entries.bytes);
    std::uint32_t count = 0;
    Term before = m.prev.term;
    while (reader.next()) {
        const Term term = reader.entry().term;
        if (term < before || term > m.term) return false;
        before = term;
        ++count;
    }
    return reader.ok() && count == m.entries.count && before <= m.term;
}

std::optional<Message> append_entries(WordReader& from, ByteView tail) {
    AppendEntries m{from.term(), from.entry_id(), from.index(), from.word(), {}};
    if (tail.size() < 8) return std::nullopt;
    const std::uint64_t count = FixedReader(tail.data()).u64();
    if (count > tail.size()) return std::nullopt;  // before the cast to 32 bits
    m.entries = {static_cast<std::uint32_t>(count), tail.subspan(8)};
    if (!are_well_formed(m)) return std::nullopt;
    return m;
}

std::optional<Message> install_snapshot(WordReader& from, ByteView tail) {
    const InstallSnapshot m{
        from.term(), from.entry_id(), from.word(), from.word(), {from.hash(), from.word(), tail}};
    if (m.last.term > m.term) return std::nullopt;
    return m;
}

// Reads the words that follow the envelope. `tail` is what follows them.
std::optional<Message> read(Tag tag, WordReader& from, ByteView tail) {
    using enum AppendOutcome;
    switch (tag) {
        case Tag::request_vote:
            return RequestVote{VoteKind::vote, from.term(), from.entry_id()};
        case Tag::request_vote_in_transfer:
            return RequestVote{VoteKind::vote, from.term(), from.entry_id(), true};
        case Tag::pre_vote:
            return RequestVote{VoteKind::pre_vote, from.term(), from.entry_id()};
        case Tag::vote_granted:
            return RequestVoteReply{VoteKind::vote, from.term(), VoteAnswer::granted};
        case Tag::vote_refused:
            return RequestVoteReply{VoteKind::vote, from.term(), VoteAnswer::refused};
        case Tag::pre_vote_granted:
            return RequestVoteReply{VoteKind::pre_vote, from.term(), VoteAnswer::granted};
        case Tag::pre_vote_refused:
            return RequestVoteReply{VoteKind::pre_vote, from.term(), VoteAnswer::refused};
        case Tag::append_entries:
            return append_entries(from, tail);
        case Tag::append_accepted:
            return AppendEntriesReply{from.term(), accepted, from.word(), from.index(), {}, {}};
        case Tag::append_conflict:
            return AppendEntriesReply{from.term(), conflict,     from.word(),
                                      {},          from.index(), from.entry_id()};
        case Tag::append_stale_term:
            return AppendEntriesReply{from.term(), stale_term, 0, {}, {}, {}};
        case Tag::install_snapshot:
            return install_snapshot(from, tail);
        case Tag::install_snapshot_reply:
            return InstallSnapshotReply{from.term(), from.word(), from.hash(), from.word(),
                                        from.word()};
        case Tag::timeout_now:
            return TimeoutNow{from.term()};
        case Tag::read_index:
            return ReadIndex{from.term(), from.word(), {from.word()}};
        case Tag::read_index_reply:
            return ReadIndexReply{from.term(), from.word(), {from.word()}, from.entry_id()};
    }
    return std::nullopt;  // an unknown tag
}

}  // namespace

void encode(const RequestVote& m, Bytes& out) {
    const Tag vote = m.is_transfer ? Tag::request_vote_in_transfer : Tag::request_vote;
    Envelope(out, m.kind == VoteKind::vote ? vote : Tag::pre_vote)
        .words(m.term.value, m.last.term.value, m.last.index.value);
}

void encode(const RequestVoteReply& m, Bytes& out) {
    Envelope(out, tag_of(m)).words(m.term.value);
}

void encode(const AppendEntries& m, Bytes& out) {
    Envelope envelope(out, Tag::append_entries, 8 + m.entries.bytes.size());
    envelope.words(m.term.value, m.prev.term.value, m.prev.index.value, m.commit.value,
                   m.read_round, m.entries.count);
    envelope.raw(m.entries.bytes);
}

void encode(const AppendEntriesReply& m, Bytes& out) {
    switch (m.outcome) {
        case AppendOutcome::accepted:
            return Envelope(out, Tag::append_accepted)
                .words(m.term.value, m.read_round, m.match.value);
        case AppendOutcome::conflict:
            return Envelope(out, Tag::append_conflict)
                .words(m.term.value, m.read_round, m.rejected.value, m.conflict.term.value,
                       m.conflict.index.value);
        case AppendOutcome::stale_term:
            return Envelope(out, Tag::append_stale_term).words(m.term.value);
    }
}

void encode(const InstallSnapshot& m, Bytes& out) {
    Envelope envelope(out, Tag::install_snapshot, m.chunk.bytes.size());
    envelope.words(m.term.value, m.last.term.value, m.last.index.value, m.size, m.read_round,
                   m.chunk.snapshot, m.chunk.offset);
    envelope.raw(m.chunk.bytes);
}

void encode(const InstallSnapshotReply& m, Bytes& out) {
    Envelope(out, Tag::install_snapshot_reply)
        .words(m.term.value, m.read_round, m.snapshot, m.offset, m.received);
}

void encode(const TimeoutNow& m, Bytes& out) {
    Envelope(out, Tag::timeout_now).words(m.term.value);
}

void encode(const ReadIndex& m, Bytes& out) {
    Envelope(out, Tag::read_index).words(m.term.value, m.incarnation, m.id.value);
}

void encode(const ReadIndexReply& m, Bytes& out) {
    Envelope(out, Tag::read_index_reply)
        .words(m.term.value, m.incarnation, m.id.value, m.commit.term.value, m.commit.index.value);
}

[[gnu::flatten, gnu::noinline]] std::optional<Message> decode(ByteView bytes) {
    if (bytes.size() < envelope_size) return std::nullopt;
    FixedReader envelope(bytes.data());
    const std::uint32_t expected = envelope.u32();
    const auto tag = static_cast<Tag>(envelope.u32());
    const ByteView fields = bytes.subspan(envelope_size);
    if (expected != checksum_of(tag, fields)) return std::nullopt;
    const std::size_t size = 8 * words_of(tag);
    const bool has_tail = tag == Tag::append_entries || tag == Tag::install_snapshot;
    if (has_tail ? fields.size() < size : fields.size() != size) return std::nullopt;
    WordReader from(fields.data());
    std::optional<Message> message = read(tag, from, fields.subspan(size));
    if (!from.ok()) message.reset();
    return message;
}

}  // namespace whitewater::raft
