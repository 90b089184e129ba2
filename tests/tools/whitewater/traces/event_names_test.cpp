// Tests that no event of any kind of adapter is left without a name, or without words.
#include <gtest/gtest.h>

#include <map>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/guest/whitewater.h"
#include "raft/interface/consensus.hpp"
#include "raft/invariants/safety/names.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "sim/faults/fault.hpp"
#include "sim/faults/kinds.hpp"

namespace whitewater::tools::event_names_test {
namespace {

template <class Enum>
constexpr std::size_t count_up_to(Enum last) {
    return static_cast<std::size_t>(last) + 1;
}

// The number of labels in each list, from the types that the emitters use.
const std::map<std::string, std::size_t> label_counts = {
    {"", 1},
    {"message", raft::message_kind_count},
    {"file", count_up_to(raft::FileId::snapshot)},
    {"crash_style", count_up_to(CrashStyle::stopped)},
    {"fault", std::size(fault_rows)},
    {"call", WW_READ_FILE - WW_CREATE_FILE + 1},
    {"damage", count_up_to(sim::FileDamage::Kind::file)},
    {"role", count_up_to(raft::Role::learner)},
    {"entry", count_up_to(raft::EntryKind::configuration)},
    {"effect", count_up_to(kv::Effect::expired)},
    {"reason", count_up_to(raft::DropReason::contradicts_commit)},
    {"operation", count_up_to(kv::OperationKind::cas)},
    {"result", count_up_to(kv::ResultWord::timeout)},
    {"step", count_up_to(kv::StepKind::repeat)},
    {"check", raft::check_count},
    {"evidence", raft::evidence_count},
    {"request", count_up_to(kv::RequestKind::restart)},
};

// Records one event alone, so that the schema keeps as little as it can.
void expect_named(const sim::Schema::KindRow& row, std::size_t label) {
    sim::Trace trace;
    trace.schema = kv::trace_schema();
    sim::Collector collector(trace);
    sim::Recorder recorder;
    recorder.attach(&collector);
    recorder.record({.kind = row.kind, .label = static_cast<std::uint8_t>(label)});
    recorder.trim(trace.schema, {"fault", "request", "check"});
    const explain::EventFormatter formatter(trace);
    EXPECT_EQ(formatter.kind_of(trace.records[0]), row.name);
    const auto word = explain::word_in(formatter.names().of(row.kind).label.words, label);
    EXPECT_TRUE(row.label.empty() || !word.empty()) << row.name << " " << label;
}

TEST(EventNames, EveryKindIsInTheSchema) {
    const sim::Schema schema = kv::trace_schema();
    const sim::Names names(schema);
    for (std::size_t kind = 1; kind < count_up_to(kv::TraceKind::forced); ++kind) {
        if (kind == count_up_to(sim::Kind::file_damaged))
            kind = static_cast<std::size_t>(sim::Kind::first_program_kind);
        EXPECT_NE(explain::phrase_for(names.kinds().word(kind)), nullptr) << kind;
    }
}

TEST(EventNames, EveryKindAndLabelKeepsItsNameInATrace) {
    for (const sim::Schema::KindRow& row : kv::trace_schema().kinds)
        for (std::size_t label = 0; label < label_counts.at(row.label); ++label)
            expect_named(row, label);
}

}  // namespace
}  // namespace whitewater::tools::event_names_test
