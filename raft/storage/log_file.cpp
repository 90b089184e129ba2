// Writing the chain of records, and reading it until it breaks.
#include "raft/storage/log_file.hpp"

#include <algorithm>
#include <optional>

#include "sim/base/check.hpp"
#include "sim/base/fixed.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft {

namespace {

constexpr std::uint32_t magic = 0x474F4C52U;  // "RLOG"
constexpr std::size_t header_size = 4 * 4 + 5 * 8;
constexpr std::size_t alignment = 8;

constexpr std::size_t padded(std::size_t size) {
    return (size + alignment - 1) / alignment * alignment;
}

struct FileRecord {
    std::uint32_t checksum = 0;
    std::uint32_t previous = 0;
    std::uint64_t log_end = 0;
    std::uint32_t incarnation = 0;
    LogFile::Record contents;
    std::size_t size = 0;  // of the whole record
};

// Returns the record at `offset`, or nullopt if there is no intact one. Doesn't check whether it
// belongs to the chain.
std::optional<FileRecord> record_at(ByteView file, std::size_t offset) {
    if (offset > file.size() || file.size() - offset < header_size) return std::nullopt;
    const ByteView rest = file.subspan(offset);
    FixedReader from(rest.data());
    if (from.u32() != magic) return std::nullopt;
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
    record.incarnation = from.u32();
    record.contents.entries = rest.subspan(header_size, size);
    return record;
}

// Applies a record to the log. Returns false if no server can have written it: its hard state is
// impossible, it leaves a gap in the log, or its entries are malformed.
bool apply(const LogFile::Record& record, Log& log) {
    if (!is_possible(record.hard_state)) return false;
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

// The statements of the intact records after the end of the chain.
struct Rest {
    std::uint64_t durable = 0;           // the largest offset that any of them calls durable
    std::uint32_t next_incarnation = 0;  // one more than their last incarnation
};
Rest rest_of(ByteView file, std::size_t offset) {
    Rest rest;
    for (std::size_t at = padded(offset); at + header_size <= file.size(); at += alignment) {
        const auto record = record_at(file, at);
        if (!record) continue;
        rest.durable = std::max(rest.durable, record->log_end);
        rest.next_incarnation = std::max(rest.next_incarnation, record->incarnation + 1);
    }
    return rest;
}

}  // namespace

FileWrite LogFile::append(const Record& record, Bytes& out) {
    const std::size_t begin = out.size();
    out.resize(begin + header_size + padded(record.entries.size()));
    FixedWriter to(out.data() + begin + 8);
    to.u64(end_.chain | std::uint64_t{record.entries.size()} << 32);  // previous, size
    to.u64(record.first.value);
    to.u64(durable_);
    to.u64(record.meta);
    to.u64(record.hard_state.term.value);
    to.u64(record.hard_state.vote.value | std::uint64_t{end_.incarnation} << 32);
    to.raw(record.entries);
    FixedWriter head(out.data() + begin);
    end_.chain = checksum(ByteView(out).subspan(begin + 8), end_.offset);
    head.u32(magic);
    head.u32(end_.chain);

    FileWrite write;
    write.file = FileId::log;
    write.offset = end_.offset;
    write.bytes = {static_cast<std::uint32_t>(begin), static_cast<std::uint32_t>(out.size())};
    end_.offset += out.size() - begin;
    return write;
}

std::variant<LogFile::Contents, Corruption> LogFile::read(ByteView file, std::uint64_t durable) {
    Contents contents;
    End& end = contents.end;
    while (const auto record = record_at(file, static_cast<std::size_t>(end.offset))) {
        if (record->previous != end.chain) break;
        if (!apply(record->contents, contents.log))
            return Corruption{FileId::log, end.offset,
                              "a record has a valid checksum but impossible contents"};
        contents.hard_state = record->contents.hard_state;
        contents.meta = std::max(contents.meta, record->contents.meta);
        const std::uint32_t next_incarnation = std::max(end.incarnation, record->incarnation + 1);
        end = {end.offset + record->size, record->checksum, next_incarnation};
    }
    const Rest rest = rest_of(file, static_cast<std::size_t>(end.offset));
    end.incarnation = std::max(end.incarnation, rest.next_incarnation);
    if (std::max(durable, rest.durable) > end.offset)
        return Corruption{FileId::log, end.offset, "a record that was durable is damaged"};
    return contents;
}

// Records after the end of the chain don't count, because the next write may destroy them.
std::vector<Range<std::uint64_t>> LogFile::protected_offsets(ByteView file) {
    std::size_t at = 0;
    FileRecord last;
    while (const auto found = record_at(file, at)) {
        if (found->previous != last.checksum) break;
        last = *found;
        at += last.size;
    }
    const std::uint64_t size = std::min<std::uint64_t>(last.log_end, at);
    if (size == 0) return {};
    return {Range<std::uint64_t>(0, size - 1)};
}

}  // namespace whitewater::raft
