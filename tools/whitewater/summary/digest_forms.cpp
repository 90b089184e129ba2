// Words the parts of a summary that its text, its Markdown, and its JUnit share.
#include "tools/whitewater/summary/digest_forms.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include "sim/base/text.hpp"

namespace whitewater::tools {

std::string id_or_files_of(const campaign::ListedFailure& failure) {
    if (failure.scenario_files.empty()) return failure.finding.id;
    return fmt::to_string(fmt::join(failure.scenario_files, ", "));
}

// Returns one line for all failures with a status that needs no attention. A single one gets its ID
// and its runs. Several get only their common names, or the files of failed steps.
std::string line_of_all(campaign::ListedFailure::Status status,
                        const std::vector<campaign::ListedFailure>& failures) {
    constexpr std::size_t room_for_files = 60;
    std::vector<campaign::ListedFailure> named = campaign::worst_first(failures);
    std::erase_if(named, [status](const auto& entry) { return entry.status != status; });
    if (named.size() == 1)
        return fmt::format("{}: {}   in {}", title_of(named[0]), id_or_files_of(named[0]),
                           counted(named[0].runs, "run"));
    std::vector<std::string> names;
    std::set<std::string> files;
    for (const campaign::ListedFailure& failure : named) {
        const std::string title = title_of(failure);
        files.insert_range(failure.scenario_files);
        if (failure.scenario_files.empty() && !std::ranges::contains(names, title))
            names.push_back(title);
    }
    if (!files.empty())
        names.push_back(campaign::abbreviated_list({files.begin(), files.end()}, room_for_files));
    return fmt::to_string(fmt::join(names, ", "));
}

std::string verdict_line(const campaign::Digest& digest) {
    const scenarios::Verdict worst = digest.verdict;
    const bool has_failed =
        worst != scenarios::Verdict::passed && worst != scenarios::Verdict::interrupted;
    return fmt::format("{}{}: {}", has_failed ? "FAILED  " : "", name_of(worst), digest.totals);
}

// Returns a line for each feature that no run has tried. The brief form has at most three lines,
// and its last one only names the features that don't fit.
std::vector<std::string> untried_lines(const campaign::Digest& digest, campaign::Length length) {
    constexpr std::size_t most_lines = 3;
    const bool all_fit =
        length == campaign::Length::complete || digest.untried.size() <= most_lines;
    std::vector<std::string> lines;
    std::vector<std::string> rest;
    for (const campaign::UntriedFeature& feature : digest.untried) {
        if (all_fit || lines.size() + 1 < most_lines)
            lines.push_back(feature.sentence);
        else
            rest.push_back(feature.name);
    }
    if (!rest.empty())
        lines.push_back(
            fmt::format("also never tried: {}; --verbose says what to do", fmt::join(rest, ", ")));
    return lines;
}

}  // namespace whitewater::tools
