// The elements of a JUnit file.
#include "tools/whitewater/report/junit.hpp"

#include <fmt/format.h>

#include "sim/base/printable.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

// Escapes the text for an attribute or an element. Control characters are not allowed in XML.
std::string xml(const std::string& text) {
    std::string escaped;
    for (const char c : printable_lines(text)) {
        switch (c) {
            case '&':
                escaped += "&amp;";
                break;
            case '<':
                escaped += "&lt;";
                break;
            case '>':
                escaped += "&gt;";
                break;
            case '"':
                escaped += "&quot;";
                break;
            default:
                escaped += c;
        }
    }
    return escaped;
}

}  // namespace

void JunitReport::add(const std::string& name, const std::vector<Failure>& failures) {
    ++count_;
    if (!failures.empty()) ++failures_;
    cases_ += fmt::format("    <testcase classname=\"{}\" name=\"{}\">\n", xml(raft_), xml(name));
    for (const Failure& failure : failures)
        cases_ += fmt::format("      <failure type=\"{}\" message=\"{}\">{}</failure>\n",
                              name_of(failure.verdict), xml(failure.message), xml(failure.details));
    cases_ += "    </testcase>\n";
}

void JunitReport::add(const scenarios::Scenario& scenario, const Seeds& seeds,
                      const SeedTally& tally) {
    std::vector<Failure> failures;
    for (const FailureGroup& group : tally.failures) {
        const scenarios::Finding& first = group.first;
        failures.push_back(
            {first.verdict, first.signature,
             fmt::format("{}\nseed {}, at {}; {} runs failed like this", printable(first.sentence),
                         group.seed, to_text(first.at), group.count)});
    }
    if (scenario.setup.must && failures.empty() && tally.as_expected == 0 && tally.passed > 0)
        failures.push_back({scenarios::Verdict::expectation, "no run violated what it should", ""});
    add(fmt::format("{}, {}", scenario.source.file, to_text(seeds)), failures);
}

void JunitReport::write(const std::string& file) const {
    if (file.empty()) return;
    const std::string text = fmt::format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
        "  <testsuite name=\"whitewater\" tests=\"{}\" failures=\"{}\">\n{}  </testsuite>\n"
        "</testsuites>\n",
        count_, failures_, cases_);
    write_file(file, text);
}

}  // namespace whitewater::tools
