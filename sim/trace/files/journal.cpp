// The bytes of a journal: a header, then entries that consist of a tag and varints.
#include "sim/trace/files/journal.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/trace/upgrade/upgrade.hpp"

namespace whitewater::sim {

namespace {

constexpr std::string_view magic = "\x89WWJ\r\n\x1A";
constexpr std::uint8_t journal_version = 2;  // the byte after the magic; 1 had no details
// Times beyond this one, in the year 2255, are damage.
constexpr std::uint64_t end_of_time = std::uint64_t{1} << 53;
constexpr std::uint64_t most_details = 256;  // of one event

// No tag is 0, because a power failure can leave zeros at the end of a file.
enum class Tag : std::uint8_t { record = 1, fact, early_end, details };

std::uint64_t bits(Time time) {
    return static_cast<std::uint64_t>(time.us);
}

NodeId read_address(ColumnReader& from) {
    return {static_cast<std::uint32_t>(from.varint())};
}

std::string_view read_text(ColumnReader& from) {
    return as_text(from.bytes(from.varint()));
}

// These three return false if the entry is incomplete or invalid.
bool read_record(ColumnReader& from, Trace& events) {
    Record record;
    record.seq = events.records.size() + 1;
    const Time last = events.records.empty() ? Time{} : events.records.back().time;
    const std::uint64_t time = bits(last) + from.varint();
    const std::uint64_t distance = from.varint();
    record.time = {static_cast<std::int64_t>(time)};
    record.cause = record.seq - distance;
    record.kind = static_cast<Kind>(from.varint());
    record.label = static_cast<std::uint8_t>(from.varint());
    record.node = read_address(from);
    record.peer = read_address(from);
    for (auto* field : {&record.msg, &record.term, &record.op.value, &record.a, &record.b})
        *field = from.varint();
    const std::string_view text = read_text(from);
    if (!from.is_good() || time >= end_of_time || distance == 0 || distance > record.seq)
        return false;
    events.records.push_back(record);
    if (!text.empty()) events.add_text(record.seq, text);
    return true;
}

bool read_details(ColumnReader& from, Trace& events) {
    const Seq seq = events.records.size();
    if (seq == 0 || !events.details_of(seq).is_empty()) return false;
    DetailList details;
    const std::uint64_t count = from.varint();
    if (count > most_details) return false;
    for (std::uint64_t i = 0; i < count; ++i) {
        const DetailKey key{from.byte()};
        details.add(key, from.varint());
    }
    if (from.is_good()) events.add_details(seq, details.view());
    return from.is_good();
}

bool read_fact(ColumnReader& from, Journal& journal) {
    const Fact fact{.seq = journal.events.records.size(),
                    .entity = journal.header.server,
                    .field = from.byte(),
                    .after = from.varint()};
    if (from.is_good()) journal.events.facts.push_back(fact);
    return from.is_good();
}

}  // namespace

JournalWriter::JournalWriter(const JournalHeader& header) {
    out_.bytes(as_bytes(magic));
    out_.byte(journal_version);
    out_.varint(header.cluster);
    out_.varint(header.server.value);
    out_.varint(header.servers);
    out_.varint(header.start);
    write_text(header.setup);
}

void JournalWriter::on_record(const Record& record, std::string_view text) {
    out_.byte(std::to_underlying(Tag::record));
    for (const std::uint64_t number :
         {bits(record.time) - bits(last_), record.seq - record.cause,
          static_cast<std::uint64_t>(record.kind), std::uint64_t{record.label},
          std::uint64_t{record.node.value}, std::uint64_t{record.peer.value}, record.msg,
          record.term, record.op.value, record.a, record.b})
        out_.varint(number);
    write_text(text);
    last_ = record.time;
}

void JournalWriter::on_details(Details details) {
    out_.byte(std::to_underlying(Tag::details));
    out_.varint(static_cast<std::uint64_t>(details.end() - details.begin()));
    for (const Detail& detail : details) {
        out_.byte(std::to_underlying(detail.key));
        out_.varint(detail.value);
    }
}

// A journal has only facts about its own server. Their old values follow from the earlier facts.
void JournalWriter::on_fact(const Fact& fact) {
    out_.byte(std::to_underlying(Tag::fact));
    out_.byte(fact.field);
    out_.varint(fact.after);
}

void JournalWriter::end_early() {
    out_.byte(std::to_underlying(Tag::early_end));
}

void JournalWriter::write_text(std::string_view text) {
    out_.varint(text.size());
    out_.bytes(as_bytes(text));
}

Result<Journal> read_journal(ByteView bytes, const std::string& file) {
    ColumnReader from(bytes);
    const bool has_magic = as_text(from.bytes(magic.size())) == magic;
    const std::uint8_t version = from.byte();
    if (has_magic && from.is_good() && (version == 0 || version > journal_version))
        return about(file,
                     fmt::format("this journal is in version {} of the format, but this "
                                 "Whitewater reads versions 1 to {}; use the one that wrote it",
                                 version, journal_version));
    Journal journal;
    JournalHeader& header = journal.header;
    header = {from.varint(), read_address(from), read_address(from).value, from.varint(),
              std::string(read_text(from))};
    if (!has_magic || !from.is_good() || !is_node(header.server) ||
        header.server.value > header.servers || header.servers > max_nodes)
        return about(file, "this is not a server's journal, or its header is corrupt");
    for (;;) {
        const auto tag = static_cast<Tag>(from.byte());
        if (tag == Tag::record && read_record(from, journal.events)) continue;
        if (tag == Tag::fact && read_fact(from, journal)) continue;
        if (tag == Tag::details && version > 1 && read_details(from, journal.events)) continue;
        journal.ends_early = tag == Tag::early_end;
        if (version == 1) upgrade(journal.events);
        return journal;
    }
}

}  // namespace whitewater::sim
