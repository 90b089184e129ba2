// Tests the page's sentences for events, where they need to know about earlier events.
#include "scenarios/explain/events/event_formatter.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/parts.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::event_sentences_test {
namespace {

constexpr auto wording = explain::EventFormatter::Wording::sentences;

// n1 leads term 1, and its entry 3 never leaves it.
constexpr const char* lost_entry = R"(nodes 3
elect n1
c1 put x 1 -> ok
await converged within 5s
isolate n1
c1 put x 2
wait 20ms
elect n2
heal
await converged within 5s
)";

std::string sentences_of(const explain::EventFormatter& formatter, const sim::Trace& trace) {
    std::string lines;
    for (const sim::Record& event : trace.records) lines += formatter.describe(event) + "\n";
    return lines;
}

TEST(EventSentences, SayWhatAnEntryOrAWriteHolds) {
    const TracedRun run(lost_entry);
    const std::string lines = sentences_of(explain::EventFormatter(run.trace, wording), run.trace);
    for (const char* sentence :
         {"n1, as leader, appends put x 2 to its log as entry 3\n",
          "n1 has persisted term 1, vote for n1, log up to 3\n",
          "n1 removes entry 3 (term 1) with put x 2 and any later entries\n",
          "n3 applies entry 3 (term 2)\n", "n3 applies entry 4 (term 2) with put x 2\n",
          "c1's put x 2 ends with: ok, from n2\n"})
        EXPECT_TRUE(lines.contains(sentence)) << sentence;
}

TEST(EventSentences, AreTheSameIfTheTraceIsReadInParts) {
    const TracedRun run(lost_entry);
    const Bytes bytes = sim::to_binary(run.trace, 7);
    const auto parts = sim::parts_of_binary(bytes, "x.trace");
    ASSERT_TRUE(parts->read_next());
    explain::EventFormatter in_parts(parts->so_far().trace, wording);
    while (!parts->is_done()) {
        ASSERT_TRUE(parts->read_next());
        in_parts.follow_next_part();
    }
    EXPECT_EQ(sentences_of(in_parts, run.trace),
              sentences_of(explain::EventFormatter(run.trace, wording), run.trace));
}

}  // namespace
}  // namespace whitewater::scenarios::event_sentences_test
