// The comparison of two runs: equal events, the first difference, and its consequences.
#include "tools/analysis/diff/diff.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/json.hpp"
#include "tests/support/transcript.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tests/tools/whitewater/traces/trace_builder.hpp"
#include "tools/whitewater/traces/diff/comparison_text.hpp"

namespace whitewater::tools::diff_test {
namespace {

using How = analysis::Difference::Kind;

const analysis::Difference& root(const analysis::Comparison& comparison, std::size_t index = 0) {
    return comparison.differences.at(comparison.roots.at(index));
}

std::size_t following(const analysis::Comparison& comparison, std::uint32_t index) {
    return static_cast<std::size_t>(
        std::ranges::count(comparison.differences, index, &analysis::Difference::root));
}

// A message from one node to the next, which appends an entry when it arrives.
struct Exchange {
    std::uint32_t from = 1;
    std::uint64_t index = 1;
    bool is_lost = false;
};

Trace exchanges(const std::vector<Exchange>& list) {
    TraceBuilder run;
    for (const Exchange& each : list) {
        run.event(Kind::timer_fired, node(each.from));
        const Seq sent =
            run.send(node(each.from), node(each.from + 1), MessageKind::append_entries, each.index);
        run.trace().records.back().cause = sent - 1;
        run.arrive(each.is_lost ? Kind::drop : Kind::deliver, sent);
        if (each.is_lost) continue;
        Record& append = run.event(TraceKind::appended, node(each.from + 1));
        append.cause = append.seq - 1;
        append.term = 1;
        append.a = each.index;
        run.fact(node(each.from + 1), Field::last, each.index - 1, each.index);
    }
    // Removes time differences that only come from the number of earlier events.
    for (Record& record : run.trace().records) record.time = Time{0};
    return run.trace();
}

TEST(Diff, FindsNoDifferenceBetweenARunAndItself) {
    for (const char* name : {"chaos/rough_weather", "bugs/read_local_leader"}) {
        const Trace trace = trace_of_run(
            testing::read_project_file(fmt::format("scenarios/library/{}.scenario", name)), 2);
        const analysis::Comparison comparison = analysis::compare(trace, trace);
        EXPECT_EQ(comparison.same, trace.records.size());
        EXPECT_TRUE(comparison.differences.empty());
    }
}

TEST(Diff, GivesEveryEventOfARunItsOwnName) {
    const Trace trace = trace_of_run(
        testing::read_project_file("scenarios/library/chaos/rough_weather.scenario"), 4);
    const analysis::EventNames names = analysis::event_names(trace);
    const std::set<std::uint64_t> all(names.names.begin(), names.names.end());
    EXPECT_EQ(all.size(), trace.records.size());
}

TEST(Diff, FindsTheLostMessageAsTheOnlyRoot) {
    const Trace lossy = trace_of_run(lossy_run, 3);
    const Trace calm = trace_of_run(calm_run(), 3);
    const analysis::Comparison comparison = analysis::compare(lossy, calm);
    ASSERT_EQ(comparison.roots.size(), 1U);
    const analysis::Difference& first = root(comparison);
    EXPECT_EQ(first.kind, How::changed);
    EXPECT_EQ(lossy.records[first.a - 1].kind, Kind::drop);
    EXPECT_EQ(calm.records[first.b - 1].kind, Kind::deliver);
    EXPECT_EQ(lossy.records[first.a - 1].a, calm.records[first.b - 1].a);
    EXPECT_EQ(lossy.records[first.a - 1].b, static_cast<std::uint64_t>(sim::DropCause::rule));
    // The step, the start of the fault, and its end are only in one of the scenarios.
    EXPECT_EQ(following(comparison, analysis::from_scenario), 3U);
    EXPECT_GT(comparison.same, 200U);
    for (const analysis::Difference& each : comparison.differences) {
        if (each.root == analysis::from_scenario) continue;
        const bool is_later = (each.a == 0 || each.a >= lossy.records[first.a - 1].cause) &&
                              (each.b == 0 || each.b >= calm.records[first.b - 1].cause);
        EXPECT_TRUE(is_later) << each.a << " " << each.b;
    }
}

TEST(Diff, PrintsTheLostMessageFieldByField) {
    Trace lossy = trace_of_run(lossy_run, 3);
    Trace calm = trace_of_run(calm_run(), 3);
    lossy.fingerprint = 0xA;  // the real ones change with every rewording of an event
    calm.fingerprint = 0xB;
    DiffOptions options;
    options.name_a = "lossy.trace";
    options.name_b = "calm.trace";
    whitewater::testing::expect_transcript(
        "tests/tools/whitewater/testdata/diff.txt",
        format_comparison(lossy, calm, analysis::compare(lossy, calm), options));
}

TEST(Diff, ReportsOnlyTheNodesThatALossReached) {
    const Trace one = exchanges({{1, 1, true}, {3, 1}, {3, 2}, {1, 2}});
    const Trace other = exchanges({{1, 1}, {3, 1}, {3, 2}, {1, 2}});
    const analysis::Comparison comparison = analysis::compare(one, other);
    ASSERT_EQ(comparison.roots.size(), 1U);
    EXPECT_EQ(root(comparison).kind, How::changed);
    // The only consequence is the append that n2 missed. Other events only have different numbers.
    ASSERT_EQ(comparison.differences.size(), 2U);
    EXPECT_EQ(comparison.differences[1].kind, How::only_b);
    EXPECT_EQ(comparison.differences[1].root, 0U);
    EXPECT_EQ(comparison.same, one.records.size() - 1);
}

TEST(Diff, TreatsASecondLossAsAnotherRoot) {
    const Trace one = exchanges({{1, 1, true}, {3, 1}, {3, 2, true}});
    const Trace other = exchanges({{1, 1}, {3, 1}, {3, 2}});
    const analysis::Comparison comparison = analysis::compare(one, other);
    ASSERT_EQ(comparison.roots.size(), 2U);
    EXPECT_EQ(one.records[root(comparison, 1).a - 1].node, node(3));
    EXPECT_EQ(following(comparison, 0), 2U);
    EXPECT_EQ(following(comparison, 1), 2U);
}

// The network decides from the message alone, so earlier differences at n1 do not explain a loss.
TEST(Diff, TreatsALossAsARootEvenIfItsSenderDifferedBefore) {
    const Trace one = exchanges({{1, 1, true}, {1, 2, true}});
    const Trace other = exchanges({{1, 1}, {1, 2}});
    EXPECT_EQ(analysis::compare(one, other).roots.size(), 2U);
}

TEST(Diff, DoesNotExplainASendersActionsByALossThatItCannotNotice) {
    const auto run = [](Kind end, std::uint64_t hash) {
        TraceBuilder trace;
        trace.arrive(end, trace.send(node(1), node(2), MessageKind::append_entries, 1));
        trace.event(TraceKind::appended, node(2)).b = hash;
        trace.event(TraceKind::appended, node(1)).b = hash;
        return trace.trace();
    };
    const analysis::Comparison comparison =
        analysis::compare(run(Kind::drop, 1), run(Kind::deliver, 2));
    ASSERT_EQ(comparison.roots.size(), 2U);
    EXPECT_EQ(following(comparison, 0), 2U) << "the loss, and what n2 missed";
    EXPECT_EQ(root(comparison, 1).a, 4U);
}

TEST(Diff, FollowsConsequencesThroughEqualMessages) {
    const auto run = [](std::uint64_t hash) {
        TraceBuilder trace;
        trace.event(TraceKind::appended, node(1)).b = hash;
        const Seq sent = trace.send(node(1), node(2), MessageKind::append_entries, 1);
        trace.arrive(Kind::deliver, sent);
        trace.event(TraceKind::appended, node(2)).b = hash;
        trace.event(TraceKind::appended, node(3)).b = 7;
        return trace.trace();
    };
    const analysis::Comparison comparison = analysis::compare(run(1), run(2));
    ASSERT_EQ(comparison.roots.size(), 1U);
    EXPECT_EQ(root(comparison).a, 1U);
    EXPECT_EQ(following(comparison, 0), 2U);
    EXPECT_EQ(comparison.same, 3U);
}

TEST(Diff, FindsDifferencesInTimeCauseTextAndState) {
    TraceBuilder run;
    run.event(Kind::boot, node(1)).a = 1;
    run.event(Kind::boot, node(2)).a = 1;
    run.event(TraceKind::result, client(1)).op = OperationId{1};
    run.text("one");
    run.fact(node(1), Field::term, 0, 1);
    const Trace one = run.trace();
    const auto kind_of_change = [&](const Trace& other) {
        const analysis::Comparison comparison = analysis::compare(one, other);
        EXPECT_EQ(comparison.differences.size(), 1U);
        return root(comparison).kind;
    };
    Trace other = one;
    other.records[2].time = Time{5'000};
    EXPECT_EQ(kind_of_change(other), How::moved);
    other = one;
    other.records[2].cause = 2;
    EXPECT_EQ(kind_of_change(other), How::moved);
    other = one;
    other.texts[0].text = "two";
    EXPECT_EQ(kind_of_change(other), How::changed);
    other = one;
    other.facts[0].after = 2;
    EXPECT_EQ(kind_of_change(other), How::changed);
    other = one;
    other.records.pop_back();
    other.texts.clear();
    other.facts.clear();
    EXPECT_EQ(kind_of_change(other), How::only_a);
}

// Another version may number kinds and words differently.
TEST(Diff, ComparesWordsRatherThanTheirNumbers) {
    const Trace one = trace_of_run(lossy_run, 3);
    Trace other = one;
    for (sim::Schema::LabelList& list : other.schema.labels)
        if (list.name == "role" || list.name == "message")
            list.words.insert(list.words.begin(), "new");
    for (Record& record : other.records) {
        const bool has_moved = record.kind == Kind::send || record.kind == Kind::deliver ||
                               record.kind == Kind::drop ||
                               record.kind == static_cast<Kind>(TraceKind::role_changed);
        if (has_moved) ++record.label;
    }
    for (sim::Fact& fact : other.facts) {
        if (fact.field != static_cast<std::uint8_t>(Field::role)) continue;
        ++fact.before;
        ++fact.after;
    }
    for (sim::Detail& detail : other.details)
        if (detail.key == sim::DetailKey::messages) ++detail.value;
    // Give the last kind another number.
    sim::Schema::KindRow& last = other.schema.kinds.back();
    for (Record& record : other.records)
        if (record.kind == last.kind) record.kind = Kind{199};
    last.kind = Kind{199};
    const analysis::Comparison comparison = analysis::compare(one, other);
    EXPECT_EQ(comparison.same, one.records.size());
    EXPECT_TRUE(comparison.differences.empty());
}

TEST(Diff, FindsTheFirstEffectOfAMutation) {
    std::string text =
        testing::read_project_file("scenarios/library/bugs/vote_before_persist.scenario");
    const Trace broken = trace_of_run(text, 24);
    const std::size_t at = text.find("mutation");
    text.erase(at, text.find("\n", text.find("must", at)) + 1 - at);
    const Trace sound = trace_of_run(text, 24);
    const analysis::Comparison comparison = analysis::compare(broken, sound);
    const analysis::Difference& first = root(comparison);
    // A candidate counts its own vote at once (broken) or when it is on disk (sound).
    const Record& early = broken.records[first.a - 1];
    const Record& late = sound.records[first.b - 1];
    EXPECT_EQ(first.kind, How::moved);
    EXPECT_EQ(early.kind, static_cast<Kind>(TraceKind::vote_received));
    EXPECT_EQ(broken.records[early.cause - 1].kind, Kind::timer_fired);
    EXPECT_EQ(sound.records[late.cause - 1].kind, Kind::sync_done);
    const std::string output = format_comparison(broken, sound, comparison, {});
    EXPECT_TRUE(output.contains("only in A: VIOLATION election_safety"))
        << "that it comes late must not hide it";
}

TEST(Diff, ReportsScenariosThatDifferWithoutAnyEffect) {
    TraceBuilder run;
    run.event(TraceKind::step, nobody).a = 3;
    run.text("wait 1s");
    const Trace one = run.trace();
    Trace other = one;
    other.records[0].a = 4;  // only the line number
    EXPECT_TRUE(analysis::compare(one, other).differences.empty());
    other.texts[0].text = "wait 2s";
    const analysis::Comparison comparison = analysis::compare(one, other);
    EXPECT_TRUE(comparison.roots.empty());
    EXPECT_EQ(following(comparison, analysis::from_scenario), 2U);
    EXPECT_TRUE(format_comparison(one, other, comparison, {})
                    .contains("apart from that, the runs are the same"));
}

TEST(Diff, ShowsARequestThatDiffersBetweenTheRuns) {
    const std::string one =
        "nodes 3\nclients 1\n\nawait leader within 5s\nc1 put x 2 -> ok\nc1 get x\n"
        "await converged within 5s\n";
    std::string other = one;
    other.replace(other.find("x 2"), 3, "x 3");
    const Trace a = trace_of_run(one, 1);
    const Trace b = trace_of_run(other, 1);
    const analysis::Comparison comparison = analysis::compare(a, b);
    EXPECT_EQ(root(comparison).kind, How::changed);
    const std::string text = format_comparison(a, b, comparison, {});
    EXPECT_TRUE(text.contains("c1 asks for something different: put x 2 in A, put x 3 in B"))
        << text;
    for (const char* side : {"A", "B"})
        for (const char* words : {"c1 asks", "c1 hears"})
            EXPECT_FALSE(text.contains(fmt::format("only in {}: {}", side, words))) << text;
    // An additional operation leaves the others the same.
    std::string longer = one;
    longer.replace(longer.find("c1 get"), 6, "c1 get y -> none\nc1 get");
    const Trace c = trace_of_run(longer, 1);
    const std::string more = format_comparison(a, c, analysis::compare(a, c), {});
    EXPECT_TRUE(more.contains("only in B: c1 asks: get y")) << more;
    EXPECT_FALSE(more.contains("asks for something different")) << more;
}

// Each timer of n1 sends this many heartbeats, which all have the same name.
Trace heartbeats(const std::vector<int>& counts) {
    TraceBuilder run;
    std::int64_t now = 0;
    for (const int count : counts) {
        const Seq timer = run.event(Kind::timer_fired, node(1)).seq;
        for (int i = 0; i < count; ++i) run.send(node(1), node(2), MessageKind::append_entries, 0);
        now += 1'000;
        for (Record& record : run.trace().records) {
            if (record.seq >= timer) record.time = Time{now};
            if (record.seq > timer) record.cause = timer;
        }
    }
    return run.trace();
}

TEST(Diff, ShowsAnExtraMessageInItsCallAndNotBesideALaterOne) {
    const Trace a = heartbeats({0, 1});
    const Trace b = heartbeats({1, 1});
    const std::string text = format_comparison(a, b, analysis::compare(a, b), {});
    EXPECT_TRUE(text.contains("at 0.001000s: n1 answers the same input differently")) << text;
    EXPECT_TRUE(text.contains("* only B   n1 -> n2 append_entries")) << text;
    EXPECT_FALSE(text.contains("in words")) << text;
}

TEST(Diff, NeverPrintsTwoEqualColumns) {
    const Trace a = heartbeats({1});
    const std::vector<std::string> rows = field_table({a}, {a}, {How::changed, 2, 2});
    ASSERT_EQ(rows.size(), 1U);
    EXPECT_TRUE(rows[0].contains("--to jsonl"));
}

TEST(Diff, AcceptsEmptyTraces) {
    EXPECT_TRUE(analysis::compare(Trace{}, Trace{}).differences.empty());
    const Trace trace = exchanges({{1, 1}});
    const analysis::Comparison comparison = analysis::compare(Trace{}, trace);
    EXPECT_EQ(comparison.differences.size(), trace.records.size());
    EXPECT_TRUE(format_comparison(Trace{}, trace, comparison, {}).contains("not in A"));
}

TEST(Diff, ExitsWithOneIfTheRunsDiffer) {
    const std::string binary = temporary_file("trace");
    const std::string lines = temporary_file("jsonl");
    const std::string calm = temporary_file("calm");
    write_bytes(binary, sim::to_binary(trace_of_run(lossy_run, 3)));
    write_bytes(lines, as_bytes(sim::to_jsonl(trace_of_run(lossy_run, 3))));
    write_bytes(calm, sim::to_binary(trace_of_run(calm_run(), 3)));
    const CommandResult same = result_of(diff_command, {binary, lines});
    EXPECT_EQ(same.code, 0);
    EXPECT_TRUE(same.out.contains("no differences")) << same.out;
    EXPECT_EQ(result_of(diff_command, {binary, calm}).code, 1);
    const CommandResult quiet = result_of(diff_command, {"--quiet", binary, calm});
    EXPECT_EQ(quiet.code, 1);
    EXPECT_EQ(quiet.out + quiet.err, "");
    const std::string few = result_of(diff_command, {binary, calm, "--limit", "1"}).out;
    EXPECT_LT(few.size(), result_of(diff_command, {binary, calm}).out.size());
    EXPECT_EQ(few, result_of(diff_command, {binary, calm, "--most", "1"}).out);
    EXPECT_EQ(result_of(diff_command, {binary}).code, 2);
    EXPECT_EQ(result_of(diff_command, {binary, lines, calm}).code, 2);
    EXPECT_EQ(result_of(diff_command, {binary, "/nonexistent"}).code, 2);
    EXPECT_EQ(result_of(diff_command, {"/nonexistent", binary}).code, 2);
}

}  // namespace
}  // namespace whitewater::tools::diff_test
