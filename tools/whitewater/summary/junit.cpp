// Writes the elements of a JUnit file, and turns a summary into its test cases.
#include "tools/whitewater/summary/junit.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <pugixml.hpp>
#include <sstream>
#include <utility>

#include "scenarios/campaign/summarize/digest.hpp"
#include "scenarios/verdict/run_result.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"

namespace whitewater::tools {

namespace {

// XML has no way to write control characters, malformed UTF-8, U+FFFE, or U+FFFF, so these get a
// backslash.
std::string allowed_in_xml(const std::string& raw) {
    const std::string text = replace_all(printable_lines(raw), "\xEF\xBF\xBE", "\\ufffe");
    return replace_all(text, "\xEF\xBF\xBF", "\\uffff");
}

void add_attribute(pugi::xml_node element, const char* name, const std::string& value) {
    element.append_attribute(name) = allowed_in_xml(value).c_str();
}

std::string time_of(Duration time) {
    return fmt::format("{:.3f}", static_cast<double>(time.us) / 1e6);
}

void add_case(pugi::xml_node suite, const std::string& title, const JunitCase& test) {
    pugi::xml_node element = suite.append_child("testcase");
    add_attribute(element, "classname", title);
    add_attribute(element, "name", test.name);
    add_attribute(element, "time", time_of(test.time));
    const std::string details = allowed_in_xml(test.details);
    if (test.outcome == JunitCase::Outcome::failed) {
        const pugi::xml_node failure = element.append_child("failure");
        add_attribute(failure, "type", test.type);
        add_attribute(failure, "message", test.message);
        failure.text() = details.c_str();
        return;
    }
    if (test.outcome == JunitCase::Outcome::skipped)
        add_attribute(element.append_child("skipped"), "message", test.message);
    if (!details.empty()) element.append_child("system-out").text() = details.c_str();
}

}  // namespace

// Returns a JUnit file with one suite, which has all cases and their totals. CI servers read that
// format. `title` is the `classname` of each case.
std::string junit_text(const std::string& title, const std::vector<JunitCase>& cases) {
    using enum JunitCase::Outcome;
    pugi::xml_document document;
    pugi::xml_node suite = document.append_child("testsuites").append_child("testsuite");
    Duration time;
    for (const JunitCase& test : cases) {
        add_case(suite, title, test);
        time = time + test.time;
    }
    suite.append_attribute("name") = "whitewater";
    suite.append_attribute("tests") = cases.size();
    suite.append_attribute("failures") = std::ranges::count(cases, failed, &JunitCase::outcome);
    suite.append_attribute("errors") = 0;
    suite.append_attribute("skipped") = std::ranges::count(cases, skipped, &JunitCase::outcome);
    add_attribute(suite, "time", time_of(time));
    std::ostringstream text;
    text << "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    document.save(text, "  ", pugi::format_indent | pugi::format_no_declaration);
    return text.str();
}

// The test cases of a summary. Their names are the same whatever happens, so a CI server can show
// that a scenario broke, and that it was fixed.

namespace {

// Returns the case with this name, after adding it if there is none.
JunitCase& case_named(const std::string& name, std::vector<JunitCase>& cases) {
    const auto found = std::ranges::find(cases, name, &JunitCase::name);
    return found != cases.end() ? *found : cases.emplace_back(JunitCase{name});
}

// Fails the case. It has only one message, so the worst of its failures gives that.
void add_failure(const campaign::ListedFailure& failure, const campaign::Occurrence& there,
                 JunitCase& test) {
    const scenarios::Finding& finding = failure.finding;
    if (std::exchange(test.outcome, JunitCase::Outcome::failed) != JunitCase::Outcome::failed) {
        test.message = printable(there.sentence);
        test.type = name_of(finding.verdict);
    }
    std::string heading = name_of(finding.verdict);
    if (there.runs > 0)
        heading += there.runs == failure.runs ? " " + failure.in_runs()
                                              : " in " + counted(there.runs, "run");
    if (!there.example.empty()) heading += ", " + there.example;
    std::vector<std::string> lines{heading + ": " + there.sentence, there.command, failure.folder};
    // The heading is about the run before shrinking.
    lines.append_range(
        facts_about(failure, campaign::Length::brief, campaign::HintOf::original_run));
    for (const std::string& line : lines)
        if (!line.empty()) test.details += "  " + printable(line) + "\n";
}

// Appends a case for each ID of each scenario that fails. Returns the cases of those scenarios.
std::vector<JunitCase> add_failures(const campaign::Digest& digest, std::vector<JunitCase>& cases) {
    std::vector<JunitCase> failed_scenarios;
    for (const campaign::ListedFailure& failure : campaign::once_for_each_run(digest.failures)) {
        if (!failure.fails()) continue;
        const campaign::Occurrence overall{failure.finding.sentence, failure.runs,
                                           failure.example_words(), failure.command};
        const auto add_in = [&](const std::string& scenario) {
            const auto own = failure.by_scenario.find(scenario);
            const campaign::Occurrence& there =
                own == failure.by_scenario.end() ? overall : own->second;
            const std::string name = printable(scenario);
            const std::string prefix = name.empty() ? "" : name + ": ";
            add_failure(failure, there, case_named(prefix + failure.finding.id, cases));
            add_failure(failure, there, case_named(name, failed_scenarios));
        };
        add_in(failure.scenario);
        for (const std::string& other : failure.other_scenarios) add_in(other);
    }
    // `test` doesn't list Ctrl-C as a failure, but it must not look like a pass.
    if (cases.empty() && digest.verdict != scenarios::Verdict::passed)
        cases.push_back({"campaign.unfinished", JunitCase::Outcome::failed, verdict_line(digest),
                         name_of(digest.verdict)});
    return failed_scenarios;
}

// Appends the cases for what concerns all runs together, and for the scenarios that don't apply.
void add_remarks(const campaign::Digest& digest, std::vector<JunitCase>& cases) {
    using enum JunitCase::Outcome;
    for (const campaign::ListedRemark& advice : digest.advice)
        if (advice.runs == 0)
            cases.push_back({.name = advice.id, .details = printable(advice.sentence) + "\n"});
    for (const campaign::ListedRemark& exemption : digest.exemptions)
        if (exemption.runs == 0)
            cases.push_back({printable(exemption.id), skipped, printable(exemption.sentence)});
    // Much of the library doesn't apply to a given Raft, and the user can't change that.
    std::uint64_t built_in = 0;
    for (const campaign::ListedRemark& left_out : digest.not_applicable)
        if (left_out.id.starts_with('@'))
            ++built_in;
        else
            cases.push_back(
                {printable(left_out.id), skipped, "not applicable: " + left_out.sentence});
    if (built_in > 0)
        cases.push_back({"other built-in scenarios", skipped,
                         counted(built_in, "scenario") + " not applicable"});
}

}  // namespace

std::string to_junit(const campaign::Digest& digest) {
    using enum JunitCase::Outcome;
    std::vector<JunitCase> cases;
    std::vector<JunitCase> failed_scenarios = add_failures(digest, cases);
    for (const campaign::ListedScenario& scenario : digest.by_scenario) {
        JunitCase test = case_named(printable(scenario.name), failed_scenarios);
        test.time = scenario.time;
        test.details += scenario.notes;
        if (test.outcome != failed && !scenario.why_skipped.empty()) {
            test.outcome = skipped;
            test.message = scenario.why_skipped;
        }
        cases.push_back(test);
        // These runs get a case of their own, unless the scenario's is skipped because of them.
        if (scenario.ended_runs > 0 && (scenario.has_passed_run || test.outcome == failed))
            cases.push_back({test.name + ": " + scenarios::ended_by_known, skipped,
                             "a known failure ended " + counted(scenario.ended_runs, "run")});
    }
    add_remarks(digest, cases);
    return junit_text(digest.raft_name.empty() ? "whitewater" : digest.raft_name, cases);
}

}  // namespace whitewater::tools
