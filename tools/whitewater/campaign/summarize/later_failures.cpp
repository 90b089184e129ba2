// Finds the IDs and the worst harm that came after each entry's failures.
#include "tools/whitewater/campaign/summarize/later_failures.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "scenarios/triage/causes/grouping.hpp"
#include "scenarios/verdict/findings.hpp"

namespace whitewater::tools {

using scenarios::FailedRun;
using scenarios::RunList;

namespace {

// Returns the most urgent of the later failures if it is a harm, and worse than `own`; else null.
const FailedRun* worse_harm_in(const RunList& later, const scenarios::Finding& own) {
    const FailedRun* worst = nullptr;
    for (const FailedRun* failed : later)
        if (gravity_of(failed->finding) == "harm" &&
            urgency_of(failed->finding) < urgency_of(worst == nullptr ? own : worst->finding))
            worst = failed;
    return worst;
}

}  // namespace

void add_later_failures(const std::vector<RunList>& groups, std::vector<ListedFailure>& entries) {
    std::map<const FailedRun*, std::string> folders;  // of each later failure's entry
    for (std::size_t i = 0; i < groups.size(); ++i)
        for (const FailedRun* failed : groups[i]) {
            if (!failed->is_later()) continue;
            entries[i].later_runs += failed->count;
            folders[failed] = entries[i].folder;
        }
    const std::vector<RunList> lists = later_failures_of(groups);
    for (std::size_t i = 0; i < lists.size(); ++i) {
        ListedFailure& entry = entries[i];
        RunList later = lists[i];
        std::set<std::string> ids;
        for (const FailedRun* failed : later) ids.merge(ids_of(*failed));
        ids.erase(entry.finding.id);
        for (const std::string& listed : entry.other_ids) ids.erase(listed);
        entry.later_ids.assign(ids.begin(), ids.end());

        const FailedRun* worst = worse_harm_in(later, entry.finding);
        if (worst == nullptr) continue;
        std::erase_if(later,
                      [worst](auto* failed) { return failed->finding.id != worst->finding.id; });
        entry.later_harm = {worst->finding, count_of(later), folders.at(worst)};
    }
}

}  // namespace whitewater::tools
