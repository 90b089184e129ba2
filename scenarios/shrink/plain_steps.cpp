// Reads the steps from the trace of the run, which has each fault and operation.
#include "scenarios/shrink/plain_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <utility>

#include "kv/cluster/workload.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/run/steps/step_sequence.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios {

namespace {

using kv::StepKind;
using kv::TraceKind;
using sim::Record;
using sim::Seq;

// Returns true if a fault of the scenario selects pre-votes or their replies by name.
bool names_pre_votes(const Scenario& scenario) {
    const std::set<MessageKind> kinds = message_kinds_in(scenario, Precautions::included);
    return kinds.contains(MessageKind::pre_vote) || kinds.contains(MessageKind::pre_vote_reply);
}

// Returns true if the step must keep its words, because they are the key of its random draws. With
// `via n2` in place of `via leader`, an operation would get another ID, and so other latencies.
bool keeps_its_words(const Action& action, Loads loads) {
    if (std::holds_alternative<Elect>(action)) return true;
    return loads == Loads::kept &&
           (std::holds_alternative<ClientOperation>(action) ||
            std::holds_alternative<Load>(action) || std::holds_alternative<StopLoad>(action));
}

bool waits_for_event(const Action& action) {
    const auto* operation = std::get_if<ClientOperation>(&action);
    return operation != nullptr ? !operation->outcomes.empty()
                                : std::holds_alternative<Await>(action);
}

// Returns the name that the step defines, or "".
std::string name_defined_by(const Action& action) {
    if (const auto* let = std::get_if<Let>(&action)) return let->name;
    if (const auto* operation = std::get_if<ClientOperation>(&action)) return operation->name;
    const auto* await = std::get_if<Await>(&action);
    return await == nullptr ? "" : await->name.value_or("");
}

// Returns true if the event may come from the world's queue, and not from the event before it.
bool may_be_queued(const Record& event, const sim::Trace& trace) {
    using enum sim::Kind;
    for (const sim::Kind kind : {timer_fired, deliver, sync_done, sync_failed, file_synced})
        if (event.kind == kind) return true;
    return event.cause != 0 && trace.records[event.cause - 1].time < event.time;
}

// Returns the steps that wait for an event, and that no `wait` can replace. A `wait` ends after the
// first event of its last microsecond, but such a step may end after a later one. For example,
// `clock n2 +1s` makes a timer fire at once, and `await n2 is candidate` takes no time at all.
std::set<const Step*> irreplaceable_waits(const std::vector<Step>& steps, const sim::Trace& trace,
                                          Seq last) {
    std::set<const Step*> found;
    StepSequence sequence(steps);
    const Step* latest = nullptr;
    Time now;
    int spare_events = 0;  // how many more a `wait` would let happen in this microsecond
    for (const Record& event : trace.records) {
        if (last != 0 && event.seq > last) break;
        if (std::exchange(now, event.time) != event.time) spare_events = 1;
        if (!has_kind(event, TraceKind::step)) {
            if (may_be_queued(event, trace)) --spare_events;
            continue;
        }
        const Step* ended = std::exchange(latest, nullptr);
        if (std::exchange(spare_events, 0) < 0 && ended != nullptr &&
            waits_for_event(ended->action))
            found.insert(ended);
        if (sequence.start_round()) continue;
        if (kv::step_kind(event) == StepKind::closing || sequence.is_over()) break;
        latest = sequence.next();
        sequence.take();
    }
    return found;
}

// Returns the steps that stay as they are, with those that define the names in them.
std::set<const Step*> verbatim_steps(const std::vector<Step>& steps, const sim::Trace& trace,
                                     const Finding& failure, Loads loads) {
    std::set<const Step*> verbatim;
    if (loads == Loads::kept) verbatim = irreplaceable_waits(steps, trace, failure.event);
    std::string later_words = " ";
    for (const Step& step : std::views::reverse(steps)) {
        const std::string name = name_defined_by(step.action);
        if (!name.empty() && later_words.contains(" " + name + " ")) verbatim.insert(&step);
        if (verbatim.contains(&step) || keeps_its_words(step.action, loads))
            later_words += step.cause + " ";
    }
    return verbatim;
}

std::string wait_for(Duration pause) {
    return pause > Duration{} ? fmt::format("wait {}\n", to_text(pause)) : "";
}

class RunWriter {
  public:
    RunWriter(const Scenario& scenario, const sim::Trace& trace, const Finding& failure,
              Loads loads)
        : steps_(scenario.steps),
          verbatim_(verbatim_steps(scenario.steps, trace, failure, loads)),
          trace_(trace),
          failure_(failure),
          loads_(loads),
          names_pre_votes_(names_pre_votes(scenario)) {}

    // Returns the steps as text.
    std::string write() {
        find_durations();
        for (const Record& event : trace_.records) {
            if (failure_.event != 0 && event.seq > failure_.event) break;
            if (has_kind(event, TraceKind::step) && !add_step(event)) return text_;
            if (event.kind == sim::Kind::fault_on) add_fault(event);
            if (has_kind(event, TraceKind::requested)) add_request(event);
            if (has_kind(event, TraceKind::forced)) reader_ = event.peer;
            if (has_kind(event, TraceKind::invoke)) add_operation(event);
        }
        wait_until(failure_.at + microseconds(1));  // the run must still see the failure
        return text_;
    }
    // Returns whether the run failed only after its steps.
    bool has_ended() const { return has_ended_; }

  private:
    // The end of a fault needs no step if its cause is the fault itself, or the chaos that drew it.
    // No step can call off a crash that still waits for its moment, as the liveness phase does.
    void find_durations() {
        std::map<std::uint64_t, const Record*> beginnings;  // by ordinal
        for (const Record& event : trace_.records) {
            if (event.kind == sim::Kind::fault_on) beginnings[event.a] = &event;
            if (event.kind != sim::Kind::fault_off) continue;
            const Record& on = *beginnings.at(event.a);
            if (event.cause == on.seq || event.cause == on.cause || is_crash_called_off(event))
                durations_[on.seq] = event.time - on.time;
        }
    }
    bool is_crash_called_off(const Record& off) const {
        const std::string_view verb = sim::row_of(off).verb;
        if (off.cause == 0 || (verb != "crash" && verb != "kill")) return false;
        return kv::step_kind(trace_.records[off.cause - 1]) == StepKind::closing;
    }

    void wait_until(Time time) {
        text_ += wait_for(time - now_);
        now_ = std::max(now_, time);
    }
    void add(Time time, const std::string& line) {
        wait_until(time);
        text_ += line + "\n";
    }

    // Returns false if the steps end here.
    bool add_step(const Record& event) {
        const StepKind kind{event.label};
        if (std::exchange(waits_by_itself_, false)) now_ = event.time;
        if (kind == StepKind::elect) injecting_steps_.insert(event.seq);
        if (steps_.start_round()) return true;
        if (kind == StepKind::closing || steps_.is_over()) {
            has_ended_ = true;
            wait_until(event.time);
            return false;
        }
        const Step& step = *steps_.next();
        steps_.take();
        // Compare with the event's line: a worker may have reprinted and renumbered the steps.
        const bool has_failed =
            (failure_.verdict == Verdict::expectation || failure_.verdict == Verdict::liveness) &&
            event.a == static_cast<std::uint64_t>(failure_.where.line);
        if (has_failed || kind == StepKind::elect || verbatim_.contains(&step)) {
            add(event.time, step.is_quality ? quality_word + (" " + step.text) : step.text);
            waits_by_itself_ = kind == StepKind::elect || waits_for_event(step.action);
        } else if (keeps_its_words(step.action, loads_)) {
            // An operation loses the outcome for which it would wait.
            add(event.time, waits_for_event(step.action) ? step.cause : step.text);
        }
        return !has_failed;
    }

    void add_operation(const Record& invoke) {
        if (loads_ == Loads::kept || invoke.node == reader_) return;
        const std::string via = invoke.peer == nobody ? "" : " via " + name_of(invoke.peer);
        add(invoke.time,
            fmt::format("{} {}{}", name_of(invoke.node), trace_.text_of(invoke.seq), via));
    }

    void add_request(const Record& event) {
        if (kv::is_planned_restart(event)) injecting_steps_.insert(event.seq);
        if (kv::is_planned_restart(event) || kv::is_request_to_force(event)) {
            waits_by_itself_ = true;  // they wait, as `stop` does
            return add(event.time, std::string(trace_.text_of(event.seq)));
        }
        if (kv::RequestKind{event.label} == kv::RequestKind::operation)
            return add(event.time, std::string(trace_.text_of(event.seq)));
        if (event.label == 0 || kv::RequestKind{event.label} > kv::RequestKind::snapshot) return;
        const sim::Details details = trace_.details_of(event.seq);
        std::optional<Duration> lasting;
        if (const auto us = details.find(kv::TraceDetail::lasting_us))
            lasting = Duration{static_cast<std::int64_t>(*us)};
        add(event.time, print_request(static_cast<Administration::Kind>(event.label - 1),
                                      print_members(details.nodes(sim::DetailKey::nodes),
                                                    details.nodes(kv::TraceDetail::learners)),
                                      lasting));
    }

    void add_fault(const Record& event) {
        // A rule for vote requests also has a part for pre-votes, which needs no step of its own.
        const auto messages = static_cast<raft::MessageKind>(
            trace_.details_of(event.seq).find(sim::DetailKey::messages).value_or(sim::any_kind));
        const bool is_pre_vote = messages == raft::MessageKind::pre_vote ||
                                 messages == raft::MessageKind::pre_vote_reply;
        if ((is_pre_vote && !names_pre_votes_) || injecting_steps_.contains(event.cause)) return;
        if (sim::row_of(event).verb == "stop") waits_by_itself_ = true;
        const std::string text = sim::fault_as_step(trace_, event.seq);
        const auto duration = durations_.find(event.seq);
        if (duration == durations_.end()) return add(event.time, text);
        if (duration->second == Duration{}) return;
        add(event.time, text + " for " + to_text(duration->second));
    }

    StepSequence steps_;  // follows the events of steps
    std::set<const Step*> verbatim_;
    const sim::Trace& trace_;
    const Finding& failure_;
    Loads loads_;
    bool names_pre_votes_;
    std::string text_;
    Time now_;                           // the time that the text has reached
    std::map<Seq, Duration> durations_;  // of faults that ended by themselves
    std::set<Seq> injecting_steps_;      // `elect` and planned restarts inject their own faults
    NodeId reader_;                      // the client with which `force` reads the keys
    bool waits_by_itself_ = false;       // the latest step does, so no `wait` follows it
    bool has_ended_ = false;
};

}  // namespace

std::optional<Scenario> plain_steps(const Scenario& scenario, const sim::Trace& trace,
                                    const Finding& failure, Loads loads) {
    RunWriter writer(scenario, trace, failure, loads);
    const std::string steps = writer.write();
    Scenario head;
    head.setup = scenario.setup;
    head.setup.seed = trace.seed;
    head.setup.must.reset();
    if (!writer.has_ended()) head.setup.liveness = LivenessScope::off;
    Result<Scenario> plain = parse(print(head) + "\n" + steps, "the plain steps");
    if (!plain || unwritten_values(*plain).size() > unwritten_values(scenario).size())
        return std::nullopt;
    return std::move(*plain);
}

// Reads the repairs, faults, and operations of the liveness phase from the trace.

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
        if (std::ranges::none_of(scenario.steps, uses_key)) return key;
    }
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
    return draft_of(*longer);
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
    auto* on_machines = fault_in<OnMachines>(action);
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
