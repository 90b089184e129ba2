// Traces converted for Perfetto follow the rules of Chrome's trace event format.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <vector>

#include "scenarios/export/export.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tests/tools/whitewater/traces/trace_builder.hpp"

namespace whitewater::tools::perfetto_test {
namespace {

using Json = nlohmann::json;
using Spot2 = std::pair<int, int>;  // process, thread

Json perfetto(const Trace& trace, scenarios::EventFilter filter) {
    std::string text;
    scenarios::write_perfetto(trace, filter, [&](std::string_view piece) { text += piece; });
    return Json::parse(text);
}

Json perfetto_of_all(const Trace& trace) {
    scenarios::EventFilter filter;
    filter.detail = scenarios::EventFilter::Detail::everything;
    return perfetto(trace, filter);
}

using JsonView = std::reference_wrapper<const Json>;

std::vector<JsonView> events_of(const Json& file, const std::string& phase) {
    std::vector<JsonView> found;
    for (const Json& event : file["traceEvents"])
        if (event["ph"] == phase) found.emplace_back(event);
    return found;
}

Spot2 spot_of(const Json& event) {
    return {event["pid"], event["tid"]};
}

// Slices of one track must nest or be disjoint. Otherwise, viewers show them incorrectly.
void expect_nested(const Json& file) {
    std::map<Spot2, std::vector<std::pair<std::int64_t, std::int64_t>>> tracks;
    for (const Json& slice : events_of(file, "X")) {
        const std::int64_t begin = slice["ts"];
        const std::int64_t length = slice["dur"];
        ASSERT_GE(begin, 0);
        ASSERT_GE(length, 0) << slice;
        tracks[spot_of(slice)].emplace_back(begin, begin + length);
    }
    for (auto& [spot, slices] : tracks) {
        std::ranges::sort(slices, [](const auto& one, const auto& other) {
            return one.first != other.first ? one.first < other.first : one.second > other.second;
        });
        std::vector<std::int64_t> open;
        for (const auto& [begin, end] : slices) {
            while (!open.empty() && open.back() <= begin) open.pop_back();
            ASSERT_TRUE(open.empty() || end <= open.back())
                << "on track " << spot.second << ": " << begin << ".." << end;
            open.push_back(end);
        }
    }
}

// Expects each arrow to have a beginning and a later end. Each must follow a slice with the same
// track and time, and no other slice may have both, because Perfetto attaches the arrow by them.
// Returns the number of arrows.
std::size_t expect_arrows(const Json& file) {
    std::map<std::uint64_t, std::int64_t> begun;
    std::set<std::uint64_t> ended;
    std::map<std::pair<Spot2, std::int64_t>, int> slices;  // by track and time
    for (const Json& one : events_of(file, "X")) ++slices[{spot_of(one), one["ts"]}];
    const Json* slice = nullptr;
    for (const Json& event : file["traceEvents"]) {
        const std::string phase = event["ph"];
        if (phase == "X") slice = &event;
        if (phase != "s" && phase != "f") continue;
        EXPECT_EQ(spot_of(*slice), spot_of(event));
        EXPECT_EQ((*slice)["ts"], event["ts"]);
        EXPECT_EQ((slices[{spot_of(event), event["ts"]}]), 1) << "ambiguous: " << event;
        const std::uint64_t id = event["id"];
        if (phase == "s") {
            EXPECT_TRUE(begun.emplace(id, event["ts"]).second) << id << " begins twice";
        } else {
            EXPECT_EQ(event["bp"], "e");
            EXPECT_TRUE(begun.contains(id)) << id << " has no beginning";
            EXPECT_LE(begun[id], event["ts"].get<std::int64_t>());
            EXPECT_TRUE(ended.insert(id).second) << id << " ends twice";
        }
    }
    EXPECT_EQ(begun.size(), ended.size()) << "an arrow has no end";
    return begun.size();
}

void expect_names(const Json& file) {
    std::set<int> processes;
    std::set<Spot2> threads;
    for (const Json& event : events_of(file, "M")) {
        if (event["name"] == "process_name") processes.insert(event["pid"].get<int>());
        if (event["name"] == "thread_name") threads.insert(spot_of(event));
    }
    for (const Json& event : file["traceEvents"]) {
        if (event["ph"] == "M") continue;
        EXPECT_TRUE(processes.contains(event["pid"].get<int>())) << event;
        EXPECT_TRUE(event["ph"] == "C" || threads.contains(spot_of(event))) << event;
    }
}

std::size_t count_of(const Trace& trace, Kind kind) {
    return static_cast<std::size_t>(std::ranges::count(trace.records, kind, &Record::kind));
}

TEST(Perfetto, FollowsTheRulesOfTheFormat) {
    std::string scenario =
        testing::read_project_file("scenarios/library/chaos/rough_weather.scenario");
    for (std::size_t at; (at = scenario.find("for 60s")) != std::string::npos;)
        scenario.replace(at, 7, "for 8s");
    const Trace trace = trace_of_run(scenario, 2);
    const Json file = perfetto_of_all(trace);
    expect_nested(file);
    expect_names(file);
    EXPECT_EQ(expect_arrows(file), count_of(trace, Kind::deliver) + count_of(trace, Kind::drop));
    EXPECT_GT(count_of(trace, Kind::crash), 0U) << "the test needs crashes during a sync";
}

TEST(Perfetto, HasASliceForEachOperationSyncAndRole) {
    const Trace trace = trace_of_run(lossy_run, 3);
    std::map<std::string, std::size_t> counts;
    std::set<std::string> roles;
    const Json file = perfetto_of_all(trace);
    for (const Json& slice : events_of(file, "X")) {
        ++counts[slice["cat"]];
        if (slice["cat"] == "role") roles.insert(slice["name"]);
    }
    EXPECT_EQ(counts["operation"], count_of(trace, static_cast<Kind>(TraceKind::invoke)));
    EXPECT_EQ(counts["disk"], count_of(trace, Kind::sync_begun));
    EXPECT_TRUE(roles.contains("leader, term 1"));
    EXPECT_TRUE(roles.contains("follower, term 1"));
}

TEST(Perfetto, ShowsTheResultsOfOperations) {
    std::map<std::string, std::string> endings;
    const Json file = perfetto_of_all(trace_of_run(lossy_run, 3));
    for (const Json& slice : events_of(file, "X"))
        if (slice["cat"] == "operation") endings[slice["name"]] = slice["args"]["ending"];
    EXPECT_EQ(endings["put x one"], "ok");
    EXPECT_EQ(endings["get x"], "value three");
}

TEST(Perfetto, HasOnlyCompleteArrowsIfEventsAreLeftOut) {
    const Trace trace = trace_of_run(lossy_run, 3);
    scenarios::EventFilter filter;
    filter.detail = scenarios::EventFilter::Detail::everything;
    filter.from = Time{205'000};
    filter.to = Time{240'000};
    filter.nodes = NodeSet::of(node(1));
    const Json file = perfetto(trace, filter);
    expect_nested(file);
    EXPECT_GT(expect_arrows(file), 0U);
    for (const Json& event : file["traceEvents"]) {
        if (event["ph"] == "M") continue;
        EXPECT_GE(event["ts"], 205'000) << event;
        EXPECT_LE(event["ts"], 240'000) << event;
    }
    scenarios::EventFilter sends;
    sends.kinds = {"send"};
    EXPECT_EQ(expect_arrows(perfetto(trace, sends)), 0U);
}

TEST(Perfetto, DrawsAnArrowToEachCopyOfAMessage) {
    TraceBuilder run;
    const Seq sent = run.send(node(1), node(2), MessageKind::append_entries, 1);
    run.arrive(Kind::deliver, sent);
    run.arrive(Kind::deliver, sent);
    run.trace().records.back().b = 1;
    const Json file = perfetto_of_all(run.trace());
    EXPECT_EQ(expect_arrows(file), 2U);
    EXPECT_EQ(events_of(file, "X").size(), 3U);
}

TEST(Perfetto, PutsConcurrentOperationsIntoSeparateLanes) {
    TraceBuilder run;
    for (std::uint64_t op = 1; op <= 3; ++op) {
        run.event(TraceKind::invoke, client(1)).op = OperationId{op};
        run.text("get \"\xFF\n\"");
    }
    for (std::uint64_t op = 1; op <= 2; ++op)
        run.event(TraceKind::result, client(1)).op = OperationId{op};
    const Json file = perfetto_of_all(run.trace());
    expect_nested(file);
    expect_names(file);
    std::set<int> lanes;
    for (const Json& slice : events_of(file, "X")) lanes.insert(slice["tid"].get<int>());
    EXPECT_EQ(lanes.size(), 3U);
}

TEST(Perfetto, AcceptsAnEmptyTrace) {
    EXPECT_EQ(perfetto_of_all(Trace{})["traceEvents"].size(), 0U);
}

}  // namespace
}  // namespace whitewater::tools::perfetto_test
