// The replay page contains the trace and the report, and treats both as data.
#include "scenarios/campaign/pages/replay_page.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "kv/store/trace_schema.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/bytes.hpp"
#include "sim/trace/files/binary.hpp"

namespace whitewater::tools::replay_page_test {
namespace {

Bytes trace_with(const std::string& text) {
    sim::Trace trace;
    trace.version = "0.1.0";
    trace.scenario_file = text;
    trace.scenario = text;
    trace.schema = kv::trace_schema();
    sim::Record step;
    step.seq = 1;
    step.kind = static_cast<sim::Kind>(kv::TraceKind::step);
    trace.records.push_back(step);
    trace.add_text(1, text);
    return sim::to_binary(trace);
}

scenarios::ReplayReport report_with(const std::string& text) {
    scenarios::ReplayReport report;
    report.verdict = scenarios::Verdict::safety;
    scenarios::Finding finding =
        scenarios::make_finding(scenarios::Verdict::safety, "election_safety", text);
    finding.at = Time{1500};
    finding.event = 1;
    report.findings.push_back(finding);
    report.explanation.push_back({text, {1}});
    report.reproduction = text;
    return report;
}

// Returns the contents of the element `id`.
std::string contents_of(const std::string& page, const std::string& id) {
    const std::size_t tag = page.find("id=\"" + id + "\">");
    EXPECT_NE(tag, std::string::npos) << id;
    const std::size_t begin = page.find('>', tag) + 1;
    return page.substr(begin, page.find("</script>", begin) - begin);
}

TEST(Base64, MatchesTheExamplesOfRfc4648) {
    EXPECT_EQ(campaign::base64(""), "");
    EXPECT_EQ(campaign::base64("f"), "Zg==");
    EXPECT_EQ(campaign::base64("fo"), "Zm8=");
    EXPECT_EQ(campaign::base64("foo"), "Zm9v");
    EXPECT_EQ(campaign::base64("foobar"), "Zm9vYmFy");
    EXPECT_EQ(campaign::base64("\xFB\xFF"), "+/8=");
}

TEST(ReplayPage, ContainsTheTrace) {
    const Bytes trace = trace_with("put x 1");
    EXPECT_EQ(contents_of(campaign::replay_page(trace, {}), "trace"),
              campaign::base64(as_text(ByteView(trace))));
}

TEST(ReplayPage, ContainsTheSimulatorEvenWithoutATrace) {
    const std::string page = campaign::replay_page({}, {});
    EXPECT_EQ(contents_of(page, "trace"), "");
    const std::string module = contents_of(page, "module");
    EXPECT_TRUE(module.starts_with("H4sI")) << module.substr(0, 80);  // gzip
    EXPECT_LE(page.size(), 2'000'000U);
}

TEST(ReplayPage, ContainsTheReportAsJson) {
    const auto json = nlohmann::json::parse(scenarios::report_json(report_with("two leaders")));
    EXPECT_EQ(json["verdict"], "safety");
    EXPECT_EQ(json["exit"], 1);
    EXPECT_EQ(json["findings"][0]["name"], "election_safety");
    EXPECT_EQ(json["findings"][0]["sentence"], "two leaders");
    EXPECT_EQ(json["findings"][0]["at_us"], 1500);
    EXPECT_EQ(json["findings"][0]["title"], "Two leaders in one term");
    EXPECT_EQ(json["findings"][0]["severity"], "property");
    EXPECT_EQ(json["findings"][0]["event"], 1);
    EXPECT_EQ(json["explanation"][0]["text"], "two leaders");
    EXPECT_EQ(json["explanation"][0]["events"][0], 1);
    EXPECT_EQ(json["reproduction"], "two leaders");
}

TEST(ReplayPage, NamesTheCauseOfTheExplanation) {
    explain::Explanation explanation;
    explanation.cause = 7;
    EXPECT_EQ(nlohmann::json::parse(
                  scenarios::report_json(scenarios::report_of({}, {}, explanation)))["cause"],
              7);
}

TEST(ReplayPage, EscapesMarkupInTheTraceAndTheReport) {
    const std::string hostile = "</script><script>alert(1)</script><!-- {{whitewater trace}} \xFF";
    const std::string harmless = campaign::replay_page(trace_with("x"), report_with("x"));
    const std::string page = campaign::replay_page(trace_with(hostile), report_with(hostile));
    EXPECT_FALSE(page.contains("alert(1)</script>"));
    EXPECT_EQ(std::ranges::count(page, '<'), std::ranges::count(harmless, '<'));
    const auto json = nlohmann::json::parse(contents_of(page, "story"));
    EXPECT_EQ(json["findings"][0]["sentence"].get<std::string>().substr(0, 9), "</script>");
    EXPECT_EQ(contents_of(page, "trace"), campaign::base64(as_text(ByteView(trace_with(hostile)))));
}

TEST(ReplayPage, IsAscii) {
    const std::string page =
        campaign::replay_page(trace_with("\xE2\x9C\x93"), report_with("\xE2\x9C\x93"));
    EXPECT_TRUE(
        std::ranges::all_of(page, [](char c) { return static_cast<unsigned char>(c) < 0x80; }));
}

}  // namespace
}  // namespace whitewater::tools::replay_page_test
