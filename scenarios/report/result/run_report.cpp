// Formats the result of a run for people and for programs.
#include "scenarios/report/result/run_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/language/hints/hints.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/report/result/short_explanation.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/run/observers/aftermath.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/findings/crash.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/void_checks.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Returns "partition x1, crash x12".
std::string fault_list(const std::map<FaultKind, std::uint64_t>& counts) {
    std::string text;
    for (const auto& [kind, count] : counts)
        text += fmt::format("{}{} x{}", text.empty() ? "" : ", ", word_for(kind), count);
    return text;
}

// Quotes the line of the scenario that failed. Returns "" if the finding isn't about a line.
std::string failed_line(const Scenario& scenario, const Finding& finding) {
    if (finding.where.line == 0) return {};
    const char* what = finding.verdict == Verdict::vacuous ? "this had no effect" : "this failed";
    Diagnostic diagnostic = diagnostic_at(scenario, finding.where, what);
    diagnostic.hints = finding.verdict == Verdict::vacuous
                           ? hints_for_idle_step(scenario, finding.where.line)
                           : hints_for_failed_step(scenario, finding.where.line);
    return to_text(diagnostic);
}

std::string raft_of(const RunResult& result) {
    return result.raft.empty() ? "" : "  " + printable(result.raft);
}

// Only comparisons of two runs have several lines.
std::string sentence_of(const Finding& finding) {
    const bool is_comparison = finding.verdict == Verdict::nondeterministic;
    return is_comparison ? printable_lines(finding.sentence) : printable(finding.sentence);
}

std::string moment_and_hint(const Finding& finding) {
    std::string text;
    if (finding.event != 0)
        text += fmt::format("  at {}, event {}\n", to_text(finding.at), finding.event);
    if (!finding.hint.empty()) text += fmt::format("  hint: {}\n", printable(finding.hint));
    return text;
}

constexpr std::size_t max_other_findings = 5;

// Returns "durability (harm)".
std::string with_gravity(const std::string& name, const Finding& finding, Wording wording) {
    const std::string_view gravity = gravity_of(finding);
    return gravity.empty() || wording == Wording::plain ? name
                                                        : fmt::format("{} ({})", name, gravity);
}

// Describes the first few known findings, and under each what followed from it.
std::string excused_lines(const RunResult& result, Wording wording) {
    std::string text;
    for (const std::string& word : result.known_words()) {
        std::size_t shown = 0;
        for (const bool is_consequence : {false, true})
            for (const RuledFinding& each : result.excused())
                if (each.word == word && each.is_consequence() == is_consequence &&
                    shown++ < max_other_findings)
                    text +=
                        fmt::format("  {}: {}: {}\n", is_consequence ? "  it led to" : "known",
                                    printable(with_gravity(each.finding.id, each.finding, wording)),
                                    sentence_of(each.finding));
    }
    return text;
}

// Lists IDs in as few lines as fit the width of an explanation.
std::string id_lines(const std::vector<std::string>& ids) {
    constexpr std::size_t columns = 100;
    std::vector<std::string> lines;
    for (const std::string& id : ids) {
        const std::string addition = ", " + id;
        if (lines.empty() || lines.back().size() + addition.size() > columns)
            lines.push_back("  also: " + id);
        else
            lines.back() += addition;
    }
    return lines.empty() ? "" : fmt::format("{}\n", fmt::join(lines, "\n"));
}

// Describes the gravest findings after the first, and only names the rest.
std::string other_lines(const RunResult& result, std::size_t most_described, Wording wording) {
    const std::vector<Finding> findings = distinct_findings(result.findings);
    std::string text;
    std::set<std::string> described = {findings.front().name()};  // one of each check
    std::vector<std::string> rest;
    for (std::size_t i = 1; i < findings.size(); ++i) {
        const Finding& each = findings[i];
        if (described.size() <= most_described && described.insert(each.name()).second)
            text += fmt::format("  also: {}: {}\n", with_gravity(each.name(), each, wording),
                                each.summary.empty() ? sentence_of(each) : printable(each.summary));
        else if (wording == Wording::plain && each.is_of_step())
            rest.push_back(fmt::format("the step in line {}", each.where.line));
        else
            rest.push_back(printable(each.id));
    }
    return text + id_lines(rest);
}

}  // namespace

bool is_told(const Finding& finding, const explain::Explanation& explanation) {
    const auto tells = [&](const explain::Sentence& step) {
        return step.text.contains(finding.sentence) ||
               (finding.verdict == Verdict::not_linearizable && step.check == finding.name() &&
                step.events.front() == finding.event);
    };
    return std::ranges::any_of(explanation.sentences, tells);
}

std::vector<Finding> distinct_findings(std::vector<Finding> findings) {
    if (findings.empty()) return findings;
    std::stable_sort(findings.begin() + 1, findings.end(),
                     [](const Finding& a, const Finding& b) { return a.gravity < b.gravity; });
    std::set<std::string> seen;
    std::vector<Finding> distinct;
    for (Finding& each : findings)
        if (seen.insert(each.id).second) distinct.push_back(std::move(each));
    return distinct;
}

const char* unchecked_recovery(const Scenario& scenario) {
    return scenario.setup.liveness == LivenessScope::off ? " (recovery not checked)" : "";
}

std::string headline(const Scenario& scenario, const RunResult& result) {
    const RunFigures& figures = result.figures;
    const bool is_void = find_exemption(result.exemptions, ExemptionKind::lost_disks) != nullptr;
    const std::string caveat =
        is_void ? fmt::format(" ({} void)", void_checks) : unchecked_recovery(scenario);
    return fmt::format(
        "{}{}  {}  seed {}{}  {} simulated, {}, {} {} committed, {}", name_of(result.verdict),
        caveat, printable(scenario.source.file), result.seed, raft_of(result),
        to_text(figures.ended), counted(figures.elections, "election"), figures.committed,
        figures.committed == 1 ? "entry" : "entries", counted(figures.operations, "operation"));
}

std::string details(const RunResult& result, Wording wording) {
    const RunFigures& figures = result.figures;
    const bool is_linearizable =
        std::ranges::none_of(result.excused(), [](const RuledFinding& each) {
            return each.finding.kind.is(raft::Check::linearizability);
        });
    std::string text =
        fmt::format("  {} of {} operations answered", figures.answered, figures.operations);
    text += is_linearizable ? "; the history is linearizable\n" : "\n";
    if (!figures.fault_counts.empty())
        text += fmt::format("  faults that took effect: {}\n", fault_list(figures.fault_counts));
    if (figures.recovery.has_value())
        text += fmt::format("  after the last step, the cluster recovered in {}\n",
                            kv::span_text(*figures.recovery));
    text += excused_lines(result, wording) + exemption_lines(result.exemptions);
    if (wording == Wording::complete)
        text +=
            fmt::format("  {} events, fingerprint {:016x}\n", figures.records, result.fingerprint);
    for (const RunWarning& warning : result.warnings)
        text += fmt::format("  warning: {}\n", printable(warning.text));
    return text;
}

std::string failure_lines(const Scenario& scenario, const RunResult& result,
                          const FailureWords& words, Wording wording) {
    constexpr std::size_t most_described = 3;
    const Finding& first = result.findings.front();
    std::string text = failed_line(scenario, first);
    text += fmt::format("FAILED  {}  seed {}{}\n", printable(scenario.source.file), result.seed,
                        raft_of(result));
    text += fmt::format("  {}: {}", name_of(result.verdict), first.name());
    text += words.common_name.empty() ? "\n" : fmt::format(" ({})\n", words.common_name);
    if (words.account.empty()) {
        text += fmt::format("  {}\n{}", sentence_of(first), moment_and_hint(first));
        text += other_lines(result, most_described, wording);
    } else {
        text += words.account + other_lines(result, 0, wording);
    }
    text += stack_lines(first, result.stacks) + crash_stack_lines(first);
    if (words.account.empty() || !has_line_numbers(first))
        text += relevant_stderr_lines(first, result.standard_error);
    text += excused_lines(result, wording) + exemption_lines(result.exemptions);
    // Advice fails a run only on request, or with our own Raft. So the reader needs that word.
    if (wording == Wording::complete ? !gravity_of(first).empty() : gravity_of(first) == "advice")
        text += fmt::format("  severity: {}\n", gravity_of(first));
    if (!first.id.empty()) text += fmt::format("  id: {}\n", printable(first.id));
    return text;
}

std::string to_json(const Scenario& scenario, const RunResult& result, const std::string& version,
                    const explain::Explanation* explanation) {
    Json line;
    line["scenario"] = scenario.source.file;
    line["seed"] = result.seed;
    line["version"] = version;
    if (!result.raft.empty()) line["raft"] = result.raft;
    line["verdict"] = name_of(result.verdict);
    line["exit"] = exit_code(result.verdict);
    line["findings"] = findings_json(result.findings);
    line["advice"] = findings_json(result.advice());
    line["known"] = excused_json(result);
    line["warnings"] = texts_of(result.warnings);
    line["exemptions"] = exemptions_json(result.exemptions);
    // These two repeat parts of the exemptions. They stay, because scripts may read any field.
    line["not_checked"] = skipped_json(result.exemptions);
    if (scenario.setup.liveness == LivenessScope::off)
        line["not_checked"].push_back({{"check", "recovery"}, {"reason", "liveness off"}});
    line["void"] = void_json(result.exemptions);
    line["fingerprint"] = fmt::format("{:016x}", result.fingerprint);
    const RunFigures& figures = result.figures;
    line["simulated_us"] = figures.ended.us;
    line["steps"] = figures.steps;
    line["events"] = figures.records;
    line["elections"] = figures.elections;
    line["committed"] = figures.committed;
    line["operations"] = figures.operations;
    line["answered"] = figures.answered;
    line["recovery_us"] = figures.recovery.has_value() ? Json(figures.recovery->us) : Json();
    line["faults"] = figures.faults;
    line["checked"] = checks_json(figures.checked.value_or(raft::CheckSet{}));
    if (!result.raft.empty())
        line["features"] = {{"asked", figures.asked}, {"worked", figures.worked}};
    if (!result.standard_error.empty()) line["standard_error"] = result.standard_error;
    if (!result.stacks.empty()) line["stacks"] = result.stacks;
    if (explanation != nullptr) line["explanation"] = sentences_json(explanation->sentences);
    return json_line(line);
}

std::string json_line(const nlohmann::ordered_json& json) {
    return json.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

nlohmann::ordered_json findings_json(const std::vector<Finding>& findings) {
    Json list = Json::array();
    for (const Finding& finding : findings) {
        Json json = {{"verdict", name_of(finding.verdict)},
                     {"name", finding.name()},
                     {"sentence", finding.sentence},
                     {"signature", finding.aliases.signature},
                     {"at_us", finding.at.us},
                     {"event", finding.event},
                     {"line", finding.where.line},
                     {"id", finding.id},
                     {"servers", Json::array()},
                     {"entries", Json::array()},
                     {"events", finding.events},
                     {"operations", Json::array()},
                     {"gravity", gravity_of(finding).empty() ? Json() : Json(gravity_of(finding))}};
        if (!finding.hint.empty()) json["hint"] = finding.hint;
        if (!finding.crash.stack.empty()) json["stack"] = finding.crash.stack;
        if (finding.subcase != Subcase::plain) json["subcase"] = name_of(finding.subcase);
        for (const NodeId id : finding.servers) json["servers"].push_back(name_of(id));
        for (const raft::EntryId entry : finding.entries)
            json["entries"].push_back({{"index", entry.index.value}, {"term", entry.term.value}});
        for (const OperationId op : finding.operations)
            json["operations"].push_back(fmt::format("{:#x}", op.value));
        list.push_back(std::move(json));
    }
    return list;
}

nlohmann::ordered_json excused_json(const RunResult& result) {
    auto list = nlohmann::ordered_json::array();
    for (const RuledFinding& each : result.excused()) {
        list.push_back(findings_json({each.finding}).front());
        list.back()["known_as"] = each.word;
        list.back()["is_consequence"] = each.is_consequence();
    }
    return list;
}

nlohmann::ordered_json checks_json(const raft::CheckSet& checks) {
    auto list = nlohmann::ordered_json::array();
    for (std::size_t i = 0; i < checks.size(); ++i)
        if (checks[i]) list.push_back(raft::check_names()[i]);
    return list;
}

nlohmann::ordered_json sentences_json(const std::vector<explain::Sentence>& sentences) {
    auto list = nlohmann::ordered_json::array();
    for (const explain::Sentence& sentence : sentences) {
        list.push_back({{"text", sentence.text}, {"events", sentence.events}});
        if (!sentence.log.empty()) list.back()["log"] = sentence.log;
    }
    return list;
}

nlohmann::ordered_json skipped_json(const std::vector<Exemption>& exemptions) {
    auto list = nlohmann::ordered_json::array();
    for (const Exemption& exemption : exemptions)
        if (exemption.is_skipped_check())
            list.push_back({{"check", exemption.what}, {"reason", exemption.reason}});
    return list;
}

nlohmann::ordered_json exemptions_json(const std::vector<Exemption>& list) {
    auto json = nlohmann::ordered_json::array();
    for (const Exemption& exemption : list) {
        json.push_back(
            {{"id", exemption.id}, {"what", exemption.what}, {"reason", exemption.reason}});
        if (!exemption.remedy.empty()) json.back()["remedy"] = exemption.remedy;
        if (!exemption.under.empty()) json.back()["under"] = exemption.under;
    }
    return json;
}

nlohmann::ordered_json void_json(const std::vector<Exemption>& exemptions) {
    auto list = nlohmann::ordered_json::array();
    const Exemption* lost_disks = find_exemption(exemptions, ExemptionKind::lost_disks);
    if (lost_disks == nullptr) return list;
    for (const char* check : {"durability", "recovery"})
        list.push_back({{"check", check}, {"reason", lost_disks->reason}});
    return list;
}

}  // namespace whitewater::scenarios
