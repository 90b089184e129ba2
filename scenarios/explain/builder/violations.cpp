// Explains the verdict: a violation and its evidence, or a scenario that failed without one.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "raft/invariants/safety/names.hpp"
#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/statements/stall_end.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

using raft::Violation;

namespace {

constexpr std::size_t max_later_violations = 2;  // properties violated after the first one

// Returns the first rule or the first property, whichever was violated earlier.
// REQUIRES: there is a violation.
const Violation& earliest_of(const raft::Findings& findings) {
    const Violation* rule = findings.first_rule();
    const Violation& verdict = *findings.verdict();
    return rule != nullptr && rule->event <= verdict.event ? *rule : verdict;
}

std::string with_period(const std::string& text) {
    return text.ends_with('.') ? text : text + ".";
}

std::string rule_sentence(raft::Check check) {
    const std::string_view section = raft::check_row(check).section;
    const std::string source =
        section.empty() ? "" : fmt::format(" (Ongaro's dissertation, {})", section);
    return fmt::format("In a correct Raft, {}{}.", raft::check_row(check).meaning, source);
}

// Returns the violation's first sentence, which usually says why the action is wrong. A short one,
// such as "n1 saved term 2 after term 3", doesn't, so it gets the broken rule appended.
std::string summary_of_violation(const Violation& violation) {
    constexpr std::ptrdiff_t min_words = 10;
    std::string action = kv::first_sentence_of(violation.sentence);
    if (raft::is_property(violation.check) || std::ranges::count(action, ' ') >= min_words)
        return action;
    action.pop_back();
    return fmt::format("{}, but in a correct Raft, {}.", action,
                       raft::check_row(violation.check).meaning);
}

// `opening` precedes the name of the check.
Statement violation_at(const TraceIndex& trace, const Violation& found, const char* opening) {
    Statement violation = trace.about(found.event, Topic::violation);
    violation.entries = found.entries;
    violation.check = name_of(found.check);
    violation.gist = summary_of_violation(found);
    violation.rule = rule_sentence(found.check);
    return violation.say(fmt::format("The run {} \"{}\": {}", opening, kv::spaced(violation.check),
                                     with_period(found.sentence)));
}

}  // namespace

Statement contradiction_at(const TraceIndex& trace, Seq answer,
                           const linearizability::Violation& violation) {
    Statement contradiction = trace.about(answer, Topic::contradiction);
    contradiction.check = name_of(raft::Check::linearizability);
    return contradiction.say(fmt::format("This answer cannot be linearized{}: {}",
                                         violation.core.size() < 2 ? "" : " with the others",
                                         with_period(violation.sentence)));
}

Statement verdict_of(const TraceIndex& trace) {
    const bool is_later = end_time(trace.trace()) > trace.event(trace.last()).time;
    return trace.about(trace.event_of_verdict(), Topic::verdict)
        .say(is_later ? "This was the last event before the deadline. " : "")
        .say("The run failed: " + with_period(trace.trace().verdict));
}

const Violation* first_serious_violation(const raft::Findings& findings) {
    for (const Violation& found : findings.all())
        if (found.gravity != raft::Gravity::advice) return &found;
    return nullptr;
}

// A violated rule that follows the first violated property explains nothing, so it is left out.
void ExplanationBuilder::add_violations() {
    if (detected_.findings.is_empty()) return;
    const Violation& earliest = earliest_of(detected_.findings);
    const Violation* property = detected_.findings.first_property();
    if (&earliest != property) add_violation(earliest);
    // Advice calls itself harmless, so it can't be the decision behind anything graver. And an
    // early warning, such as a snapshot with the wrong members, may precede the rule that names a
    // failure.
    const Violation* grave = first_serious_violation(detected_.findings);
    if (grave != nullptr && grave->event != earliest.event && !is_property(grave->check)) {
        std::vector<Statement> statements = trigger_of(trace_, grave->event);
        statements.insert(statements.begin(), violation_at(trace_, *grave, "also violated"));
        steps_.add(essential, std::move(statements));
    }
    if (property == nullptr) return;
    add_violation(*property);
    add_later_violations(*property);
}

// If a client got a wrong answer because a write was missing, violations between `first` and the
// acknowledgment of that write are unrelated.
void ExplanationBuilder::add_later_violations(const Violation& first) {
    std::set<raft::Check> properties{first.check};
    for (const Violation& found : detected_.findings.all()) {
        const bool is_unrelated = missing_write_acked_ != 0 && found.event < missing_write_acked_ &&
                                  found.event > first.event;
        if (!is_property(found.check) || is_unrelated) continue;
        // Another name for the same event says nothing new.
        if (properties.insert(found.check).second && found.event != first.event &&
            properties.size() <= max_later_violations + 1)
            steps_.add(essential, {violation_at(trace_, found, "also violated")});
    }
}

// Adds the first violated rule or property, with its circumstances and its evidence.
void ExplanationBuilder::add_violation(const Violation& found) {
    const Record& seen = trace_.event(found.event);
    const Violation* property = detected_.findings.first_property();
    std::vector<Statement> told{violation_at(
        trace_, found, &found == property ? "violated the property" : "violated the invariant")};
    const raft::Check check = found.check;
    // If the entry was lost later, its history says more.
    if (check == raft::Check::commits_own_term_only && property == nullptr) {
        const EntryId entry = trace_.server(seen.node, seen.seq).entry_at({seen.a});
        if (const auto unsafe = old_term_commit(trace_, entry, seen.seq)) told.push_back(*unsafe);
    }
    // The evidence of an election or a lease says what it rests on.
    if (!trace_.is_election(seen.seq) && check != raft::Check::exclusive_lease) {
        const Violation& earliest = earliest_of(detected_.findings);
        if (&found == &earliest)
            told.append_range(circumstances_of(trace_, seen.seq));
        else if (seen.cause != trace_.event(earliest.event).cause)
            told.append_range(trigger_of(trace_, seen.seq));
    }
    // n1 learns of term 3, and removes its own entries before it gives up the role of leader.
    if (check == raft::Check::leader_append_only && term_it_led(trace_, seen.seq) != Term{})
        told.push_back(belief_at(trace_, seen.seq));
    // The explanation follows the write that the clients missed, so say if this leader lacked it.
    const bool may_lack_write = trace_.is_election(seen.seq) && missing_write_acked_ != 0 &&
                                seen.seq > missing_write_acked_ &&
                                !std::ranges::contains(found.entries, missing_write_);
    if (may_lack_write && !trace_.has_entry(seen.node, missing_write_, seen.seq)) {
        told.push_back(
            trace_.about(seen.seq, Topic::detail)
                .add("{0.node} also lacked {0.entry}.",
                     {EntryCopy{seen.node, missing_write_, seen.seq, Presence::absent}}));
        told.back().entries = {missing_write_};
    }
    steps_.add(essential, std::move(told));
    add_evidence(found);
}

// Shows which disks held the entry that the leader committed, and the last truncation that replaced
// it. The leader may have mistaken the write of the old entry for that of the new one.
void ExplanationBuilder::add_unsafe_commit(Seq committed) {
    const Record& seen = trace_.event(committed);
    const EntryId entry = trace_.server(seen.node, committed).entry_at({seen.a});
    if (entry.term == Term{}) return;
    steps_.add(detail, {copies_of(trace_, entry, committed)});
    const Seq truncated = trace_.previous(seen.node, committed, of_kind(TraceKind::truncated));
    if (trace_.event(truncated).a <= seen.a) add_event(detail, truncated);
}

// Adds the event that had advanced the commit index further than it is after `regress`.
void ExplanationBuilder::add_commit_before(Seq regress) {
    const Record& now = trace_.event(regress);
    const Seq before = trace_.previous(now.node, regress - 1, of_kind(TraceKind::committed));
    if (trace_.event(before).a > now.a) add_event(essential, before);
}

// Adds the server's last event of this kind up to `event`, and returns it; 0 if there is none.
Seq ExplanationBuilder::add_last(TraceKind kind, NodeId server, Seq event) {
    const Seq last = trace_.previous(server, event, of_kind(kind));
    add_event(essential, last);
    return last;
}

// Adds the server's lease, if it had one, and the two things that can make it unsafe.
void ExplanationBuilder::add_lease(NodeId server, Seq event) {
    const Seq leased = add_last(TraceKind::leased, server, event);
    if (leased == 0) return;
    if (const auto replies = confirmations_at(trace_, leased))
        steps_.add(essential, {trace_.happened(leased), *replies});
    add_last(TraceKind::transferring, server, event);
    for (Seq seq = event; seq >= 1; --seq)
        if (const Record& each = trace_.event(seq);
            each.kind == Kind::fault_on && sim::row_of(each).verb == "clock")
            return add_event(detail, seq);
}

// Adds the election of the later of two leaders, and when its voters had heard from the earlier
// one.
void ExplanationBuilder::add_later_lease_holder(const Violation& found) {
    const std::vector<Seq>& elections = trace_.elections();
    const auto next = std::ranges::upper_bound(elections, found.event);
    if (next == elections.begin()) return;
    add_election(*std::prev(next), essential);
    for (Statement& vote : votes_for(trace_, *std::prev(next))) {
        const Record& request = trace_.event(vote.events().at(1));
        const Seq heard = trace_.previous(request.node, request.seq, [&](const Record& event) {
            return is_from_leader(event) && event.peer != request.peer;
        });
        if (heard != 0)
            vote.add(" {0.node} had last heard from the leader {0.peer} ", {trace_.cite(heard)})
                .say(earlier(request.time - trace_.event(heard).time) + ".");
        steps_.add(detail, {vote});
    }
}

// Adds the configurations of the server, and the committed one.
void ExplanationBuilder::add_configurations(Seq event) {
    const NodeId server = trace_.event(event).node;
    if (add_last(TraceKind::configured, server, event) == event)
        add_last(TraceKind::configured, server, event - 1);
    // The event that declares a guest's own state says nothing else.
    const Seq members = trace_.previous(nobody, event, of_kind(TraceKind::members));
    if (!trace_.details(members).find(TraceDetail::own_state)) add_event(essential, members);
}

// Adds the earlier events that prove the violation. Which ones, depends on the kind of its event
// and on the check that failed.
void ExplanationBuilder::add_evidence(const Violation& found) {
    const Record& seen = trace_.event(found.event);
    if (trace_.is_election(found.event)) {
        // An election before the missing write is a side issue: the violation's sentence suffices.
        const bool is_aside = missing_write_acked_ > found.event;
        add_election(found.event, is_aside ? context : essential);
        add_rival_election(found.event);
        add_premature_change(found.event);
    }
    // A candidate that sends its requests too early has just voted for itself. If a property was
    // violated later, its evidence says more.
    const bool is_early_request =
        seen.kind == Kind::send && detected_.findings.first_property() == nullptr;
    if (trace_.is(found.event, TraceKind::voted) || is_early_request)
        add_votes_in_term(seen.node, Term{seen.term});
    if (trace_.is(found.event, TraceKind::vote_received)) {
        const Seq elected = trace_.next(seen.node, found.event, [&](const Record& each) {
            return trace_.is_election(each.seq) || each.kind == Kind::crash;
        });
        if (elected != 0 && trace_.is_election(elected) && trace_.event(elected).term == seen.term)
            add_election(elected, essential);
    }
    if (trace_.is(found.event, TraceKind::truncated)) add_truncation(found.event);
    if (trace_.is(found.event, TraceKind::recovered)) {
        add_event(essential, trace_.crash_before(found.event));
        steps_.add(essential, restart_at(trace_, found.event));
    }
    // Add the last snapshot that the server took or loaded, if there is one.
    const auto is_snapshot = of_kind(TraceKind::snapshot_taken, TraceKind::snapshot_loaded);
    add_event(detail, trace_.previous(seen.node, found.event, is_snapshot));
    add_configurations(found.event);
    add_lost_entry(found.event);
    const raft::Check check = found.check;
    if (check == raft::Check::latest_configuration)
        add_last(TraceKind::truncated, seen.node, found.event);
    if (check == raft::Check::exclusive_lease) {
        // The server that commits may have had a lease long ago, which doesn't matter.
        for (const NodeId server : found.involved) {
            const Seq leased = trace_.previous(server, found.event, of_kind(TraceKind::leased));
            if (static_cast<std::int64_t>(trace_.event(leased).b) > seen.time.us)
                add_lease(server, found.event);
        }
        add_later_lease_holder(found);
    }
    const bool lacks_entry =
        check == raft::Check::durability || check == raft::Check::leader_completeness;
    if (lacks_entry && trace_.is_election(found.event)) add_votes(found.event);
    if (check == raft::Check::exactly_once) add_all_executions(found.event);
    if (check == raft::Check::quorum_recount && trace_.is(found.event, TraceKind::committed))
        add_unsafe_commit(found.event);
    if (check == raft::Check::monotonic_commit) add_commit_before(found.event);
    if (check == raft::Check::state_machine_safety) {
        add_differing_effects(found);
        for (const NodeId server : found.involved)
            add_last(TraceKind::snapshot_loaded, server, found.event);
    }
    if (check == raft::Check::state_machine_safety || check == raft::Check::log_matching)
        add_conflicting_entries(found);
}

// If two servers reached different states with the same entry because one of them executed it and
// the other skipped it, adds both events.
void ExplanationBuilder::add_differing_effects(const Violation& found) {
    if (!trace_.is(found.event, TraceKind::applied)) return;
    const Record& seen = trace_.event(found.event);
    for (const NodeId server : found.involved) {
        const Seq other = trace_.next(does(server, TraceKind::applied).of_entry(entry_of(seen)), 0);
        if (server == seen.node || other == 0) continue;
        if (trace_.event(other).label == seen.label) continue;
        for (const Seq each : {other, found.event}) {
            add_event(essential, each);
            add_first_execution(each);
        }
    }
}

// Why a scenario failed although no check found a violation.

namespace {

// Returns how long a step lasts. Returns nullopt for anything that no scenario can contain, because
// a damaged trace may contain anything.
std::optional<Duration> lasting_of(sim::Details step) {
    constexpr std::uint64_t longest = seconds(1'000'000).us;
    const std::optional<std::uint64_t> lasting = step.find(TraceDetail::lasting_us);
    if (!lasting || *lasting > longest) return std::nullopt;
    return Duration{static_cast<std::int64_t>(*lasting)};
}

// Returns the input on which a server crashed, or failed the audit. If its process died, the trace
// may end before that call.
std::vector<Statement> circumstances_of_stop(TraceIndex& trace, const sim::TraceFinding& finding) {
    if (finding.verdict != "safety" || finding.event > trace.last()) return {};
    const Record& event = trace.event(finding.event);
    const NodeId server = finding.servers.empty() ? event.node : finding.servers.front();
    if (event.node == server && event.time == finding.at) return circumstances_of(trace, event.seq);
    return {};
}

// Returns the step whose load was scheduled to run longest, if that is beyond `deadline` and no
// step before `await` stopped it; otherwise 0.
Seq longest_load(const TraceIndex& trace, Seq await, Time deadline) {
    Seq longest = 0;
    Time until = deadline;
    for (Seq seq = await - 1; seq > 0 && !trace.is(seq, StepKind::stop_load); --seq) {
        const auto lasting =
            trace.is(seq, StepKind::load) ? lasting_of(trace.details(seq)) : std::nullopt;
        const Time end = trace.event(seq).time + lasting.value_or(Duration{});
        if (!lasting || end <= deadline || end < until) continue;
        longest = seq;
        until = end;
    }
    return longest;
}

// A load that was still running when the scenario's last step gave up waiting for it.
struct UnfinishedLoad {
    Statement statement;
    bool was_progressing = false;  // an operation completed in the last second
};

std::optional<UnfinishedLoad> unfinished_load(const TraceIndex& trace) {
    if (trace.finding()->verdict != "liveness" || !trace.kind_of_finding().is(Family::await))
        return {};
    const Seq await = trace.previous(does(nobody, TraceKind::step), trace.last());
    const std::optional<Duration> within = lasting_of(trace.details(await));
    if (!within || !trace.details(await).find(TraceDetail::for_load)) return {};
    const Time deadline = trace.event(await).time + *within;
    const Seq load = longest_load(trace, await, deadline);
    if (load == 0) return {};
    std::vector<Seq> answers;
    for (Seq seq = await; seq <= trace.last(); ++seq)
        if (const ResultWord word{trace.event(seq).label}; trace.is(seq, TraceKind::result) &&
                                                           word != ResultWord::refused &&
                                                           word != ResultWord::timeout)
            answers.push_back(seq);

    const EventPattern steps = does(nobody, TraceKind::step);
    Statement statement = trace.about(trace.last(), Topic::detail);
    statement.cite(trace.cite(load, steps.labeled(StepKind::load)))
        .cite(trace.cite(await, steps.labeled(StepKind::await)))
        .cite(none(steps.labeled(StepKind::stop_load), load, trace.last()))
        .say(fmt::format(
            "The load was scheduled to run until {}, and no step stopped it, but '{}' waited only "
            "until {}. In that time, ",
            to_text(trace.event(load).time + lasting_of(trace.details(load)).value()),
            trace.text(await), to_text(deadline)));
    if (answers.empty()) return UnfinishedLoad{statement.say("no operation completed.")};
    const Duration before = deadline - trace.event(answers.back()).time;
    statement.cite(trace.cite(answers.back(), does(nobody, TraceKind::result)))
        .say(fmt::format("{} {} completed, the last one {} before the deadline.", answers.size(),
                         kv::plural("operation", answers.size()), span_text(before)));
    return UnfinishedLoad{statement, before < seconds(1)};
}

}  // namespace

// Adds the verdict in the trace's header, and its reason if that is known.
void ExplanationBuilder::add_scenario_failure() {
    const sim::TraceFinding* finding = trace_.finding();
    if (finding == nullptr || trace_.last() == 0) return;
    std::vector<Statement> told{verdict_of(trace_)};
    if (const std::optional<UnfinishedLoad> load = unfinished_load(trace_)) {
        told.push_back(load->statement);
        is_explained_by_load_ = load->was_progressing;
    }
    if (finding->verdict == "liveness" && !is_explained_by_load_) add_waits(trace_, steps_);
    told.append_range(circumstances_of_stop(trace_, *finding));
    steps_.add(essential, std::move(told));
}

}  // namespace whitewater::explain
