// Tests that binary traces are lossless and small.
#include "sim/trace/files/binary.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "sim/trace/deflate/deflate.hpp"
#include "sim/trace/files/chunk.hpp"
#include "sim/trace/files/json.hpp"
#include "sim/trace/files/parts.hpp"
#include "tests/sim/trace/encode_chunk.hpp"
#include "tests/sim/trace/samples.hpp"

namespace whitewater::sim::binary_test {
namespace {

TEST(TraceBinary, ReadsTheSmallTraceWithChunksOfAnySize) {
    for (const std::uint64_t events : {1U, 2U, 7U, 14U, 15U, 16U, 65'536U}) {
        const Result<Trace> back = from_binary(to_binary(small_trace(), events), "x.trace");
        ASSERT_TRUE(back) << error_of(back);
        EXPECT_EQ(difference(small_trace(), back.value()), "") << events << " events per chunk";
    }
}

TEST(TraceBinary, ReadsTheEmptyTrace) {
    const Result<Trace> back = from_binary(to_binary(Trace{}), "x.trace");
    ASSERT_TRUE(back) << error_of(back);
    EXPECT_EQ(difference(Trace{}, back.value()), "");
}

TEST(TraceBinary, ReadsFactsWithoutEvents) {
    Trace trace;
    trace.facts = {{0, node(1), 2, 5, 7}, {0, node(1), 2, 7, 9}};
    const Result<Trace> back = from_binary(to_binary(trace), "x.trace");
    ASSERT_TRUE(back) << error_of(back);
    EXPECT_EQ(difference(trace, back.value()), "");
}

RC_GTEST_PROP(TraceBinary, ReadsAnyTraceItWrote, ()) {
    const Trace trace = *any_trace();
    const auto events = *rc::gen::inRange<std::uint64_t>(1, 22);
    const Result<Trace> back = from_binary(to_binary(trace, events), "x.trace");
    RC_ASSERT(error_of(back) == "no error");
    RC_ASSERT(difference(trace, back.value()) == "");
}

RC_GTEST_PROP(TraceBinary, ReadsAnyTraceOneChunkAtATime, ()) {
    const Trace trace = *any_trace();
    const auto events = *rc::gen::inRange<std::uint64_t>(1, 22);
    const Bytes bytes = to_binary(trace, events);
    const auto parts = parts_of_binary(bytes, "x.trace");
    Trace joined = trace;
    joined.records.clear();
    joined.facts.clear();
    while (!parts->is_done()) {
        RC_ASSERT(parts->read_next().has_value());
        const Trace& part = parts->so_far().trace;
        RC_ASSERT(part.records.size() <= events);
        joined.records.append_range(part.records);
        joined.facts.append_range(part.facts);
        joined.details = part.details;
        joined.texts = part.texts;
    }
    RC_ASSERT(difference(trace, joined) == "");
}

// The archive of a run with a million events should fit into an email.
TEST(TraceBinary, TakesAtMostSixBytesPerEventOfABusyRun) {
    const Trace trace = busy_trace(200'000);
    const Bytes bytes = to_binary(trace);
    const std::size_t hundredths = bytes.size() * 100 / trace.records.size();
    RecordProperty("hundredths_of_a_byte_per_event", static_cast<int>(hundredths));
    fmt::print("{} events, {} facts: {}.{:02} bytes per event; {} as JSON Lines\n",
               trace.records.size(), trace.facts.size(), hundredths / 100, hundredths % 100,
               to_jsonl(trace).size() / trace.records.size());
    EXPECT_LE(hundredths, 600U);
    const Result<Trace> back = from_binary(bytes, "x.trace");
    ASSERT_TRUE(back) << error_of(back);
    EXPECT_EQ(difference(trace, back.value()), "");
}

// Returns a trace in which clients append to two values and read them after each time.
Trace trace_of_appends(std::size_t appends) {
    Trace trace;
    std::string values[2];
    for (std::size_t i = 1; i <= appends; ++i) {
        Record record;
        record.seq = i;
        trace.records.push_back(record);
        trace.add_text(i, values[i % 2] += fmt::format("{:x} ", mix(i)));
    }
    return trace;
}

TEST(TraceBinary, GrowsWithWhatWasWrittenAndNotWithWhatWasRead) {
    const std::size_t once = to_binary(trace_of_appends(1'000)).size();
    EXPECT_LT(to_binary(trace_of_appends(4'000)).size(), 5 * once);
    const Trace trace = trace_of_appends(4'000);
    const Result<Trace> back = from_binary(to_binary(trace, 500), "x.trace");
    ASSERT_TRUE(back) << error_of(back);
    EXPECT_EQ(difference(trace, back.value()), "");
}

// So a small file can't claim texts that exhaust the memory.
TEST(TraceBinary, ReadsTheVersionsOfATextIntoTheSameMemory) {
    Trace trace;
    trace.records.resize(300);
    for (Seq seq = 1; seq <= trace.records.size(); ++seq) {
        trace.records[seq - 1].seq = seq;
        trace.add_text(seq, std::string(50'000 + seq * 7 % 100, 'v'));
    }
    const Result<Trace> back = from_binary(to_binary(trace), "x.trace");
    ASSERT_TRUE(back) << error_of(back);
    for (const Trace::TextOf& text : back.value().texts)
        ASSERT_EQ(text.text.data(), back.value().texts[0].text.data());
}

TEST(TraceBinary, StaysWithinTheLargestExpansionIfAllEventsAreEqual) {
    Trace trace;
    for (Seq seq = 1; seq <= 100'000; ++seq) {
        Record record;
        record.seq = seq;
        record.kind = Kind::timer_fired;
        trace.records.push_back(record);
    }
    const Bytes bytes = to_binary(trace);
    EXPECT_GE(bytes.size() * largest_expansion, trace.records.size() * 11);
    const Result<Trace> back = from_binary(bytes, "x.trace");
    ASSERT_TRUE(back) << error_of(back);
    EXPECT_EQ(difference(trace, back.value()), "");
}

// Sends the trace to `sink` as a run does: each event, then its facts.
void replay(const Trace& trace, Sink& sink) {
    std::size_t fact = 0;
    std::size_t text = 0;
    for (const Record& record : trace.records) {
        const bool has_text = text < trace.texts.size() && trace.texts[text].seq == record.seq;
        sink.on_record(record, has_text ? trace.texts[text++].text : "");
        while (fact < trace.facts.size() && trace.facts[fact].seq == record.seq)
            sink.on_fact(trace.facts[fact++]);
    }
}

TEST(TraceBinary, IsTheSameIfWrittenDuringTheRun) {
    const Trace trace = busy_trace(500);
    for (const std::uint64_t events_per_chunk : {1U, 7U, 100U, 499U, 500U, 501U}) {
        BinaryRecording recording(events_per_chunk);
        replay(trace, recording);
        EXPECT_EQ(recording.events(), trace.records.size());
        EXPECT_EQ(recording.file(trace), to_binary(trace, events_per_chunk))
            << events_per_chunk << " events per chunk";
    }
}

TEST(TraceBinary, RecordsAnEmptyRun) {
    const Trace nothing;
    EXPECT_EQ(BinaryRecording().file(nothing), to_binary(nothing));
}

// Version 2 of the format had two columns less.
TEST(TraceBinary, ReadsLongTextsOfVersion2) {
    const std::string text(100, 'v');
    Bytes columns;
    Writer writer(columns);
    for (std::size_t i = 0; i < 24; ++i) {
        const auto column = static_cast<ChunkColumn>(i);
        const bool has_number = column >= ChunkColumn::kind && column <= ChunkColumn::mask;
        if (column == ChunkColumn::text_bytes)
            writer.blob(as_bytes(text));
        else if (column == ChunkColumn::text_size)
            writer.blob(as_bytes("\x64"));
        else if (column == ChunkColumn::text_seq)
            writer.blob(as_bytes("\x01"));
        else
            writer.blob(as_bytes(std::string(has_number ? 1 : 0, '\0')));
    }
    Trace trace;
    FieldState state;
    EXPECT_EQ(decode_chunk(columns, {1, 1, 0, 1}, state, trace), "");
    ASSERT_EQ(trace.texts.size(), 1U);
    EXPECT_EQ(trace.texts[0].text, text);
}

TEST(TraceBinary, KeepsTheStateAtTheStartOfEachChunk) {
    const Trace trace = small_trace();
    FieldState state = initial_state(trace);
    EXPECT_EQ(state.at({1, 0}), 0U);
    ChunkStart start;
    start.range.facts = 8;
    encode_chunk(trace, start, state);
    EXPECT_EQ(state.at({1, 0}), 1U) << "n1 is up";
    EXPECT_EQ(state.at({1, 1}), 2U) << "n1 leads";
    EXPECT_EQ(state.at({1, 3}), 0xDEADBEEFDEADBEEFU);
    EXPECT_EQ(state.at({2, 2}), 1U) << "n2 is in term 1";
}

}  // namespace
}  // namespace whitewater::sim::binary_test
