// Writes and reads each field of a result, in the order of the struct.
#include "tools/whitewater/campaign/workers/result_bytes.hpp"

#include <algorithm>
#include <type_traits>

#include "sim/base/check.hpp"

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::RunFigures;
using scenarios::RunResult;

namespace {

void write_texts(const std::vector<std::string>& texts, Writer& to) {
    to.u64(texts.size());
    for (const std::string& text : texts) to.blob(as_bytes(text));
}

std::string read_text(Reader& from) {
    return std::string(as_text(from.blob()));
}

std::vector<std::string> read_texts(Reader& from) {
    std::vector<std::string> texts(from.u64());
    for (std::string& text : texts) text = read_text(from);
    return texts;
}

std::uint64_t bits(std::int64_t number) {
    return static_cast<std::uint64_t>(number);
}

std::int64_t read_signed(Reader& from) {
    return static_cast<std::int64_t>(from.u64());
}

// A worker is the same program, so plain values can travel as they are in memory.
template <class Item>
void write_items(const std::vector<Item>& items, Writer& to) {
    static_assert(std::has_unique_object_representations_v<Item>);
    to.blob({reinterpret_cast<const std::uint8_t*>(items.data()), items.size() * sizeof(Item)});
}

template <class Item>
void read_items(std::vector<Item>& items, Reader& from) {
    const ByteView bytes = from.blob();
    items.resize(bytes.size() / sizeof(Item));
    std::copy_n(bytes.begin(), items.size() * sizeof(Item),
                reinterpret_cast<std::uint8_t*>(items.data()));
}

void write_finding(const Finding& finding, Writer& to) {
    to.u8(static_cast<std::uint8_t>(finding.verdict));
    write_texts({finding.name, finding.sentence, finding.signature, finding.id, finding.summary},
                to);
    to.u64(bits(finding.at.us));
    to.u64(finding.event);
    for (const int number : {finding.where.line, finding.where.column, finding.where.length})
        to.u64(bits(number));
    write_items(finding.servers, to);
    write_items(finding.entries, to);
    write_items(finding.events, to);
    write_items(finding.operations, to);
}

Finding read_finding(Reader& from) {
    Finding finding;
    finding.verdict = static_cast<scenarios::Verdict>(from.u8());
    const std::vector<std::string> texts = read_texts(from);
    finding.name = texts[0];
    finding.sentence = texts[1];
    finding.signature = texts[2];
    finding.id = texts[3];
    finding.summary = texts[4];
    finding.at.us = read_signed(from);
    finding.event = from.u64();
    for (int* number : {&finding.where.line, &finding.where.column, &finding.where.length})
        *number = static_cast<int>(read_signed(from));
    read_items(finding.servers, from);
    read_items(finding.entries, from);
    read_items(finding.events, from);
    read_items(finding.operations, from);
    return finding;
}

void write_figures(const RunFigures& figures, Writer& to) {
    to.u64(bits(figures.ended.us));
    for (const std::uint64_t count : {figures.steps, figures.records, figures.elections,
                                      figures.committed, figures.operations, figures.answered})
        to.u64(count);
    to.u8(figures.recovery.has_value() ? 1 : 0);
    to.u64(bits(figures.recovery.value_or(Duration{}).us));
    write_texts(figures.faults, to);
    for (const auto& [kind, count] : figures.fault_counts) {
        to.u64(count);
        to.u8(static_cast<std::uint8_t>(kind));
    }
    to.u64(0);
    to.blob(as_bytes(figures.linearizability));
}

RunFigures read_figures(Reader& from) {
    RunFigures figures;
    figures.ended.us = read_signed(from);
    for (std::uint64_t* count : {&figures.steps, &figures.records, &figures.elections,
                                 &figures.committed, &figures.operations, &figures.answered})
        *count = from.u64();
    const bool has_recovered = from.u8() != 0;
    const Duration recovery{read_signed(from)};
    if (has_recovered) figures.recovery = recovery;
    figures.faults = read_texts(from);
    while (const std::uint64_t count = from.u64())
        figures.fault_counts[static_cast<scenarios::FaultKind>(from.u8())] = count;
    figures.linearizability = read_text(from);
    return figures;
}

void write_skipped(const raft::SkippedCheck& skipped, Writer& to) {
    to.u8(static_cast<std::uint8_t>(skipped.check));
    for (std::size_t i = 0; i < raft::evidence_count; ++i)
        to.u8(skipped.missing.contains(static_cast<raft::Evidence>(i)) ? 1 : 0);
}

raft::SkippedCheck read_skipped(Reader& from) {
    raft::SkippedCheck skipped;
    skipped.check = static_cast<raft::Check>(from.u8());
    for (std::size_t i = 0; i < raft::evidence_count; ++i)
        if (from.u8() != 0) skipped.missing.insert(static_cast<raft::Evidence>(i));
    return skipped;
}

}  // namespace

void write_result(const RunResult& result, Writer& to) {
    to.u64(result.seed);
    to.u8(static_cast<std::uint8_t>(result.verdict));
    to.u64(result.findings.size());
    for (const Finding& finding : result.findings) write_finding(finding, to);
    write_texts(result.warnings, to);
    write_texts({result.known.begin(), result.known.end()}, to);
    to.u64(result.skipped.size());
    for (const raft::SkippedCheck& skipped : result.skipped) write_skipped(skipped, to);
    to.blob(as_bytes(result.void_reason));
    to.u64(result.exemptions.size());
    for (const scenarios::Exemption& exemption : result.exemptions)
        write_texts({exemption.id, exemption.what, exemption.reason}, to);
    to.u64(result.fingerprint);
    write_figures(result.figures, to);
}

RunResult read_result(Reader& from) {
    RunResult result;
    result.seed = from.u64();
    result.verdict = static_cast<scenarios::Verdict>(from.u8());
    result.findings.resize(from.u64());
    for (Finding& finding : result.findings) finding = read_finding(from);
    result.warnings = read_texts(from);
    for (std::string& signature : read_texts(from)) result.known.insert(std::move(signature));
    result.skipped.resize(from.u64());
    for (raft::SkippedCheck& skipped : result.skipped) skipped = read_skipped(from);
    result.void_reason = read_text(from);
    result.exemptions.resize(from.u64());
    for (scenarios::Exemption& exemption : result.exemptions) {
        const std::vector<std::string> texts = read_texts(from);
        exemption = {texts[0], texts[1], texts[2]};
    }
    result.fingerprint = from.u64();
    result.figures = read_figures(from);
    CHECK(from.ok(), "a worker sent an incomplete result");
    return result;
}

}  // namespace whitewater::tools
