// Defines and reads the options of the event filter, and finds the trace of a failure.
#include "tools/whitewater/traces/trace_options.hpp"

#include <fmt/format.h>

#include <string>
#include <vector>

#include "scenarios/host/files.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/report/saved/files.hpp"
#include "sim/trace/names.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

// Splits lists and joins repeated options: --node n1,n2 --node c1 gives three parts.
std::vector<std::string> items_of(const po::variables_map& given, const char* name) {
    std::vector<std::string> parts;
    if (!given.contains(name)) return parts;
    for (const std::string& list : given[name].as<Words>())
        parts.append_range(split_at_each(list + ',', ','));
    return parts;
}

}  // namespace

void add_filter_options(po::options_description& options) {
    options.add_options()("all,a",
                          "include every event, even timers, disk traffic, and routine heartbeats")(
        "brief,b", "include only role changes, faults, crashes, and scenario steps")(
        "from", text_value("TIME"), "omit events before this time, such as 1.5s or 200ms")(
        "until", text_value("TIME"), "omit events after this time")(
        "node", text_values("NODES"),
        "include only events at these nodes or clients, and messages to them, as in n2 or n2,c1")(
        "kind", text_values("KINDS"),
        "include only these kinds of events, even if hidden by default, as in role,drop")(
        "why", text_value("EVENT"), "include only this event and its causes");
}

// Fills `filter` from the options that select events, such as --from and --node. Returns an error
// for each invalid value, so that the user sees all mistakes at once.
std::vector<Diagnostic> read_filter_options(const po::variables_map& given,
                                            scenarios::EventFilter& filter) {
    std::vector<Diagnostic> errors;
    const auto read_time = [&](const std::string& name, Time& time) {
        if (!given.contains(name)) return;
        const auto duration = scenarios::read_duration(given[name].as<std::string>());
        if (!duration.value)
            errors.push_back(about("--" + name, duration.problem));
        else if (duration.value->us < 0)
            errors.push_back(about("--" + name, "the time cannot be negative"));
        else
            time = Time{0} + *duration.value;
    };
    if (given.contains("brief") && given.contains("all"))
        errors.push_back(about("--all", "cannot be combined with --brief"));
    if (given.contains("brief")) filter.detail = scenarios::EventFilter::Detail::summary;
    if (given.contains("all")) filter.detail = scenarios::EventFilter::Detail::everything;
    read_time("from", filter.from);
    read_time("until", filter.to);
    if (filter.to < filter.from) errors.push_back(about("--until", "this time is before --from"));
    for (const std::string& name : items_of(given, "node")) {
        if (const NodeId id = sim::address_named(name).value_or(nobody); id != nobody)
            filter.nodes.insert(id);
        else
            errors.push_back(
                about("--node", fmt::format("'{}' is not a node (n1) or a client (c1)", name)));
    }
    filter.kinds = items_of(given, "kind");
    if (given.contains("why")) {
        filter.why = scenarios::read_count(given["why"].as<std::string>()).value;
        // Events count from 1, so 0 is as wrong as a text that is no number.
        if (filter.why.value_or(0) == 0)
            errors.push_back(
                about("--why", "give the number of an event, as printed by 'whitewater show'"));
    }
    return errors;
}

// Lets users name a failure's folder where a command expects a trace. Replaces each such folder in
// `files` with its trace, preferably that of the shrunk run. Returns an error for each folder
// without one.
std::vector<Diagnostic> use_traces_of_folders(std::vector<std::string>& files) {
    using namespace scenarios::failure_files;
    std::vector<Diagnostic> errors;
    for (std::string& file : files) {
        const scenarios::FailureFolder folder(file);
        if (const std::string lacking = folder.lack(); !lacking.empty()) {
            errors.push_back(about(file, lacking));
        } else if (!folder.is_complete()) {
            // This is no failure's folder. Unless it is a search, it stays in `files` as it is.
            if (folder.has("failures"))
                errors.push_back(about(file, "this is a search; name a folder in its failures/"));
        } else if (folder.has(shrunk_trace)) {
            file = folder.file(shrunk_trace);
        } else if (folder.has(trace)) {
            print_err(
                "{}: this is the run as it was found; 'whitewater shrink' adds a shorter one\n",
                file);
            file = folder.file(trace);
        } else {
            errors.push_back(about(file,
                                   "this failure has no trace; 'whitewater replay --trace FILE' "
                                   "records one, and 'whitewater shrink' adds one"));
        }
    }
    return errors;
}

}  // namespace whitewater::tools
