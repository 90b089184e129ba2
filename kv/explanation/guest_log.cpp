// Finds the lines that another Raft logged while it handled one input.
#include "kv/explanation/guest_log.hpp"

#include <fmt/format.h>

#include <map>

#include "kv/explanation/files/file_words.hpp"
#include "kv/trace_schema.hpp"
#include "sim/base/lines.hpp"

namespace whitewater::kv {

using sim::Record;
using sim::Seq;

namespace {

constexpr std::size_t max_lines = 8;

// Returns true if the event's text is log output. Other events use their text for a path, a
// message, a value, or a configuration.
bool may_have_lines(const Record& event) {
    if (event.kind == sim::Kind::file_call || event.kind == sim::Kind::file_lost) return false;
    if (event.kind == sim::Kind::file_error) return is_file_sync(event);
    return is_node(event.node) && event.kind != sim::Kind::send &&
           !has_kind(event, TraceKind::observed) &&
           event.kind != static_cast<sim::Kind>(TraceKind::configured);
}

}  // namespace

std::string GuestLog::most_frequent_warning() const {
    constexpr std::size_t repetitions = 3;
    std::map<std::pair<NodeId, std::string>, std::size_t> counts;
    std::size_t most = repetitions - 1;
    std::string complaint;
    for (const Record& event : trace_.records) {
        if (event.time.us < trace_.records.back().time.us / 2 || !may_have_lines(event)) continue;
        for (const std::string_view line : lines_of(trace_.text_of(event.seq))) {
            if (!has_any(line, {"WARN", "warn", "ERRO", "error", "failed"})) continue;
            if (has_any(line, {"DEBUG"})) continue;
            const std::size_t count = ++counts[{event.node, without_digits(line)}];
            if (count <= most) continue;
            most = count;
            complaint = fmt::format("{} logged at least {} lines like this: {}",
                                    name_of(event.node), count, line);
        }
    }
    return complaint;
}

std::vector<std::string> GuestLog::take_lines_of(Seq seq) {
    const Record& event = trace_.records[seq - 1];
    const bool has_input = event.cause != 0 && trace_.records[event.cause - 1].node == event.node &&
                           trace_.records[event.cause - 1].time == event.time;
    const Seq input = has_input ? event.cause : seq;
    std::vector<std::string> lines;
    if (!taken_.insert(input).second) return lines;
    for (Seq at = input; at <= trace_.records.size(); ++at) {
        const Record& each = trace_.records[at - 1];
        if (each.time != event.time) break;
        const bool is_of_call = each.node == event.node && (at == input || each.cause == input);
        if (!is_of_call || !may_have_lines(each)) continue;
        for (const std::string_view line : lines_of(trace_.text_of(at)))
            if (!line.empty() && lines.size() < max_lines) lines.emplace_back(line);
    }
    return lines;
}

}  // namespace whitewater::kv
