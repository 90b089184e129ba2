// Compares the texts that two servers have observed, or looks up a state by its hash.
#include "scenarios/explain/diverged_state.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/explain/events/vocabulary.hpp"

namespace whitewater::explain {

namespace {

// Returns the word or field of the text that holds the byte at `offset`, or that ends there.
std::string_view field_around(std::string_view text, std::size_t offset) {
    constexpr std::string_view separators = " ,;";
    const std::size_t begin = text.substr(0, offset).find_last_of(separators) + 1;
    const std::size_t end = text.find_first_of(separators, offset);
    return text.substr(0, end).substr(begin);
}

// Returns a sentence that quotes the first field in which two servers' observations of the same
// position differ. Returns an empty string if no single field shows the difference.
std::string difference_of_observations(const sim::Record& later, const sim::Record& earlier,
                                       const sim::Trace& trace) {
    const std::string_view found = trace.text_of(later.seq);
    const std::string_view expected = trace.text_of(earlier.seq);
    // A trace keeps the beginning of a long observation, and a hash of the whole.
    if (found == expected) return "They differ only after the part that the trace has kept.";
    const auto mismatch = std::ranges::mismatch(found, expected).in1;
    const auto offset = static_cast<std::size_t>(mismatch - found.begin());
    const std::string_view found_field = field_around(found, offset);
    const std::string_view expected_field = field_around(expected, offset);
    // "x=1" and "x=1 y=2" first differ between two fields.
    if (found_field == expected_field) return {};
    return fmt::format("The first difference is that {} has \"{}\" where {} had \"{}\".",
                       name_of(later.node), found_field, name_of(earlier.node), expected_field);
}

// Returns a sentence that names the entry after which some server had the wrong state's hash, or an
// empty string. A trace has only the hash of our own store. But if a snapshot that claims entry 7
// holds the state after entry 5, some server has had that hash before.
std::string difference_of_hashes(const sim::Record& wrong, const sim::Trace& trace) {
    for (sim::Seq seq = wrong.seq - 1; seq > 0; --seq) {
        const sim::Record& event = trace.records[seq - 1];
        if (has_kind(event, TraceKind::applied) && event.b == wrong.b && event.a != wrong.a)
            return fmt::format("{}'s state for entry {} is the one that {} had after entry {}.",
                               name_of(wrong.node), wrong.a, name_of(event.node), event.a);
    }
    return {};
}

}  // namespace

const sim::TraceFinding* divergence_at(sim::Seq event, const sim::Trace& trace) {
    if (event == 0) return nullptr;
    for (const sim::TraceFinding& finding : trace.findings) {
        const FindingKind kind = finding_kind(finding);
        const bool is_divergence =
            kind.is(Variant::different_states) || kind.is(Variant::different_observations);
        if (is_divergence && finding.event == event) return &finding;
    }
    return nullptr;
}

std::string differing_part(const sim::TraceFinding& divergence, const sim::Trace& trace) {
    const sim::Record& event = trace.records[divergence.event - 1];
    if (!has_kind(event, TraceKind::observed)) return difference_of_hashes(event, trace);
    for (const sim::Seq earlier : divergence.events)
        if (earlier != 0 && earlier < event.seq)
            return difference_of_observations(event, trace.records[earlier - 1], trace);
    return {};
}

sim::Seq last_restore(NodeId server, sim::Seq seq, const sim::Trace& trace) {
    sim::Seq saved = 0;
    for (; seq > 0; --seq) {
        const sim::Record& event = trace.records[seq - 1];
        if (event.node != server) continue;
        const bool is_restart = event.kind == sim::Kind::boot && event.a > 1;
        if (is_restart || has_kind(event, TraceKind::snapshot_loaded) ||
            has_kind(event, TraceKind::restored))
            return seq;
        if (saved == 0 && has_kind(event, TraceKind::snapshot_taken)) saved = seq;
    }
    return saved;
}

}  // namespace whitewater::explain
