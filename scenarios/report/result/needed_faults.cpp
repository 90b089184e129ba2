// Lists the faults of a trace, reads the result of each experiment, and puts it into words.
#include "scenarios/report/result/needed_faults.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/report/result/short_explanation.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios {

namespace {

// The terminal names this many faults of each need, and counts the others.
constexpr std::size_t most_faults_named = 5;

std::vector<TestedFault> faults_of_scenario(const sim::Trace& trace) {
    std::vector<TestedFault> faults;
    sim::Seq last_step = 0;
    for (const sim::Record& event : trace.records) {
        if (event.kind != sim::Kind::fault_on || event.cause == 0) continue;
        const FaultRow& row = sim::row_of(event);
        if (row.course == FaultRow::Course::repairs || row.label == "backup") continue;
        const sim::Record& step = trace.records[event.cause - 1];
        if (kv::step_kind(step) == kv::StepKind::chaos) {
            const std::string text = sim::fault_as_step(trace, event.seq);
            faults.push_back({{event.seq}, fmt::format("'{}' (at {})", text, to_text(event.time))});
        } else if (kv::step_kind(step) == kv::StepKind::fault) {
            if (std::exchange(last_step, step.seq) != step.seq)
                faults.push_back(
                    {{}, fmt::format("'{}' (line {})", trace.text_of(step.seq), step.a)});
            faults.back().events.push_back(event.seq);
        }
    }
    return faults;
}

// Returns the line of the last step that began before the event.
int line_reached(const sim::Trace& trace, sim::Seq event) {
    int line = 0;
    for (const sim::Record& record : trace.records)
        if (record.seq <= event && has_kind(record, kv::TraceKind::step) && record.a != 0)
            line = static_cast<int>(record.a);
    return line;
}

// Labels the fault with the result of the run without it. `last_line` is that of the failure.
void conclude_experiment(TestedFault& fault, const RunResult& without, const Finding& failure,
                         int last_line) {
    // Without `crash n3`, `always n3 is down` may fail after the failure's time, but before the
    // steps that provoke the failure begin.
    const int failed_line = without.findings.empty() ? 0 : without.findings.front().where.line;
    const bool is_derailed = failed_line != 0 && failed_line < last_line;
    // A run that has done all its steps may well be shorter than one that stalled.
    const bool is_complete =
        without.verdict == Verdict::passed || without.verdict == Verdict::vacuous;
    const bool is_judged =
        without.verdict != Verdict::undecided && without.verdict != Verdict::interrupted;
    if (without.has(failure.id)) {
        fault.need = Need::not_needed;
    } else if (is_complete || (is_judged && !is_derailed && without.figures.ended > failure.at)) {
        fault.need = Need::needed;
        if (without.verdict == Verdict::safety || without.verdict == Verdict::not_linearizable)
            fault.instead = without.findings.front().id;
    }
}

// Returns one sentence for each fault with this need, or one that counts them if they are many.
std::vector<std::string> sentences_for(const std::vector<TestedFault>& faults, Need need) {
    std::vector<std::string> sentences;
    for (const TestedFault& fault : faults)
        if (fault.need == need) sentences.push_back(sentence_about(fault));
    if (sentences.size() <= most_faults_named) return sentences;
    const std::string share =
        sentences.size() == faults.size() ? "" : fmt::format("{} of ", sentences.size());
    const std::string name = fmt::format("any one of {}its {} faults", share, faults.size());
    return {sentence_about({.name = name, .need = need})};
}

}  // namespace

std::vector<TestedFault> test_faults(const sim::Trace& trace,
                                     const explain::Explanation& explanation,
                                     const Repetitions& repeat) {
    const std::vector<Finding> findings = findings_of(trace);
    if (findings.empty() || gravity_of(findings.front()).empty()) return {};
    const Finding& failure = *leading_findings(findings).front();
    std::vector<TestedFault> faults = faults_of_scenario(trace);
    if (faults.empty()) return {};

    // Time may run out, so begin with the last fault before the failure, and go backward.
    std::vector<TestedFault*> order;
    order.reserve(faults.size());
    for (TestedFault& fault : faults) order.push_back(&fault);
    const auto later = std::ranges::find_if(
        order, [&](const TestedFault* fault) { return fault->events.front() > failure.event; });
    std::reverse(order.begin(), later);
    std::vector<sim::Seq> inert_faults{0};  // the control, with all faults
    for (const TestedFault* fault : order) inert_faults.push_back(fault->events.front());

    const int last_line = line_reached(trace, failure.event);
    const std::vector<RunResult> results = repeat({inert_faults, last_line});
    if (results.empty()) return faults;
    // The trace of a run that has killed its process has no fingerprint.
    const bool is_same_run = trace.fingerprint == 0 || trace.fingerprint == results[0].fingerprint;
    if (!is_same_run || !results[0].has(failure.id)) return {};
    for (std::size_t i = 1; i < results.size(); ++i) {
        TestedFault& fault = *order[i - 1];
        conclude_experiment(fault, results[i], failure, last_line);
        if (fault.need == Need::needed)
            fault.effect = effect_of(fault, trace, explanation, failure.event);
    }
    return faults;
}

std::string sentence_about(const TestedFault& fault) {
    if (fault.need == Need::not_needed)
        return fmt::format("This run still fails without {}.", fault.name);
    if (fault.need == Need::unknown)
        return fmt::format("It is unknown whether this run fails without {}.", fault.name);
    std::string sentence = fmt::format("This run doesn't fail without {}.", fault.name);
    if (!fault.instead.empty())
        sentence =
            fmt::format("Without {}, this run fails with {} instead.", fault.name, fault.instead);
    if (fault.effect.words.empty()) return sentence;
    return fmt::format("{} That fault {}.", sentence, fault.effect.words);
}

std::string to_text(const std::vector<TestedFault>& faults, const sim::Trace& trace,
                    std::size_t columns) {
    if (faults.empty()) return {};
    const auto is_needed = [](const TestedFault& fault) { return fault.need == Need::needed; };
    const auto needed = std::ranges::count_if(faults, is_needed);
    const bool names_needed = static_cast<std::size_t>(needed) <= most_faults_named;
    const explain::EventFormatter formatter(trace, explain::EventFormatter::Wording::sentences);
    std::string text;
    for (const TestedFault& fault : faults) {
        if (!names_needed || !is_needed(fault)) continue;
        ShortExplanation lines{.cause = sentence_about(fault)};
        for (const sim::Seq seq : fault.effect.events) {
            const sim::Record& event = trace.records[seq - 1];
            lines.events.push_back({event, cut_at_word(formatter.describe(event), 2 * columns)});
        }
        text += to_text(lines, 2, columns);
    }
    for (const Need need : {Need::needed, Need::not_needed, Need::unknown})
        if (need != Need::needed || !names_needed)
            text += to_text(ShortExplanation{.losses = sentences_for(faults, need)}, 2, columns);
    return text;
}

}  // namespace whitewater::scenarios
