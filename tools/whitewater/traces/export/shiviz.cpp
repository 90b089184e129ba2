// Writes a trace as a log with vector clocks for ShiViz.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/printable.hpp"
#include "tools/whitewater/support/text_buffer.hpp"
#include "tools/whitewater/support/text_lines.hpp"
#include "tools/whitewater/traces/export/export.hpp"
#include "tools/whitewater/traces/show/event_formatter.hpp"

namespace whitewater::tools {

using sim::Record;
using sim::Seq;
using sim::Trace;

const std::string_view shiviz_expression =
    R"((?<number>\d+) (?<time>\d+\.\d+s) (?<kind>\S+) (?<host>\S+) (?<clock>\{\S*\}) (?<event>.*))";

namespace {

using VectorClock = std::vector<std::uint32_t>;  // by host

// Computes the vector clocks.
class Clocks {
  public:
    // Counts only the events in `counted`. Keeps references to both arguments.
    Clocks(const Trace& trace, const std::vector<bool>& counted)
        : trace_(trace),
          counted_(counted),
          hosts_(max_addresses, no_host),
          is_needed_(trace.records.size(), false) {
        for (const Record& record : trace.records) {
            std::uint32_t& host = hosts_[record.node.value];
            if (host == no_host) {
                host = static_cast<std::uint32_t>(names_.size());
                names_.push_back(record.node == nobody ? "scenario" : name_of(record.node));
            }
            if (is_from_elsewhere(record)) is_needed_[record.cause - 1] = true;
        }
        known_.assign(names_.size(), VectorClock(names_.size(), 0));
    }

    // Returns the clock after this event. Call it for each event in order.
    const VectorClock& pass(const Record& record) {
        const std::uint32_t host = hosts_[record.node.value];
        VectorClock& clock = known_[host];
        if (is_from_elsewhere(record)) {
            const VectorClock& before = kept_[place_[record.cause - 1]];
            for (std::size_t i = 0; i < clock.size(); ++i) clock[i] = std::max(clock[i], before[i]);
        }
        if (counted_[record.seq - 1]) ++clock[host];
        if (is_needed_[record.seq - 1]) {
            place_.resize(trace_.records.size());
            place_[record.seq - 1] = static_cast<std::uint32_t>(kept_.size());
            kept_.push_back(clock);
        }
        return clock;
    }

    const std::string& host_of(const Record& record) const {
        return names_[hosts_[record.node.value]];
    }
    const std::vector<std::string>& hosts() const { return names_; }

  private:
    static constexpr std::uint32_t no_host = 0xFFFFFFFFU;

    bool is_from_elsewhere(const Record& record) const {
        return record.cause != 0 && trace_.records[record.cause - 1].node != record.node;
    }

    const Trace& trace_;
    const std::vector<bool>& counted_;
    std::vector<std::uint32_t> hosts_;  // by address
    std::vector<std::string> names_;
    std::vector<VectorClock> known_;  // by host
    // The clocks of events that cause events on other hosts.
    std::vector<bool> is_needed_;
    std::vector<std::uint32_t> place_;  // by event: its index in kept_
    std::vector<VectorClock> kept_;
};

// Replaces spaces, which the regular expression does not allow in a kind.
std::string one_word(std::string_view name) {
    std::string word = name.empty() ? "-" : printable(name);
    std::replace(word.begin(), word.end(), ' ', '_');
    return word;
}

// JavaScript also ends lines at U+2028 and U+2029, so the rest of a text could pass for an event.
std::string one_line(std::string text) {
    for (const std::string_view end : {"\xE2\x80\xA8", "\xE2\x80\xA9"})
        for (std::size_t at = text.find(end); at != std::string::npos; at = text.find(end, at))
            text.replace(at, end.size(), "   ");
    return text;
}

}  // namespace

void write_shiviz(const Trace& trace, const EventFilter& filter, const TextOut& out) {
    const EventFormatter formatter(trace);
    const sim::Names names(trace.schema);
    const std::vector<bool> wanted = selected_events(trace, filter, formatter);
    Clocks clocks(trace, wanted);
    TextBuffer buffer(out);
    // ShiViz takes the first line of an uploaded file for the expression, and the second for what
    // separates several runs.
    buffer.text() += fmt::format("{}\n\n", shiviz_expression);
    for (const Record& record : trace.records) {
        const VectorClock& clock = clocks.pass(record);
        if (!wanted[record.seq - 1]) continue;
        std::string& line = buffer.text();
        const std::string_view kind = names.kinds().word(static_cast<std::uint64_t>(record.kind));
        fmt::format_to(std::back_inserter(line), "{} {} {} {} ", record.seq, full_time(record.time),
                       one_word(kind), clocks.host_of(record));
        char separator = '{';
        for (std::size_t host = 0; host < clock.size(); ++host) {
            if (clock[host] == 0) continue;
            fmt::format_to(std::back_inserter(line), "{}\"{}\":{}", separator, clocks.hosts()[host],
                           clock[host]);
            separator = ',';
        }
        fmt::format_to(std::back_inserter(line), "}} {}\n", one_line(formatter.describe(record)));
        buffer.flush_if_large();
    }
}

}  // namespace whitewater::tools
