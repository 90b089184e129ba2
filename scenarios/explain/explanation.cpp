// Builds the steps, checks their statements, and puts them into words.
#include "scenarios/explain/explanation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "kv/cluster/observers/membership.hpp"
#include "scenarios/explain/builder/trace_index.hpp"
#include "scenarios/explain/diverged_state.hpp"
#include "scenarios/explain/file_story.hpp"
#include "scenarios/explain/gist.hpp"
#include "scenarios/explain/guest_log.hpp"
#include "scenarios/explain/own_state_story.hpp"
#include "scenarios/explain/stalls/decisions.hpp"
#include "scenarios/explain/statements/stall_end.hpp"
#include "scenarios/explain/statements/verification.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

namespace {

// Returns a sentence about the last start of the server that has stopped, or whose store has
// failed, if that start changed its version. After a power loss, it returns nullopt, because a lost
// write is as likely a cause.
std::optional<Sentence> start_in_other_version(const sim::Trace& trace) {
    if (trace.findings.empty() || trace.findings.front().servers.empty()) return std::nullopt;
    const sim::TraceFinding& finding = trace.findings.front();
    const FindingKind kind = finding_kind(finding);
    if (!kind.is(Family::storage) && !kind.is(Family::downgrade) && !kind.is(Family::failure))
        return std::nullopt;
    const NodeId server = finding.servers.front();
    std::string_view previous;
    std::string_view version;
    sim::Seq start = 0;
    bool has_lost_power = false;
    for (const sim::Record& event : trace.records) {
        if (event.node != server) continue;
        if (event.kind == sim::Kind::crash) has_lost_power = is_power_loss(CrashStyle{event.label});
        if (event.kind != sim::Kind::boot) continue;
        previous = std::exchange(version, kv::version_in(trace.details_of(event.seq)));
        start = event.seq;
    }
    if (previous.empty() || previous == version || has_lost_power) return std::nullopt;
    return Sentence{fmt::format("{} started with the {} version, on the disk of the {} one.",
                                name_of(server), version, previous),
                    {start}};
}

template <class T>
void add_new(std::vector<T>& list, const std::vector<T>& added) {
    for (const T& each : added)
        if (each != T{} && !std::ranges::contains(list, each)) list.push_back(each);
}

sim::Seq event_of(const Sentence& sentence) {
    return sentence.events.front();
}

Sentence sentence_of(const Step& step) {
    Sentence sentence{words_of(step), {}};
    for (const Statement& statement : step.statements) {
        add_new(sentence.events, statement.events());
        add_new(sentence.entries, statement.entries);
        sentence.remarks.append_range(statement.remarks);
        if (sentence.check.empty() || statement.topic == Topic::contradiction)
            sentence.check = statement.check;
    }
    std::erase_if(sentence.entries, [](EntryId entry) { return entry.index == Index{}; });
    return sentence;
}

// Returns true if the statement only says that an event of this kind happened.
bool tells_event(const Statement& statement, TraceKind kind) {
    return statement.topic == Topic::event && has_kind(statement.subject().record, kind);
}

bool shows_the_failure(const Statement& statement) {
    return statement.topic == Topic::contradiction || statement.topic == Topic::symptom ||
           statement.topic == Topic::silence || statement.topic == Topic::wait;
}

// Returns true for a violation that doesn't show which server has erred.
bool blames_nobody(const Statement& statement, const sim::Trace& trace) {
    const std::optional<raft::Check> check = raft::check_named(statement.check);
    // The learner n4 serves a read at the index that its leader gave it. If that index is too low,
    // we can't tell which of the two has erred.
    if (const NodeId server = statement.subject().record.node;
        check == raft::Check::read_covers_writes && is_node(server) &&
        TraceIndex(trace).server(server, statement.seq).role != raft::Role::leader)
        return true;
    // A broken property is the harm. If two leaders share a term, any earlier vote may be to blame.
    return check && raft::is_property(*check) && check != raft::Check::leader_append_only;
}

template <class Condition>
bool has_statement(const Step& step, Condition condition) {
    return std::ranges::any_of(step.statements, condition);
}

// Violations before the event `grave` are only advice.
void find_cause(const std::vector<Step>& steps, sim::Seq grave, const sim::Trace& trace,
                Explanation& explanation) {
    const auto is_wrong = [&](const Statement& statement) {
        return statement.topic == Topic::violation ? statement.seq >= grave : statement.is_mistake;
    };
    const auto first_with = [&](const auto& condition) {
        return std::ranges::find_if(
            steps, [&](const Step& step) { return has_statement(step, condition); });
    };
    // Either a lease was too long or a voter didn't respect it, and the trace can't tell which.
    auto cause = first_with([&](const Statement& statement) {
        return is_wrong(statement) || tells_event(statement, TraceKind::leased);
    });
    if (cause != steps.end()) {
        sum_up(*cause, explanation);
        explanation.is_decision = has_statement(*cause, [&](const Statement& statement) {
            return is_wrong(statement) && !blames_nobody(statement, trace);
        });
    }
    if (!explanation.is_decision) explanation.rule.clear();
    if (cause == steps.end()) cause = first_with(shows_the_failure);
    if (!steps.empty()) explanation.cause = (cause == steps.end() ? steps.back() : *cause).seq();
}

// Drops the statements for which `condition` holds, and the steps that consisted of those.
template <class Condition>
void drop_statements(std::vector<Step>& steps, Condition condition) {
    for (Step& step : steps) std::erase_if(step.statements, condition);
    std::erase_if(steps, [](const Step& step) { return step.statements.empty(); });
}

// We can't tell which request an entry of a guest's own state machine holds. And its client may
// give up before the timeout, because the server calls the outcome unknown.
void drop_effects(std::vector<Step>& steps) {
    const auto is_unfounded = [](const Statement& statement) {
        return statement.topic == Topic::fate || tells_event(statement, TraceKind::applied) ||
               (tells_event(statement, TraceKind::result) &&
                ResultWord{statement.subject().record.label} == ResultWord::timeout);
    };
    // A step of the scenario goes with its effect.
    for (Step& step : steps)
        if (std::erase_if(step.statements, is_unfounded) > 0 && !step.statements.empty() &&
            step.topic() == Topic::step)
            step.statements.clear();
    std::erase_if(steps, [](const Step& step) { return step.statements.empty(); });
}

// Returns true if the trace confirms the statement. Otherwise, the explanation lists it as refuted.
bool confirm(const Statement& statement, const sim::Trace& trace, Explanation& explanation) {
    if (is_confirmed(statement, trace)) return true;
    explanation.refuted.push_back("the trace does not confirm this: " + statement.text);
    return false;
}

Explanation confirmed_steps(std::vector<Step> steps, const sim::Trace& trace, sim::Seq grave) {
    // The trace knows only what a store with real files has called durable, and not what its disk
    // held.
    if (std::ranges::any_of(trace.records, of_kind(sim::Kind::file_call)))
        drop_statements(steps, [](const Statement& told) { return told.topic == Topic::disk; });
    if (kv::traits_in(trace).has_own_state) drop_effects(steps);
    Explanation explanation;
    std::erase_if(steps, [&](const Step& step) {
        return has_statement(
            step, [&](const Statement& told) { return !confirm(told, trace, explanation); });
    });
    find_cause(steps, grave, trace, explanation);
    for (const Step& step : steps)
        explanation.sentences.emplace_back(sentence_of(step)).abridged =
            abridged_words_of(step, explanation, trace);
    return explanation;
}

// Adds the evidence and what the Raft logged.
Explanation with_evidence(Explanation explanation, const sim::Trace& trace) {
    const auto cause = std::ranges::find(explanation.sentences, explanation.cause, event_of);
    // The sentence about a refused start quotes these lines already.
    if (cause != explanation.sentences.end() &&
        trace.records[explanation.cause - 1].kind != sim::Kind::boot &&
        !has_stopped_unexplained(explanation, trace))
        cause->log = lines_logged_at(explanation.cause, trace);
    if (!trace.findings.empty() && trace.findings.front().verdict == "liveness")
        explanation.complaint = most_frequent_warning(trace);
    explanation.evidence = evidence_for(explanation, trace);
    return explanation;
}

// Returns a wrong decision that precedes the violation that `told` has, if any. A wrong message
// explains a later decision only if that is made by one of its two servers.
decisions::WrongDecision unreported_decision(const decisions::TraceQueries& run,
                                             const Explanation& told) {
    if (run.index().finding() == nullptr) return {};
    if (decisions::WrongDecision reason = missed_answer(run)) return reason;
    const bool is_stall = ends_with_stall(run.trace());
    decisions::WrongDecision last;
    if (!has_lead(told)) last = is_stall ? missing_action(run) : cause_of_server_exit(run);
    if (told.check == name_of(raft::Check::state_machine_safety))
        last = commit_of_other_entry(run, run[told.cause]);
    if (!last && !has_lead(told)) {
        if (is_stall) last = wrong_message(run, run.end());
        // A server that refuses to start says why itself.
        const bool needs_cause = is_stall && !last && run[told.cause].kind != sim::Kind::boot;
        return needs_cause ? unfinished_work(run) : last;
    }
    const sim::Record& later = run[last ? last->seq : told.cause];
    if (later.node == nobody) return last;
    const decisions::WrongDecision wrong = wrong_message(run, later.seq + 1, later.node);
    return wrong ? wrong : last;
}

// The decision says what matters about the servers' states and messages. Of the loop at the end,
// only what its two servers keep sending remains.
void drop_circumstances(std::vector<Step>& steps, const sim::Record& decision) {
    drop_statements(steps, [&](const Statement& statement) {
        const NodeId server = statement.subject().record.node;
        if (statement.topic == Topic::wait)
            return server != decision.node && server != decision.peer;
        if (statement.topic == Topic::message) return statement.events().at(1) == decision.msg;
        return statement.topic == Topic::circumstance || statement.topic == Topic::silence;
    });
}

void insert_in_order(const Sentence& added, std::vector<Sentence>& all) {
    const auto later = std::ranges::find_if(
        all, [&](const Sentence& each) { return each.events.front() >= added.events.front(); });
    all.insert(later, added);
}

bool names_line(const Statement& statement) {
    return std::ranges::any_of(statement.facts, [](const CitedFact& fact) {
        const auto* cited = std::get_if<CitedEvent>(&fact);
        return cited != nullptr && has_kind(cited->record, TraceKind::step);
    });
}

void insert_decision(const Statement& decision, Explanation& explanation) {
    explanation.names_line = names_line(decision);
    explanation.cause = decision.seq;
    explanation.detected_at = 0;
    explanation.is_decision = decision.is_mistake;
    explanation.rule = decision.rule;
    explanation.check.clear();
    explanation.gist = decision.gist;
    Sentence sentence{decision.words(), decision.events()};
    sentence.abridged = decision.text;
    insert_in_order(sentence, explanation.sentences);
}

// Adds what was unusual about the message behind the cause to the short explanation or else, for a
// stall, what had changed before.
void add_unusual_input(const decisions::TraceQueries& run, Explanation& explanation) {
    if (explanation.evidence.empty()) return;
    std::optional<Statement> input = unusual_input(run, explanation.cause);
    if (!input && ends_with_stall(run.trace())) input = changes_before(run, explanation.cause);
    if (!input || !is_confirmed(*input, run.trace())) return;
    explanation.unusual = input->text;
    explanation.names_line = explanation.names_line || names_line(*input);
    for (const sim::Seq seq : input->events())
        if (!has_kind(run[seq], TraceKind::step)) add_new(explanation.evidence, {seq});
    std::ranges::sort(explanation.evidence);
}

// The checkers take a store's promises for the disk, so they would say that a vote "had been
// durable" which was never synced. And Raft's messages don't explain what a store did. The
// story of the files has the truncations, because it tells them from failed appends.
Explanation around_failed_store(TraceIndex& index, const sim::Trace& trace) {
    const raft::Findings no_findings;
    const linearizability::Verdict no_verdict;
    std::vector<Step> steps = ExplanationBuilder(index, {no_findings, no_verdict}).build();
    drop_statements(steps, [](const Statement& statement) {
        return statement.topic == Topic::message || tells_event(statement, TraceKind::truncated);
    });
    drop_circumstances(steps, {});
    return confirmed_steps(steps, trace, 0);
}

// The loss already says that two states differ, so the gist says how.
void name_differing_part(Explanation& explanation, const sim::Trace& trace) {
    const sim::TraceFinding* divergence = divergence_at(explanation.cause, trace);
    if (divergence == nullptr || explanation.is_decision) return;
    std::string difference = differing_part(*divergence, trace);
    if (difference.empty()) return;
    explanation.gist = std::move(difference);
    explanation.check.clear();
}

// We can't read a store's format, so a loss is only the place to start.
Explanation with_files(Explanation explanation, const sim::Trace& trace) {
    const FileStory story = file_story(trace);
    std::vector<Sentence>& all = explanation.sentences;
    for (Sentence& sentence : sentences_of(story, trace)) {
        sentence.abridged = "";  // a report shows the files in a section of their own
        if (sentence.events.size() > 1 || !std::ranges::contains(all, event_of(sentence), event_of))
            insert_in_order(sentence, all);
    }
    std::optional<Sentence> lead = start_in_other_version(trace);
    if (lead) insert_in_order(*lead, all);
    if (!lead && !story.losses.empty()) lead = story.losses.front();
    if (!explanation.is_decision && lead) {
        explanation.cause = lead->events.front();
        explanation.gist = kv::first_sentence_of(lead->text);
        explanation.check.clear();
    }
    name_differing_part(explanation, trace);
    return with_evidence(std::move(explanation), trace);
}

// n2 sends its vote before that is durable, which `--known` excuses. n1 then wins with that vote,
// and can't know that anything is wrong with it.
bool is_fault_of_voters(const raft::Violation& violation, const TraceIndex& index) {
    return finding_kind(violation.id).is(Variant::too_few_votes) && violation.involved.size() > 1 &&
           index.is_election(violation.event);
}

void withdraw_blame(Explanation& explanation) {
    explanation.is_decision = false;
    explanation.rule.clear();
}

// Returns true if the event at which a mistake is seen is no action of its server: a message
// arrives, or a write ends. In a stall, the mistake is always what doesn't follow the event. And a
// server has taken up a wrong configuration, or kept one, before the check sees it in use.
bool shows_omission(const Explanation& explanation, const TraceIndex& index) {
    const bool is_stall = ends_with_stall(index.trace());
    const bool is_passive =
        of_kind(sim::Kind::deliver, TraceKind::persisted)(index.event(explanation.cause));
    return is_passive || is_stall ||
           explanation.check == name_of(raft::Check::latest_configuration);
}

// Marks the event that the gist describes, if a check has seen the mistake only at a later one.
void mark_described_event(Explanation& explanation, const TraceIndex& index) {
    const std::optional<raft::Check> check = raft::check_named(explanation.check);
    const sim::Seq described = check ? event_behind(*check, explanation.cause, index) : 0;
    if (described == 0 || described == explanation.cause) return;
    explanation.detected_at = std::exchange(explanation.cause, described);
    const std::string words = index.happened(described).text;
    if (check == raft::Check::latest_configuration && !index.is(described, TraceKind::configured))
        explanation.gist.insert(0, fmt::format("After {}, ", words.substr(0, words.size() - 1)));
    if (!std::ranges::contains(explanation.sentences, described, event_of))
        insert_in_order({words, {described}}, explanation.sentences);
}

Explanation story_of(const sim::Trace& trace, const DetectedViolations& detected) {
    TraceIndex index(trace);
    if (needs_own_state_story(trace, detected))
        return with_files(own_state_story(index, detected), trace);
    if (index.kind_of_finding().is(Family::storage))
        return with_files(around_failed_store(index, trace), trace);
    const raft::Findings violations = related_violations(detected.findings, trace);
    std::vector<Step> steps = ExplanationBuilder(index, {violations, detected.history}).build();
    const raft::Violation* grave = first_serious_violation(violations);
    Explanation explanation = confirmed_steps(steps, trace, grave == nullptr ? 0 : grave->event);
    const decisions::TraceQueries run(index, detected.findings);
    if (grave != nullptr && is_fault_of_voters(*grave, index) && explanation.cause == grave->event)
        withdraw_blame(explanation);
    mark_described_event(explanation, index);
    const decisions::WrongDecision decision = unreported_decision(run, explanation);
    if (decision && confirm(*decision, trace, explanation)) {
        // If a stall has no known mistake, the reader needs all that is known to find it.
        if (!has_lead(explanation) && (decision->is_mistake || !ends_with_stall(trace))) {
            drop_circumstances(steps, index.event(decision->seq));
            explanation = confirmed_steps(steps, trace, 0);
        }
        insert_decision(*decision, explanation);
    }
    explanation.is_omission = explanation.is_decision && shows_omission(explanation, index);
    explanation = with_files(std::move(explanation), trace);
    add_unusual_input(run, explanation);
    return explanation;
}

}  // namespace

Explanation checked(const std::vector<Step>& steps, const sim::Trace& trace) {
    const raft::TermNotation notation(kv::traits_in(trace));
    return with_evidence(confirmed_steps(steps, trace, 0), trace);
}

Explanation explain(const sim::Trace& trace, const DetectedViolations& detected) {
    const raft::TermNotation notation(kv::traits_in(trace));
    // A run may go on after a stall, and later writes may get the cluster going again.
    const std::optional<sim::Trace> shorter =
        detected.contradiction() == nullptr ? cut_off_at_stall(trace) : std::nullopt;
    Explanation explanation = story_of(shorter ? *shorter : trace, detected);
    if (detected.contradiction() != nullptr)
        explanation.wrong_answer = detected.contradiction()->headline;
    return explanation;
}

}  // namespace whitewater::explain
