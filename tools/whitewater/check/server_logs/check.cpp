// Prints the verdict on server logs as text or as a line of JSON.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "scenarios/host/text_lines.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"
#include "tools/analysis/server_logs/judge.hpp"
#include "tools/whitewater/check/traces/check.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::Verdict;

namespace {

// Lists the checks that better logs would allow, and counts the others.
std::string check_coverage_text(const analysis::ServerLogVerdict& judged) {
    std::string text = fmt::format(
        "checked: {} of {}; not checked: ", raft::check_count - judged.not_checked.size(),
        raft::check_count);
    std::size_t others = 0;
    for (const analysis::NotChecked& skipped : judged.not_checked) {
        if (skipped.is_beyond_logs)
            ++others;
        else
            text += fmt::format("{} ({}), ", name_of(skipped.check), skipped.reason);
    }
    return text + fmt::format("{} that need more than server logs", others);
}

std::vector<scenarios::Finding> advice_of(const analysis::ServerLogVerdict& judged) {
    std::vector<scenarios::Finding> advice;
    for (const raft::Violation& violation : judged.findings.advice())
        advice.push_back(scenarios::finding_of(violation));
    return advice;
}

// Returns the findings as JSON, with the servers' names from the logs in place of n1, n2, and so
// on.
nlohmann::ordered_json json_of(const std::vector<scenarios::Finding>& findings,
                               const importers::ServerLogs& logs) {
    nlohmann::ordered_json list = scenarios::findings_json(findings);
    for (std::size_t i = 0; i < findings.size(); ++i) {
        nlohmann::ordered_json& names = list[i]["servers"] = nlohmann::ordered_json::array();
        for (const NodeId id : findings[i].servers)
            names.push_back(logs.servers[id.value - 1].name);
    }
    return list;
}

std::string place_of(const importers::IgnoredInLogs& ignored, const importers::ServerLogs& logs) {
    return fmt::format("{}:{}", logs.files[ignored.file], ignored.line);
}

// Prints in which style the logs were read, and how many lines and fields were left out. Each
// ignored thing that could change the verdict gets its own line, with the option that accepts it.
void print_ignored(const importers::ServerLogs& logs, const analysis::ServerLogVerdict& judged) {
    std::vector<std::string> parts;
    if (logs.lines.count > 0)
        parts.push_back(fmt::format("{} (first: {})", counted(logs.lines.count, "line"),
                                    place_of(logs.lines, logs)));
    if (logs.fields.count > 0)
        parts.push_back(fmt::format("{} (first: '{}' in {})", counted(logs.fields.count, "field"),
                                    printable(logs.fields.name), place_of(logs.fields, logs)));
    if (parts.empty()) parts.emplace_back("nothing");
    std::string style =
        logs.styles.empty() ? "" : fmt::format(" ({})", fmt::join(logs.styles, ", "));
    if (!logs.groups.empty()) style += " of " + counted(logs.groups.size(), "group");
    if (logs.index_shift > 0) style += ", with indexes from 0";
    print_out("  read as server logs{}; ignored {}\n", style,
              fmt::format("{}", fmt::join(parts, ", ")));
    // Ignoring confirms the verdict as read. After a violation, it must be the first option that
    // people see, because the other one, such as --field group=NAME, splits the logs.
    for (const importers::IgnoredInLogs& doubt : judged.doubts) {
        const std::string what = place_of(doubt, logs) + " has " + printable(doubt.what);
        const std::string name = printable(shell_word(doubt.name));
        if (judged.findings.is_empty())
            print_out("  {}; if it doesn't matter, add --ignore {}\n", what, name);
        else
            print_out("  add --ignore {} if it doesn't matter that {}\n", name, what);
    }
}

// Returns the field "ignored", in the same form as for a history.
nlohmann::ordered_json ignored_json(const importers::ServerLogs& logs,
                                    const analysis::ServerLogVerdict& judged) {
    nlohmann::ordered_json first = nlohmann::ordered_json::array();
    // Only a doubt has a `what`. The mere counts of ignored lines and fields have none.
    const auto add = [&](const importers::IgnoredInLogs& ignored) {
        if (ignored.count == 0) return;
        first.push_back({{"kind", ignored.is_field ? "field" : "line"},
                         {"name", ignored.name},
                         {"count", ignored.count},
                         {"file", logs.files[ignored.file]},
                         {"line", ignored.line},
                         {"matters", !ignored.what.empty()}});
    };
    add(logs.lines);
    add(logs.fields);
    for (const importers::IgnoredInLogs& doubt : judged.doubts) add(doubt);
    return {{"lines", logs.lines.count},
            {"operations", 0},
            {"fields", logs.fields.count},
            {"first", first}};
}

// Prints the verdict on the logs of a cluster for people, with its violations. It also says what
// was ignored and which checks couldn't run, because a pass covers only what the servers have
// logged.
void print_text(const importers::ServerLogs& logs, const analysis::ServerLogVerdict& judged) {
    const std::string subject =
        fmt::format("{}: {}, {}", fmt::join(logs.files, ", "),
                    counted(logs.servers.size(), "server"), counted(logs.events.size(), "event"));
    print_out("{}  {}\n", judged.verdict == Verdict::safety ? "FAILED" : name_of(judged.verdict),
              subject);
    for (const scenarios::Finding& finding : scenarios::findings_of(judged.findings))
        print_out("  safety: {}: {}{}\n", finding.name(), printable(finding.sentence),
                  gravity_and_event(finding));
    if (logs.events.empty() && logs.lines.count == 0)
        return print_out("  {} empty: no operations of clients, and no events of servers\n",
                         logs.files.size() == 1 ? "the file is" : "the files are");
    print_ignored(logs, judged);
    if (judged.verdict == Verdict::vacuous)
        print_out("  pass the logs of all servers, from before an election on\n");
    print_out("  {}\n", check_coverage_text(judged));
    print_wrapped(advice_lines(advice_of(judged)));
}

// Prints the verdict on the logs of a cluster as one line of JSON, for --json.
void print_json(const importers::ServerLogs& logs, const analysis::ServerLogVerdict& judged) {
    using Json = nlohmann::ordered_json;
    Json line;
    line["files"] = logs.files;
    line["format"] = "server_log";
    line["servers"] = logs.servers.size();
    line["groups"] = logs.groups.size();
    line["styles"] = logs.styles;
    line["events"] = logs.events.size();
    line["ignored"] = ignored_json(logs, judged);
    line["verdict"] = name_of(judged.verdict);
    line["exit"] = exit_code(judged.verdict);
    line["findings"] = json_of(scenarios::findings_of(judged.findings), logs);
    line["advice"] = json_of(advice_of(judged), logs);
    line["not_checked"] = Json::array();
    // A skipped check is also listed under "exemptions", as in the JSON for a trace.
    std::vector<scenarios::Exemption> exemptions;
    for (const analysis::NotChecked& skipped : judged.not_checked) {
        const std::string check(name_of(skipped.check));
        line["not_checked"].push_back({{"check", check}, {"reason", skipped.reason}});
        exemptions.push_back({"not_checked." + check, check, std::string(skipped.reason)});
    }
    line["exemptions"] = exemptions_json(exemptions);
    print_json_lines(scenarios::json_line(line));
}

}  // namespace

Verdict check_server_logs(const importers::ServerLogs& logs, raft::Gravity fail_on,
                          ResultFormat format) {
    const analysis::ServerLogVerdict judged = analysis::judge_server_logs(logs, fail_on);
    if (format == ResultFormat::json)
        print_json(logs, judged);
    else
        print_text(logs, judged);
    return judged.verdict;
}

}  // namespace whitewater::tools
