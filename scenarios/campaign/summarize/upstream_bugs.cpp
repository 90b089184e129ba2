// Reads the scenarios in @upstream as known bugs, and names those that a search has met.
#include "scenarios/campaign/summarize/upstream_bugs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "scenarios/campaign/summarize/causes.hpp"
#include "scenarios/host/library.hpp"
#include "scenarios/rafts/build/builder.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::campaign {

namespace {

// Returns false for a failure that is new against a base, or that the user has kept.
// A change may bring a second bug with the symptoms of an old one. The old one's name would then
// tell the author that the change is innocent.
bool may_be_upstream_bug(const ListedFailure& failure) {
    using enum ListedFailure::Status;
    if (failure.folder.empty()) return false;
    if (failure.status != found) return failure.status == unattributed || failure.status == old;
    return !scenarios::FailureFolder(failure.folder).has(scenarios::failure_files::difference);
}

// Returns the bugs that @upstream lists for a Raft; none if it has no folder for it. A search asks
// for each failure whenever it rewrites its page, so each list is read only once.
const std::vector<scenarios::KnownBug>& upstream_bugs_of(const std::string& raft) {
    static std::map<std::string, std::vector<scenarios::KnownBug>> lists;
    const auto [list, is_new] = lists.try_emplace(raft);
    if (!is_new) return list->second;
    host::SilentNotifier silent;  // the user hasn't named this folder
    if (const auto bugs = known_bugs_in(upstream_of(raft), silent)) list->second = bugs.value();
    return list->second;
}

}  // namespace

Result<std::vector<scenarios::KnownBug>> known_bugs_in(const std::string& scenarios,
                                                       host::Notifier& notifier) {
    const Result<std::vector<host::ScenarioFile>> files =
        host::find_scenarios({scenarios}, notifier);
    if (!files) return files.errors();
    std::vector<scenarios::KnownBug> bugs;
    for (const host::ScenarioFile& file : *files) {
        const Result<std::string> text = host::read_scenario_text(file);
        if (!text) return text.errors();
        using enum scenarios::BugText;
        const auto bug = parse_known_bug(
            *text, file.name, file.path.ends_with(".txt") ? own_file : comment_of_scenario);
        if (!bug) return bug.errors();
        bugs.push_back(*bug);
    }
    return bugs;
}

// Going by the declared name also works for a fork, whose copy of the adapter declares the same
// one.
std::string upstream_of(const std::string& raft) {
    const std::map<std::string, std::string> others{
        {"etcd", "etcd-server"}, {"etcd raft", "etcd"}, {"hashicorp/raft", "hashicorp"}};
    return fmt::format("@{}/{}", host::upstream_folder,
                       others.contains(raft) ? others.at(raft) : raft);
}

scenarios::BugList bugs_of_unchanged_release(const Plan& plan) {
    if (!plan.raft_source.starts_with("--raft @")) return scenarios::BugList();
    const std::string adapter =
        "@" + std::filesystem::path(upstream_of(plan.raft_name)).filename().string();
    const Result<rafts::LibraryManifest> manifest = rafts::manifest_of(adapter);
    // A kit's builder takes the release from a registry. An adapter's own builder links whatever
    // is installed, and that may be a changed copy with the same version.
    if (!manifest || manifest->builder.parent_path() == manifest->folder)
        return scenarios::BugList();
    const scenarios::RaftSource release{
        .file = adapter, .version = std::string(rafts::without_v(manifest->version))};
    if (plan.raft_source != raft_words(release)) return scenarios::BugList();
    return scenarios::BugList(upstream_bugs_of(plan.raft_name));
}

bool agrees_with_needs(const scenarios::Ingredients& run, const scenarios::FailureCause& cause) {
    // A shrunk run names no default.
    const scenarios::Ingredients needs =
        without_kind(cause.needs, scenarios::IngredientKind::default_option);
    if (!scenarios::lacking({.ingredients = run}, {.needs = needs}).empty()) return false;
    scenarios::Ingredients named;
    for (const std::string& need : needs) named.merge(scenarios::alternatives_in(need));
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
    if (raft.empty() || !may_be_upstream_bug(failure)) return {};
    const std::vector<scenarios::KnownBug>& known = upstream_bugs_of(raft);
    if (known.empty()) return {};
    // The original run has most ingredients by chance, so only a shrunk one counts.
    const auto ingredients = shrunk_ingredients(FailureFolder(failure.folder), std::nullopt)
                                 .value_or(scenarios::Ingredients());
    std::map<std::string, std::string> closest;  // links by title: a bug may have two scenarios
    std::ptrdiff_t most_in_common = 0;
    for (const scenarios::KnownBug& bug : known) {
        const auto is_listed = [&bug](const std::string& id) { return lists_id(bug.cause, id); };
        if (!is_listed(failure.finding.id) || !agrees_with_needs(ingredients, bug.cause)) continue;
        const auto in_common = std::ranges::count_if(failure.other_ids, is_listed);
        if (in_common < most_in_common) continue;
        if (in_common > most_in_common) closest.clear();
        most_in_common = in_common;
        closest.try_emplace(bug.title, bug.link);
    }
    if (closest.size() > most_similar_bugs) return {};
    std::vector<SimilarBug> bugs;
    for (const auto& [title, link] : closest) bugs.push_back({title, link});
    return bugs;
}

// Puts the sightings of a list of known bugs into words.

namespace {

// REQUIRES: the sighting has an example.
const scenarios::FailedRun& worst_example_of(const scenarios::BugSighting& sighting) {
    const auto urgency = [](const auto& entry) { return urgency_of(entry.second.finding); };
    return std::ranges::min_element(sighting.examples, {}, urgency)->second;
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
                            .is_of_bug_list = true,
                            .may_have_earlier_run = sighting.runs > 1};
        add_other_ids(sighting.ids, entry);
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
    scenarios::BugList list(upstream_bugs_of(raft));
    for (const scenarios::FailedRun* failed : failures) list.note(*failed);
    std::vector<std::string> notes;
    for (const auto& [title, sighting] : list.sightings())
        if (sighting.bugs.size() == 1)
            notes.push_back(
                fmt::format("{} may have a known bug: {}", counted(sighting.runs, "run"), title));
    return notes;
}

}  // namespace whitewater::campaign
