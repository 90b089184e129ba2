// Puts the sightings of a list of known bugs into words.
#include "tools/whitewater/campaign/summarize/bug_sightings.hpp"

#include <algorithm>

#include "tools/whitewater/campaign/summarize/causes.hpp"
#include "tools/whitewater/campaign/summarize/upstream_bugs.hpp"
#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

namespace {

const scenarios::FailedRun& worst_example_of(const scenarios::BugSighting& sighting) {
    const auto is_worse = [](const auto& first, const auto& second) {
        return urgency_of(first.second.finding) < urgency_of(second.second.finding);
    };
    return std::min_element(sighting.examples.begin(), sighting.examples.end(), is_worse)->second;
}

}  // namespace

std::vector<ListedFailure> listed_sightings(const scenarios::BugList& list,
                                            const Summary& summary) {
    std::vector<ListedFailure> entries;
    for (const auto& [key, sighting] : list.sightings()) {
        const scenarios::FailedRun& example = worst_example_of(sighting);
        ListedFailure entry{.status = ListedFailure::Status::known,
                            .finding = example.finding,
                            .runs = sighting.runs,
                            .first_run = summary.run_name(example.run),
                            .command = example.command,
                            .is_of_bug_list = true};
        add_other_ids_and_scenarios(sighting.ids, {}, summary.plan(), entry);
        if (sighting.bugs.size() == 1) {
            entry.reason = sighting.bugs.begin()->second->title;
            entry.link = sighting.bugs.begin()->second->link;
        } else {
            entry.reason = fmt::format("one of {} known bugs", sighting.bugs.size());
            for (const auto& [title, bug] : sighting.bugs)
                entry.resembles.push_back({title, bug->link});
        }
        entries.push_back(std::move(entry));
    }
    return entries;
}

std::string rate_lines(const scenarios::BugList& list) {
    std::string lines;
    for (const auto& [name, rate] : list.rates())
        if (rate.total > 0)
            lines += fmt::format("rate of {}: {} of {}\n", name, rate.runs, rate.total);
    return lines;
}

std::vector<std::string> notes_on_upstream_bugs(const std::string& raft,
                                                const scenarios::RunList& failures) {
    if (raft.empty() || failures.empty()) return {};
    const auto bugs = known_bugs_in(upstream_of(raft));
    if (!bugs) return {};  // @upstream has no folder for this library
    scenarios::BugList list(bugs.value());
    for (const scenarios::FailedRun* failed : failures) list.note(*failed);
    std::vector<std::string> notes;
    for (const auto& [title, sighting] : list.sightings())
        if (sighting.bugs.size() == 1)
            notes.push_back(
                fmt::format("{} may have a known bug: {}", counted(sighting.runs, "run"), title));
    return notes;
}

}  // namespace whitewater::tools
