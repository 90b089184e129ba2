// Weaves the steps of the scenario into an explanation. A step such as `crash n1` joins the
// sentence about its effect. A step such as `wait 1s` has no effect, so it joins the next sentence.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "scenarios/explain/builder/builder.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

namespace {

constexpr std::size_t max_scenario_steps = 60;

// Returns the last event that is part of the failure.
Seq last_event_of_failure(const TraceIndex& trace, const std::vector<Step>& explanation) {
    const sim::TraceFinding* finding = trace.finding();
    if (finding == nullptr || finding->event == 0) return trace.last();
    Seq horizon = std::min(finding->event, trace.last());
    for (const Step& step : explanation)
        for (const Statement& statement : step.statements)
            if (statement.topic == Topic::contradiction) horizon = std::max(horizon, step.seq());
    return horizon;
}

// Returns true if this step of the explanation only says that events happened, and draws no
// conclusion.
bool only_lists_events(const Step& step) {
    return std::ranges::all_of(step.statements, [](const Statement& told) {
        return told.topic == Topic::event || told.topic == Topic::step;
    });
}

// Returns the scenario's step in quotes, which words_of() lists before the other statements.
Statement quoted_step(const TraceIndex& trace, Seq step) {
    constexpr std::size_t longest = 200;
    const std::string_view text = trace.text(step);
    return trace.about(step, Topic::step, does(nobody, TraceKind::step))
        .say(
            fmt::format("\"{}\"", text.size() > longest ? kv::shortened(text) : std::string(text)));
}

// Merges the scenario's steps with the sentences about events, in the order of time.
class Story {
  public:
    Story(TraceIndex& trace, Seq horizon, std::vector<Step> events)
        : trace_(trace), horizon_(horizon), events_(std::move(events)) {}

    // Returns the explanation's sentences with the scenario's steps merged in, so that a reader
    // sees each step beside what it did. `scenario` has the events of those steps. Call it only
    // once.
    std::vector<Step> with(const std::vector<Seq>& scenario) {
        for (const Seq step : scenario) {
            tell_events_before(step);
            pending_steps_.push_back(step);
            if (!acts_on_cluster(step)) continue;
            // The previous action can get no more effects, so it needs its own sentence now.
            tell_open_action();
            last_acting_step_ = step;
        }
        tell_events_before(trace_.last() + 1);
        tell_open_action();
        // The last event may be later than scenario steps that have no sentence yet. Then those
        // steps join its sentence.
        Step last;
        if (!pending_steps_.empty() && !sentences_.empty() &&
            sentences_.back().seq() > pending_steps_.front()) {
            last = std::move(sentences_.back());
            sentences_.pop_back();
        }
        tell(std::move(last), trace_.last() + 1);
        return std::move(sentences_);
    }

  private:
    // Returns true if the scenario's step does something to the cluster, and doesn't only wait or
    // check.
    bool acts_on_cluster(Seq step) const {
        using enum StepKind;
        return trace_.is(step, fault) || trace_.is(step, request) || trace_.is(step, operation) ||
               trace_.is(step, closing);
    }

    // Moves the sentences about events before `end` into the result. An effect of the scenario's
    // latest action shares a sentence with that action, and with its other effects of the same
    // moment.
    void tell_events_before(Seq end) {
        for (; next_ < events_.size() && events_[next_].seq() < end; ++next_) {
            Step& event = events_[next_];
            const bool is_effect = last_acting_step_ != 0 && is_effect_of(last_acting_step_, event);
            // The action must be told before an unrelated event. The closing step always needs its
            // own sentence, because tell() doesn't quote it.
            if (!is_effect || trace_.is(last_acting_step_, StepKind::closing)) tell_open_action();
            if (is_effect && has_sentence(last_acting_step_) && continues_last_sentence(event)) {
                std::vector<Statement>& statements = sentences_.back().statements;
                std::ranges::move(event.statements, std::back_inserter(statements));
            } else {
                // Scenario steps after the one that caused this event go into the next sentence.
                const Seq last = is_effect ? last_acting_step_ : end;
                tell(std::move(event), last);
                if (!is_effect) last_acting_step_ = 0;
            }
        }
    }

    // Returns true if the event can join the last sentence. A sentence is printed with one time, so
    // both must be within 50 ms.
    bool continues_last_sentence(const Step& event) const {
        constexpr Duration moment = milliseconds(50);
        return !sentences_.empty() && only_lists_events(event) &&
               only_lists_events(sentences_.back()) &&
               trace_.event(event.seq()).time - trace_.event(sentences_.back().seq()).time < moment;
    }

    bool has_sentence(Seq step) const {
        return pending_steps_.empty() || pending_steps_.front() > step;
    }

    bool is_effect_of(Seq step, const Step& told) const {
        const Record& event = trace_.event(told.seq());
        if (trace_.step_behind(event.seq) == step) return true;
        if (trace_.is(step, StepKind::request))
            return event.time == trace_.event(step).time &&
                   (trace_.is(event.seq, TraceKind::configured) ||
                    trace_.is(event.seq, TraceKind::transferring));
        const Call* call = trace_.call(event.op);
        return call != nullptr && trace_.event(call->invoke).cause == step;
    }

    // Gives the scenario's latest action a sentence of its own, unless the sentence about its
    // effect has included it.
    void tell_open_action() {
        if (last_acting_step_ == 0 || has_sentence(last_acting_step_)) return;
        tell({beginning_of(last_acting_step_), Step::Importance::context}, last_acting_step_);
    }

    // Tells the faults, operations, and requests that the scenario's step began or ended, for a
    // step whose effect has no sentence. A network fault is described by the messages that it hit,
    // which tells a reader more than its name.
    std::vector<Statement> beginning_of(Seq step) const {
        if (trace_.is(step, StepKind::closing)) return {trace_.happened(step)};
        std::vector<Statement> statements;
        for (Seq seq = step + 1; seq <= trace_.last() && trace_.step_behind(seq) == step; ++seq) {
            const Record& event = trace_.event(seq);
            const bool begins = event.kind == Kind::fault_on &&
                                sim::row_of(event).course != FaultRow::Course::repairs;
            if (const auto traffic = begins ? traffic_of(trace_, seq, horizon_) : std::nullopt)
                return {*traffic};
            // If the step begins several faults, the first stands for all of them.
            const bool is_mentioned =
                event.kind == Kind::fault_off || (begins && statements.empty()) ||
                trace_.is(seq, TraceKind::invoke) || trace_.is(seq, TraceKind::requested);
            if (is_mentioned) statements.push_back(trace_.happened(seq));
        }
        return statements;
    }

    // Adds the sentence to the result, together with the scenario's steps up to the event `last`
    // that have no sentence yet.
    void tell(Step sentence, Seq last) {
        const auto end = std::ranges::upper_bound(pending_steps_, last);
        for (auto step = pending_steps_.begin(); step != end; ++step)
            if (!trace_.is(*step, StepKind::closing))
                sentence.statements.push_back(quoted_step(trace_, *step));
        pending_steps_.erase(pending_steps_.begin(), end);
        if (!sentence.statements.empty()) sentences_.push_back(std::move(sentence));
    }

    TraceIndex& trace_;
    Seq horizon_;
    std::vector<Step> events_;     // in the order of time
    std::size_t next_ = 0;         // the first of `events_` that isn't in the result
    std::vector<Step> sentences_;  // the result so far
    // The scenario's steps that have no sentence yet.
    std::vector<Seq> pending_steps_;
    // The scenario's last step that acted on the cluster; 0 once an unrelated event has followed
    // it.
    Seq last_acting_step_ = 0;
};

// Returns true if this step of the explanation only says that a step of the scenario was taken, or
// began a fault.
bool repeats_the_scenario(const TraceIndex& trace, const Step& step, Seq horizon) {
    const Record& event = trace.event(step.seq());
    if (!only_lists_events(step) || event.seq > horizon) return false;
    return trace.is(event.seq, TraceKind::step) ||
           (event.kind == Kind::fault_on && event.cause != 0 &&
            trace.is(event.cause, StepKind::fault));
}

// A kind of event that an explanation mentions as context.
enum class Milestone : std::uint8_t {
    of_step,  // an effect of a scenario's step; all of these are kept
    election,
    lifecycle,  // a crash, restart, pause, or resume
    failed_save,
    members,
    log,  // a truncation or a snapshot
    transfer,
};
constexpr std::size_t kept_per_kind = 5;

// Adds context to an explanation: the last few elections, crashes, snapshots, and similar events.
// It adds no event that the explanation already has.
class Milestones {
  public:
    Milestones(TraceIndex& trace, Seq first_violation, Steps& steps)
        : trace_(trace), first_violation_(first_violation), steps_(steps) {
        for (const Step& step : steps.all()) {
            explained_events_.insert(step.seq());
            for (const Statement& statement : step.statements)
                if (statement.topic == Topic::event) explained_events_.insert(statement.seq);
        }
    }

    // Adds all effects of the scenario's steps up to `horizon`, and the last few events of other
    // kinds.
    void add_until(Seq horizon) {
        std::map<Milestone, std::vector<Seq>> events_by_kind;
        for (Seq seq = 1; seq <= horizon; ++seq)
            if (const auto kind = kind_of(trace_.event(seq))) events_by_kind[*kind].push_back(seq);
        for (const auto& [kind, events] : events_by_kind) {
            const std::size_t count = kind == Milestone::of_step ? events.size() : kept_per_kind;
            const std::size_t first_kept = events.size() - std::min(count, events.size());
            for (std::size_t i = first_kept; i < events.size(); ++i) add(trace_.event(events[i]));
        }
    }

  private:
    // Returns the kind of context that the event gives an explanation, or nullopt if it gives none.
    // REQUIRES: it gets all events in order.
    std::optional<Milestone> kind_of(const Record& event) {
        const auto is = [&](TraceKind kind) { return trace_.is(event.seq, kind); };
        if (is_progress_of_a_step(event)) return Milestone::of_step;
        if (trace_.begins<Wipe>(event.seq) || trace_.begins<DiskRestore>(event.seq))
            return Milestone::of_step;
        // is_lifecycle_event() needs `crashed_` to tell a restart from a server's first start.
        if (event.kind == Kind::crash && !is_refused_start(event.cause))
            crashed_.insert(event.node);
        if (is_lifecycle_event(event))
            return trace_.step_behind(event.seq) != 0 ? Milestone::of_step : Milestone::lifecycle;
        if (trace_.is_election(event.seq)) return Milestone::election;
        // Only the first failed save of each server is mentioned.
        if (is_failed_save(event) && failed_.insert(event.node).second)
            return Milestone::failed_save;
        if (is(TraceKind::snapshot_taken) && trace_.step_behind(event.seq) != 0)
            return Milestone::of_step;
        if (is(TraceKind::truncated) || is(TraceKind::snapshot_loaded)) return Milestone::log;
        if (is(TraceKind::transferring)) return Milestone::transfer;
        if (is_change_of_members(event)) return Milestone::members;
        return std::nullopt;
    }

    // Returns true if the event proposes, reads, or answers an operation that a step such as `c1
    // put x 1` began. If the operation had to wait for an earlier one, its cause isn't the step. So
    // all operations count until the first load or the closing phase begins.
    bool is_progress_of_a_step(const Record& event) {
        if (trace_.is(event.seq, StepKind::load) || trace_.is(event.seq, StepKind::closing))
            has_load_ = true;
        const bool has_step = event.cause != 0 && trace_.is(event.cause, StepKind::operation);
        if (trace_.is(event.seq, TraceKind::invoke) && (has_step || !has_load_))
            operations_.insert(event.op);
        if (!operations_.contains(event.op)) return false;
        const Call& call = *trace_.call(event.op);
        return event.seq == call.result ||
               (!call.reads.empty() && event.seq == call.reads.back()) ||
               (!call.proposals.empty() &&
                (event.seq == call.proposals.front() || event.seq == call.proposals.back()));
    }

    // Returns true for an error in the files that Whitewater keeps for a server. Only these have
    // the event `sync_begun`, and a store's own files get a story of their own.
    bool is_failed_save(const Record& event) const {
        if (event.kind != Kind::file_error) return event.kind == Kind::sync_failed;
        return event.seq < trace_.last() && trace_.event(event.seq + 1).kind == Kind::sync_begun;
    }

    bool is_lifecycle_event(const Record& event) const {
        if (event.kind == Kind::crash) return !is_refused_start(event.cause);
        if (event.kind == Kind::pause || event.kind == Kind::resume) return true;
        return is_refused_start(event.seq) ||
               (trace_.is(event.seq, TraceKind::recovered) && crashed_.contains(event.node));
    }

    // Returns true if a leader begins a change of members at this event, or if one is committed.
    bool is_change_of_members(const Record& event) {
        if (trace_.is(event.seq, TraceKind::members)) return event.a != 0;
        if (!trace_.is(event.seq, TraceKind::configured)) return false;
        const ServerView& view = trace_.server(event.node, event.seq);
        return view.role == raft::Role::leader && view.term.value == event.term;
    }

    // Returns true if the event is a boot, and the server stopped right in it.
    bool is_refused_start(Seq boot) const {
        return boot != 0 && boot < trace_.last() && trace_.event(boot).kind == Kind::boot &&
               trace_.event(boot + 1).kind == Kind::crash && trace_.event(boot + 1).cause == boot;
    }

    void add(const Record& event) {
        if (event.kind == Kind::crash) add_lost_bytes(event);
        if (explained_events_.contains(event.seq)) return;
        steps_.add(Step::Importance::context, {statement_of(event)});
        if (trace_.is(event.seq, TraceKind::snapshot_loaded)) add_origin_of(event);
    }

    Statement statement_of(const Record& event) {
        if (trace_.is_election(event.seq)) return election_at(trace_, event.seq, first_violation_);
        if (event.kind == Kind::boot) return refused_start(event);
        return event.kind == Kind::sync_failed ? failed_sync(event) : trace_.happened(event.seq);
    }

    // The text of the boot is the server's own error message.
    Statement refused_start(const Record& boot) const {
        const std::string_view reason = trace_.text(boot.seq);
        return trace_.about(boot.seq, Topic::symptom)
            .add("{0.node} refused to start",
                 {some({Kind::crash, boot.node}, boot.seq, boot.seq + 1)})
            .say(fmt::format("{}{}.", reason.empty() ? "" : ": ", reason));
    }

    Statement failed_sync(const Record& event) const {
        const Seq next = trace_.next(event.node, event.seq, [](const Record&) { return true; });
        const bool went_on = next != 0 && trace_.event(next).kind != Kind::crash;
        // n2 gets WW_SAVE_FAILED, so it is no mistake that it goes on. Only such a server has a
        // line of its log in this event.
        if (went_on && !trace_.text(event.seq).empty()) return trace_.happened(event.seq);
        const std::string server = name_of(event.node);
        const char* file = kv::file_phrase(raft::FileId{event.label});
        Statement failed = trace_.about(event.seq, Topic::detail);
        failed.say(fmt::format("The sync of {}'s {} failed, so what it had written may be lost. ",
                               server, file));
        if (!went_on) return failed.say("It stopped.");
        failed.as_mistake(
            fmt::format("{} went on after a sync of its {} had failed, and relied on that write.",
                        server, file));
        return failed.add("But it went on without reading its disk again.",
                          {none({Kind::crash, event.node}, event.seq, next)});
    }

    void add_lost_bytes(const Record& crash) {
        // This style always loses all unsynced bytes.
        if (static_cast<CrashStyle>(crash.label) == CrashStyle::losing) return;
        for (const Record& loss : trace_.between(crash.seq)) {
            if (loss.kind != Kind::disk_lost || loss.cause != crash.seq) return;
            steps_.add(Step::Importance::context,
                       {trace_.happened(crash.seq), trace_.happened(loss.seq)});
        }
    }

    // Adds the event with which a server made the snapshot.
    void add_origin_of(const Record& loaded) {
        const NodeId source = loaded.peer == nobody ? loaded.node : loaded.peer;
        const Seq taken =
            trace_.previous(does(source, TraceKind::snapshot_taken).at_index(loaded.a), loaded.seq);
        if (taken != 0) add(trace_.event(taken));
    }

    TraceIndex& trace_;
    Seq first_violation_;
    Steps& steps_;
    std::set<Seq> explained_events_;    // the events that the explanation already has
    std::set<OperationId> operations_;  // the client operations that steps of the scenario began
    bool has_load_ = false;  // true once clients may also act without a step of the scenario
    NodeSet crashed_;
    std::set<NodeId> failed_;  // servers whose sync has failed
};

}  // namespace

std::vector<Seq> scenario_steps(const TraceIndex& trace, Seq horizon) {
    std::vector<Seq> steps;
    for (Seq seq = 1; seq <= horizon; ++seq)
        if (trace.is(seq, TraceKind::step) && !trace.is(seq, StepKind::round)) steps.push_back(seq);
    return steps;
}

// Returns the explanation with the steps that the scenario took up to its failure, and with context
// such as elections and crashes. A scenario with too many steps hasn't been shrunk, and would bury
// the explanation, so it is left out.
std::vector<Step> with_scenario(TraceIndex& trace, std::vector<Step> explanation,
                                Seq first_violation) {
    const Seq horizon = last_event_of_failure(trace, explanation);
    const std::vector<Seq> scenario = scenario_steps(trace, horizon);
    const bool has_chaos =
        std::ranges::any_of(scenario, [&](Seq step) { return trace.is(step, StepKind::chaos); });
    if (scenario.size() > max_scenario_steps) return explanation;
    Steps events;
    // Sentences must not merge across a scenario's step, because Story puts that step between them.
    events.separate_at(scenario);
    for (Step& step : explanation)
        if (!repeats_the_scenario(trace, step, horizon))
            events.add(step.importance, std::move(step.statements));
    // A `chaos` step causes many crashes and elections, and most have nothing to do with the
    // failure.
    if (!has_chaos) Milestones(trace, first_violation, events).add_until(horizon);
    return Story(trace, horizon, events.in_order()).with(scenario);
}

}  // namespace whitewater::explain
