// Writes and reads binary traces.
#include "sim/trace/files/binary.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "sim/base/check.hpp"
#include "sim/trace/deflate/deflate.hpp"
#include "sim/trace/files/binary_layout.hpp"
#include "sim/trace/files/header.hpp"
#include "sim/trace/files/invariants.hpp"
#include "sim/trace/files/parts.hpp"
#include "sim/trace/upgrade/upgrade.hpp"

namespace whitewater::sim {

Bytes to_binary(const Trace& trace, std::uint64_t events_per_chunk) {
    CHECK(events_per_chunk >= 1 && events_per_chunk <= largest_chunk);
    const auto broken = violated_invariant(trace);
    CHECK(!broken, "{}", *broken);
    BinaryRecording recording(events_per_chunk, initial_state(trace));
    auto fact = trace.facts.begin();
    auto text = trace.texts.begin();
    auto detail = trace.details.begin();
    const auto facts_of = [&](Seq seq) {
        for (; fact != trace.facts.end() && fact->seq == seq; ++fact) recording.on_fact(*fact);
    };
    facts_of(0);
    for (const Record& record : trace.records) {
        recording.on_record(record, {});
        const bool has_text = text != trace.texts.end() && text->seq == record.seq;
        if (has_text) recording.on_text(record.seq, text++->text);
        const auto first = detail;
        while (detail != trace.details.end() && detail->seq == record.seq) ++detail;
        recording.on_details(Details({first, detail}));
        facts_of(record.seq);
    }
    return recording.file(trace);
}

// -- While the run goes on ------------------------------------------------------------------------

BinaryRecording::BinaryRecording(std::uint64_t events_per_chunk, FieldState initial)
    : events_per_chunk_(events_per_chunk), state_(std::move(initial)) {
    CHECK(events_per_chunk >= 1 && events_per_chunk <= largest_chunk);
    chunk_.begin(1);
}

BinaryRecording::~BinaryRecording() = default;

void BinaryRecording::on_record(const Record& record, std::string_view text) {
    if (chunk_.range().events == events_per_chunk_) pack({});
    chunk_.event(record);
    ++events_;
    if (!text.empty()) on_text(record.seq, text);
}

void BinaryRecording::on_fact(const Fact& fact) {
    chunk_.fact(fact);
}

// Compresses the current chunk at once, so that memory holds only the compressed file.
void BinaryRecording::pack(const std::vector<TraceFinding>& findings) {
    Bytes columns = chunk_.columns();
    if (!findings.empty()) Writer(columns).blob(as_bytes(findings_json(findings, events_)));
    const Bytes packed = deflated(columns);
    directory_.push_back({.offset = packed_chunks_.size(),
                          .size = static_cast<std::uint32_t>(packed.size()),
                          .columns = static_cast<std::uint32_t>(columns.size()),
                          .checksum = crc32_of(packed),
                          .range = chunk_.range(),
                          .first_time = chunk_.first_time(),
                          .last_time = chunk_.last_time()});
    packed_chunks_.append_range(packed);
    chunk_.begin(events_ + 1);
}

Bytes BinaryRecording::file(const Trace& about) {
    if (chunk_.range().events > 0 || chunk_.range().facts > 0 || !about.findings.empty())
        pack(about.findings);
    TraceHeader counts{{}, events_};
    for (const DirectoryEntry& entry : directory_) {
        counts.facts += entry.range.facts;
        counts.texts += entry.range.texts;
    }
    const std::string header = binary_header_json(about, counts);

    Bytes bytes(trace_magic.begin(), trace_magic.end());
    bytes.reserve(trace_header_start + header.size() + packed_chunks_.size() +
                  directory_.size() * directory_entry_size + trace_tail_size);
    Writer writer(bytes);
    writer.u32(static_cast<std::uint32_t>(header.size()));
    writer.u32(crc32_of(as_bytes(header)));
    writer.raw(as_bytes(header));
    const std::uint64_t first_chunk = bytes.size();
    writer.raw(packed_chunks_);

    const std::size_t first_entry = bytes.size();
    for (DirectoryEntry entry : directory_) {
        entry.offset += first_chunk;
        write(writer, entry);
    }
    const std::uint32_t checksum = crc32_of(ByteView(bytes).subspan(first_entry));
    writer.u32(static_cast<std::uint32_t>(directory_.size()));
    writer.u32(checksum);
    writer.raw(as_bytes(trace_end_mark));
    return bytes;
}

// Reads a binary trace and finds all damage.

namespace {

using Problem = std::string;  // what is wrong with the file, or empty

class BinaryReader final : public TraceParts {
  public:
    enum class Extent : std::uint8_t { chunk, whole };  // of a part

    BinaryReader(ByteView bytes, std::string file, Extent extent)
        : bytes_(bytes), file_(std::move(file)), extent_(extent) {}

    Result<void> read_next() override {
        if (is_open_) {
            forget_last_part();
        } else if (auto done = open(); !done) {
            return done;
        }
        while (!is_done()) {
            if (Problem problem = next_chunk(); !problem.empty()) return error(problem);
            if (extent_ == Extent::chunk) break;
        }
        if (Problem problem = totals(); !problem.empty()) return error(problem);
        if (const auto broken = violated_in_part(header_.trace, earlier_)) return error(*broken);
        if (header_.format < trace_format_version) upgrade(header_.trace);
        return {};
    }
    bool is_done() const override { return is_open_ && chunks_read_ == directory_.size(); }
    const TraceHeader& so_far() const override { return header_; }

    Trace take() { return std::move(header_.trace); }

  private:
    Result<void> open() {
        if (Problem problem = magic(); !problem.empty()) return error(problem);
        std::string_view json;
        if (Problem problem = header_text(json); !problem.empty()) return error(problem);
        Result<TraceHeader> header = read_header(json, Place{file_, 0, 0, 1});
        if (!header) return header.errors();
        header_ = std::move(*header);
        if (header_.format < trace_format_version) extent_ = Extent::whole;
        if (Problem problem = directory(); !problem.empty()) return error(problem);
        if (Problem problem = make_room(); !problem.empty()) return error(problem);
        offset_ = header_end();
        is_open_ = true;
        return {};
    }

    void forget_last_part() {
        Trace& trace = header_.trace;
        if (!trace.records.empty()) earlier_.time = trace.records.back().time;
        earlier_.events += trace.records.size();
        earlier_.facts += trace.facts.size();
        earlier_.details = trace.details.size();
        earlier_.texts = trace.texts.size();
        trace.records.clear();
        trace.facts.clear();
    }

    Diagnostic error(const std::string& message) const { return about(file_, message); }

    Problem magic() const {
        const std::string_view text = as_text(bytes_);
        if (text.starts_with(trace_magic)) return {};
        if (trace_magic.starts_with(text)) return "the trace is cut off in its first bytes";
        if (text.starts_with(trace_magic.substr(0, 4)))
            return "this trace was corrupted by a transfer in text mode";
        return "this is not a binary trace of Whitewater";
    }

    Problem header_text(std::string_view& json) const {
        Reader reader(bytes_.subspan(trace_magic.size()));
        const std::uint32_t size = reader.u32();
        const std::uint32_t checksum = reader.u32();
        const ByteView text = reader.raw(size);
        const bool has_end = as_text(bytes_).ends_with(trace_end_mark);
        if (!reader.ok() && has_end) return "the trace's header is corrupt: its length is wrong";
        if (!reader.ok()) return cut_off("in the middle of its header");
        if (crc32_of(text) != checksum)
            return "the trace's header is corrupt: its checksum is wrong";
        json = as_text(text);
        return {};
    }

    Problem cut_off(const char* where) const {
        return fmt::format("the trace is cut off: it ends at byte {}, {}", bytes_.size(), where);
    }

    std::size_t header_end() const {
        return trace_header_start + load_le(bytes_.data() + trace_magic.size(), 4);
    }

    Problem directory() {
        const std::size_t left = bytes_.size() - header_end();
        const ByteView end = bytes_.last(std::min(left, trace_end_mark.size()));
        if (left < trace_tail_size || as_text(end) != trace_end_mark)
            return cut_off("without the mark that ends a whole one");
        Reader tail(bytes_.last(trace_tail_size));
        const std::uint64_t count = tail.u32();
        const std::uint32_t checksum = tail.u32();
        if (count > (left - trace_tail_size) / directory_entry_size)
            return "the trace's directory is corrupt: it is larger than the file";
        const std::size_t size = count * directory_entry_size;
        const ByteView entries = bytes_.last(trace_tail_size + size).first(size);
        if (crc32_of(entries) != checksum)
            return "the trace's directory is corrupt: its checksum is wrong";
        Reader reader(entries);
        for (std::uint64_t i = 0; i < count; ++i) directory_.push_back(read_entry(reader));
        return {};
    }

    // Checks the limits before anything is inflated. Vectors that grow step by step would need up
    // to three times the memory. Each item takes three bytes or more, which bounds false claims.
    Problem make_room() {
        ChunkRange all;
        std::uint64_t columns = 0;
        for (const DirectoryEntry& entry : directory_) {
            all.events += entry.range.events;
            all.facts += entry.range.facts;
            all.texts += entry.range.texts;
            columns += entry.columns;
        }
        if (all.events > most_trace_events) return beyond_trace_limit("100 million events");
        if (std::max(all.facts, all.texts) > most_trace_parts)
            return beyond_trace_limit("200 million facts or texts");
        if (columns > most_trace_bytes) return beyond_trace_limit("4 GiB when it is inflated");
        std::uint64_t items = std::min(columns, bytes_.size() * largest_expansion) / 3;
        if (extent_ == Extent::chunk) items = std::min(items, largest_chunk);
        header_.trace.records.reserve(std::min({all.events, header_.events, items}));
        header_.trace.facts.reserve(std::min({all.facts, header_.facts, items}));
        header_.trace.texts.reserve(std::min({all.texts, header_.texts, items}));
        return {};
    }

    // Checks the limits for what only the chunks tell.
    Problem contents_so_far() {
        const Trace& trace = header_.trace;
        for (; counted_texts_ < trace.texts.size(); ++counted_texts_)
            text_bytes_ += trace.texts[counted_texts_].text.size();
        if (text_bytes_ > most_trace_text) return beyond_trace_limit("16 GiB of texts");
        if (trace.details.size() > most_trace_parts)
            return beyond_trace_limit("200 million details");
        return {};
    }

    // Returns "chunk 3 of 12 (events 131073 to 196608, bytes 1024 to 4095)"
    std::string name_of_chunk(std::size_t i) const {
        const DirectoryEntry& entry = directory_[i];
        return fmt::format("chunk {} of {} (events {} to {}, bytes {} to {})", i + 1,
                           directory_.size(), entry.range.first,
                           entry.range.first + entry.range.events - 1, entry.offset,
                           entry.offset + entry.size - 1);
    }

    Seq events_read() const { return earlier_.events + header_.trace.records.size(); }

    Problem next_chunk() {
        const std::size_t i = chunks_read_++;
        const DirectoryEntry& entry = directory_[i];
        if (entry.offset != offset_ || entry.range.first != events_read() + 1 ||
            entry.range.events > largest_chunk)
            return fmt::format("{} does not follow the one before it", name_of_chunk(i));
        if (const Problem problem = chunk(entry); !problem.empty())
            return fmt::format("{} is corrupt: {}", name_of_chunk(i), problem);
        offset_ += entry.size;
        return contents_so_far();
    }

    // Checks that the parts so far don't exceed the header's counts, and that all parts reach them.
    Problem totals() const {
        const std::size_t directory_size = directory_.size() * directory_entry_size;
        if (is_done() && offset_ != bytes_.size() - trace_tail_size - directory_size)
            return "the trace's chunks do not fill the file";
        const auto fits = [&](std::uint64_t count, std::uint64_t claimed) {
            return is_done() ? count == claimed : count <= claimed;
        };
        const Trace& trace = header_.trace;
        if (!fits(events_read(), header_.events) ||
            !fits(earlier_.facts + trace.facts.size(), header_.facts) ||
            !fits(trace.texts.size(), header_.texts))
            return "the trace does not hold as many events, facts and texts as its header says";
        return {};
    }

    Problem chunk(const DirectoryEntry& entry) {
        const ByteView all = bytes_.subspan(static_cast<std::size_t>(entry.offset));
        if (entry.size > all.size()) return "it is larger than the file";
        const ByteView compressed = all.first(entry.size);
        if (crc32_of(compressed) != entry.checksum) return "its checksum is wrong";
        const std::optional<Bytes> columns = inflated(compressed, entry.columns);
        if (!columns) return fmt::format("it does not inflate to {} bytes", entry.columns);
        Problem problem = decode_chunk(*columns, entry.range, state_, header_.trace);
        if (!problem.empty() || entry.range.events == 0) return problem;
        const std::vector<Record>& records = header_.trace.records;
        const Time first = records[records.size() - entry.range.events].time;
        if (first != entry.first_time || records.back().time != entry.last_time)
            return "its times are not those of the directory";
        return {};
    }

    ByteView bytes_;
    std::string file_;
    Extent extent_;
    bool is_open_ = false;
    TraceHeader header_;
    std::vector<DirectoryEntry> directory_;
    std::size_t chunks_read_ = 0;
    std::uint64_t offset_ = 0;  // of the next chunk
    FieldState state_;
    EarlierParts earlier_;
    std::size_t counted_texts_ = 0;
    std::uint64_t text_bytes_ = 0;  // of those texts
};

}  // namespace

Result<Trace> from_binary(ByteView bytes, const std::string& file) {
    BinaryReader reader(bytes, file, BinaryReader::Extent::whole);
    if (const auto done = reader.read_next(); !done) return done.errors();
    return reader.take();
}

std::unique_ptr<TraceParts> parts_of_binary(ByteView bytes, const std::string& file) {
    return std::make_unique<BinaryReader>(bytes, file, BinaryReader::Extent::chunk);
}

bool is_binary_trace(ByteView bytes) {
    const std::string_view text = as_text(bytes);
    return !text.empty() &&
           (text.starts_with(trace_magic.substr(0, 4)) || trace_magic.starts_with(text));
}

}  // namespace whitewater::sim
