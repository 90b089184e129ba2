// Reads the steps from the trace of the run, which has each fault and operation.
#include "scenarios/shrink/plain_steps.hpp"

#include <map>
#include <set>
#include <string>

#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/language/lint/unwritten_values.hpp"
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
    std::set<MessageKind> kinds;
    for (const Step& step : scenario.steps) {
        if (const auto* fault = std::get_if<FaultStep>(&step.action))
            if (const auto* rule = std::get_if<OnLinks>(&fault->fault))
                kinds.insert(rule->message_kind);
        if (const auto* chaos = std::get_if<Chaos>(&step.action))
            for (const ChaosClause& clause : chaos->clauses)
                if (const auto* rule = std::get_if<ChaosOnLinks>(&clause.action))
                    kinds.insert(rule->message_kind);
    }
    return kinds.contains(MessageKind::pre_vote) || kinds.contains(MessageKind::pre_vote_reply);
}

class RunWriter {
  public:
    RunWriter(const Scenario& scenario, const sim::Trace& trace, const Finding& failure,
              Loads loads)
        : steps_(scenario.steps),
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
            if (has_kind(event, TraceKind::invoke) && event.node != reader_ &&
                !is_of_kept_load(event))
                add(event.time, name_of(event.node) + " " + std::string(trace_.text_of(event.seq)));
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
        if (time <= now_) return;
        text_ += "wait " + to_text(time - now_) + "\n";
        now_ = time;
    }
    void add(Time time, const std::string& line) {
        wait_until(time);
        text_ += line + "\n";
    }

    // Returns false if the steps end here.
    bool add_step(const Record& event) {
        const StepKind kind{event.label};
        if (is_electing_ || is_stopping_) now_ = event.time;  // these steps wait by themselves
        is_stopping_ = false;
        is_electing_ = kind == StepKind::elect;
        if (is_electing_) injecting_steps_.insert(event.seq);
        if (steps_.start_round()) return true;
        if (kind == StepKind::closing || steps_.is_over()) {
            has_ended_ = true;
            wait_until(event.time);
            return false;
        }
        const Step& step = *steps_.next();
        steps_.take();
        const bool has_failed =
            (failure_.verdict == Verdict::expectation || failure_.verdict == Verdict::liveness) &&
            step.at.line == failure_.where.line;
        const bool is_load = kind == StepKind::load || kind == StepKind::stop_load;
        const bool is_kept_load = loads_ == Loads::kept && is_load;
        if (is_kept_load) kept_loads_.insert(event.seq);
        if (is_electing_ || has_failed || is_kept_load)
            add(event.time, step.is_quality ? quality_word + (" " + step.text) : step.text);
        return !has_failed;
    }

    void add_request(const Record& event) {
        if (kv::is_planned_restart(event)) injecting_steps_.insert(event.seq);
        if (kv::is_planned_restart(event) || kv::is_request_to_force(event)) {
            is_stopping_ = true;  // they wait, as `stop` does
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
        if (sim::row_of(event).verb == "stop") is_stopping_ = true;
        const std::string text = sim::fault_as_step(trace_, event.seq);
        const auto duration = durations_.find(event.seq);
        if (duration == durations_.end()) return add(event.time, text);
        if (duration->second == Duration{}) return;
        add(event.time, text + " for " + to_text(duration->second));
    }

    // The cause of a load's operation is the load itself or what ended the operation before it. The
    // cause of any other operation is its own step.
    bool is_of_kept_load(const Record& event) const {
        if (kept_loads_.empty()) return false;
        const bool has_step =
            event.cause != 0 && has_kind(trace_.records[event.cause - 1], TraceKind::step);
        return !has_step || kept_loads_.contains(event.cause);
    }

    StepSequence steps_;  // follows the events of steps
    const sim::Trace& trace_;
    const Finding& failure_;
    Loads loads_;
    bool names_pre_votes_;
    std::string text_;
    Time now_;                           // the time that the text has reached
    std::map<Seq, Duration> durations_;  // of faults that ended by themselves
    std::set<Seq> injecting_steps_;      // `elect` and planned restarts inject their own faults
    std::set<Seq> kept_loads_;
    NodeId reader_;  // the client with which `force` reads the keys
    bool is_electing_ = false;
    bool is_stopping_ = false;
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
    if (!plain || unwritten_values(plain.value()).size() > unwritten_values(scenario).size())
        return std::nullopt;
    return std::move(plain.value());
}

}  // namespace whitewater::scenarios
