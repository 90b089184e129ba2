// Finds the lines that another Raft logged while it handled one input.
#include "scenarios/explain/guest_log.hpp"

#include <fmt/format.h>

#include <map>

#include "scenarios/explain/events/file_words.hpp"
#include "scenarios/explain/events/vocabulary.hpp"
#include "sim/base/text.hpp"

namespace whitewater::explain {

namespace {

constexpr std::size_t max_lines = 8;

// Returns true if the event's text is log output. Other events use their text for a path, a
// message, a value, or a configuration.
bool may_have_lines(const Record& event) {
    if (event.kind == sim::Kind::file_call || event.kind == sim::Kind::file_lost) return false;
    if (event.kind == sim::Kind::file_damaged) return false;
    if (event.kind == sim::Kind::file_error) return is_file_sync(event);
    return is_node(event.node) && event.kind != sim::Kind::send &&
           !has_kind(event, TraceKind::observed) &&
           event.kind != static_cast<sim::Kind>(TraceKind::configured);
}

}  // namespace

// Returns a sentence that quotes the warning or error that one server logged most often in the
// second half of the run, because that often names the reason for a stall. Lines that differ only
// in digits count as one. Returns an empty string if no line came three times.
std::string most_frequent_warning(const sim::Trace& trace) {
    constexpr std::size_t repetitions = 3;
    std::map<std::pair<NodeId, std::string>, std::size_t> counts;
    std::size_t highest_count = repetitions - 1;  // a line must beat this count to be quoted
    std::string complaint;
    for (const Record& event : trace.records) {
        if (event.time.us < trace.records.back().time.us / 2 || !may_have_lines(event)) continue;
        for (const std::string_view line : lines_of(trace.text_of(event.seq))) {
            if (!has_any(line, {"WARN", "warn", "ERRO", "error", "failed"})) continue;
            if (has_any(line, {"DEBUG"})) continue;
            const std::size_t count = ++counts[{event.node, without_digits(line)}];
            if (count <= highest_count) continue;
            highest_count = count;
            complaint = fmt::format("{} logged at least {} lines like this: {}",
                                    name_of(event.node), count, line);
        }
    }
    return complaint;
}

// Returns the first lines that the Raft logged during the call in which the event happened. A trace
// attaches them to the call's input and to the events that it caused.
std::vector<std::string> lines_logged_at(Seq seq, const sim::Trace& trace) {
    const Record& event = trace.records[seq - 1];
    // A cause on another node or at an earlier time, such as the call that set a timer, is not part
    // of this call. Then the event is itself the input.
    const bool has_input = event.cause != 0 && trace.records[event.cause - 1].node == event.node &&
                           trace.records[event.cause - 1].time == event.time;
    const Seq input = has_input ? event.cause : seq;
    std::vector<std::string> lines;
    for (Seq position = input; position <= trace.records.size(); ++position) {
        const Record& record = trace.records[position - 1];
        // All events of one call have the same simulated time.
        if (record.time != event.time) break;
        const bool is_of_call =
            record.node == event.node && (position == input || record.cause == input);
        if (!is_of_call || !may_have_lines(record)) continue;
        std::string text(trace.text_of(position));
        // A stall's text is a place in the code, which shouldn't pass for the Raft's own words.
        if (has_kind(record, TraceKind::stalled) && !text.empty())
            text.insert(0, "(Whitewater) a thread stalls in ");
        for (const std::string_view line : lines_of(text))
            if (!line.empty() && lines.size() < max_lines) lines.emplace_back(line);
    }
    return lines;
}

}  // namespace whitewater::explain
