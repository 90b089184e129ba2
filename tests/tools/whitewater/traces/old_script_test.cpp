// The faults, steps, and requests of old traces get the labels and details that a run records now.
#include <gtest/gtest.h>

#include <filesystem>
#include <set>

#include "kv/store/trace_schema.hpp"
#include "scenarios/run/run.hpp"
#include "sim/trace/fault_events.hpp"
#include "sim/trace/files/file.hpp"
#include "sim/trace/upgrade/upgrade.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::tools::old_script_test {
namespace {

bool is_fault(const sim::Record& event) {
    return event.kind == sim::Kind::fault_on || event.kind == sim::Kind::fault_off;
}

bool is_of_script(const sim::Record& event) {
    return is_fault(event) || kv::step_kind(event) ||
           event.kind == static_cast<sim::Kind>(kv::TraceKind::requested);
}

std::vector<sim::Detail> details_of(const sim::Trace& trace, sim::Seq seq) {
    return {trace.details_of(seq).begin(), trace.details_of(seq).end()};
}

const char* const everything = R"(nodes 5
spares 1
clients 4
raft snapshot-every 5
load c1 c3..c4 put 100% on 1 keys every 20ms for 300ms just in case
elect n1 within 2s
await load done within 5s
load c1 put 100% on 1 keys every 20ms for 3 operations
c2 put "for" 5s -> ok
stop load
let t = now
at t + 1500us
expect leader
never leader is down for 10ms
snapshot n1
add n6 as learner
promote n6 for 20ms
transfer leadership to n1 for 1ms
repeat 2 times
    bridge n2 for 1ms
    wait 2ms
isolate n2 from n3 c1
slow n1 <-> n2 by 3ms
delay request_vote #2 from n1 to n2 n3 0.25% by 30ms
drop any from n1 to c1
hold reply from n1 to c1
duplicate request from c1 to n1 50%
damage append_entries from n1 to n2
release reply from n1 to c1
release
heal n2
heal
pause n2
resume n2
clock n2 -200ms for 1ms
clock n2 drift -1.5%
clock n2 freezes
clock n2 mends
disk n2 slow by 1s
disk n2 fails sync
disk n2 fails write
disk n2 fails sync once
disk n2 fails write once
disk n2 full
disk n2 mends
crash n3 tearing
restart n3
crash n3 after send #3
disk n1 rots meta
disk n1 rots snapshot
disk n6 rots log just in case
wipe n5
chaos for 50ms
    cut 1 links every 10ms
)";

TEST(OldScripts, GetTheLabelsAndDetailsOfANewRun) {
    sim::Trace now;
    sim::Collector collector(now);
    scenarios::RunOptions options;
    options.recording = &collector;
    const Result<scenarios::Scenario> scenario = scenarios::parse(everything, "everything");
    ASSERT_TRUE(scenario) << to_text(scenario.errors().front());
    run(scenario.value(), options);
    now.schema = kv::trace_schema();
    sim::Trace old = now;
    old.details.clear();
    for (sim::Record& event : old.records)
        if (is_of_script(event)) event.label = 0;
    sim::upgrade(old);
    std::set<int> faults;
    std::set<kv::StepKind> steps;
    for (const sim::Record& event : now.records) {
        if (!is_of_script(event)) continue;
        SCOPED_TRACE(now.text_of(event.seq));
        EXPECT_EQ(old.records[event.seq - 1].label, event.label);
        EXPECT_EQ(details_of(old, event.seq), details_of(now, event.seq));
        if (is_fault(event)) faults.insert(event.label);
        if (const auto kind = kv::step_kind(event)) steps.insert(*kind);
    }
    EXPECT_GE(faults.size(), 29U);
    EXPECT_EQ(steps.size(), 16U);
}

TEST(OldScripts, OfStoredTracesAreAllUnderstood) {
    std::size_t faults = 0;
    for (const std::string folder : {"tests/stored/traces/0d518e1", "tests/stored/traces/21b6eb4"})
        for (const auto& file :
             std::filesystem::directory_iterator(testing::project_file(folder))) {
            const std::string name = folder + "/" + file.path().filename().string();
            const sim::Trace trace =
                sim::read_trace(as_bytes(testing::read_project_file(name)), name).value();
            for (const sim::Record& event : trace.records) {
                if (!is_of_script(event)) continue;
                EXPECT_NE(event.label, 0) << name << ": " << trace.text_of(event.seq);
                if (!is_fault(event)) continue;
                EXPECT_EQ(sim::fault_as_step(trace, event.seq), trace.text_of(event.seq)) << name;
                ++faults;
            }
        }
    EXPECT_GT(faults, 50U);
}

TEST(OldScripts, KeepAFaultOfNoKnownFormAsText) {
    for (const char* text : {"flood n1", "disk n1 melts", "clock n1 99999999999999999999s", " "}) {
        sim::Trace trace;
        trace.records.push_back({.seq = 1, .kind = sim::Kind::fault_on});
        trace.add_text(1, text);
        sim::upgrade(trace);
        EXPECT_EQ(trace.records[0].label, 0) << text;
        EXPECT_TRUE(trace.details.empty()) << text;
    }
}

}  // namespace
}  // namespace whitewater::tools::old_script_test
