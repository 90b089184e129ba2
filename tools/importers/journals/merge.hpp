// Merges the journals of real servers into a trace like those of the simulator.
#pragma once

#include <string>
#include <vector>

#include "sim/trace/files/journal.hpp"

namespace whitewater::importers {

struct JournalFile {
    std::string name;
    sim::Journal journal;
    bool is_open = false;  // its server still runs
};

struct MergedTrace {
    sim::Trace trace;
    std::vector<std::string> remarks;  // about what the trace lacks, or what is inexact in it
};

// Orders the events by time, but keeps each message's arrival after its departure. Adds what no
// server can record: crashes and lost messages. The trace ends at `until` at the latest. Returns an
// error if a journal is missing, because the checkers would then see violations that aren't there.
Result<MergedTrace> merge_journals(const std::vector<JournalFile>& files, Time until);

}  // namespace whitewater::importers
