// Wraps the comment, and prints the scenario in canonical form.
#include "scenarios/shrink/shrunk_text.hpp"

#include <fmt/format.h>

#include <string_view>

#include "scenarios/shrink/draft.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t width = 100;

// Returns the text as lines that start with "# ". Words are separated by single spaces.
std::string comment(std::string_view text) {
    std::string lines;
    std::size_t length = width;  // of the current line
    for (const std::string_view word : parts_between(text, " \n")) {
        const bool fits = length + 1 + word.size() <= width;
        if (!fits && !lines.empty()) lines += '\n';
        lines += fits ? " " : "# ";
        lines += word;
        length = word.size() + (fits ? length + 1 : 2);
    }
    return lines + '\n';
}

}  // namespace

std::string to_text(const Shrunk& shrunk) {
    const Finding& finding = shrunk.finding;
    return comment(fmt::format(
               "{}: {}: {}", name_of(finding.verdict), finding.name(),
               printable(finding.summary.empty() ? finding.sentence : finding.summary))) +
           "\n" +
           print(shrunk.is_verbatim ? shrunk.scenario : scenario_of(draft_of(shrunk.scenario)));
}

std::string cutoff_note(const Shrunk& shrunk) {
    if (shrunk.cutoff == Cutoff::none) return {};
    const char* reason = shrunk.cutoff == Cutoff::time
                             ? "its time limit, so another machine may get another scenario"
                             : "its limit of runs and events";
    return fmt::format("Shrinking stopped after {} runs at {}. `whitewater shrink` has no limit.",
                       shrunk.runs, reason);
}

}  // namespace whitewater::scenarios
