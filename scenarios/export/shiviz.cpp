// Writes a trace as a log with vector clocks for ShiViz.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "scenarios/export/export.hpp"
#include "scenarios/export/text_buffer.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::scenarios {

using sim::Record;
using sim::Seq;
using sim::Trace;

const std::string_view shiviz_expression =
    R"((?<number>\d+) (?<time>\d+\.\d+s) (?<kind>\S+) (?<host>\S+) (?<clock>\{\S*\}) (?<event>.*))";

namespace {

using VectorClock = std::vector<std::uint32_t>;  // by host

// Returns the nodes and clients in the order of their first events.
std::vector<NodeId> hosts_in(const Trace& trace) {
    std::vector<NodeId> hosts;
    for (const Record& record : trace.records)
        if (!std::ranges::contains(hosts, record.node)) hosts.push_back(record.node);
    return hosts;
}

// Computes a vector clock for each event that is `counted`, and calls `visit` with both. An event
// whose cause is on another host first takes over what that host knew. The other events pass their
// knowledge on, too, but don't advance the clock, so that each host's numbers have no gaps.
template <class Visit>
void for_each_clock(const Trace& trace, const std::vector<NodeId>& hosts,
                    const std::vector<bool>& counted, Visit visit) {
    const auto is_from_elsewhere = [&trace](const Record& record) {
        return record.cause != 0 && trace.records[record.cause - 1].node != record.node;
    };
    std::map<Seq, VectorClock> clocks_of_causes;  // only those with effects on other hosts
    for (const Record& record : trace.records)
        if (is_from_elsewhere(record)) clocks_of_causes.try_emplace(record.cause);
    std::vector<VectorClock> clocks_of_hosts(hosts.size(), VectorClock(hosts.size(), 0));
    for (const Record& record : trace.records) {
        const auto host =
            static_cast<std::size_t>(std::ranges::find(hosts, record.node) - hosts.begin());
        VectorClock& clock = clocks_of_hosts[host];
        if (is_from_elsewhere(record)) {
            // A cause comes before its effects, so an earlier iteration has saved its clock.
            const VectorClock& clock_of_cause = clocks_of_causes.at(record.cause);
            for (std::size_t i = 0; i < clock.size(); ++i)
                clock[i] = std::max(clock[i], clock_of_cause[i]);
        }
        if (counted[record.seq - 1]) {
            ++clock[host];
            visit(record, clock);
        }
        if (const auto needed = clocks_of_causes.find(record.seq); needed != clocks_of_causes.end())
            needed->second = clock;
    }
}

std::string host_name(NodeId id) {
    return id == nobody ? "scenario" : name_of(id);
}

// Replaces spaces, which the regular expression does not allow in a kind.
std::string one_word(std::string_view name) {
    return name.empty() ? "-" : replace_all(printable(name), " ", "_");
}

// Replaces U+2028 and U+2029 with spaces. JavaScript ends lines there, so ShiViz could take the
// rest of a text for another event.
std::string one_line(std::string_view text) {
    return replace_all(replace_all(text, "\xE2\x80\xA8", "   "), "\xE2\x80\xA9", "   ");
}

}  // namespace

// Writes the selected events as a log for the viewer ShiViz: one line for each, with its vector
// clock, from which ShiViz draws the arrows between hosts.
void write_shiviz(const Trace& trace, const EventFilter& filter, const TextOut& out) {
    const explain::EventFormatter formatter(trace);
    const std::vector<bool> wanted = selected_events(trace, filter, formatter);
    const std::vector<NodeId> hosts = hosts_in(trace);
    TextBuffer buffer(out);
    // ShiViz takes the first line of an uploaded file for the expression, and the second for what
    // separates several runs.
    buffer.text() += fmt::format("{}\n\n", shiviz_expression);
    for_each_clock(trace, hosts, wanted, [&](const Record& record, const VectorClock& clock) {
        std::string& line = buffer.text();
        fmt::format_to(std::back_inserter(line), "{} {} {} {} ", record.seq,
                       time_with_six_decimals(record.time), one_word(formatter.kind_of(record)),
                       host_name(record.node));
        char separator = '{';
        for (std::size_t host = 0; host < clock.size(); ++host) {
            if (clock[host] == 0) continue;
            fmt::format_to(std::back_inserter(line), "{}\"{}\":{}", separator,
                           host_name(hosts[host]), clock[host]);
            separator = ',';
        }
        fmt::format_to(std::back_inserter(line), "}} {}\n", one_line(formatter.describe(record)));
        buffer.flush_if_large();
    });
}

}  // namespace whitewater::scenarios
