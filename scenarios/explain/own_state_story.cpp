// Lists the events that a finding cites, with a few crashes, faults, and elections around them.
#include "scenarios/explain/own_state_story.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/events/file_words.hpp"

namespace whitewater::explain {

namespace {

class OwnStateStory {
  public:
    explicit OwnStateStory(const TraceIndex& trace) : trace_(trace) {}

    // Returns an explanation that has `failure`, the events that it cites, and their context.
    Explanation leading_to(Sentence failure) {
        const std::set<Seq> evidence(failure.events.begin(), failure.events.end());
        for (const Seq seq : evidence)
            involved_ = involved_ | NodeSet::of(trace_.event(seq).node, trace_.event(seq).peer);
        Explanation story{{}, {}, failure.events.front()};
        for (const Seq seq : with_context(evidence)) {
            if (std::string text = words(trace_.event(seq)); !text.empty())
                story.sentences.push_back({std::move(text), {seq}});
            if (seq == story.cause) story.sentences.push_back(failure);
        }
        return story;
    }

  private:
    enum class Topic : std::uint8_t { lifecycle, fault, request, election, snapshot, stall, write };

    // Returns the events in `evidence` with context, such as crashes and elections. Of each topic,
    // it takes the last few events before the evidence begins, and the first and last few from
    // there to its end. Crashes of other servers must not crowd out those of the servers in
    // question.
    // REQUIRES: `evidence` isn't empty.
    std::set<Seq> with_context(std::set<Seq> evidence) const {
        const Seq first = *evidence.begin();
        // The events by their topic, and by whether they concern a server in question.
        std::map<std::pair<Topic, bool>, std::vector<Seq>> topics;
        for (Seq seq = 1; seq < *evidence.rbegin(); ++seq)
            if (const auto topic = topic_of(trace_.event(seq)))
                topics[{*topic, *topic != Topic::write && is_involved(seq)}].push_back(seq);
        for (const auto& [group, events] : topics) {
            const auto [topic, concerns_involved] = group;
            const bool is_major = topic == Topic::lifecycle || topic == Topic::fault ||
                                  (topic == Topic::request && concerns_involved);
            const std::ptrdiff_t per_place = is_major ? 4 : 2;
            const auto middle = std::ranges::lower_bound(events, first);
            const std::ptrdiff_t after = std::min(per_place, events.end() - middle);
            const std::ptrdiff_t before = std::min(per_place, middle - events.begin());
            evidence.insert(middle - before, middle + after);
            evidence.insert(events.end() - after, events.end());
        }
        return evidence;
    }

    bool is_involved(Seq seq) const {
        const NodeSet own = NodeSet::of(trace_.event(seq).node) | trace_.nodes(seq);
        return !(own & involved_ & trace_.servers()).is_empty();
    }

    // Returns the kind of context that the event gives a story, or nullopt if it gives none.
    // Snapshots and stalled threads count only on the servers in question.
    std::optional<Topic> topic_of(const Record& event) const {
        using enum TraceKind;
        // A boot's `a` counts the server's starts, so only restarts are context.
        if (of_kind(Kind::crash, Kind::pause, Kind::resume)(event) ||
            (event.kind == Kind::boot && event.a > 1))
            return Topic::lifecycle;
        if (of_kind(Kind::fault_on, Kind::fault_off)(event) &&
            !trace_.is_shown_by_other_events(event.seq))
            return Topic::fault;
        if (event.kind == Kind::file_error || step_kind(event) == StepKind::closing)
            return Topic::fault;
        if (of_kind(requested, forced)(event)) return Topic::request;
        if (trace_.is_election(event.seq)) return Topic::election;
        const Call* call = has_kind(event, result) ? trace_.call(event.op) : nullptr;
        if (call != nullptr && !call->is_read) return Topic::write;
        if (!involved_.contains(event.node)) return std::nullopt;
        if (has_kind(event, snapshot_loaded)) return Topic::snapshot;
        return has_kind(event, stalled) ? std::optional(Topic::stall) : std::nullopt;
    }

    // Returns the sentence about one event in the story of a server whose state machine we can't
    // see, or an empty string if the event tells a reader nothing. A crash also says what the
    // server was doing, and which writes it lost, because that is often the cause.
    std::string words(const Record& event) const {
        const std::string node = name_of(event.node);
        const std::string_view text = trace_.text(event.seq);
        if (has_kind(event, TraceKind::observed))
            return fmt::format("{} observed {}.", node,
                               observation_phrase(event.a, text, trace_.details(event.seq)));
        if (!topic_of(event) && !of_kind(TraceKind::invoke, TraceKind::result)(event)) return {};
        if (trace_.is_election(event.seq))
            return node + " became leader" +
                   (event.term == 0 ? "." : fmt::format(" of term {}.", raft::Term{event.term}));
        if (kv::is_request_to_force(event))
            return fmt::format("An operator gave up all members but {}.",
                               list_of(trace_.nodes(event.seq)));
        if (has_kind(event, TraceKind::forced))
            return fmt::format("A new cluster began with the disk of {}.", node);
        if (precedes_new_cluster(event)) return node + "'s process ended.";
        if (event.kind == Kind::boot) return node + " restarted.";
        // For a failed sync, the path is in the text of its cause, the call that began the sync.
        if (event.kind == Kind::file_error)
            return fmt::format("{}'s {} '{}' failed.", node, file_call_noun(event),
                               is_file_sync(event) ? trace_.text(event.cause) : text);
        if (has_kind(event, TraceKind::stalled))
            return fmt::format("A thread of {} stalled for {}{}.", node,
                               span_text(Duration{static_cast<std::int64_t>(event.a)}),
                               place_of(event.seq));
        if (has_kind(event, TraceKind::result) && ResultWord{event.label} == ResultWord::timeout)
            return fmt::format("{} never learned the outcome of {}.", node,
                               kv::quoted_request(trace_.request(event.op)));
        const std::string plain = trace_.happened(event.seq).text;
        if (has_kind(event, TraceKind::result) && !is_success(event) && text == kv::never_happened)
            return plain + " The servers promised that it never happened.";
        return event.kind == Kind::crash ? plain + activity_at(event) + losses_of(event) : plain;
    }

    // Returns true for the planned end of a survivor's process, which the trace shows as a crash.
    bool precedes_new_cluster(const Record& end) const {
        if (end.kind != Kind::crash) return false;
        const Seq forced = trace_.next(end.node, end.seq, of_kind(TraceKind::forced));
        return forced != 0 && trace_.event(forced).time == end.time &&
               trace_.previous(nobody, forced, kv::is_request_to_force) < end.seq;
    }

    std::string place_of(Seq stall) const {
        const std::string_view text = trace_.text(stall);
        return text.empty() ? "" : fmt::format(" in {}", text.substr(0, text.find('\n')));
    }

    // Returns a sentence about what the server was doing when it crashed, or an empty string. It
    // had just answered a client, or else had a stalled thread. Of several stalls, this names the
    // one that would have ended first, as `during stall` does.
    std::string activity_at(const Record& crash) const {
        // Stalled threads' events, by the time that each stall had left.
        std::map<std::uint64_t, Seq> stalls;
        for (const Record& event :
             trace_.events_of(crash.node, 0, crash.seq) | std::views::reverse) {
            if (event.kind == Kind::boot) break;
            const auto age = static_cast<std::uint64_t>((crash.time - event.time).us);
            if (age == 0 && event.kind == Kind::send && is_client(event.peer))
                return fmt::format(" It had just answered {}.",
                                   kv::operation_text(event.peer, trace_.request(event.op)));
            if (has_kind(event, TraceKind::stalled) && age < event.a)
                stalls[event.a - age] = event.seq;
        }
        return stalls.empty() ? ""
                              : " A thread was stalled" + place_of(stalls.begin()->second) + ".";
    }

    std::string losses_of(const Record& crash) const {
        constexpr std::size_t most = 3;
        std::set<std::string> paths;
        for (Seq seq = crash.seq + 1;
             seq <= trace_.last() && trace_.event(seq).kind == Kind::file_lost; ++seq)
            if (FileChange::Kind{trace_.event(seq).label} == FileChange::Kind::write &&
                paths.size() < most)
                paths.insert(fmt::format("'{}'", trace_.text(seq)));
        return paths.empty() ? ""
                             : " The power loss hit writes to " +
                                   kv::joined({paths.begin(), paths.end()}) + ".";
    }

    const TraceIndex& trace_;
    NodeSet involved_;
};

// Returns the violation's sentence with its events. If a subscriber, such as a watch, has missed a
// position in a sequence, this also cites the first event that observed that position.
Sentence failure_sentence(const TraceIndex& trace, const raft::Violation& violation) {
    Sentence failure{
        violation.sentence, {violation.event}, {}, {}, std::string(name_of(violation.check))};
    for (const Seq seq : violation.events)
        if (seq != 0 && seq != violation.event) failure.events.push_back(seq);
    if (!trace.is(violation.event, TraceKind::observed) ||
        finding_kind(violation.id).is(Variant::different_observations))
        return failure;
    // An observation's text begins with the name of its sequence.
    const auto sequence = [&](Seq seq) {
        return trace.text(seq).substr(0, trace.text(seq).find(' '));
    };
    // An observation's `a` is its position. The missed one follows the earlier observation that the
    // violation cites or, without one, is the position at which the subscriber began.
    const std::uint64_t missed_position =
        failure.events.size() > 1
            ? trace.event(failure.events[1]).a + 1
            : trace.details(violation.event).number(TraceDetail::from_position);
    const EventPattern observations = does(nobody, TraceKind::observed).at_index(missed_position);
    Seq first = trace.next(observations, 0);
    while (first != 0 && sequence(first) != sequence(violation.event))
        first = trace.next(observations, first);
    if (first != 0 && first < violation.event) failure.events.push_back(first);
    return failure;
}

// Returns the sentence about answers that can't be linearized. It cites the results and the calls
// of the first few conflicting operations.
Sentence failure_sentence(const TraceIndex& trace, const linearizability::Violation& violation) {
    const Statement contradiction = contradiction_at(trace, trace.last(), violation);
    Sentence failure{contradiction.text, {}, {}, {}, contradiction.check};
    constexpr std::size_t most_events = 10;
    for (const OperationId op : violation.core)
        if (const Call* call = trace.call(op);
            call != nullptr && call->result != 0 && failure.events.size() < most_events)
            failure.events.insert(failure.events.end(), {call->result, call->invoke});
    if (failure.events.empty()) failure.events = {trace.last()};
    return failure;
}

// The usual story follows terms and entries, but a forced cluster uses those of the old one again.
bool fails_after_force(const sim::Trace& trace, const DetectedViolations& detected) {
    const auto force = std::ranges::find_if(trace.records, kv::is_request_to_force);
    if (force == trace.records.end()) return false;
    const raft::Violation* grave = first_serious_violation(detected.findings);
    return grave == nullptr || grave->event > force->seq;
}

}  // namespace

bool needs_own_state_story(const sim::Trace& trace, const DetectedViolations& detected) {
    const raft::Traits traits = kv::traits_in(trace);
    if (traits.hides_log || fails_after_force(trace, detected)) return true;
    if (const raft::Violation* grave = first_serious_violation(detected.findings))
        return grave->check == raft::Check::agreed_observations;
    return traits.has_own_state &&
           (detected.contradiction() != nullptr ||
            (!trace.findings.empty() && trace.findings.front().verdict == "expectation"));
}

// Explains a failure in a state machine or a log that we can't see. It tells the first violation, a
// wrong answer, or else the run's verdict, with the events that led there. It blames no decision,
// because either of two servers that differ may be right.
Explanation own_state_story(const TraceIndex& trace, const DetectedViolations& detected) {
    std::vector<Sentence> failures;
    if (const raft::Violation* violation = first_serious_violation(detected.findings))
        failures.push_back(failure_sentence(trace, *violation));
    if (detected.contradiction() != nullptr)
        failures.push_back(failure_sentence(trace, *detected.contradiction()));
    if (const Seq end = trace.event_of_verdict(); failures.empty() && trace.finding() && end != 0)
        failures.push_back({verdict_of(trace).text, {end}});
    if (failures.empty()) return {};
    // A report states the failure above its story, so the abridged story doesn't repeat it.
    for (Sentence& failure : failures) failure.abridged = "";
    Explanation story = OwnStateStory(trace).leading_to(failures.front());
    // With both a violation and a wrong answer, only the violation gets its context.
    if (failures.size() > 1) story.sentences.push_back(failures.back());
    std::ranges::stable_sort(
        story.sentences, [](const auto& a, const auto& b) { return a.events[0] < b.events[0]; });
    return story;
}

}  // namespace whitewater::explain
