// Writes the elements of a JUnit file, and turns a summary into its test cases.
#include "tools/whitewater/summary/junit.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/verdict/run_result.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/summary/digest.hpp"

namespace whitewater::tools {

namespace {

// Escapes text for an attribute or an element. XML has no way to write control characters,
// malformed UTF-8, U+FFFE, or U+FFFF, so these get a backslash.
std::string xml_escaped(const std::string& raw) {
    // This handles control characters and malformed UTF-8, and the loop handles the rest.
    const std::string text = printable_lines(raw);
    std::string escaped;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view character =
            rest.substr(0, std::max<std::size_t>(1, character_size(rest)));
        rest.remove_prefix(character.size());
        const std::uint32_t code = code_point(character);
        if (code == '&' || code == '<' || code == '>' || code == '"')
            escaped += fmt::format("&#{};", code);
        else if (code == 0xFFFE || code == 0xFFFF)
            escaped += fmt::format("\\u{:04x}", code);
        else
            escaped += character;
    }
    return escaped;
}

std::string time_of(Duration time) {
    return fmt::format(R"(time="{:.3f}")", static_cast<double>(time.us) / 1e6);
}

std::string content_of(const JunitCase& test) {
    if (test.outcome == JunitCase::Outcome::failed)
        return fmt::format(R"(<failure type="{}" message="{}">{}</failure>)",
                           xml_escaped(test.type), xml_escaped(test.message),
                           xml_escaped(test.details));
    std::string text;
    if (test.outcome == JunitCase::Outcome::skipped)
        text = fmt::format(R"(<skipped message="{}"/>)", xml_escaped(test.message));
    return test.details.empty()
               ? text
               : text + "<system-out>" + xml_escaped(test.details) + "</system-out>";
}

}  // namespace

// Returns a JUnit file with one suite, which has all cases and their totals. CI servers read that
// format. `title` is the `classname` of each case.
std::string junit_text(const std::string& title, const std::vector<JunitCase>& cases) {
    std::string text;
    Duration time;
    std::size_t failed = 0;
    std::size_t skipped = 0;
    for (const JunitCase& test : cases) {
        text += fmt::format("    <testcase classname=\"{}\" name=\"{}\" {}>{}</testcase>\n",
                            xml_escaped(title), xml_escaped(test.name), time_of(test.time),
                            content_of(test));
        time = time + test.time;
        failed += test.outcome == JunitCase::Outcome::failed ? 1 : 0;
        skipped += test.outcome == JunitCase::Outcome::skipped ? 1 : 0;
    }
    return fmt::format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
        "  <testsuite name=\"whitewater\" tests=\"{}\" failures=\"{}\" errors=\"0\" skipped=\"{}\" "
        "{}>\n{}  </testsuite>\n</testsuites>\n",
        cases.size(), failed, skipped, time_of(time), text);
}

// The test cases of a summary. Their names are the same whatever happens, so a CI server can show
// that a scenario broke, and that it was fixed.

namespace {

// Returns the case with this name, after adding it if there is none.
JunitCase& case_named(const std::string& name, std::vector<JunitCase>& cases) {
    const auto found = std::find_if(cases.begin(), cases.end(),
                                    [&name](const JunitCase& test) { return test.name == name; });
    return found != cases.end() ? *found : cases.emplace_back(JunitCase{name});
}

// Fails the case. It has only one message, so the worst of its failures gives that.
void add_failure(const ListedFailure& failure, const Occurrence& there, JunitCase& test) {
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
    for (const std::string& fact : facts_about(failure, Length::brief)) lines.push_back(fact);
    for (const std::string& line : lines)
        if (!line.empty()) test.details += "  " + printable(line) + "\n";
}

// Appends a case for each ID of each scenario that fails. Returns the cases of those scenarios.
std::vector<JunitCase> add_failures(const Digest& digest, std::vector<JunitCase>& cases) {
    std::vector<JunitCase> failed_scenarios;
    for (const ListedFailure& failure : once_for_each_run(digest.failures)) {
        if (!failure.fails()) continue;
        const Occurrence overall{failure.finding.sentence, failure.runs, failure.example_words(),
                                 failure.command};
        const auto add_in = [&](const std::string& scenario) {
            const auto own = failure.by_scenario.find(scenario);
            const Occurrence& there = own == failure.by_scenario.end() ? overall : own->second;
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
void add_remarks(const Digest& digest, std::vector<JunitCase>& cases) {
    using enum JunitCase::Outcome;
    for (const ListedRemark& advice : digest.advice)
        if (advice.runs == 0)
            cases.push_back({.name = advice.id, .details = printable(advice.sentence) + "\n"});
    for (const ListedRemark& exemption : digest.exemptions)
        if (exemption.runs == 0)
            cases.push_back({printable(exemption.id), skipped, printable(exemption.sentence)});
    // Much of the library doesn't apply to a given Raft, and the user can't change that.
    std::uint64_t built_in = 0;
    for (const ListedRemark& left_out : digest.not_applicable)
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

std::string to_junit(const Digest& digest) {
    using enum JunitCase::Outcome;
    std::vector<JunitCase> cases;
    std::vector<JunitCase> failed_scenarios = add_failures(digest, cases);
    for (const ListedScenario& scenario : digest.by_scenario) {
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
