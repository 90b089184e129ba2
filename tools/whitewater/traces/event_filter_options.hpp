// The command-line options that select events, such as --from, --node, --kind, and --why.
#pragma once

#include <boost/program_options.hpp>
#include <vector>

#include "scenarios/export/event_filter.hpp"

namespace whitewater::tools {

void add_filter_options(boost::program_options::options_description& options);

// Reads the options into `filter` and returns the errors.
std::vector<Diagnostic> read_filter_options(const boost::program_options::variables_map& given,
                                            scenarios::EventFilter& filter);

}  // namespace whitewater::tools
