// Fuzzes the trace reader. Bytes are refused with an error, or they are a trace that every command
// can read.
#include <nlohmann/json.hpp>

#include "kv/cluster/observers/offline.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/explanation.hpp"
#include "scenarios/export/export.hpp"
#include "sim/base/check.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/chunk.hpp"
#include "sim/trace/files/file.hpp"
#include "sim/trace/files/invariants.hpp"
#include "sim/trace/files/json.hpp"
#include "tests/fuzz/fuzz.hpp"
#include "tests/fuzz/trace_checksums.hpp"
#include "tools/analysis/diff/diff.hpp"
#include "tools/whitewater/traces/diff/comparison_text.hpp"
#include "tools/whitewater/traces/show.hpp"

namespace whitewater::fuzz {
namespace {

constexpr const char* file = "fuzzed.trace";
const linearizability::SearchBudget budget{.steps = 100'000, .memory = 10'000'000};

// Checks that both forms are lossless.
void check_writing(const sim::Trace& trace) {
    const std::string text = sim::to_jsonl(trace);
    const Result<sim::Trace> from_text = sim::from_jsonl(text, file);
    CHECK(from_text.has_value(), "{}", to_text(from_text.errors().front()));
    CHECK(sim::to_jsonl(from_text.value()) == text, "JSON Lines change the trace:\n{}", text);
    const Bytes bytes = sim::to_binary(trace, trace.records.size() / 2 + 1);  // two chunks
    const Result<sim::Trace> from_bytes = sim::from_binary(bytes, file);
    CHECK(from_bytes.has_value(), "{}", to_text(from_bytes.errors().front()));
    CHECK(sim::to_jsonl(from_bytes.value()) == text, "the binary form changes the trace:\n{}",
          text);
}

// Checks that each sentence of the explanation refers to existing events.
void explain(const sim::Trace& trace, const kv::OfflineJudgement& judgement) {
    const linearizability::Verdict history = linearizability::check(judgement.history, budget);
    const explain::Explanation explanation = explain::explain(trace, {judgement.findings, history});
    for (const explain::Sentence& sentence : explanation.sentences) {
        CHECK(!sentence.text.empty() && !sentence.events.empty());
        for (const sim::Seq seq : sentence.events) CHECK(seq >= 1 && seq <= trace.records.size());
    }
}

// A trace that contradicts itself may fail a CHECK, but must not crash the program.
void judge(const sim::Trace& trace) {
    try {
        const kv::OfflineJudgement judgement = kv::judge_offline(trace);
        CHECK(judgement.observations <= trace.records.size());
        explain(trace, judgement);
    } catch (const CheckFailure&) {
    }
}

std::string shown(const sim::Trace& trace, const tools::ShowOptions& options) {
    std::string text;
    tools::write_events(trace, options, [&](std::string_view piece) { text += piece; });
    return text;
}

void show(const sim::Trace& trace) {
    tools::ShowOptions options;
    for (const auto detail :
         {tools::ShowOptions::Detail::summary, tools::ShowOptions::Detail::everything}) {
        options.detail = detail;
        CHECK(!shown(trace, options).empty());
    }
    if (trace.records.empty()) return;
    options.why = trace.records.back().seq;
    CHECK(!shown(trace, options).empty());
    tools::write_reasons(trace, options, [](std::string_view) {});
}

void check_exports(const sim::Trace& trace) {
    std::string text;
    const scenarios::TextOut out = [&](std::string_view piece) { text += piece; };
    scenarios::EventFilter filter;
    filter.with_arrivals = true;
    for (const auto detail :
         {scenarios::EventFilter::Detail::standard, scenarios::EventFilter::Detail::everything}) {
        filter.detail = detail;
        scenarios::write_shiviz(trace, filter, out);
        scenarios::write_mermaid(trace, filter, {}, out);
        text.clear();
        scenarios::write_perfetto(trace, filter, out);
        CHECK(nlohmann::json::accept(text), "this is not JSON:\n{}", text);
    }
    text.clear();
    if (!scenarios::write_history(trace, file, out))
        CHECK(text.empty(), "{} was written before it was refused", text);
}

// Checks that a trace equals itself and differs from a shorter one only in the missing event.
void check_comparison(const sim::Trace& trace) {
    CHECK(analysis::compare(trace, trace).differences.empty());
    if (trace.records.empty()) return;
    sim::Trace shorter = trace;
    const sim::Seq last = shorter.records.size();
    shorter.records.pop_back();
    std::erase_if(shorter.facts, [&](const sim::Fact& fact) { return fact.seq == last; });
    std::erase_if(shorter.texts, [&](const sim::Trace::TextOf& text) { return text.seq == last; });
    const analysis::Comparison comparison = analysis::compare(trace, shorter);
    CHECK(comparison.same == last - 1 && comparison.differences.size() == 1);
    CHECK(!tools::format_comparison(trace, shorter, comparison, {}).empty());
}

void check_trace(const sim::Trace& trace) {
    CHECK(!sim::violated_invariant(trace).has_value());
    check_writing(trace);
    judge(trace);
    show(trace);
    check_exports(trace);
    check_comparison(trace);
}

void check_file(ByteView bytes) {
    const Result<sim::Trace> trace = sim::read_trace(bytes, file);
    if (trace) return check_trace(trace.value());
    for (const Diagnostic& error : trace.errors()) CHECK(!error.message.empty());
}

// Decodes the columns of a chunk without compression or checksums, so that changes reach the
// decoder.
void check_columns(Choices input) {
    sim::ChunkRange range;
    range.events = input.byte();
    range.facts = input.byte();
    range.texts = input.byte();
    sim::Trace trace;
    trace.schema = kv::trace_schema();
    sim::FieldState state;
    const std::string error = sim::decode_chunk(input.rest(), range, state, trace);
    if (!error.empty()) return;
    CHECK(trace.records.size() == range.events);
    if (!sim::violated_invariant(trace)) check_trace(trace);
}

}  // namespace
}  // namespace whitewater::fuzz

// After a first byte 'C', the input is the columns of a chunk. After 'S', it is a binary trace
// whose checksums are fixed first. All other inputs are files.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    const ByteView input{data, size};
    const std::uint8_t form = size > 0 ? data[0] : 0;
    if (form == 'C')
        fuzz::check_columns(fuzz::Choices(input.subspan(1)));
    else if (form == 'S')
        fuzz::check_file(fuzz::with_valid_checksums(input.subspan(1)));
    else
        fuzz::check_file(input);
    return 0;
}
