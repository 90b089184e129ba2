// The words of a command line that select a trace and its events: a folder, --from, --node, --why.
#pragma once

#include <string>
#include <vector>

#include "scenarios/export/event_filter.hpp"
#include "sim/base/result.hpp"
#include "tools/whitewater/support/options.hpp"

namespace whitewater::tools {

void add_filter_options(po::options_description& options);

// Reads the options into `filter` and returns the errors.
std::vector<Diagnostic> read_filter_options(const po::variables_map& given,
                                            scenarios::EventFilter& filter);

// Replaces each failure's folder by the trace of its shrunk run or, if it has none, by that of the
// run as it was found. Returns an error for each folder without a trace.
std::vector<Diagnostic> use_traces_of_folders(std::vector<std::string>& files);

}  // namespace whitewater::tools
