// Logs for ShiViz: the regular expression matches, and the vector clocks are correct.
#include <gtest/gtest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>
#include <vector>

#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/export/export.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tests/tools/whitewater/traces/trace_builder.hpp"

namespace whitewater::tools::shiviz_test {
namespace {

struct Entry {
    Seq number = 0;
    std::string kind;
    std::string host;
    std::map<std::string, std::uint64_t> clock;
    std::string event;
};

std::string shiviz(const Trace& trace, const scenarios::EventFilter& filter) {
    std::string text;
    scenarios::write_shiviz(trace, filter, [&](std::string_view piece) { text += piece; });
    return text;
}

// Parses the log as ShiViz does, with the regular expression. C++ has no named groups.
std::vector<Entry> parsed(const std::string& log) {
    std::string expression(scenarios::shiviz_expression);
    for (std::size_t at; (at = expression.find("?<")) != std::string::npos;)
        expression.erase(at, expression.find('>', at) + 1 - at);
    const std::regex regex(expression);
    std::vector<Entry> entries;
    for (std::sregex_iterator match(log.begin(), log.end(), regex), end; match != end; ++match) {
        Entry entry;
        entry.number = std::stoull((*match)[1]);
        entry.kind = (*match)[3];
        entry.host = (*match)[4];
        const auto clock = nlohmann::json::parse((*match)[5].str());
        for (const auto& [host, time] : clock.items()) entry.clock[host] = time;
        entry.event = (*match)[6];
        entries.push_back(entry);
    }
    return entries;
}

// Checks the rules that ShiViz enforces.
void expect_accepted(const std::vector<Entry>& entries) {
    std::map<std::string, std::uint64_t> times;
    for (const Entry& entry : entries) ++times[entry.host];
    std::map<std::string, std::uint64_t> passed;
    for (const Entry& entry : entries) {
        ASSERT_EQ(entry.clock.at(entry.host), ++passed[entry.host]) << "event " << entry.number;
        for (const auto& [host, time] : entry.clock) {
            ASSERT_TRUE(times.contains(host)) << host << " has no event of its own";
            ASSERT_GE(time, 1U);
            ASSERT_LE(time, times[host]);
        }
    }
}

// Returns, for each event, all events that happened before it according to the trace.
std::vector<std::set<Seq>> pasts(const Trace& trace) {
    std::vector<std::set<Seq>> past(trace.records.size() + 1);
    std::map<NodeId, Seq> last;
    for (const Record& record : trace.records) {
        std::set<Seq>& mine = past[record.seq];
        for (const Seq before : {record.cause, last[record.node]}) {
            if (before == 0) continue;
            mine.insert_range(past[before]);
            mine.insert(before);
        }
        last[record.node] = record.seq;
    }
    return past;
}

void expect_happened_before(const Trace& trace, const std::vector<Entry>& entries) {
    const auto past = pasts(trace);
    for (const Entry& one : entries) {
        for (const Entry& other : entries) {
            if (one.number == other.number) continue;
            const auto seen = other.clock.find(one.host);
            const bool says_before =
                seen != other.clock.end() && seen->second >= one.clock.at(one.host);
            ASSERT_EQ(says_before, past[other.number].contains(one.number))
                << one.number << " before " << other.number;
        }
    }
}

TEST(ShiViz, LogHasTheOrderOfTheTrace) {
    const Trace trace = trace_of_run(lossy_run, 3);
    scenarios::EventFilter filter;
    filter.detail = scenarios::EventFilter::Detail::everything;
    const std::vector<Entry> entries = parsed(shiviz(trace, filter));
    ASSERT_EQ(entries.size(), trace.records.size()) << "the heading must not match";
    expect_accepted(entries);
    expect_happened_before(trace, entries);
}

TEST(ShiViz, LogKeepsTheOrderIfEventsAreLeftOut) {
    const Trace trace = trace_of_run(lossy_run, 3);
    for (const auto& kinds : std::vector<std::vector<std::string>>{
             {}, {"role", "append", "commit", "invoke", "result"}, {"deliver"}}) {
        scenarios::EventFilter filter;
        filter.kinds = kinds;
        filter.with_arrivals = true;
        const std::vector<Entry> entries = parsed(shiviz(trace, filter));
        ASSERT_GT(entries.size(), 20U);
        ASSERT_LT(entries.size(), trace.records.size());
        expect_accepted(entries);
        expect_happened_before(trace, entries);
    }
}

TEST(ShiViz, LogHasAHostForTheScenario) {
    const std::vector<Entry> entries = parsed(shiviz(trace_of_run(lossy_run, 3), {}));
    std::set<std::string> hosts;
    for (const Entry& entry : entries) hosts.insert(entry.host);
    EXPECT_EQ(hosts, (std::set<std::string>{"c1", "n1", "n2", "n3", "scenario"}));
}

TEST(ShiViz, LogHasTheDeliveryOfEachMessage) {
    const Trace trace = trace_of_run(calm_run(), 3);
    scenarios::EventFilter filter;
    filter.with_arrivals = true;
    std::map<std::string, int> counts;
    for (const Entry& entry : parsed(shiviz(trace, filter))) ++counts[entry.kind];
    EXPECT_GT(counts["send"], 10);
    EXPECT_NEAR(counts["deliver"], counts["send"], 2) << "a few messages are in flight at the end";
}

// ShiViz reads its two settings from the first two lines, and matches whole lines of the rest.
TEST(ShiViz, LogCanBeUploaded) {
    TraceBuilder run;
    run.event(TraceKind::invoke, client(1)).op = OperationId{1};
    run.text("put x\xE2\x80\xA8y");
    const std::string log = shiviz(run.trace(), {});
    EXPECT_EQ(log.find(std::string(scenarios::shiviz_expression) + "\n\n1 "), 0U) << log;
    EXPECT_FALSE(log.contains("\xE2\x80\xA8")) << "it ends a line in JavaScript";
}

TEST(ShiViz, LogStaysValidWithHostileText) {
    TraceBuilder run;
    run.event(TraceKind::invoke, client(1)).op = OperationId{1};
    run.text("put 1 0.1s\n2 0.0s step n1 {\"n1\":1}");
    run.trace().scenario_file = "1 0.000000s boot n1 {} x\n1 0.000000s boot n1 {} x";
    run.event(Kind::boot, node(1));
    const std::vector<Entry> entries = parsed(shiviz(run.trace(), {}));
    std::set<std::string> hosts;
    for (const Entry& entry : entries) hosts.insert(entry.host);
    EXPECT_EQ(hosts, (std::set<std::string>{"c1", "n1"}));
}

}  // namespace
}  // namespace whitewater::tools::shiviz_test
