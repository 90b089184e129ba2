// Reads the fields "Bug", "IDs", "Needs", and "Issue" of the scenarios in @upstream.
#include "tools/whitewater/campaign/summarize/upstream_bugs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <utility>

#include "scenarios/failure/files.hpp"
#include "scenarios/runner/findings.hpp"
#include "tools/whitewater/support/library.hpp"
#include "tools/whitewater/support/load.hpp"

namespace whitewater::tools {

namespace {

// Returns the folder in @upstream for the name that an adapter declares. Going by that name also
// works for a fork, whose copy of the adapter declares the same one.
std::string adapter_named(const std::string& raft) {
    const std::map<std::string, std::string> others{
        {"etcd", "etcd-server"}, {"etcd raft", "etcd"}, {"hashicorp/raft", "hashicorp"}};
    return others.contains(raft) ? others.at(raft) : raft;
}

bool matches_id_patterns(const std::string& id, const std::string& patterns) {
    std::istringstream words(patterns);
    for (std::string word; words >> word;)
        if (word.ends_with('*') ? id.starts_with(word.substr(0, word.size() - 1)) : id == word)
            return true;
    return false;
}

std::vector<std::string> parts_of_field(std::string_view field, std::string_view separator) {
    std::vector<std::string> parts;
    for (std::size_t start = 0; start < field.size();) {
        const std::size_t end = std::min(field.find(separator, start), field.size());
        parts.emplace_back(field.substr(start, end - start));
        start = end + separator.size();
    }
    return parts;
}

// Returns false for a failure that is new against a base, or that the user has kept.
// A change may bring a second bug with the symptoms of an old one. The old one's name would then
// tell the author that the change is innocent.
bool may_be_upstream_bug(const ListedFailure& failure) {
    using enum ListedFailure::Status;
    if (failure.folder.empty()) return false;
    if (failure.status != found) return failure.status == unattributed || failure.status == old;
    return !scenarios::FailureFolder(failure.folder).has(scenarios::failure_files::difference);
}

// Returns an empty set if there is no shrunk run. The original has most ingredients by chance.
scenarios::Ingredients ingredients_of_shrunk_run(const scenarios::FailureFolder& folder) {
    if (!folder.has(scenarios::failure_files::shrunk)) return {};
    const Result<sim::Trace> trace =
        load_trace(folder.file(scenarios::failure_files::shrunk_trace));
    if (!trace) return {};
    const Result<scenarios::Scenario> scenario = scenarios::parse(trace.value().scenario, "");
    const std::vector<scenarios::Finding> findings = scenarios::findings_of(trace.value());
    if (!scenario || findings.empty()) return {};
    scenarios::Ingredients ingredients = ingredients_of(trace.value(), findings.front());
    ingredients.merge(ingredients_of(scenario.value().setup, nullptr));
    return ingredients;
}

}  // namespace

// Returns true if the shrunk run has all that a known bug needs, and no major feature beyond that.
// `needs` lists ingredients with ", " between them, and each may have alternatives with " or ".
bool agrees_with_needs(const scenarios::Ingredients& run, const std::string& needs) {
    const auto is_in_run = [&run](const std::string& name) { return run.contains(name); };
    scenarios::Ingredients named;
    for (const std::string& need : parts_of_field(needs, ", ")) {
        const std::vector<std::string> alternatives = parts_of_field(need, " or ");
        if (std::none_of(alternatives.begin(), alternatives.end(), is_in_run)) return false;
        named.insert(alternatives.begin(), alternatives.end());
    }
    // A run may reach each of these by a change of members, and a snapshot may be sent once it
    // exists.
    for (const char* configuration : {"joint", "learner", "one_voter"})
        if (named.contains(configuration)) named.insert("members");
    if (named.contains("snapshot")) named.insert("sent_snapshot");
    // Say the known bug loses a write after a restart. A run that also needs a snapshot to lose one
    // has another bug. Other features prove less: a transfer is often just a short way to a new
    // leader.
    for (const char* feature : {"members", "sent_snapshot"})
        if (run.contains(feature) && !named.contains(feature)) return false;
    return !named.empty();  // a bug that names no needs agrees with no run
}

// Returns the known bugs of this library that the failure resembles, so that the user needn't
// report them again. A bug must list the failure's ID, and agree with the needs of its shrunk run.
// Among those, the ones that list most of the failure's other IDs win.
std::vector<SimilarBug> similar_upstream_bugs(const std::string& raft,
                                              const ListedFailure& failure) {
    constexpr std::size_t most_bugs = 2;
    if (raft.empty() || !may_be_upstream_bug(failure)) return {};
    const auto files =
        find_scenarios({fmt::format("@{}/{}", upstream_folder, adapter_named(raft))});
    if (!files) return {};  // @upstream has no folder for this library
    const auto ingredients = ingredients_of_shrunk_run(scenarios::FailureFolder(failure.folder));
    std::map<std::string, std::string> closest;  // links by title: a bug may have two scenarios
    std::ptrdiff_t most_in_common = 0;
    for (const ScenarioFile& file : files.value()) {
        const Result<std::string> text = read_scenario_text(file);
        if (!text) continue;
        const std::string ids = field_of_comment(text.value(), "IDs");
        if (!matches_id_patterns(failure.finding.id, ids)) continue;
        if (!agrees_with_needs(ingredients, field_of_comment(text.value(), "Needs"))) continue;
        const auto in_common =
            std::count_if(failure.other_ids.begin(), failure.other_ids.end(),
                          [&ids](const auto& id) { return matches_id_patterns(id, ids); });
        if (in_common < most_in_common) continue;
        if (in_common > most_in_common) closest.clear();
        most_in_common = in_common;
        const std::string title = field_of_comment(text.value(), "Bug");
        const std::string issue = field_of_comment(text.value(), "Issue");
        // Without a link to an issue, point to the scenario that shows the bug.
        closest.try_emplace(title, issue.starts_with("https://") ? issue : file.name);
    }
    // If many known bugs match, as for a stalled cluster, the match says too little, so name none.
    if (closest.size() > most_bugs) return {};
    std::vector<SimilarBug> bugs;
    bugs.reserve(closest.size());
    for (const auto& [title, link] : closest) bugs.push_back({title, link});
    return bugs;
}

}  // namespace whitewater::tools
