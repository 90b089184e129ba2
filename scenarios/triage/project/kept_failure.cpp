// Reads the folders of kept failures.
#include "scenarios/triage/project/kept_failure.hpp"

#include <algorithm>
#include <filesystem>

#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/run/setup/overrides.hpp"
#include "scenarios/triage/project/known_bug.hpp"

namespace whitewater::scenarios {

namespace fs = std::filesystem;

namespace {

// Adds the IDs that a stall may have today to a cause from version 0.3, which used one ID for
// several kinds of stalls.
void add_variants_of_stalls(FailureCause& cause) {
    if (cause.symptoms.contains("recovery.no_leader"))
        cause.symptoms.insert("recovery.no_leader_in_change");
    if (!cause.symptoms.contains("recovery.no_service")) return;
    for (const char* variant : {"no_convergence", "no_reads", "cannot_serve", "cannot_lead",
                                "open_request", "uncommitted_write"})
        cause.symptoms.insert(std::string("recovery.") + variant);
}

// Reads the cause that a search has found, and then the description of the known bug, which wins.
std::vector<Diagnostic> read_cause(const FailureFolder& folder, KeptExample& example) {
    if (folder.has(cause_file)) {
        const Result<FailureCause> cause =
            parse_cause(folder.text_of(cause_file), folder.file(cause_file));
        if (!cause) return cause.errors();
        example.found_cause = without_circumstances(*cause);
        // A folder without a symptom may be from a version that had fewer IDs for stalls.
        if (example.symptom.empty()) add_variants_of_stalls(*example.found_cause);
        example.cause = example.found_cause;
    }
    if (!folder.has(known_bug_file)) return {};
    const std::string file = folder.file(known_bug_file);
    const Result<std::string> text = read_small_file(file);
    Result<KnownBug> bug = text ? parse_known_bug(*text, file, BugText::own_file) : text.errors();
    if (!bug) return bug.errors();
    FailureCause& described = bug->cause;
    if (!example.symptom.empty() && !has_id_like(described.symptoms, example.symptom))
        return {{{file},
                 fmt::format("'IDs:' lacks {}, with which this folder's run begins to fail",
                             example.symptom),
                 ""}};
    if (described.rate.total == 0 && example.cause) described.rate = example.cause->rate;
    example.cause = described;
    example.written_needs = bug->written_needs;
    return {};
}

// Returns the sorted folders in `parent`, without hidden ones.
std::set<std::string> folders_in(const std::string& parent) {
    std::set<std::string> folders;
    std::error_code ignored_error;
    for (const fs::directory_entry& entry : fs::directory_iterator(parent, ignored_error))
        if (entry.is_directory(ignored_error) && !entry.path().filename().string().starts_with('.'))
            folders.insert(entry.path());
    return folders;
}

// Returns the factor by which a known failure gets more seeds. If its retry doesn't reproduce it,
// it excuses nothing, and the search reports its runs as new. After an unrelated fix, a stall of
// hashicorp/raft returned with only one seed in 250. The factor falls as the known failures grow.
std::uint64_t seed_factor_for_known(const Project& project) {
    constexpr std::uint64_t sum_of_factors = 150;
    constexpr std::uint64_t highest_factor = 15;
    return std::clamp<std::uint64_t>(sum_of_factors / project.known.size(), 1, highest_factor);
}

// Reads the examples of a kept failure from its folder and its subfolders, and gives their
// scenarios the project's options. Returns the errors of the first example that can't be read.
std::vector<Diagnostic> read_examples(KeptFailure& kept, const Project& project) {
    std::set<std::string> folders = folders_in(kept.folder);
    folders.insert(kept.folder);
    for (const std::string& folder : folders) {
        if (folder != kept.folder && !FailureFolder(folder).has(failure_files::verdict)) continue;
        Result<KeptExample> example = read_example(folder);
        if (!example) return example.errors();
        for (Scenario& form : example->forms)
            for (const auto& [name, value] : project.options) form.setup.options[name] = value.text;
        if (kept.entry) example->patience = seed_factor_for_known(project);
        kept.examples.push_back(std::move(*example));
    }
    return {};
}

// Returns what is wrong with an option that the example's bug.txt needs, or an empty string. No run
// could meet such a need, so the failure would seem to be gone.
std::string mistake_in_needs(const KeptExample& example, const raft::guest::Adapter* adapter) {
    if (!example.written_needs) return {};
    for (const std::string& need : example.cause->needs)
        for (const std::string& ingredient : alternatives_in(need))
            if (auto mistake = mistake_in_option(ingredient, adapter); !mistake.empty())
                return mistake;
    return {};
}

std::vector<Diagnostic> mistakes_in_scenario(const Scenario& form, const RaftUnderTest& raft) {
    if (auto errors = missing_features(form); !errors.empty()) return errors;
    if (raft.accepts(form)) return option_mistakes(raft.adapter(), form);
    return {{{form.source.file}, "this can't run, so remove it: " + raft.obstacle(form), ""}};
}

}  // namespace

// Reads the folder of a saved failure, so that a test can try it again: its finding, its scenarios
// with the shrunk one first, and its cause, if a search has determined one.
Result<KeptExample> read_example(const std::string& folder) {
    const FailureFolder files(folder);
    if (!files.has(".")) return about(folder, "there is no such folder");
    if (!files.is_complete())
        return about(folder, fmt::format("this is not a failure folder, which has {} and {}",
                                         failure_files::verdict, failure_files::scenario));
    KeptExample example;
    const auto read = [&](const Json& json) { example = {saved_verdict_in(json), folder}; };
    const Place place{files.file(failure_files::verdict), 1, 1};
    if (auto errors = read_json(files.text_of(failure_files::verdict), place, read);
        !errors.empty())
        return errors;
    std::vector<const char*> names{failure_files::scenario};
    // Don't use the shrunk scenario if a step failed. Shrinking removed earlier steps, and without
    // those, the step may fail with any Raft.
    if (files.has(failure_files::shrunk) && !is_about_steps(example.finding))
        names.insert(names.begin(), failure_files::shrunk);
    for (const char* name : names) {
        Result<Scenario> form = parse(files.text_of(name), files.file(name));
        if (!form) return form.errors();
        // A retry wants the run's own findings, and not whether a `must` was met.
        form->setup.must.reset();
        // A fault that this Raft can't meet may then do nothing, instead of preventing the run.
        form->source.is_of_failure = true;
        form->source.has_storm_limit = example.has_storm_limit;
        example.forms.push_back(std::move(*form));
    }
    // A search with two versions may find a bug that needs only one. Its shrunk run has lost the
    // upgrades, and suffices, so tests needn't build the old version.
    if (!mixes_versions(example.forms.front())) {
        std::erase_if(example.forms, mixes_versions);
        example.source.upgrade_from.clear();
    }
    if (is_about_steps(example.finding)) return example;
    if (const auto errors = read_cause(files, example); !errors.empty()) return errors;
    return example;
}

// Returns the failures in the project's folder of kept failures, and those that [[known]] entries
// name elsewhere. Each gets its entry, if it has one. It is an error if an entry names a missing
// folder, or the same folder as another entry.
Result<std::vector<KeptFailure>> read_kept_failures(const Project& project) {
    const std::set<std::string> folders = folders_in(project.path_of(kept_failures_folder));
    std::vector<KeptFailure> failures;
    for (const std::string& folder : folders) failures.push_back({folder});
    for (const Project::Known& entry : project.known) {
        if (!entry.failure) continue;
        const std::string folder = project.path_of(entry.failure.text);
        std::error_code ignored_error;
        if (!fs::is_directory(folder, ignored_error)) {
            const std::string guess = did_you_mean(folder, {folders.begin(), folders.end()});
            return entry.failure.mistake("there is no such folder" +
                                         (guess.empty() ? "; 'whitewater keep' makes it" : guess));
        }
        // Compare the folders themselves, because an entry may spell the path in another way.
        auto kept = std::ranges::find_if(failures, [&](const KeptFailure& failure) {
            return fs::equivalent(failure.folder, folder, ignored_error);
        });
        if (kept == failures.end()) kept = failures.insert(kept, KeptFailure{folder});
        if (kept->entry)
            return entry.failure.mistake(fmt::format("line {} already has this failure; remove one",
                                                     kept->entry->failure.place.line));
        kept->entry = entry;
    }
    for (KeptFailure& kept : failures)
        if (const auto errors = read_examples(kept, project); !errors.empty()) return errors;
    return failures;
}

// Returns the first mistake that would keep a project's test from running with this Raft: an
// unknown option, a wrong setting, or a kept failure that needs something the Raft lacks.
std::vector<Diagnostic> mistakes_in(const Project& project, const std::vector<KeptFailure>& kept,
                                    const RaftUnderTest& raft) {
    const raft::guest::Adapter* adapter = raft.adapter();
    for (const auto& [name, value] : project.options)
        if (const std::string mistake = option_mistake(adapter, name, value.text); !mistake.empty())
            return {value.mistake(mistake)};
    for (const ProjectValue& setting : project.settings) {
        // A setting can only be checked within a scenario.
        Scenario probe = parse("wait 1s", "").value();
        std::vector<Diagnostic> errors = override_setup(probe, {setting.text});
        if (errors.empty()) errors = mistakes_in_scenario(probe, raft);
        if (!errors.empty()) return {setting.mistake(errors.front().message)};
    }
    for (const KeptFailure& failure : kept)
        for (const KeptExample& example : failure.examples) {
            // Such an example runs with its own old version, and is checked once that is open.
            if (!example.source.upgrade_from.empty() && !raft.has_old_version()) continue;
            for (const Scenario& form : example.forms)
                if (auto errors = mistakes_in_scenario(form, raft); !errors.empty()) return errors;
            if (const std::string mistake = mistake_in_needs(example, adapter); !mistake.empty())
                return {example.written_needs.mistake(mistake)};
        }
    return {};
}

}  // namespace whitewater::scenarios
