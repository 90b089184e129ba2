// Reads the repairs, faults, and operations of the liveness phase from the trace.
#include "scenarios/shrink/liveness_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "kv/cluster/workload.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/language/step_queries.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios {

namespace {

// The number of drafts that differ only in the values that they write.
constexpr std::uint64_t value_variants = 6;

// Returns the event with which the liveness phase began, or null.
const sim::Record* start_of_phase(const sim::Trace& trace) {
    for (const sim::Record& event : trace.records)
        if (kv::step_kind(event) == kv::StepKind::closing) return &event;
    return nullptr;
}

// The faults that the liveness phase ends at its start, collected to write them as steps.
struct Repairs {
    bool heals_network = false;
    NodeSet disks;
    NodeSet state_machines;
    NodeSet clocks;
    NodeSet paused;

    void note(const sim::Record& event, const std::optional<sim::Fault>& fault) {
        if (event.kind == sim::Kind::clock_changed && !is_client(event.node))
            clocks.insert(event.node);
        if (event.kind == sim::Kind::resume) paused.insert(event.node);
        if (event.kind != sim::Kind::fault_off || !fault) return;
        const auto* on_machines = std::get_if<sim::OnMachines>(&*fault);
        if (on_machines == nullptr)
            heals_network = true;
        else if (sim::row_of(*fault).verb == "disk")
            disks = disks | on_machines->nodes;
        else if (sim::row_of(*fault).verb == "apply")
            state_machines = state_machines | on_machines->nodes;
    }

    std::string text() const {
        std::string lines = heals_network ? "heal\n" : "";
        if (!disks.is_empty()) lines += fmt::format("disk {} mends\n", names_of(disks));
        if (!state_machines.is_empty())
            lines += fmt::format("apply {} mends\n", names_of(state_machines));
        if (!clocks.is_empty()) lines += fmt::format("clock {} mends\n", names_of(clocks));
        if (!paused.is_empty()) lines += fmt::format("resume {}\n", names_of(paused));
        return lines;
    }

    // Returns `restart` steps for these servers. One that halted on a disk error restarts by itself
    // when its disk mends, so its step is `just in case`.
    std::string restarts(NodeSet down) const {
        std::string lines;
        if (!(down - disks).is_empty()) lines = fmt::format("restart {}\n", names_of(down - disks));
        for (const NodeId id : (down & disks))
            lines += fmt::format("restart {} just in case\n", name_of(id));
        return lines;
    }
};

// Returns steps for the repairs with which the liveness phase began.
std::string repairs_at(const sim::Record& start, const sim::Trace& trace) {
    Repairs repairs;
    std::string faults;
    for (const sim::Record& event : trace.records) {
        // The repairs are the events that the phase's first step has caused directly.
        if (event.cause != start.seq) continue;
        const std::optional<sim::Fault> fault = sim::fault_of(trace, event.seq);
        repairs.note(event, fault);
        if (event.kind != sim::Kind::fault_on || !fault) continue;
        const auto* on_machines = std::get_if<sim::OnMachines>(&*fault);
        if (on_machines != nullptr && std::holds_alternative<Restart>(on_machines->fault))
            faults += repairs.restarts(on_machines->nodes);
        else
            faults += sim::fault_as_step(trace, event.seq) + "\n";
    }
    // Disks mend before the servers restart, as Repairs::restarts() assumes.
    return repairs.text() + faults;
}

// Returns a key that no step uses, to stand in for the private key of the liveness phase.
std::string unused_key(const Scenario& scenario) {
    std::uint64_t keys_of_loads = 0;
    for (const Step& step : scenario.steps)
        if (const auto* load = std::get_if<Load>(&step.action))
            keys_of_loads = std::max(keys_of_loads, load->keys);
    for (std::uint64_t ordinal = keys_of_loads + 1;; ++ordinal) {
        std::string key = kv::key_name(ordinal);
        const auto uses_key = [&](const Step& step) {
            const auto* operation = std::get_if<ClientOperation>(&step.action);
            return operation != nullptr && operation->key == key;
        };
        if (std::none_of(scenario.steps.begin(), scenario.steps.end(), uses_key)) return key;
    }
}

std::string wait_for(Duration pause) {
    return pause > Duration{} ? fmt::format("wait {}\n", to_text(pause)) : "";
}

// Returns the steps for what the liveness phase did after its repairs. The clients write the
// numbers after `value`.
// REQUIRES: the trace has a liveness phase.
std::string rest_of_phase(const Scenario& plain, const sim::Trace& trace, const Finding& failure,
                          std::uint64_t value) {
    const sim::Record& start = *start_of_phase(trace);
    const std::string key = unused_key(plain);
    std::string text;
    Time now = start.time;
    const auto add = [&](Time time, const std::string& line) {
        text += wait_for(time - now) + line + "\n";
        now = time;
    };
    for (const sim::Record& event : trace.records) {
        if (event.seq <= start.seq || event.seq > failure.event) continue;
        // repairs_at() has already written the faults that the start of the phase caused.
        if (event.kind == sim::Kind::fault_on && event.cause != start.seq)
            add(event.time, sim::fault_as_step(trace, event.seq));
        if (!has_kind(event, kv::TraceKind::invoke)) continue;
        // If the scenario has no clients, with_phase_as_steps() adds c1.
        const std::string client_name = name_of(plain.setup.clients == 0 ? client(1) : event.node);
        add(event.time, static_cast<kv::OperationKind>(event.label) == kv::OperationKind::get
                            ? fmt::format("{} get {}", client_name, key)
                            : fmt::format("{} put {} {}", client_name, key, ++value));
    }
    // Without a liveness phase, the run ends with its last step, so wait until just after the
    // failure.
    return text + wait_for(failure.at + microseconds(1) - now);
}

std::optional<Draft> followed_by(const Scenario& scenario, const std::string& steps) {
    const Result<Scenario> longer = parse(print(scenario) + steps, "the liveness phase");
    if (!longer) return std::nullopt;
    return draft_of(longer.value());
}

// Returns the time at which the last step stopped waiting, as far as the trace tells.
Time end_of_steps(const Scenario& scenario, const sim::Trace& trace, const sim::Record& start) {
    const auto* wait = std::get_if<Wait>(&scenario.steps.back().action);
    Time last;
    for (const sim::Record& event : trace.records)
        if (has_kind(event, kv::TraceKind::step) && event.seq < start.seq) last = event.time;
    return wait != nullptr ? last + wait->lasting : last;
}

void omit_default_style(Action& action, const Setup& setup) {
    auto* on_machines = std::get_if<OnMachines>(&std::get<FaultStep>(action).fault);
    auto* crash = on_machines == nullptr ? nullptr : std::get_if<Crash>(&on_machines->fault);
    if (crash != nullptr && crash->style == setup.disk.crash) crash->style.reset();
}

}  // namespace

// Returns drafts that have `liveness off`, and ordinary steps for what the liveness phase did up to
// the failure. Such steps can be shrunk. They meet other random latencies than the phase did, so
// several drafts differ in their written values and final wait, and one may still fail.
std::vector<Draft> with_phase_as_steps(const Scenario& plain, const sim::Trace& trace,
                                       const Finding& failure) {
    const sim::Record* start = start_of_phase(trace);
    if (start == nullptr || failure.event < start->seq) return {};
    Scenario head = plain;
    head.setup.liveness = LivenessScope::off;
    head.setup.clients = std::max<std::uint32_t>(head.setup.clients, 1);
    const bool has_load = has_step_of<Load>(head);
    const std::string repairs = (has_load ? "stop load\n" : "") + repairs_at(*start, trace);
    std::vector<Draft> drafts;
    for (std::uint64_t variant = 0; variant < value_variants; ++variant) {
        std::optional<Draft> draft =
            followed_by(head, repairs + rest_of_phase(plain, trace, failure, variant * 10));
        if (!draft) break;
        draft->setup.limit = std::max(draft->setup.limit, failure.at - Time{} + seconds(2));
        // Only the first variant also gets a draft that ends right after the failure's time.
        if (variant == 0) drafts.push_back(*draft);
        draft->rest = draft->rest + seconds(1);
        drafts.push_back(std::move(*draft));
    }
    return drafts;
}

std::optional<Draft> with_repairs(const Scenario& scenario, const sim::Trace& trace) {
    const sim::Record* start = start_of_phase(trace);
    if (start == nullptr) return std::nullopt;
    const std::string repairs = repairs_at(*start, trace);
    if (repairs.empty()) return std::nullopt;
    const Duration pause = start->time - end_of_steps(scenario, trace, *start);
    std::optional<Draft> draft = followed_by(scenario, wait_for(pause) + repairs);
    if (!draft) return std::nullopt;
    for (std::size_t i = draft_of(scenario).steps.size(); i < draft->steps.size(); ++i)
        omit_default_style(draft->steps[i].action, scenario.setup);
    return draft;
}

}  // namespace whitewater::scenarios
