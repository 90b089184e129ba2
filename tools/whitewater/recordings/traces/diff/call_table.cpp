// Formats what a server did in each run after the same input.
#include <fmt/format.h>

#include "sim/base/printable.hpp"
#include "tools/whitewater/recordings/traces/diff/diff.hpp"
#include "tools/whitewater/support/text_lines.hpp"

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

sim::Seq input_of(const sim::Trace& trace, sim::Seq event) {
    const auto at = [&trace](sim::Seq seq) -> const sim::Record& { return trace.records[seq - 1]; };
    while (at(event).cause != 0 && at(event).cause < event && !scenarios::ends_message(at(event)) &&
           at(at(event).cause).node == at(event).node && at(at(event).cause).time == at(event).time)
        event = at(event).cause;
    return event;
}

std::vector<std::string> call_table(const ComparedRun& a, const ComparedRun& b,
                                    const Difference& input) {
    std::vector<std::string> rows;
    const auto add = [&rows](const char* label, const std::vector<std::string>& lines) {
        for (const std::string& line : lines) rows.push_back(fmt::format("{:<11}{}", label, line));
    };
    add("  waiting", messages_that_waited(a, input.a));
    add("  input", {a.describe(input.a)});
    const Words of_a = actions_after(a, input.a);
    const Words of_b = actions_after(b, input.b);
    const Words only_a = without_lines(of_a, of_b);
    const Words only_b = without_lines(of_b, of_a);
    if (only_a.empty() && only_b.empty()) return {};
    add("  both", without_lines(of_a, only_a));
    add("* only A", only_a);
    add("* only B", only_b);
    return rows;
}

}  // namespace whitewater::tools
