// A trace says only which kind of fault has lost a message. This finds the fault by its links.
#include "scenarios/explain/why/fault_history.hpp"

#include <fmt/format.h>

#include "kv/cluster/observers/server_view.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/events/vocabulary.hpp"
#include "scenarios/explain/statements/messages.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

// Indexes the trace in one pass: from which event to which each fault was in force, and how each
// message ended. A fault that is never undone lasts until the last event.
FaultHistory::FaultHistory(const sim::Trace& trace) : trace_(trace) {
    // A fault_on and its fault_off have the same ordinal in `a`. A repair gets no span, because it
    // only ends other faults.
    std::map<std::uint64_t, std::size_t> position_by_ordinal;
    for (const Record& record : trace.records) {
        if (record.kind == sim::Kind::fault_on &&
            sim::row_of(record).course != FaultRow::Course::repairs) {
            position_by_ordinal[record.a] = faults_.size();
            faults_.push_back({record.seq, trace.records.size()});
        }
        if (record.kind == sim::Kind::fault_off && position_by_ordinal.contains(record.a))
            faults_[position_by_ordinal[record.a]].last = record.seq;
        if (!ends_message(record)) continue;
        // A duplicate may arrive although the original was lost.
        Seq& ending = endings_[record.msg];
        if (ending == 0 || event(ending).kind == sim::Kind::drop) ending = record.seq;
    }
}

std::string_view FaultHistory::verb_of(const EventSpan& fault) const {
    return sim::row_of(event(fault.first)).verb;
}

bool FaultHistory::is_on_machine(const EventSpan& fault, NodeId server) const {
    return trace_.details_of(fault.first).nodes(sim::DetailKey::nodes).contains(server);
}

std::optional<Hindrance> FaultHistory::hindrance_of(const Record& sent) const {
    const auto found = endings_.find(sent.seq);
    const Seq ending = found == endings_.end() ? 0 : found->second;
    if (ending != 0 && event(ending).kind == sim::Kind::drop)
        return hindrance_of_lost(sent, event(ending));
    for (const EventSpan& fault : faults_)
        if (fault.contains(sent.seq) && has_delayed(fault, sent, ending))
            return Hindrance{Hindrance::Fate::delayed, fault.first};
    return std::nullopt;
}

// Returns why a message was lost. The trace names only the kind of cause, such as a cut link. So
// this looks for a fault of that kind on the message's link, preferably one that was still in force
// at the loss.
Hindrance FaultHistory::hindrance_of_lost(const Record& sent, const Record& drop) const {
    const auto cause = static_cast<sim::DropCause>(drop.b);
    if (cause == sim::DropCause::loss) return {Hindrance::Fate::lost_by_chance};
    if (cause == sim::DropCause::down) return {Hindrance::Fate::receiver_was_down};
    Seq earlier_fault = 0;
    for (const EventSpan& fault : faults_) {
        if (!fault.overlaps({sent.seq, drop.seq})) continue;
        const std::string_view verb = verb_of(fault);
        const bool is_cut = verb == "partition" || verb == "cut";
        const bool is_rule = verb == "drop" || verb == "damage";
        const bool fits_cause = cause == sim::DropCause::cut ? is_cut : is_rule;
        if (!fits_cause || !is_on_links(trace_.details_of(fault.first), sent)) continue;
        if (fault.contains(drop.seq)) return {Hindrance::Fate::dropped, fault.first};
        // A damaged message is lost when it arrives, and one on a stream when that fails.
        earlier_fault = fault.first;
    }
    return {Hindrance::Fate::dropped, earlier_fault};
}

// Returns true if the fault has delayed the message. A rule may hit only some of its messages, so
// the time of the arrival has to confirm it. `arrival` is 0 if the message never arrives.
bool FaultHistory::has_delayed(const EventSpan& fault, const Record& sent, Seq arrival) const {
    const std::string_view verb = verb_of(fault);
    const bool adds_time = verb == "slow" || verb == "delay";
    // A stream sends again what a cut link has lost.
    const bool holds_back = verb == "hold" || verb == "partition" || verb == "cut";
    if ((!adds_time && !holds_back) || !is_on_links(trace_.details_of(fault.first), sent))
        return false;
    if (arrival == 0) return true;
    if (holds_back) return arrival > fault.last;
    const auto added_us = trace_.details_of(fault.first).number(sim::DetailKey::by_us);
    return (event(arrival).time - sent.time).us >= static_cast<std::int64_t>(added_us);
}

// Returns the event that began the fault which has crashed the server, or 0 if the server stopped
// by itself.
Seq FaultHistory::fault_behind(const Record& crash) const {
    if (crash.cause != 0 && event(crash.cause).kind == sim::Kind::fault_on) {
        // After an error of its disk, it is the server that decides to stop.
        return sim::row_of(event(crash.cause)).verb == "disk" ? 0 : crash.cause;
    }
    // `crash n1 before sync` and `stop n1` take effect later, so take the latest such fault that
    // began since the server's last start.
    Seq boot = crash.seq;
    while (boot > 1 && (event(boot).kind != sim::Kind::boot || event(boot).node != crash.node))
        --boot;
    const EventSpan life{boot, crash.seq};
    Seq latest = 0;
    for (const EventSpan& fault : faults_) {
        const std::string_view verb = verb_of(fault);
        const bool ends_process = verb == "crash" || verb == "kill" || verb == "stop";
        if (ends_process && life.contains(fault.first) && fault.contains(crash.seq) &&
            is_on_machine(fault, crash.node))
            latest = fault.first;
    }
    return latest;
}

// Returns the faults that paused the server within the span, or hit its disk, clock, or state
// machine. They may explain why it was late. A fault that acts only at an instant counts if it
// begins or ends in the span.
std::vector<Seq> FaultHistory::faults_of_machine(NodeId server, EventSpan span) const {
    std::vector<Seq> hits;
    for (const EventSpan& fault : faults_) {
        if (!fault.overlaps(span) || !is_on_machine(fault, server)) continue;
        const FaultRow& row = sim::row_of(event(fault.first));
        if (row.verb != "pause" && row.verb != "disk" && row.verb != "apply" && row.verb != "clock")
            continue;
        // For a fault that was never undone, `last` is only the end of the trace.
        const bool has_ended = event(fault.last).kind == sim::Kind::fault_off;
        const bool begins_or_ends_in_span =
            span.contains(fault.first) || (has_ended && span.contains(fault.last));
        // A clock that has jumped runs as before, until it jumps back. Damage happens at one
        // instant.
        const auto& what = std::get<MachineFault>(row.what);
        const bool is_instant = std::holds_alternative<ClockStep>(what) || is_damage(what);
        if (begins_or_ends_in_span || !is_instant) hits.push_back(fault.first);
    }
    return hits;
}

// Returns the step of the scenario that has made a fault or a request, or 0. That is usually its
// direct cause. Only `elect` and the check after the last step make faults later, as effects of
// other events.
Seq FaultHistory::step_behind(Seq seq) const {
    const Seq cause = event(seq).cause;
    if (cause != 0 && step_kind(event(cause))) return cause;
    while (seq != 0 && !step_kind(event(seq))) --seq;
    if (seq == 0) return 0;
    const std::optional<StepKind> kind = step_kind(event(seq));
    return kind == StepKind::elect || kind == StepKind::closing ? seq : 0;
}

bool FaultHistory::is_part_of_elect(Seq fault) const {
    const Seq step = step_behind(fault);
    return step != 0 && step_kind(event(step)) == StepKind::elect;
}

bool FaultHistory::are_alike(Seq fault, Seq other_fault) const {
    if (fault == 0 || other_fault == 0 || event(fault).label != event(other_fault).label)
        return false;
    return step_behind(fault) != 0 && step_behind(fault) == step_behind(other_fault);
}

std::string FaultHistory::name_with_line(Seq seq) const {
    const Seq step = step_behind(seq);
    if (step == 0) return fmt::format("'{}'", trace_.text_of(seq));
    if (step_kind(event(step)) == StepKind::closing)
        return fmt::format("'{}' (from the check after the last step)", trace_.text_of(seq));
    const std::uint64_t line = event(step).a;
    if (step_kind(event(step)) == StepKind::chaos)
        return fmt::format("'{}' (from the chaos of line {})", trace_.text_of(seq), line);
    return fmt::format("'{}' (line {})", trace_.text_of(step), line);
}

// Each search walks through the events, because one answer needs only a few searches.

bool stands_for_election(const Record& event) {
    return has_kind(event, TraceKind::role_changed) && kv::is_campaigning(raft::Role{event.label});
}

const Record* EventSearch::last_in(EventSpan span, const EventTest& test) const {
    for (Seq seq = span.last; seq >= span.first && seq > 0; --seq)
        if (test(trace_.records[seq - 1])) return &trace_.records[seq - 1];
    return nullptr;
}

const Record* EventSearch::first_in(EventSpan span, const EventTest& test) const {
    for (Seq seq = span.first; seq <= span.last; ++seq)
        if (test(trace_.records[seq - 1])) return &trace_.records[seq - 1];
    return nullptr;
}

const Record* EventSearch::last_in(EventSpan span, const EventPattern& pattern) const {
    return last_in(span, [&](const Record& event) { return pattern.matches(trace_, event); });
}

const Record* EventSearch::first_in(EventSpan span, const EventPattern& pattern) const {
    return first_in(span, [&](const Record& event) { return pattern.matches(trace_, event); });
}

const Record* EventSearch::newest_leader(Seq until) const {
    const Record* newest = nullptr;
    for (Seq seq = 1; seq <= until; ++seq) {
        const Record& event = trace_.records[seq - 1];
        if (wins_election(event) && (newest == nullptr || event.term > newest->term))
            newest = &event;
    }
    return newest;
}

const Record& EventSearch::start_of_candidacy(const Record& last) const {
    const Record* before = last_in({1, last.seq - 1}, [&last](const Record& event) {
        const bool has_other_role =
            has_kind(event, TraceKind::role_changed) && !stands_for_election(event);
        return event.node == last.node && (has_other_role || event.kind == sim::Kind::boot);
    });
    const EventSpan span{before == nullptr ? 1 : before->seq, last.seq};
    const Record* start = first_in(span, [&last](const Record& event) {
        return event.node == last.node && stands_for_election(event);
    });
    return start == nullptr ? last : *start;
}

const Record* EventSearch::end_of_leadership(const Record& election, Seq until) const {
    return first_in({election.seq, until}, [&election](const Record& event) {
        const bool steps_down = has_kind(event, TraceKind::role_changed) && !wins_election(event);
        return event.node == election.node && (steps_down || event.kind == sim::Kind::crash);
    });
}

std::uint64_t EventSearch::term_after_input(const Record& change) const {
    const Record* next =
        first_in({change.seq, trace_.records.size()}, does(change.node, TraceKind::term_changed));
    return next != nullptr && next->cause == change.cause ? next->term : change.term;
}

NodeSet EventSearch::peers_of(NodeId node, EventSpan span) const {
    NodeSet peers;
    for (Seq seq = span.first; seq <= span.last; ++seq) {
        const Record& event = trace_.records[seq - 1];
        if (event.kind == sim::Kind::send && event.node == node && is_node(event.peer))
            peers.insert(event.peer);
    }
    return peers;
}

}  // namespace whitewater::explain
