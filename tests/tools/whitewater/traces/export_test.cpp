// Traces converted to histories and to Mermaid diagrams.
#include "scenarios/export/export.hpp"

#include <gtest/gtest.h>

#include <regex>
#include <sstream>

#include "kv/cluster/observers/offline.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/readers/store_history.hpp"
#include "tests/tools/importers/read_log.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tests/tools/whitewater/traces/trace_builder.hpp"
#include "tools/analysis/histories/judge_log.hpp"

namespace whitewater::tools::export_test {
namespace {

using linearizability::Judgement;

std::string history_of(const Trace& trace) {
    std::string text;
    const Result<void> written =
        scenarios::write_history(trace, "x.trace", [&](std::string_view piece) { text += piece; });
    return written ? text : written.errors().front().message;
}

linearizability::Judgement judged(const std::string& history) {
    const auto log = linearizability::read_log(history, "x.jsonl");
    EXPECT_TRUE(log) << to_text(log.errors().front());
    const auto verdict = analysis::judge_log(log.value(), "", std::chrono::seconds(10));
    EXPECT_TRUE(verdict) << to_text(verdict.errors().front());
    return verdict.value().judgement;
}

// Compares the trace's own history with the one that was written and read again.
void expect_same_history(const Trace& trace) {
    const auto own = kv::judge_offline(trace).history;
    const auto log = linearizability::read_log(history_of(trace), "x.jsonl");
    ASSERT_TRUE(log) << to_text(log.errors().front());
    const auto read = linearizability::store_history(log.value(), linearizability::StoreModel::kv);
    ASSERT_TRUE(read) << to_text(read.errors().front());
    ASSERT_EQ(read.value().size(), own.size());
    for (std::size_t i = 0; i < own.size(); ++i) {
        const linearizability::Operation& one = own.operations()[i];
        const linearizability::Operation& other = read.value().operations()[i];
        EXPECT_EQ(other.client, one.client);
        EXPECT_EQ(other.request, one.request) << describe(one);
        EXPECT_EQ(other.response, one.response) << describe(one);
        EXPECT_EQ(other.call_position, one.call_position);
        EXPECT_EQ(other.return_position, one.return_position);
        EXPECT_EQ(other.call_time, one.call_time);
    }
}

TEST(HistoryOfATrace, GetsTheSameVerdictAsTheTrace) {
    int violations = 0;
    for (const char* name :
         {"chaos/rough_weather", "bugs/read_local_leader", "bugs/readindex_before_own_term",
          "bugs/no_dedup", "clients/a_retry_is_applied_once"}) {
        const Trace trace = trace_of_run(
            testing::read_project_file(fmt::format("scenarios/library/{}.scenario", name)), 2);
        expect_same_history(trace);
        const Judgement own = linearizability::check(kv::judge_offline(trace).history).judgement;
        EXPECT_EQ(judged(history_of(trace)), own) << name;
        if (own == Judgement::not_linearizable) ++violations;
    }
    EXPECT_GE(violations, 2);
}

TEST(HistoryOfATrace, HasEveryKindOfResult) {
    using kv::ResultWord;
    TraceBuilder run;
    std::uint64_t op = 0;
    const auto operation = [&](const kv::Request& request, ResultWord word, const char* value) {
        run.event(TraceKind::invoke, client(2)).op = OperationId{++op};
        run.text(kv::words_of(request));
        Record& end = run.event(TraceKind::result, client(2));
        end.op = OperationId{op};
        end.label = static_cast<std::uint8_t>(word);
        if (*value != 0) run.text(value);
    };
    operation(kv::Request::get("x"), ResultWord::none, "");
    operation(kv::Request::put("x", "1"), ResultWord::ok, "");
    operation(kv::Request::get("x"), ResultWord::value, "1");
    operation(kv::Request::cas("x", "2", "3"), ResultWord::failed, "");
    operation(kv::Request::cas("x", "2", "3"), ResultWord::failed_seeing_value, "1");
    operation(kv::Request::cas("y", "2", "3"), ResultWord::failed_seeing_none, "");
    operation(kv::Request::cas("x", "1", "a b"), ResultWord::ok, "");
    operation(kv::Request::append("x", "\n\"quoted\\\""), ResultWord::refused, "");
    operation(kv::Request::remove(""), ResultWord::timeout, "");
    operation(kv::Request::append("\xE2\x98\x85", "null"), ResultWord::ok, "");
    operation(kv::Request::get("\xE2\x98\x85"), ResultWord::value, "null");
    run.event(TraceKind::invoke, client(1)).op = OperationId{99};
    run.text("put x open");
    expect_same_history(run.trace());
}

// Values that are not UTF-8 are written as text. Different values must stay different.
TEST(HistoryOfATrace, KeepsValuesApartThatAreNotUtf8) {
    const auto verdict = [](const char* read) {
        TraceBuilder run;
        run.event(TraceKind::invoke, client(1)).op = OperationId{1};
        run.text("put \xFE \xFF");
        run.event(TraceKind::result, client(1)).op = OperationId{1};
        run.event(TraceKind::invoke, client(1)).op = OperationId{2};
        run.text("get \xFE");
        Record& end = run.event(TraceKind::result, client(1));
        end.op = OperationId{2};
        end.label = static_cast<std::uint8_t>(kv::ResultWord::value);
        run.text(read);
        return judged(history_of(run.trace()));
    };
    EXPECT_EQ(verdict("\xFF"), Judgement::ok);
    EXPECT_EQ(verdict("\xFE"), Judgement::not_linearizable);
}

TEST(HistoryOfATrace, IsAnErrorIfTheTraceHasNoOperations) {
    EXPECT_TRUE(history_of(TraceBuilder().trace()).contains("there is no history"));
    TraceBuilder run;
    run.event(TraceKind::invoke, client(1)).op = OperationId{1};
    run.text("conquer the world");
    EXPECT_EQ(history_of(run.trace()), "event 1 does not call an operation: 'conquer the world'");
    run.trace().schema.kinds.clear();
    EXPECT_TRUE(history_of(run.trace()).contains("not of the key-value store"));
}

struct Diagram {
    std::vector<std::string> lines;
    std::size_t left_out = 0;
    std::size_t characters = 0;
};

Diagram diagram_of(const Trace& trace, const scenarios::EventFilter& filter = {},
                   const explain::MermaidSize& size = {}) {
    std::string text;
    Diagram diagram;
    diagram.left_out = scenarios::write_mermaid(trace, filter, size,
                                                [&](std::string_view piece) { text += piece; });
    diagram.characters = text.size();
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) diagram.lines.push_back(line);
    return diagram;
}

// Checks the lines against the part of Mermaid's grammar that we use. Text after a colon must not
// end the statement or begin a comment, an entity, markup, or a formula.
void expect_drawable(const Diagram& diagram) {
    const std::regex line(R"(sequenceDiagram|    %% [^#;<&]*|    participant \w+|)"
                          R"(    (\w+(->>|-x)\w+|Note over \w+(,\w+)?): [^#;<&]+)");
    for (const std::string& each : diagram.lines) {
        EXPECT_TRUE(std::regex_match(each, line)) << each;
        EXPECT_EQ(each.find("%%", 6), std::string::npos) << each;
        EXPECT_FALSE(each.contains("$$")) << each;
    }
}

TEST(Mermaid, DrawsMessagesNotesAndLosses) {
    scenarios::EventFilter filter;
    filter.with_arrivals = true;
    const Diagram diagram = diagram_of(trace_of_run(lossy_run, 3), filter);
    expect_drawable(diagram);
    const auto has = [&](const std::string& line) {
        return std::ranges::contains(diagram.lines, line);
    };
    EXPECT_TRUE(has("    participant c1"));
    EXPECT_TRUE(has(
        "    n1-xn3: 0.200167s append_entries term 1 up to entry 3 (term 1) after entry 2 (term 1)"
        ", commit 2 lost: rule"));
    EXPECT_TRUE(has("    n3->>n1: 0.184991s append_entries_reply term 1: accepted up to 1"));
    EXPECT_EQ(diagram.lines.front(), "sequenceDiagram");
}

TEST(Mermaid, EndsWithANoteIfEventsAreLeftOut) {
    explain::MermaidSize size;
    size.most_lines = 10;
    scenarios::EventFilter filter;
    filter.from = Time{1};
    const Diagram all = diagram_of(trace_of_run(lossy_run, 3), filter);
    const Diagram some = diagram_of(trace_of_run(lossy_run, 3), filter, size);
    expect_drawable(some);
    EXPECT_EQ(all.left_out, 0U);
    EXPECT_EQ(some.lines.size() - 1 + some.left_out, all.lines.size());
    EXPECT_TRUE(some.lines.back().contains(fmt::format("{} later events left out", some.left_out)))
        << some.lines.back();
    size.most_lines = 1'000'000;
    size.most_characters = 3'000;
    const Diagram few = diagram_of(trace_of_run(lossy_run, 3), filter, size);
    EXPECT_LE(few.characters, 3'100U);
    EXPECT_GT(few.left_out, 0U);
}

TEST(Mermaid, ShowsTheEventsBeforeTheFailureIfNothingIsSelected) {
    Trace trace = trace_of_run(lossy_run, 3);
    const Diagram all = diagram_of(trace);
    explain::MermaidSize size;
    size.most_lines = 10;
    const Diagram last = diagram_of(trace, {}, size);
    expect_drawable(last);
    EXPECT_EQ(last.lines.back(), all.lines.back());
    trace.findings = {{.verdict = "not linearizable", .at = Time{206'000}, .event = 1}};
    const Diagram failed = diagram_of(trace, {}, size);
    expect_drawable(failed);
    EXPECT_EQ(failed.left_out, last.left_out);
    const std::string& newest = *(failed.lines.end() - 2);
    EXPECT_TRUE(newest.contains(": 0.20")) << newest;
    const auto notes = std::ranges::count_if(failed.lines, [](const auto& line) {
        return line.contains("earlier events left out") || line.contains("later events left out");
    });
    EXPECT_EQ(notes, 2);
}

TEST(Mermaid, StaysValidWithHostileText) {
    TraceBuilder run;
    run.event(TraceKind::invoke, client(1)).op = OperationId{1};
    run.text("put x \"; end\nNote over n1: <script>%%{init}%% $$$x$$ #35;\"");
    run.trace().scenario_file = "a\nsequenceDiagram";
    run.event(TraceKind::step, nobody);
    run.text("end");
    const Diagram diagram = diagram_of(run.trace());
    expect_drawable(diagram);
    ASSERT_EQ(diagram.lines.size(), 5U);
    EXPECT_TRUE(
        diagram.lines[3].contains("put x \"\u037E end\u2216nNote over n1: \u2039script>"
                                  "% %{init}% % $ $ $x$ $ \u266F35\u037E"))
        << diagram.lines[3];
}

TEST(Mermaid, AcceptsAnEmptyTrace) {
    expect_drawable(diagram_of(Trace{}));
    TraceBuilder run;
    run.event(TraceKind::step, nobody);
    run.text("wait 1s");
    expect_drawable(diagram_of(run.trace()));
}

}  // namespace
}  // namespace whitewater::tools::export_test
