// Walks through the texts of an old trace, and converts them.
#include "sim/trace/upgrade/upgrade.hpp"

#include <algorithm>

#include "sim/base/text.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/upgrade/script.hpp"

namespace whitewater::sim {

namespace {

// The numbers of these kinds of events, copied from kv/store/trace_schema.hpp.
constexpr Kind configured_kind{91};
constexpr Kind members_kind{96};
constexpr DetailKey voters_key{32};
constexpr DetailKey old_voters_key{33};
constexpr DetailKey learners_key{34};

// Reads a configuration such as "n1 n2 n3", or a joint one such as "n1 n2 -> n2 n3, learners n4".
void read_configuration(std::string_view text, DetailList& details) {
    const std::string_view voters = text.substr(0, text.find(','));
    const std::size_t arrow = voters.contains("->") ? voters.find("->") : 0;
    details.add(voters_key, addresses_in(voters.substr(arrow)))
        .add(old_voters_key, addresses_in(voters.substr(0, arrow)))
        .add(learners_key, addresses_in(text.substr(voters.size())));
}

}  // namespace

NodeSet addresses_in(std::string_view text) {
    NodeSet addresses;
    for (const std::string_view word : parts_between(text, " "))
        if (const NodeId id = address_named(word).value_or(nobody); id != nobody)
            addresses.insert(id);
    return addresses;
}

// Adds the newer schema to an old trace, and derives each event's label and details from its text,
// so that no other reader needs to parse sentences.
void upgrade(Trace& trace) {
    std::vector<Schema::DetailRow>& rows = trace.schema.details;
    rows = simulator_schema().details;
    rows.push_back({voters_key, "voters", DetailType::nodes});
    rows.push_back({old_voters_key, "old_voters", DetailType::nodes});
    rows.push_back({learners_key, "learners", DetailType::nodes});
    upgrade_script_schema(trace.schema);
    DetailList details;
    for (const Trace::TextOf& event_text : trace.texts) {
        Record& event = trace.records[event_text.seq - 1];  // events count from 1
        details.clear();
        if (event.kind == configured_kind || event.kind == members_kind)
            read_configuration(event_text.text, details);
        // Both upgraders ignore the events that aren't theirs.
        upgrade_fault(event, event_text.text, trace.schema, details);
        upgrade_step_or_request(event, event_text.text, details);
        trace.add_details(event.seq, details.view());
    }
    upgrade_findings(trace);
}

}  // namespace whitewater::sim
