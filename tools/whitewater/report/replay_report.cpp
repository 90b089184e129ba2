// Writes the report of the replay page as JSON.
#include "tools/whitewater/report/replay_report.hpp"

#include <nlohmann/json.hpp>

#include "raft/safety/logged_read.hpp"
#include "raft/safety/names.hpp"
#include "scenarios/runner/judge/loss.hpp"
#include "scenarios/runner/report.hpp"

namespace whitewater::tools {

namespace {

using OrderedJson = nlohmann::ordered_json;

// Adds the "title" and the "severity" of the violated check. Both are empty if the finding is no
// violation.
void add_check(const scenarios::Finding& finding, OrderedJson& json) {
    const auto check = raft::check_named(finding.name);
    const bool is_violation = check && finding.verdict != scenarios::Verdict::undecided;
    json["title"] = is_violation ? headline_of(*check, finding.sentence) : "";
    json["severity"] = !is_violation ? "" : is_property(*check) ? "property" : "rule";
}

OrderedJson step_json(const kv::Sentence& step) {
    const auto check = raft::check_named(step.check);
    OrderedJson json = {{"title", check ? headline_of(*check, step.text) : ""},
                        {"text", step.text},
                        {"events", step.events},
                        {"entries", OrderedJson::array()},
                        {"remarks", OrderedJson::array()}};
    for (const raft::EntryId entry : step.entries)
        json["entries"].push_back({{"index", entry.index.value}, {"term", entry.term.value}});
    for (const kv::Remark& remark : step.remarks)
        json["remarks"].push_back({{"server", name_of(remark.server)}, {"words", remark.words}});
    if (!step.log.empty()) json["log"] = step.log;
    return json;
}

}  // namespace

ReplayReport report_of(std::vector<scenarios::Finding> findings,
                       const kv::Explanation& explanation) {
    const auto verdict = findings.empty() ? scenarios::Verdict{} : findings.front().verdict;
    ReplayReport report{verdict, std::move(findings), explanation.sentences, "", explanation.cause};
    if (report.findings.empty()) return report;
    report.opening = {scenarios::summary_headline(report.findings.front(), explanation),
                      heading_of(explanation), explanation.gist, explanation.evidence,
                      explanation.complaint};
    return report;
}

std::string report_json(const ReplayReport& report) {
    OrderedJson json;
    json["verdict"] = name_of(report.verdict);
    json["exit"] = exit_code(report.verdict);
    json["findings"] = scenarios::findings_json(report.findings);
    for (std::size_t i = 0; i < report.findings.size(); ++i) {
        const scenarios::Finding& finding = report.findings[i];
        OrderedJson& shown = json["findings"][i];
        shown["summary"] = finding.summary.empty() ? finding.sentence : finding.summary;
        add_check(finding, shown);
    }
    json["explanation"] = OrderedJson::array();
    for (const kv::Sentence& step : report.explanation)
        json["explanation"].push_back(step_json(step));
    json["cause"] = report.cause;
    if (const ReplayReport::Opening& opening = report.opening; !opening.loss.empty())
        json["opening"] = {{"loss", opening.loss},
                           {"heading", opening.heading},
                           {"gist", opening.gist},
                           {"evidence", opening.evidence},
                           {"complaint", opening.complaint}};
    json["reproduction"] = report.reproduction;
    std::string text = json.dump(-1, ' ', true, OrderedJson::error_handler_t::replace);
    // Without this, "</script>" in a string would end the element that holds the JSON.
    for (std::size_t at = text.find('<'); at != std::string::npos; at = text.find('<', at))
        text.replace(at, 1, "\\u003c");
    return text;
}

}  // namespace whitewater::tools
