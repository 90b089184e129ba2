// Adds context to an explanation: the last few elections, crashes, snapshots, and similar events.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "scenarios/explain/builder/parts.hpp"

namespace whitewater::kv {

namespace {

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

class Milestones {
  public:
    Milestones(TraceIndex& trace, Seq first_violation, Steps& steps)
        : trace_(trace), first_violation_(first_violation), steps_(steps) {
        for (const Step& step : steps.all()) {
            explained_events_.insert(seq_of(step));
            for (const Claim& claim : step.claims)
                if (const auto* event = std::get_if<EventClaim>(&claim))
                    explained_events_.insert(event->record.seq);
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
        steps_.add(Step::Importance::context, {claim_of(event)});
        if (trace_.is(event.seq, TraceKind::snapshot_loaded)) add_origin_of(event);
    }

    Claim claim_of(const Record& event) {
        if (trace_.is_election(event.seq))
            return election_claim(trace_, event.seq, first_violation_);
        if (event.kind == Kind::boot)
            return RefusedStartClaim{event.seq, event.node, std::string(trace_.text(event.seq))};
        if (event.kind != Kind::sync_failed) return trace_.claim_about(event.seq);
        const Seq next = trace_.next(event.node, event.seq, [](const Record&) { return true; });
        const bool went_on = next != 0 && trace_.event(next).kind != Kind::crash;
        // n2 gets WW_SAVE_FAILED, so it is no mistake that it goes on. Only such a server has a
        // line of its log in this event.
        if (went_on && !trace_.text(event.seq).empty()) return trace_.claim_about(event.seq);
        return FailedSyncClaim{event.seq, event.node, static_cast<raft::FileId>(event.label),
                               went_on};
    }

    void add_lost_bytes(const Record& crash) {
        // This style always loses all unsynced bytes.
        if (static_cast<CrashStyle>(crash.label) == CrashStyle::losing) return;
        for (Seq seq = crash.seq + 1; seq <= trace_.last(); ++seq) {
            const Record& loss = trace_.event(seq);
            if (loss.kind != Kind::disk_lost || loss.cause != crash.seq) return;
            steps_.add(Step::Importance::context,
                       {trace_.claim_about(crash.seq), trace_.claim_about(seq)});
        }
    }

    // Adds the event with which a server made the snapshot.
    void add_origin_of(const Record& loaded) {
        const NodeId source = loaded.peer == nobody ? loaded.node : loaded.peer;
        const Seq taken = trace_.previous(source, loaded.seq, [&](const Record& event) {
            return trace_.is(event.seq, TraceKind::snapshot_taken) && event.a == loaded.a;
        });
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

ElectedClaim election_claim(const TraceIndex& trace, Seq election, Seq first_violation) {
    const Record& won = trace.event(election);
    const Ballots ballots = trace.ballots(election);
    const bool is_early = election < first_violation;
    return {election, won.node, Term{won.term}, ballots, trace.members(election), is_early};
}

void add_milestones(TraceIndex& trace, Seq horizon, Seq first_violation, Steps& steps) {
    Milestones(trace, first_violation, steps).add_until(horizon);
}

}  // namespace whitewater::kv
