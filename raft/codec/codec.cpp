// Encoding and decoding of messages.
#include "raft/codec/codec.hpp"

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
    return checksum(fields) + static_cast<std::uint32_t>(tag);
}

// Appends one message: makes room, takes the fields, and adds the checksum at the end.
class Envelope {
  public:
    Envelope(Bytes& out, Tag tag, std::size_t extra = 0)
        : out_(out), tag_(tag), begin_(out.size()), to_(nullptr) {
        out.resize(begin_ + envelope_size + 8 * words_of(tag) + extra);
        to_ = FixedWriter(out.data() + begin_ + envelope_size);
    }
    ~Envelope() {
        FixedWriter head(out_.data() + begin_);
        head.u32(checksum_of(tag_, ByteView(out_).subspan(begin_ + envelope_size)));
        head.u32(static_cast<std::uint32_t>(tag_));
    }
    Envelope(const Envelope&) = delete;
    Envelope& operator=(const Envelope&) = delete;

    template <class... Words>
    void words(Words... values) {
        (to_.u64(values), ...);
    }
    void raw(ByteView bytes) { to_.raw(bytes); }

  private:
    Bytes& out_;
    Tag tag_;
    std::size_t begin_;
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
    EntryId entry_id() {
        const Term of = term();
        return {of, index()};
    }
    bool ok() const { return all_ < message_limit; }

  private:
    FixedReader from_;
    std::uint64_t all_ = 0;
};

// Creates the message in place, because copying it right after writing it would be slow.
template <class M>
M& create(std::optional<Message>& message) {
    return std::get<M>(message.emplace(std::in_place_type<M>));
}

// Each of these functions reads one message. It returns false if a number is too large.

bool request_vote(WordReader& from, Tag tag, std::optional<Message>& message) {
    auto& m = create<RequestVote>(message);
    m.kind = tag == Tag::pre_vote ? VoteKind::pre_vote : VoteKind::vote;
    m.is_transfer = tag == Tag::request_vote_in_transfer;
    m.term = from.term();
    m.last = from.entry_id();
    return from.ok();
}

bool request_vote_reply(WordReader& from, VoteKind kind, VoteAnswer answer,
                        std::optional<Message>& message) {
    auto& m = create<RequestVoteReply>(message);
    m.kind = kind;
    m.term = from.term();
    m.answer = answer;
    return from.ok();
}

bool accepted(WordReader& from, std::optional<Message>& message) {
    auto& m = create<AppendEntriesReply>(message);
    m.term = from.term();
    m.outcome = AppendOutcome::accepted;
    m.read_round = from.word();
    m.match = from.index();
    return from.ok();
}

bool conflict(WordReader& from, std::optional<Message>& message) {
    auto& m = create<AppendEntriesReply>(message);
    m.term = from.term();
    m.outcome = AppendOutcome::conflict;
    m.read_round = from.word();
    m.rejected = from.index();
    m.conflict = from.entry_id();
    return from.ok();
}

bool stale_term(WordReader& from, std::optional<Message>& message) {
    auto& m = create<AppendEntriesReply>(message);
    m.term = from.term();
    m.outcome = AppendOutcome::stale_term;
    return from.ok();
}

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

bool append_entries(WordReader& from, ByteView tail, std::optional<Message>& message) {
    auto& m = create<AppendEntries>(message);
    m.term = from.term();
    m.prev = from.entry_id();
    m.commit = from.index();
    m.read_round = from.word();
    if (tail.size() < 8 || !from.ok()) return false;
    const std::uint64_t count = FixedReader(tail.data()).u64();
    if (count > tail.size()) return false;  // before the cast to 32 bits
    m.entries = {static_cast<std::uint32_t>(count), tail.subspan(8)};
    return are_well_formed(m);
}

bool install_snapshot(WordReader& from, ByteView tail, std::optional<Message>& message) {
    const InstallSnapshot m{
        from.term(), from.entry_id(), from.word(), from.word(), {from.hash(), from.word(), tail}};
    message = m;
    return from.ok() && m.last.term <= m.term;
}

bool install_snapshot_reply(WordReader& from, std::optional<Message>& message) {
    message = InstallSnapshotReply{from.term(), from.word(), from.hash(), from.word(), from.word()};
    return from.ok();
}

// Reads the fields that follow the envelope.
bool read(Tag tag, ByteView fields, std::optional<Message>& message) {
    WordReader from(fields.data());
    switch (tag) {
        case Tag::request_vote:
        case Tag::request_vote_in_transfer:
        case Tag::pre_vote:
            return request_vote(from, tag, message);
        case Tag::vote_granted:
            return request_vote_reply(from, VoteKind::vote, VoteAnswer::granted, message);
        case Tag::vote_refused:
            return request_vote_reply(from, VoteKind::vote, VoteAnswer::refused, message);
        case Tag::pre_vote_granted:
            return request_vote_reply(from, VoteKind::pre_vote, VoteAnswer::granted, message);
        case Tag::pre_vote_refused:
            return request_vote_reply(from, VoteKind::pre_vote, VoteAnswer::refused, message);
        case Tag::append_entries:
            return append_entries(from, fields.subspan(8 * words_of(tag)), message);
        case Tag::append_accepted:
            return accepted(from, message);
        case Tag::append_conflict:
            return conflict(from, message);
        case Tag::append_stale_term:
            return stale_term(from, message);
        case Tag::install_snapshot:
            return install_snapshot(from, fields.subspan(8 * words_of(tag)), message);
        case Tag::install_snapshot_reply:
            return install_snapshot_reply(from, message);
        case Tag::timeout_now:
            message = TimeoutNow{from.term()};
            return from.ok();
        case Tag::read_index:
            message = ReadIndex{from.term(), from.word(), {from.word()}};
            return from.ok();
        case Tag::read_index_reply:
            message = ReadIndexReply{from.term(), from.word(), {from.word()}, from.entry_id()};
            return from.ok();
    }
    return false;  // an unknown tag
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
    std::optional<Message> message;
    if (bytes.size() < envelope_size) return message;
    FixedReader envelope(bytes.data());
    const std::uint32_t expected = envelope.u32();
    const auto tag = static_cast<Tag>(envelope.u32());
    const ByteView fields = bytes.subspan(envelope_size);
    if (expected != checksum_of(tag, fields)) return message;
    const std::size_t size = 8 * words_of(tag);
    const bool has_tail = tag == Tag::append_entries || tag == Tag::install_snapshot;
    if (has_tail ? fields.size() < size : fields.size() != size) return message;
    if (!read(tag, fields, message)) message.reset();
    return message;
}

}  // namespace whitewater::raft
