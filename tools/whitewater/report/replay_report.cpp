// Writes the report of the replay page as JSON.
#include "tools/whitewater/report/replay_report.hpp"

#include <nlohmann/json.hpp>

#include "scenarios/runner/report.hpp"

namespace whitewater::tools {

ReplayReport report_of(std::vector<scenarios::Finding> findings,
                       const kv::Explanation& explanation) {
    const auto verdict = findings.empty() ? scenarios::Verdict{} : findings.front().verdict;
    return {verdict, std::move(findings), explanation.sentences, ""};
}

std::string report_json(const ReplayReport& report) {
    using Ordered = nlohmann::ordered_json;
    Ordered json;
    json["verdict"] = name_of(report.verdict);
    json["exit"] = exit_code(report.verdict);
    json["findings"] = scenarios::findings_json(report.findings);
    for (Ordered& finding : json["findings"]) finding["time"] = Ordered(finding["at_us"]);
    json["explanation"] = scenarios::sentences_json(report.explanation);
    json["reproduction"] = report.reproduction;
    std::string text = json.dump(-1, ' ', true, Ordered::error_handler_t::replace);
    // Without this, "</script>" in a string would end the element that holds the JSON.
    for (std::size_t at = text.find('<'); at != std::string::npos; at = text.find('<', at))
        text.replace(at, 1, "\\u003c");
    return text;
}

}  // namespace whitewater::tools
