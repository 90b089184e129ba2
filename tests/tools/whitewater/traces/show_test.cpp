// Runs as text: the levels of detail, the filter, and the layout.
#include "tools/whitewater/traces/show.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/host/text_lines.hpp"
#include "sim/trace/fault_events.hpp"
#include "tests/support/transcript.hpp"
#include "tests/tools/whitewater/traces/trace_builder.hpp"

namespace whitewater::tools::show_test {
namespace {

using Detail = ShowOptions::Detail;

std::string show(const sim::Trace& trace, const ShowOptions& options) {
    std::string text;
    write_events(trace, options, [&](std::string_view piece) { text += piece; });
    return text;
}

// Three nodes. n1 is elected, replicates one put, sends a heartbeat, loses messages, and crashes.
Trace short_run() {
    TraceBuilder run;
    for (std::uint32_t i = 1; i <= 3; ++i) {
        run.event(Kind::boot, node(i)).a = 1;
        run.fact(node(i), Field::up, 0, 1);
    }
    run.event(Kind::timer_fired, node(1)).cause = 1;
    run.event(TraceKind::term_changed, node(1)).term = 1;
    run.trace().records.back().cause = 4;
    run.fact(node(1), Field::term, 0, 1);
    run.event(TraceKind::role_changed, node(1)).term = 1;
    run.trace().records.back().label = 2;
    run.trace().records.back().cause = 4;
    run.fact(node(1), Field::role, 0, 2);
    const Seq asked = run.send(node(1), node(2), MessageKind::request_vote, 0);
    run.trace().records.back().cause = 4;
    run.arrive(Kind::deliver, asked);
    run.event(TraceKind::voted, node(2), node(1)).term = 1;
    run.trace().records.back().cause = 8;
    run.fact(node(2), Field::term, 0, 1);
    run.fact(node(2), Field::vote, 0, 1);
    const Seq answered = run.send(node(2), node(1), MessageKind::request_vote_reply, 0);
    run.trace().records.back().cause = 8;
    run.arrive(Kind::deliver, answered);
    run.event(TraceKind::role_changed, node(1), node(1)).term = 1;
    run.trace().records.back().label = 3;
    run.trace().records.back().cause = 11;
    run.fact(node(1), Field::role, 2, 3);
    run.fact(node(1), Field::leader, 0, 1);
    run.event(TraceKind::invoke, client(1)).op = OperationId{0x2A};
    run.text("put x 1");
    Record& appended = run.event(TraceKind::appended, node(1));
    appended.a = 1;
    appended.term = 1;
    run.send(node(1), node(2), MessageKind::append_entries, 1);
    run.send(node(1), node(2), MessageKind::append_entries, 1);  // a heartbeat
    run.arrive(Kind::drop, 16);
    run.arrive(Kind::drop, 15);
    run.event(Kind::crash, node(1));
    run.fact(node(1), Field::up, 1, 0);
    return run.trace();
}

// Returns a trace with one event of each kind and a value in every field.
Trace one_of_each_kind() {
    TraceBuilder run;
    const sim::Schema schema = kv::trace_schema();
    for (const sim::Schema::KindRow& row : schema.kinds) {
        Record& record = run.event(row.kind, node(2), node(3));
        record.label = 1;
        record.term = 4;
        record.a = 0 - std::uint64_t{5};
        record.b = row.b == "drop" ? 3 : 6;
        if (row.name == "invoke" || row.name == "result" || row.name == "read_served")
            record.op = OperationId{0x2A};
        if (row.a != "offset_us" && row.a != "offset us") record.a = 5;
        if (row.name != "result") run.text("put x 1");
    }
    return run.trace();
}

std::string shown(const Trace& trace, Detail detail) {
    ShowOptions options;
    options.detail = detail;
    return show(trace, options);
}

// Compares the text with the file `name` in testdata.
void expect_shown(const std::string& name, const std::string& text) {
    whitewater::testing::expect_transcript("tests/tools/whitewater/testdata/" + name, text);
}

std::size_t lines_of(const std::string& text) {
    return static_cast<std::size_t>(std::ranges::count(text, '\n'));
}

TEST(Show, LeavesOutTimersDeliveriesAndRepeatedMessages) {
    expect_shown("standard.txt", shown(short_run(), Detail::standard));
}

TEST(Show, ShowsEveryEventIfAsked) {
    expect_shown("everything.txt", shown(short_run(), Detail::everything));
}

TEST(Show, ShowsOnlyMilestonesInASummary) {
    expect_shown("summary.txt", shown(short_run(), Detail::summary));
}

TEST(Show, ShowsTheCausesOfAnEventWithStateChanges) {
    ShowOptions options;
    options.why = 12;
    expect_shown("why.txt", show(short_run(), options));
}

TEST(Show, DescribesEveryKindOfEvent) {
    expect_shown("kinds.txt", shown(one_of_each_kind(), Detail::everything));
}

TEST(Show, HasAPhraseForEveryKindOfTheSchema) {
    for (const sim::Schema::KindRow& row : kv::trace_schema().kinds) {
        std::string name = row.name;
        std::ranges::replace(name, ' ', '_');
        EXPECT_NE(explain::phrase_for(name), nullptr) << name;
    }
    EXPECT_EQ(explain::phrase_for("lease granted"), nullptr);
}

TEST(Show, DescribesUnknownKindsWithTheNamesOfTheSchema) {
    TraceBuilder run;
    run.trace().schema.kinds.push_back({Kind{200}, "lease granted", "role", "until", ""});
    run.trace().schema.kinds.push_back({Kind{201}, "nothing", "", "", ""});
    Record& record = run.event(Kind{200}, node(1), node(2));
    record.label = 3;
    record.a = 77;
    record.b = 5;
    record.term = 2;
    run.text("because");
    run.event(Kind{201}, nobody);
    run.event(Kind{202}, nobody);
    const std::string text = shown(run.trace(), Detail::standard);
    EXPECT_TRUE(
        text.contains("n1 lease granted peer n2 role leader term 2 until 77 b 5: because\n"))
        << text;
    EXPECT_TRUE(text.contains(" nothing\n")) << text;
    EXPECT_TRUE(text.contains(" 202\n")) << text;
}

TEST(Show, ShowsOnlySelectedNodesAndMessagesToThem) {
    ShowOptions options;
    options.detail = Detail::everything;
    options.nodes = NodeSet::of(node(3));
    const std::string third = show(short_run(), options);
    EXPECT_TRUE(third.contains("\n1 of 19 events\n")) << third;
    EXPECT_FALSE(third.contains(" n1 ")) << third;
    options.nodes = NodeSet::of(node(2));
    const std::string second = show(short_run(), options);
    EXPECT_TRUE(second.contains("n1 -> n2 request_vote")) << second;
}

TEST(Show, ShowsOnlyTheSelectedTime) {
    ShowOptions options;
    options.detail = Detail::everything;
    options.from = Time{0} + milliseconds(5);
    options.to = Time{0} + milliseconds(7);
    const std::string text = show(short_run(), options);
    EXPECT_TRUE(text.contains("\n3 of 19 events\n")) << text;
    EXPECT_TRUE(text.contains("[c1]")) << "the state before --from counts: " << text;
}

TEST(Show, TruncatesLinesBetweenCharacters) {
    TraceBuilder run;
    run.event(TraceKind::step, nobody);
    run.text("\xE2\x98\x85\xE2\x98\x85\xE2\x98\x85\xE2\x98\x85\xE2\x98\x85\xE2\x98\x85");
    ShowOptions options;
    const std::string uncut = show(run.trace(), options);
    const std::string line = uncut.substr(0, uncut.rfind("\n\n"));
    const std::string last = line.substr(line.rfind('\n') + 1);
    options.width = last.size() - 6 * 3 + 4;  // four of six stars
    const std::string text = show(run.trace(), options);
    EXPECT_TRUE(text.contains("step: \xE2\x98\x85\xE2\x98\x85\xE2\x98\x85\xE2\x98\x85\n")) << text;
}

TEST(Show, ShowsSelectedKindsEvenIfTheyAreMinor) {
    ShowOptions options;
    options.kinds = {"timer_fired", "role"};
    const std::string text = show(short_run(), options);
    EXPECT_TRUE(text.contains("n1 timer fires")) << text;
    EXPECT_TRUE(text.contains("\n3 of 19 events\n")) << text;
}

TEST(Show, ShowsOnlyTheLatestCausesIfATimeIsSelected) {
    ShowOptions options;
    options.why = 12;
    options.from = Time{0} + milliseconds(10);
    const std::string text = show(short_run(), options);
    EXPECT_TRUE(text.contains("\n3 of 19 events\n")) << text;
}

TEST(Show, ShowsWhyAMessageWasLost) {
    TraceBuilder run;
    const auto add = [&run](Kind kind, std::uint64_t ordinal, const sim::Fault& fault) {
        Record& event = run.event(kind, nobody);
        event.a = ordinal;
        event.label = static_cast<std::uint8_t>(&sim::row_of(fault) - fault_rows.data());
        run.text(sim::to_text(fault, {}));
    };
    const sim::OnLinks link{NodeSet::of(node(2)), NodeSet::of(node(3)), Cut{}};
    add(Kind::fault_on, 1, sim::Heal{});
    add(Kind::fault_on, 2, sim::Partition{{NodeSet::of(node(1)), link.from | link.to}});
    add(Kind::fault_on, 3, link);
    add(Kind::fault_on, 4, sim::OnMachines{link.to, Crash{}});
    add(Kind::fault_off, 3, link);
    run.arrive(Kind::drop, run.send(node(1), node(2), MessageKind::append_entries, 1));
    run.trace().records.back().b = static_cast<std::uint64_t>(sim::DropCause::cut);
    run.event(Kind::crash, node(3));
    run.arrive(Kind::drop, run.send(node(1), node(3), MessageKind::append_entries, 1));
    run.trace().records.back().b = static_cast<std::uint64_t>(sim::DropCause::down);
    ShowOptions options;
    options.why = 7;
    const std::string cut = show(run.trace(), options);
    EXPECT_TRUE(cut.contains(" active fault: partition n1 | n2 n3 (event 2)\n")) << cut;
    EXPECT_FALSE(cut.contains("active fault: cut")) << cut;
    EXPECT_FALSE(cut.contains("active fault: crash")) << cut;
    EXPECT_FALSE(cut.contains("active fault: heal")) << cut;
    options.why = 10;
    const std::string down = show(run.trace(), options);
    EXPECT_TRUE(down.contains(" n3 is down (event 8)\n")) << down;
}

TEST(Show, SaysWhyAnEntryWasSkipped) {
    TraceBuilder run;
    for (const kv::Effect effect : {kv::Effect::executed, kv::Effect::expired}) {
        Record& applied = run.event(TraceKind::applied, node(1));
        applied.label = static_cast<std::uint8_t>(effect);
        applied.a = 7;
        applied.term = 2;
    }
    const std::string text = show(run.trace(), ShowOptions{});
    EXPECT_TRUE(text.contains("n1 skips entry 7 (term 2): its session has expired")) << text;
    EXPECT_FALSE(text.contains("applies")) << text;
}

TEST(Show, SaysThatALeaseHasNoEnd) {
    TraceBuilder run;
    run.event(TraceKind::leased, node(1)).b = static_cast<std::uint64_t>(Time::never().us);
    const std::string text = show(run.trace(), ShowOptions{});
    EXPECT_TRUE(text.contains("n1 has a lease without an end\n")) << text;
}

TEST(Show, WrapsLongLinesBelowTheDescription) {
    ShowOptions options;
    options.wrap = 60;
    const std::string text = show(short_run(), options);
    const std::string words = "   0.007000s     7  [c1] .0  .0  n1 -> n2 request_vote\n";
    const std::string rest = "                                 term 1\n";
    options.wrap = 54;
    EXPECT_FALSE(text.contains(words)) << "it fits into 60: " << text;
    EXPECT_TRUE(show(short_run(), options).contains(words + rest)) << show(short_run(), options);
}

TEST(Show, EscapesControlCharacters) {
    TraceBuilder run;
    run.trace().verdict = "\x1B]0;gotcha\x07";
    run.trace().scenario_file = "a\nb";
    run.event(TraceKind::invoke, client(1)).op = OperationId{1};
    run.text("put \x1B[31m \xFF");
    const std::string text = shown(run.trace(), Detail::everything);
    EXPECT_FALSE(text.contains('\x1B'));
    EXPECT_EQ(lines_of(text), 10U) << text;
}

TEST(Show, AcceptsAnEmptyTrace) {
    EXPECT_TRUE(shown(Trace{}, Detail::standard).contains("0 of 0 events"));
}

TEST(Show, HasALetterForEveryRole) {
    EXPECT_EQ(glyph_of("leader"), 'L');
    EXPECT_EQ(glyph_of("learner"), 'o');
    EXPECT_EQ(glyph_of("candidate"), 'c');
    EXPECT_EQ(glyph_of("pre_candidate"), 'p');
    EXPECT_EQ(glyph_of("follower"), '.');
    EXPECT_EQ(glyph_of("witness"), 'w');
}

// So the text of a long run isn't in memory at once.
TEST(Show, WritesALongRunInPieces) {
    TraceBuilder run;
    for (int i = 0; i < 3'000; ++i) run.event(Kind::crash, node(1));
    std::size_t pieces = 0;
    std::string text;
    write_events(run.trace(), {}, [&](std::string_view piece) {
        ++pieces;
        EXPECT_LE(piece.size(), std::size_t{80} * 1024);
        text += piece;
    });
    EXPECT_GT(pieces, 1U);
    EXPECT_EQ(text, show(run.trace(), {}));
}

}  // namespace
}  // namespace whitewater::tools::show_test
