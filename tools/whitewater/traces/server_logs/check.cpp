// Prints the verdict on server logs as text or as a line of JSON.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "scenarios/runner/findings.hpp"
#include "scenarios/runner/report.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/text_lines.hpp"
#include "tools/whitewater/traces/check.hpp"
#include "tools/whitewater/traces/server_logs/judge.hpp"

namespace whitewater::tools {

using scenarios::Verdict;

namespace {

Verdict verdict_of(const ServerLogVerdict& judged) {
    if (!judged.findings.is_empty()) return Verdict::safety;
    return judged.is_vacuous() ? Verdict::vacuous : Verdict::passed;
}

// Lists the checks that better logs would allow, and counts the others.
std::string coverage(const ServerLogVerdict& judged) {
    std::string text = fmt::format(
        "checked: {} of {}; not checked: ", raft::check_count - judged.not_checked.size(),
        raft::check_count);
    std::size_t others = 0;
    for (const NotChecked& each : judged.not_checked) {
        if (each.reason == beyond_server_logs)
            ++others;
        else
            text += fmt::format("{} ({}), ", name_of(each.check), each.reason);
    }
    return text + fmt::format("{} that need more than server logs", others);
}

std::vector<scenarios::Finding> advice_of(const ServerLogVerdict& judged) {
    std::vector<scenarios::Finding> advice;
    for (const raft::Violation& each : judged.findings.advice())
        advice.push_back(scenarios::finding_of(each));
    return advice;
}

// The servers of logs have their own names.
nlohmann::ordered_json json_of(const std::vector<scenarios::Finding>& findings,
                               const ServerLogs& logs) {
    nlohmann::ordered_json list = scenarios::findings_json(findings);
    for (std::size_t i = 0; i < findings.size(); ++i) {
        nlohmann::ordered_json& names = list[i]["servers"] = nlohmann::ordered_json::array();
        for (const NodeId id : findings[i].servers)
            names.push_back(logs.servers[id.value - 1].name);
    }
    return list;
}

void print_text(const ServerLogs& logs, const ServerLogVerdict& judged) {
    const std::string what =
        fmt::format("{}: {}, {}", fmt::join(logs.files, ", "),
                    counted(logs.servers.size(), "server"), counted(logs.events.size(), "event"));
    if (!judged.findings.is_empty()) {
        print_out("FAILED  {}\n", what);
        for (const scenarios::Finding& each : scenarios::findings_of(judged.findings))
            print_out("  safety: {}: {}{}\n", each.name, printable(each.sentence),
                      gravity_and_event(each));
    } else {
        print_out("{}  {}\n", name_of(verdict_of(judged)), what);
    }
    print_out("  {}\n", coverage(judged));
    print_wrapped(advice_lines(advice_of(judged)));
}

void print_json(const ServerLogs& logs, const ServerLogVerdict& judged) {
    using Json = nlohmann::ordered_json;
    const Verdict verdict = verdict_of(judged);
    Json line;
    line["files"] = logs.files;
    line["format"] = "server_log";
    line["servers"] = logs.servers.size();
    line["events"] = logs.events.size();
    line["verdict"] = name_of(verdict);
    line["exit"] = exit_code(verdict);
    line["findings"] = json_of(scenarios::findings_of(judged.findings), logs);
    line["advice"] = json_of(advice_of(judged), logs);
    line["not_checked"] = Json::array();
    std::vector<scenarios::Exemption> exemptions;
    for (const NotChecked& each : judged.not_checked) {
        const std::string check(name_of(each.check));
        line["not_checked"].push_back({{"check", check}, {"reason", each.reason}});
        exemptions.push_back({"not_checked." + check, check, std::string(each.reason)});
    }
    line["exemptions"] = exemptions_json(exemptions);
    print_json_lines(scenarios::json_line(line));
}

}  // namespace

Verdict check_server_logs(const ServerLogs& logs, raft::Gravity fail_on, ResultFormat format) {
    const ServerLogVerdict judged = judge_server_logs(logs, fail_on);
    format == ResultFormat::json ? print_json(logs, judged) : print_text(logs, judged);
    return verdict_of(judged);
}

}  // namespace whitewater::tools
