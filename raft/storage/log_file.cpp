// Writing the chain of records, and reading it until it breaks.
#include "raft/storage/log_file.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/base/bytes.hpp"
#include "sim/base/check.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft {

namespace {

constexpr std::uint32_t log_magic = 0x474F4C52U;  // "RLOG"
constexpr std::size_t header_size = 4 * 4 + 5 * 8;
constexpr std::size_t alignment = 8;

constexpr std::size_t padded(std::size_t size) {
    return (size + alignment - 1) / alignment * alignment;
}

struct FileRecord {
    std::uint32_t checksum = 0;
    std::uint32_t previous = 0;
    std::uint64_t log_end = 0;
    LogFile::Record contents;
    std::size_t size = 0;  // of the whole record
};

// The bytes of the file that were not discarded.
struct Tail {
    ByteView bytes;
    std::uint64_t begin = 0;
};

// Returns the record at `offset`, or nullopt if there is no intact one. Doesn't check whether it
// belongs to the chain. REQUIRES: `offset` is in the file or at its end.
std::optional<FileRecord> record_at(const Tail& file, std::uint64_t offset) {
    const ByteView rest = file.bytes.subspan(static_cast<std::size_t>(offset - file.begin));
    if (rest.size() < header_size) return std::nullopt;
    FixedReader from(rest.data());
    if (from.u32() != log_magic) return std::nullopt;
    FileRecord record;
    record.checksum = from.u32();
    record.previous = from.u32();
    const std::uint32_t size = from.u32();
    if (size > rest.size() - header_size) return std::nullopt;
    record.size = header_size + padded(size);
    if (record.size > rest.size()) return std::nullopt;
    if (checksum(rest.subspan(8, record.size - 8), offset) != record.checksum) return std::nullopt;
    record.contents.first = {from.u64()};
    record.log_end = from.u64();
    record.contents.meta = from.u64();
    record.contents.hard_state.term = {from.u64()};
    record.contents.hard_state.vote = {from.u32()};
    record.contents.entries = rest.subspan(header_size, size);
    return record;
}

// Returns the record that continues the chain at `end`, if there is one.
std::optional<FileRecord> next_record(const Tail& file, const LogFile::End& end) {
    const std::optional<FileRecord> record = record_at(file, end.offset);
    const bool is_previous_discarded = file.begin > 0 && end.offset == file.begin;
    const bool fits = record && (is_previous_discarded || record->previous == end.chain);
    return fits ? record : std::nullopt;
}

// Applies a record to the log. Returns false if no server can have written it: its hard state is
// impossible, it leaves a gap in the log, or its snapshot or its entries are malformed.
bool apply(LogFile::Record record, LogFile::Contents& contents) {
    if (!is_possible(record.hard_state)) return false;
    Log& log = contents.log;
    if (record.first == Index{}) {
        const std::optional<Snapshot> snapshot = Snapshot::read(record.entries);
        if (!snapshot || snapshot->last().term > record.hard_state.term) return false;
        contents.snapshot = *snapshot;
        log = Log(snapshot->last(), snapshot->log_hash());
        record.first = next(log.last().index);
        record.entries = record.entries.subspan(snapshot->bytes().size());
    }
    if (record.first <= log.base().index || record.first > next(log.last().index)) return false;
    if (record.first <= log.last().index) log.truncate_from(record.first);
    EntryReader reader(record.entries);
    while (reader.next()) {
        const Term term = reader.entry().term;
        if (term < log.last().term || term > record.hard_state.term) return false;
        log.append(reader.entry());
    }
    return reader.ok();
}

// Returns the largest offset that an intact record from `offset` on calls durable.
std::uint64_t durable_according_to(const Tail& file, std::uint64_t offset) {
    std::uint64_t durable = 0;
    for (std::uint64_t at = offset; at < file.begin + file.bytes.size(); at += alignment)
        if (const auto record = record_at(file, at)) durable = std::max(durable, record->log_end);
    return durable;
}

}  // namespace

FileWrite LogFile::append(const Record& record, Bytes& out) {
    const std::size_t begin = out.size();
    const std::size_t size = record.snapshot.size() + record.entries.size();
    out.resize(begin + header_size + padded(size));
    FixedWriter to(out.data() + begin + 8);
    to.u64(end_.chain | std::uint64_t{size} << 32);  // previous, size
    to.u64(record.snapshot.empty() ? record.first.value : 0);
    to.u64(durable_);
    to.u64(record.meta);
    to.u64(record.hard_state.term.value);
    to.u64(record.hard_state.vote.value);
    to.raw(record.snapshot);
    to.raw(record.entries);
    FixedWriter head(out.data() + begin);
    end_.chain = checksum(ByteView(out).subspan(begin + 8), end_.offset);
    head.u32(log_magic);
    head.u32(end_.chain);

    const std::uint64_t offset = std::exchange(end_.offset, end_.offset + out.size() - begin);
    return {FileId::log, offset, range_from(begin, out)};
}

std::variant<LogFile::Contents, Corruption> LogFile::read(ByteView file, std::uint64_t durable,
                                                          std::uint64_t begin) {
    Contents contents;
    End& end = contents.end;
    end.offset = begin;
    while (const auto record = next_record({file, begin}, end)) {
        if (!apply(record->contents, contents))
            return Corruption{FileId::log, end.offset,
                              "a record has a valid checksum but impossible contents"};
        contents.hard_state = record->contents.hard_state;
        contents.meta = std::max(contents.meta, record->contents.meta);
        end = {end.offset + record->size, record->checksum};
    }
    if (begin > 0 && contents.snapshot.bytes().empty())
        return Corruption{FileId::log, begin, "the snapshot is damaged"};
    const std::uint64_t vouched_for = durable_according_to({file, begin}, end.offset);
    if (std::max(durable, vouched_for) > end.offset)
        return Corruption{FileId::log, end.offset, "a record that was durable is damaged"};
    return contents;
}

// Records after the end of the chain don't count, because the next write may destroy them.
std::vector<Range<std::uint64_t>> LogFile::protected_offsets(ByteView file, std::uint64_t begin) {
    End end{begin};
    std::uint64_t durable = 0;
    while (const auto found = next_record({file, begin}, end)) {
        durable = std::min(found->log_end, end.offset);
        end = {end.offset + found->size, found->checksum};
    }
    if (durable <= begin) return {};
    return {Range<std::uint64_t>(begin, durable - 1)};
}

std::vector<Range<std::uint64_t>> LogFile::snapshot_offsets(ByteView file, std::uint64_t begin) {
    const std::optional<FileRecord> first = record_at({file, begin}, begin);
    if (!first || first->contents.first != Index{}) return {};
    if (begin == 0 && protected_offsets(file).empty())
        return {};  // it would look like a torn write
    return {Range<std::uint64_t>(begin, begin + first->size - 1)};
}

}  // namespace whitewater::raft
