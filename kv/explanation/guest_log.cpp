// Collects the texts of a call's input and of the events that it caused.
#include "kv/explanation/guest_log.hpp"

#include <algorithm>

#include "kv/explanation/files/file_words.hpp"
#include "kv/trace_schema.hpp"

namespace whitewater::kv {

using sim::Record;
using sim::Seq;

namespace {

constexpr std::size_t max_lines = 8;

// The other events have texts of their own.
bool may_have_lines(const Record& event) {
    if (event.kind == sim::Kind::file_call || event.kind == sim::Kind::file_lost) return false;
    if (event.kind == sim::Kind::file_error) return is_file_sync(event);
    return is_node(event.node) && event.kind != sim::Kind::send &&
           !has_kind(event, TraceKind::observed) &&
           event.kind != static_cast<sim::Kind>(TraceKind::configured);
}

}  // namespace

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
        std::string_view text = is_of_call && may_have_lines(each) ? trace_.text_of(at) : "";
        while (!text.empty() && lines.size() < max_lines) {
            const std::string_view line = text.substr(0, text.find('\n'));
            if (!line.empty()) lines.emplace_back(line);
            text.remove_prefix(std::min(text.size(), line.size() + 1));
        }
    }
    return lines;
}

}  // namespace whitewater::kv
