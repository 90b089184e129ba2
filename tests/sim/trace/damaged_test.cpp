// Tests that damaged, foreign, and forged traces are refused with an error.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <string>

#include "sim/trace/deflate/deflate.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/binary_layout.hpp"
#include "sim/trace/files/file.hpp"
#include "sim/trace/files/header.hpp"
#include "sim/trace/files/json.hpp"
#include "sim/trace/files/parts.hpp"
#include "tests/sim/trace/encode_chunk.hpp"
#include "tests/sim/trace/samples.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::sim::damaged_test {
namespace {

bool is_refused_in_parts(ByteView bytes) {
    const auto parts = parts_of_binary(bytes, "x.trace");
    while (!parts->is_done())
        if (!parts->read_next()) return true;
    return false;
}

// Also checks that the page, which reads a trace in parts, refuses the same files.
std::string error_reading(ByteView bytes) {
    const Result<Trace> whole = from_binary(bytes, "x.trace");
    EXPECT_EQ(is_refused_in_parts(bytes), !whole) << error_of(whole);
    return error_of(whole);
}

void put_u32(Bytes& bytes, std::size_t at, std::uint32_t value) {
    for (std::size_t i = 0; i < 4; ++i) bytes[at + i] = static_cast<std::uint8_t>(value >> (8 * i));
}

// Updates the directory's checksum, for damage that a checksum doesn't reveal.
void sign_directory(Bytes& bytes) {
    const std::size_t tail = bytes.size() - trace_tail_size;
    const std::size_t size = directory_entry_size * load_le(bytes.data() + tail, 4);
    put_u32(bytes, tail + 4, crc32_of(ByteView(bytes).subspan(tail - size, size)));
}

TEST(DamagedTrace, RefusesAFileThatIsCutOffAnywhere) {
    const Bytes bytes = to_binary(small_trace(), 4);
    for (std::size_t size = 0; size < bytes.size(); ++size) {
        const std::string error = error_reading(ByteView(bytes).first(size));
        ASSERT_TRUE(error.contains("the trace is cut off")) << "at byte " << size << ": " << error;
    }
}

TEST(DamagedTrace, SaysWhereTheFileIsCutOff) {
    const Bytes bytes = to_binary(small_trace());
    EXPECT_EQ(error_reading(ByteView(bytes).first(100)),
              "x.trace: the trace is cut off: it ends at byte 100, in the middle of its header\n");
    const std::size_t most = bytes.size() - 10;
    EXPECT_EQ(
        error_reading(ByteView(bytes).first(most)),
        fmt::format("x.trace: the trace is cut off: it ends at byte {}, without the mark that "
                    "ends a whole one\n",
                    most));
}

TEST(DamagedTrace, SaysThatAWholeFileWithAWrongHeaderLengthIsDamaged) {
    Bytes bytes = to_binary(small_trace());
    bytes[trace_magic.size() + 2] ^= 1;
    EXPECT_EQ(error_reading(bytes),
              "x.trace: the trace's header is corrupt: its length is wrong\n");
}

TEST(DamagedTrace, RefusesAFileWithAnyBitFlipped) {
    Bytes bytes = to_binary(small_trace(), 4);
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        for (unsigned bit = 0; bit < 8; ++bit) {
            if (!testing::is_sampled(i + bit)) continue;
            bytes[i] = static_cast<std::uint8_t>(bytes[i] ^ (1 << bit));
            ASSERT_NE(error_reading(bytes), "no error") << "bit " << bit << " of byte " << i;
            bytes[i] = static_cast<std::uint8_t>(bytes[i] ^ (1 << bit));
        }
    }
}

TEST(DamagedTrace, NamesTheDamagedChunk) {
    Bytes bytes = to_binary(small_trace(), 5);
    const std::size_t entry = bytes.size() - trace_tail_size - 2 * directory_entry_size;
    const std::uint64_t offset = load_le64(bytes.data() + entry);
    const std::uint64_t size = load_le(bytes.data() + entry + 8, 4);
    bytes[static_cast<std::size_t>(offset) + 20] ^= 4;
    EXPECT_EQ(error_reading(bytes), fmt::format("x.trace: chunk 2 of 3 (events 6 to 10, bytes {} "
                                                "to {}) is corrupt: its checksum is wrong\n",
                                                offset, offset + size - 1));
}

std::string error_reading_version(const std::string& other) {
    std::string header = header_json(small_trace());
    const std::string version = "\"version\":4";
    header.replace(header.find(version), version.size(), "\"version\":" + other);
    Bytes bytes;
    Writer writer(bytes);
    writer.raw(as_bytes(trace_magic));
    writer.u32(static_cast<std::uint32_t>(header.size()));
    writer.u32(crc32_of(as_bytes(header)));
    writer.raw(as_bytes(header));
    return error_reading(bytes);
}

TEST(DamagedTrace, RefusesAnotherVersionOfTheFormat) {
    EXPECT_EQ(error_reading_version("9"),
              "x.trace: this trace is in version 9 of the format, written by Whitewater 0.1.0; "
              "this Whitewater reads versions 2 to 4: use a newer one\n");
    EXPECT_EQ(error_reading_version("1"),
              "x.trace: this trace is in version 1 of the format, written by Whitewater 0.1.0; "
              "this Whitewater reads versions 2 to 4: run its scenario again\n");
}

TEST(DamagedTrace, SaysThatATransferInTextModeDamagedIt) {
    Bytes bytes = to_binary(small_trace());
    bytes.erase(bytes.begin() + 4);  // \r\n became \n
    EXPECT_EQ(error_reading(bytes),
              "x.trace: this trace was corrupted by a transfer in text mode\n");
}

// The checksums are right in the tests below, but the content is wrong.

TEST(DamagedTrace, RefusesAChunkThatClaimsToExpandTooMuch) {
    Bytes bytes = to_binary(small_trace());
    const std::size_t entry = bytes.size() - trace_tail_size - directory_entry_size;
    put_u32(bytes, entry + 12, 0xFFFFFFF0U);
    sign_directory(bytes);
    EXPECT_TRUE(
        error_reading(bytes).contains("is corrupt: it does not inflate to 4294967280 bytes"))
        << error_reading(bytes);
}

TEST(DamagedTrace, RefusesADirectoryWithCountsThatAreTooLarge) {
    for (const std::size_t field : {20U, 48U, 52U}) {  // events, facts, texts
        Bytes bytes = to_binary(small_trace());
        put_u32(bytes, bytes.size() - trace_tail_size - directory_entry_size + field, 60'000);
        sign_directory(bytes);
        EXPECT_TRUE(error_reading(bytes).contains("its columns do not add up to the chunk"))
            << error_reading(bytes);
    }
    Bytes bytes = to_binary(small_trace());
    put_u32(bytes, bytes.size() - trace_tail_size, 0xFFFFFFFFU);
    EXPECT_EQ(error_reading(bytes),
              "x.trace: the trace's directory is corrupt: it is larger than the file\n");
}

TEST(LargeTrace, IsRefusedByWhatItsDirectoryClaims) {
    const std::pair<std::size_t, const char*> cases[] = {{12, "4 GiB when it is inflated"},
                                                         {20, "100 million events"},
                                                         {48, "200 million facts"},
                                                         {52, "200 million facts or texts"}};
    for (const auto& [field, limit] : cases) {
        Bytes bytes = to_binary(small_trace(), 5);
        put_u32(bytes, bytes.size() - trace_tail_size - directory_entry_size + field, 0xFFFFFFFFU);
        sign_directory(bytes);
        EXPECT_TRUE(error_reading(bytes).contains(std::string("exceeds the limit of ") + limit))
            << error_reading(bytes);
    }
}

TEST(LargeTrace, IsRefusedByItsHeaderOrALongLine) {
    const auto error = [](const std::string& text) { return error_of(from_jsonl(text, "x")); };
    const auto claiming = [](std::uint64_t events) {
        return header_json(TraceHeader{small_trace(), events}) + "\n";
    };
    EXPECT_TRUE(error(claiming(most_trace_events)).contains("cut off"));
    EXPECT_TRUE(error(claiming(most_trace_events + 1)).contains("limit of 100 million events"));
    const std::string line(longest_trace_line + 1, '[');
    EXPECT_EQ(error(claiming(1) + line).find("x:2: this trace exceeds the limit of 64 MiB"), 0U);
    EXPECT_EQ(error(line).find("x:1: this trace exceeds the limit of 64 MiB"), 0U);
}

// The file is small, because all events have the same text.
TEST(LargeTrace, IsRefusedIfItsTextsExpandTooMuch) {
    const std::string text(std::size_t{1} << 20, 'v');
    Trace trace = small_trace();
    trace.facts.clear();
    trace.texts.clear();
    trace.details.clear();
    trace.findings.clear();
    trace.records.clear();
    const std::string_view kept = trace.keep(text);
    for (Seq seq = 1; seq <= most_trace_text / text.size() + 1; ++seq) {
        trace.records.push_back({.seq = seq, .kind = Kind::boot});
        trace.texts.emplace_back(seq, kept);
    }
    EXPECT_TRUE(error_reading(to_binary(trace)).contains("limit of 16 GiB of texts"));
}

TEST(TraceFile, MayBeSavedByAnEditor) {
    std::string text = "\xEF\xBB\xBF\r\n";
    for (const char c : to_jsonl(small_trace()))
        text += c == '\n' ? " \r\n\r\n" : std::string(1, c);
    const Result<Trace> read = read_trace(as_bytes(text), "x");
    ASSERT_TRUE(read) << error_of(read);
    EXPECT_EQ(difference(read.value(), small_trace()), "");
    EXPECT_EQ(error_of(read_trace(as_bytes(text + "?\n"), "x")),
              fmt::format("x:{}: this line is not JSON\n", std::ranges::count(text, '\n') + 1));
}

TEST(DamagedTrace, RefusesAStateThatContradictsTheChunksBefore) {
    FieldState wrong;
    wrong.set({1, 0}, 7);
    const Bytes columns = encode_chunk(small_trace(), {{6, 2, 1, 0}, 5, 0}, wrong);
    Trace trace;
    FieldState state;
    state.set({1, 0}, 1);
    EXPECT_EQ(decode_chunk(columns, {6, 2, 1, 0}, state, trace),
              "its state does not follow from the chunks before it");
    state.set({1, 0}, 7);
    EXPECT_EQ(decode_chunk(columns, {6, 2, 1, 0}, state, trace), "");
}

TEST(DamagedTrace, RefusesAFactOfALaterChunk) {
    FieldState none;
    const Bytes columns = encode_chunk(small_trace(), {{1, 2, 6, 0}, 0, 0}, none);
    Trace trace;
    FieldState state;
    EXPECT_EQ(decode_chunk(columns, {1, 2, 6, 0}, state, trace),
              "a fact, detail, or text belongs to an event of another chunk");
}

TEST(DamagedTrace, RefusesALongTextThatIsNotStored) {
    const std::string text(100, 'v');
    Trace source;
    source.records.resize(2);
    source.add_text(1, text.substr(1));
    source.add_text(2, text);
    FieldState none;
    const Bytes columns = encode_chunk(source, {{1, 2, 0, 2}, 0, 0}, none);
    // The chunk ends with 2 references, the column with the text, and 3 empty columns.
    const std::size_t size = columns.size() - 12 - text.size() - 1;
    const std::size_t references = size - 4 - 2;
    const auto error = [&](std::size_t at, std::uint8_t value) {
        Bytes damaged = columns;
        damaged[at] = value;
        Trace trace;
        FieldState state;
        return decode_chunk(damaged, {1, 2, 0, 2}, state, trace);
    };
    const auto in = [](const char* column) {
        return fmt::format("its column '{}' does not hold what it should", column);
    };
    EXPECT_EQ(error(size, 100), "");
    EXPECT_EQ(error(size, 99), in("long_text")) << "the text is longer";
    EXPECT_EQ(error(size, 63), in("long_text")) << "the stored text isn't long";
    EXPECT_EQ(error(references, 1), in("long_text")) << "there is no text -1";
    EXPECT_EQ(error(references + 1, 2), in("long_text")) << "there is no text 1";
}

// Damages the columns before they are packed, so that no checksum protects the decoder.
RC_GTEST_PROP(DamagedTrace, NeverCrashesOnAnyColumns, ()) {
    static const Bytes columns = [] {
        FieldState state = initial_state(small_trace());
        return encode_chunk(small_trace(), {{1, 15, 10, 3}, 0, 0}, state);
    }();
    Bytes damaged = columns;
    const int changes = *rc::gen::inRange(1, 5);
    for (int i = 0; i < changes; ++i) {
        const auto at = *rc::gen::inRange<std::size_t>(0, damaged.size());
        damaged[at] = *rc::gen::arbitrary<std::uint8_t>();
    }
    Trace trace;
    FieldState state;
    const ChunkRange range{1, *rc::gen::inRange<std::uint64_t>(14, 17), 10, 3};
    const std::string error = decode_chunk(damaged, range, state, trace);
    RC_CLASSIFY(!error.empty(), "refused");
    if (error.empty()) RC_ASSERT(trace.records.size() == range.events);
}

TEST(TraceFile, RecognizesBothFormsByTheirContent) {
    const Result<Trace> binary = read_trace(to_binary(small_trace()), "x");
    ASSERT_TRUE(binary) << error_of(binary);
    const std::string text = to_jsonl(small_trace());
    const Result<Trace> lines = read_trace(as_bytes(text), "x");
    ASSERT_TRUE(lines) << error_of(lines);
    EXPECT_EQ(difference(binary.value(), lines.value()), "");
}

TEST(TraceFile, SaysWhatAForeignFileProbablyIs) {
    const auto error = [](std::string_view text) {
        return error_of(read_trace(as_bytes(text), "x"));
    };
    EXPECT_EQ(error(""), "x: the file is empty: it holds no trace\n");
    EXPECT_EQ(error("nodes 5\n"), "x: this is not a trace of Whitewater\n");
    EXPECT_EQ(error("\x1F\x8B\x08"),
              "x: this is not a trace of Whitewater: if it is compressed, unpack it first\n");
    EXPECT_EQ(error("<!doctype html>"),
              "x: this is not a trace of Whitewater: it looks like a web page; 'whitewater "
              "run --trace' writes the trace itself\n");
}

}  // namespace
}  // namespace whitewater::sim::damaged_test
