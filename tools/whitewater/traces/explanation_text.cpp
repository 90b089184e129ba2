// Formats explanations for a terminal.
#include "tools/whitewater/traces/explanation_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "kv/cluster/observers/membership.hpp"
#include "scenarios/explain/builder/trace_index.hpp"
#include "scenarios/explain/gist.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/report/result/short_explanation.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

namespace {

// Returns a table of the servers' states right after the event.
std::string state_table(const sim::Trace& trace, sim::Seq event) {
    constexpr const char* row = "  {:<8}{:<15}{:>{}}{:>6}{:>12}{:>9}{:>9}{:>8}\n";
    const raft::Traits traits = kv::traits_in(trace);
    const int term_width = traits.has_paired_terms ? 9 : 4;  // "(12, n3)" and a space
    std::string table = fmt::format("the servers after event {}\n", event);
    table += fmt::format(row, "server", "role", "term", term_width, "vote", "last entry", "of term",
                         "durable", "commit");
    const raft::TermNotation notation(traits);
    explain::TraceIndex index(trace);
    for (const NodeId server : index.servers()) {
        const kv::ServerView& view = index.server(server, event);
        if (!view.is_up) {
            table += fmt::format("  {:<8}down\n", name_of(server));
            continue;
        }
        const std::string vote = view.vote == nobody ? "-" : name_of(view.vote);
        table += fmt::format(row, name_of(server), name_of(view.role), view.term, term_width, vote,
                             view.last.value, view.term_at(view.last), view.durable.value,
                             view.committed.value);
    }
    return table;
}

}  // namespace

std::size_t explanation_width() {
    constexpr std::size_t fewest_columns = 40;
    const std::size_t terminal = terminal_width();
    if (terminal == 0) return scenarios::explanation_columns;
    return std::clamp(terminal, fewest_columns, scenarios::explanation_columns);
}

std::string cause_lines(const explain::Explanation& explanation, const sim::Trace& trace) {
    const auto opening = scenarios::short_explanation({}, trace, explanation);
    const std::string lines = to_text(opening, 2, explanation_width());
    return lines.empty() ? "" : opening.heading + "\n" + lines;
}

std::string_view title_of_explanation(bool failed) {
    return failed ? "how it happened" : "what happened to the unconfirmed writes";
}

std::string to_text(const explain::Explanation& explanation, const sim::Trace& trace,
                    std::string_view title) {
    if (explanation.sentences.empty()) return {};
    const std::size_t columns = explanation_width();
    std::string text = fmt::format("{}{}\n", cause_lines(explanation, trace), title);
    std::size_t number = 0;
    // In these cases, there is no cause to mark.
    bool has_marked = (trace.findings.empty() && !explanation.is_decision) ||
                      explain::has_stopped_unexplained(explanation, trace);
    for (const explain::Sentence& sentence : explanation.sentences) {
        const sim::Seq seq = sentence.events.front();
        const bool is_cause = !has_marked && seq == explanation.cause;
        has_marked = has_marked || is_cause;
        text += fmt::format("  {:2}  at {}, event {}{}\n", ++number,
                            to_text(trace.records[seq - 1].time), seq,
                            is_cause ? std::string("  <- ") + mark_of(explanation) : "");
        text += wrapped("      " + printable(sentence.text), columns, 6) + '\n';
        for (const std::string& line : sentence.log)
            text += wrapped("      log: " + printable(line), columns, 11) + '\n';
    }
    if (!trace.findings.empty() && !kv::traits_in(trace).hides_log)
        text += state_table(trace, explanation.cause);
    return text;
}

void report_refuted_steps(const explain::Explanation& explanation, std::string_view file) {
    for (const std::string& wrong : explanation.refuted)
        print_err(
            "{}: the trace contradicts itself, so it was edited or corrupted after it was "
            "recorded. (If it wasn't, please report this.) The explanation leaves out a step "
            "because {}\n",
            file, wrong);
}

}  // namespace whitewater::tools
