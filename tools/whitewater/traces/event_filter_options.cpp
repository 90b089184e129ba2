// Defines and reads the options of the event filter.
#include "tools/whitewater/traces/event_filter_options.hpp"

#include <fmt/format.h>

#include <string>

#include "scenarios/language/quantity.hpp"
#include "sim/trace/names.hpp"
#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;

namespace {

class FilterOptionReader {
  public:
    FilterOptionReader(const po::variables_map& given, EventFilter& filter)
        : given_(given), filter_(filter) {}

    std::vector<Diagnostic> read() {
        if (given_.count("brief") != 0 && given_.count("all") != 0)
            add_error("all", "cannot be combined with --brief");
        if (given_.count("brief") != 0) filter_.detail = EventFilter::Detail::summary;
        if (given_.count("all") != 0) filter_.detail = EventFilter::Detail::everything;
        read_time("from", filter_.from);
        read_time("until", filter_.to);
        if (filter_.to < filter_.from) add_error("until", "this time is before --from");
        if (given_.count("node") != 0)
            for (const std::string& name : items_of("node")) read_node(name);
        if (given_.count("kind") != 0) filter_.kinds = items_of("kind");
        if (given_.count("why") != 0) {
            const auto count = scenarios::read_count(given_["why"].as<std::string>());
            if (!count.value || *count.value == 0)
                add_error("why", "give the number of an event, as printed by 'whitewater show'");
            filter_.why = count.value;
        }
        return std::move(errors_);
    }

  private:
    // Splits lists and joins repeated options: --node n1,n2 --node c1 gives three parts.
    Words items_of(const char* name) const {
        Words parts;
        for (const std::string& list : given_[name].as<Words>()) {
            std::size_t begin = 0;
            while (begin <= list.size()) {
                const std::size_t end = std::min(list.find(',', begin), list.size());
                parts.push_back(list.substr(begin, end - begin));
                begin = end + 1;
            }
        }
        return parts;
    }
    void read_time(const char* name, Time& time) {
        if (given_.count(name) == 0) return;
        const auto duration = scenarios::read_duration(given_[name].as<std::string>());
        if (duration.value && duration.value->us < 0)
            add_error(name, "the time cannot be negative");
        else if (duration.value)
            time = Time{0} + *duration.value;
        else
            add_error(name, duration.problem);
    }
    void read_node(const std::string& name) {
        const std::optional<NodeId> id = sim::address_named(name);
        if (id && *id != nobody)
            filter_.nodes.insert(*id);
        else
            add_error("node", fmt::format("'{}' is not a node (n1) or a client (c1)", name));
    }
    void add_error(const char* option, const std::string& problem) {
        errors_.push_back({{fmt::format("--{}", option), 0, 0, 1}, problem, ""});
    }

    const po::variables_map& given_;
    EventFilter& filter_;
    std::vector<Diagnostic> errors_;
};

}  // namespace

void add_filter_options(po::options_description& options) {
    const auto text = [](const char* name) { return po::value<std::string>()->value_name(name); };
    const auto list = [](const char* name) {
        return po::value<Words>()->composing()->value_name(name);
    };
    options.add_options()(
        "all,a", "include every event, even timers, disk traffic, and repeated heartbeats")(
        "brief,b", "include only role changes, faults, crashes, and steps of the scenario")(
        "from", text("TIME"), "leave out events before this time: 1.5s, 200ms")(
        "until", text("TIME"), "leave out events after this time")(
        "node", list("NODES"),
        "include only events at these nodes or clients, and messages to them: n2 or n2,c1")(
        "kind", list("KINDS"), "include only events of these kinds, and all of them: role,drop")(
        "why", text("EVENT"), "include only the event with this number and what led to it");
}

std::vector<Diagnostic> read_filter_options(const po::variables_map& given, EventFilter& filter) {
    return FilterOptionReader(given, filter).read();
}

}  // namespace whitewater::tools
