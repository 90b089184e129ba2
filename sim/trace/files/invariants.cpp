// Checks the invariants of a trace, one event at a time.
//
// - Events are numbered 1, 2, 3, and so on. 0 is no event, or the beginning of the run.
// - A cause comes before its effect. The event that sent a message identifies it: msg <= seq.
// - Time starts at 0 or later, and never goes back.
// - Details, facts, and texts are in the order of their events. An event has at most one text.
// - Addresses are n1 to n63 (the numbers 1 to 63), c1 to c63 (65 to 127), and nobody (0).
// - The schema lists kinds in increasing order. Those below 64 belong to the simulator, and the
//   others to the program that runs on it.
#include "sim/trace/files/invariants.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/trace/files/parts.hpp"
#include "sim/trace/names.hpp"

namespace whitewater::sim {

namespace {

using Broken = std::optional<std::string>;

constexpr Time last_time{(std::int64_t{1} << 53) - 1};

Broken in_records(const Trace& trace, const EarlierParts& earlier) {
    Seq expected = earlier.events;
    Time previous = earlier.time;
    for (const Record& record : trace.records) {
        if (record.seq != ++expected)
            return fmt::format("event {} has the number {}", expected, record.seq);
        if (record.cause >= record.seq)
            return fmt::format("event {} names the later event {} as its cause", record.seq,
                               record.cause);
        if (record.msg > record.seq)
            return fmt::format("event {} is about message {}, which is not yet sent", record.seq,
                               record.msg);
        if (record.time < previous)
            return fmt::format("time goes back at event {}: {}us after {}us", record.seq,
                               record.time.us, previous.us);
        if (record.time > last_time)
            return fmt::format("event {} is at {}us, which is too late for a trace", record.seq,
                               record.time.us);
        if (!is_address(record.node) || !is_address(record.peer))
            return fmt::format(
                "event {} is at address {} with peer {}: there are only 1..63, 65..127", record.seq,
                record.node.value, record.peer.value);
        previous = record.time;
    }
    return {};
}

Broken in_facts(const Trace& trace, const EarlierParts& earlier) {
    const Seq last = earlier.events + trace.records.size();
    Seq previous = earlier.events;
    for (const Fact& fact : trace.facts) {
        if (fact.seq < previous || fact.seq > last)
            return fmt::format(
                "a fact of event {} follows one of event {}, and there are {} events", fact.seq,
                previous, last);
        if (!is_address(fact.entity))
            return fmt::format(
                "a fact of event {} is about address {}: there are only 1..63, "
                "65..127",
                fact.seq, fact.entity.value);
        previous = fact.seq;
    }
    return {};
}

Broken in_texts(const Trace& trace, const EarlierParts& earlier) {
    const Seq last = earlier.events + trace.records.size();
    Seq previous = earlier.texts == 0 ? 0 : trace.texts[earlier.texts - 1].seq;
    for (const Trace::TextOf& text : std::span(trace.texts).subspan(earlier.texts)) {
        if (text.seq <= previous || text.seq > last)
            return fmt::format(
                "a text of event {} follows one of event {}, and there are {} events", text.seq,
                previous, last);
        previous = text.seq;
    }
    return {};
}

// `next` is the following detail of the same event, or null.
bool is_valid(const Detail& detail, const Detail* next, DetailType type) {
    const bool repeats = next != nullptr && next->key == detail.key;
    const bool is_in_range = detail.value < max_addresses &&
                             is_address(NodeId{static_cast<std::uint32_t>(detail.value)});
    if (next != nullptr && next->key < detail.key) return false;
    if (type == DetailType::groups) return is_in_range && (repeats || detail.value == 0);
    if (type == DetailType::nodes) return is_in_range && detail.value != 0;
    if (type == DetailType::node) return is_in_range && !repeats;
    return !repeats && (type != DetailType::flag || detail.value <= 1);
}

Broken in_details(const Trace& trace, const EarlierParts& earlier, const Names& names) {
    const Seq last = earlier.events + trace.records.size();
    Seq previous = earlier.events + 1;
    for (const Detail& detail : std::span(trace.details).subspan(earlier.details)) {
        if (detail.seq > last) break;
        if (detail.seq < previous)
            return fmt::format("a detail of event {} is out of order", detail.seq);
        const bool is_last = &detail == &trace.details.back() || (&detail + 1)->seq != detail.seq;
        const DetailType type = names.of(detail.key).type;
        if (!names.of(trace.records[detail.seq - earlier.events - 1].kind).may_have(detail.key) ||
            !is_valid(detail, is_last ? nullptr : &detail + 1, type))
            return fmt::format("detail {} of event {} is not what the schema says",
                               static_cast<int>(detail.key), detail.seq);
        previous = detail.seq;
    }
    return {};
}

Broken in_schema(const Schema& schema, const Names& names) {
    for (std::size_t i = 1; i < schema.kinds.size(); ++i)
        if (schema.kinds[i].kind <= schema.kinds[i - 1].kind)
            return fmt::format("the schema lists kind '{}' out of order", schema.kinds[i].name);
    int previous = -1;
    for (const Schema::DetailRow& row : schema.details) {
        const int key = static_cast<int>(row.key);
        if (key <= previous || names.details().word(static_cast<std::uint8_t>(key)).empty())
            return fmt::format("the schema's detail '{}' is out of order or has no usable name",
                               row.name);
        previous = key;
    }
    return {};
}

Broken in_part(const Trace& trace, const EarlierParts& earlier) {
    const Names names(trace.schema);
    if (Broken broken = in_schema(trace.schema, names)) return broken;
    if (Broken broken = in_records(trace, earlier)) return broken;
    if (Broken broken = in_details(trace, earlier, names)) return broken;
    if (Broken broken = in_facts(trace, earlier)) return broken;
    return in_texts(trace, earlier);
}

}  // namespace

std::optional<std::string> violated_invariant(const Trace& trace) {
    return in_part(trace, {});
}

bool is_within(const TraceFinding& finding, Seq last) {
    const auto is_missing = [last](Seq seq) { return seq == 0 || seq > last; };
    return finding.event <= last && std::ranges::none_of(finding.events, is_missing);
}

std::optional<std::string> violated_in_part(const Trace& trace, const EarlierParts& earlier) {
    const Seq last = earlier.events + trace.records.size();
    for (const TraceFinding& finding : trace.findings)
        if (!is_within(finding, last))
            return fmt::format("a finding names an event that is not among the {} events", last);
    return in_part(trace, earlier);
}

}  // namespace whitewater::sim
