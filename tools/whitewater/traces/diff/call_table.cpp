// Formats what a server did in each run after the same input.
#include <fmt/format.h>

#include "sim/base/printable.hpp"
#include "tools/whitewater/traces/diff/diff.hpp"
#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

namespace {

// Describes the events that `input` caused at its own server in the same instant.
std::vector<std::string> actions_after(const ComparedRun& run, sim::Seq input) {
    std::vector<std::string> actions;
    const sim::Record& first = run.at(input);
    for (sim::Seq seq = input + 1; seq <= run.trace.records.size(); ++seq) {
        const sim::Record& event = run.at(seq);
        if (event.time != first.time) break;
        if (input_of(run.trace, seq) != input) continue;
        const std::vector<std::string> words = run.formatter.remarks(event);
        const bool has_words = event.kind == sim::Kind::send && !words.empty();
        actions.push_back(run.describe(seq) + (has_words ? ": " + printable(words.front()) : ""));
    }
    return actions;
}

// Describes the messages that arrived while the server was blocked in a sync, if `input` is the end
// of that sync. The server handles them only then.
std::vector<std::string> messages_that_waited(const ComparedRun& run, sim::Seq input) {
    std::vector<std::string> messages;
    const sim::Record& end = run.at(input);
    if (end.kind != sim::Kind::sync_done) return messages;
    for (sim::Seq seq = input - 1; seq > end.cause; --seq) {
        if (run.at(seq).node != end.node) continue;
        if (run.at(seq).kind != sim::Kind::deliver) break;
        messages.insert(messages.begin(), run.describe(seq));
    }
    return messages;
}

}  // namespace

// Follows the event's causes back for as long as they are at the same server and instant, but not
// beyond the end of a message. The result is what made the server act, such as a delivery or a
// timer.
sim::Seq input_of(const sim::Trace& trace, sim::Seq event) {
    while (true) {
        const sim::Record& effect = trace.records[event - 1];
        if (effect.cause == 0 || effect.cause >= event || scenarios::ends_message(effect)) break;
        const sim::Record& cause = trace.records[effect.cause - 1];
        if (cause.node != effect.node || cause.time != effect.time) break;
        event = effect.cause;
    }
    return event;
}

// Returns the lines with which `whitewater diff` shows how a server reacted to the same input in
// the runs A and B: what it did in both, and what it did in only one. Returns none if it did the
// same.
// REQUIRES: `input` is an event that both runs have.
std::vector<std::string> call_table(const ComparedRun& a, const ComparedRun& b,
                                    const Difference& input) {
    std::vector<std::string> rows;
    const auto add = [&rows](const char* label, const std::vector<std::string>& lines) {
        for (const std::string& line : lines) rows.push_back(fmt::format("{:<11}{}", label, line));
    };
    add("  waiting", messages_that_waited(a, input.a));
    add("  input", {a.describe(input.a)});
    const std::vector<std::string> actions_a = actions_after(a, input.a);
    const std::vector<std::string> actions_b = actions_after(b, input.b);
    const std::vector<std::string> only_a = without_lines(actions_a, actions_b);
    const std::vector<std::string> only_b = without_lines(actions_b, actions_a);
    if (only_a.empty() && only_b.empty()) return {};
    add("  both", without_lines(actions_a, only_a));
    add("* only A", only_a);
    add("* only B", only_b);
    return rows;
}

}  // namespace whitewater::tools
