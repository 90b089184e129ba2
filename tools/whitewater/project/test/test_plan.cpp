// Lets the project's file supply what the command line leaves out.
#include "tools/whitewater/project/test/test_plan.hpp"

#include <fmt/ranges.h>

#include <filesystem>
#include <random>

#include "scenarios/adapters/pipe_protocol/pipe.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/campaign/versions/old_version.hpp"
#include "scenarios/campaign/versions/release.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/host/outputs.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/report/markdown/course_lab.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/support/early_exit.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::Project;
using scenarios::ProjectValue;

namespace {

using Mistakes = std::vector<Diagnostic>;

constexpr campaign::Seeds default_seeds{1, 1'000};

// Returns seeds from a random start. It has at most ten digits, so people can type it, and two
// nightly searches hardly ever overlap.
campaign::Seeds fresh_seeds() {
    constexpr std::uint64_t lowest = 1'000'000;
    return {lowest + std::random_device()(), UINT64_MAX};
}

class TestPlanner {
  public:
    TestPlanner(TestPlan& plan, Parsed parsed) : plan_(plan), parsed_(std::move(parsed)) {}

    // Runs the steps in order, up to the first that finds mistakes, and returns those.
    Mistakes read() {
        for (const auto step : {&TestPlanner::read_options, &TestPlanner::read_profile,
                                &TestPlanner::read_kept_and_baseline, &TestPlanner::read_known_bugs,
                                &TestPlanner::open_raft, &TestPlanner::check_with_raft,
                                &TestPlanner::open_old_versions, &TestPlanner::read_scenarios,
                                &TestPlanner::read_base, &TestPlanner::choose_release})
            if (errors_.empty()) (this->*step)();
        plan_.options = options_.simulation;
        plan_.digest = options_.digest;
        return errors_;
    }

  private:
    // Returns the value of an option, or else that of the file.
    ProjectValue given_or(const char* option, const ProjectValue& value) const {
        if (!parsed_.has(option)) return value;
        return {text_of(parsed_, option), {std::string("--") + option}};
    }

    // Returns the result's value. If it has an error instead, notes that at the place of `origin`,
    // and returns nullopt.
    template <class T>
    std::optional<T> checked(Result<T> result, const ProjectValue& origin) {
        if (result) return std::move(result.value());
        errors_.push_back(origin.mistake(result.errors().front().message));
        return std::nullopt;
    }

    void read_options() {
        errors_ = read_options_over_project(project_, parsed_, options_);
        plan_.shrinks = !parsed_.has("no-shrink");
        plan_.saves_baseline = parsed_.has("save-baseline");
        plan_.searches = parsed_.files.empty();
        for (const std::string option : {"for", "save-baseline"})
            if (!plan_.searches && parsed_.has(option.c_str()))
                errors_.push_back(about("--" + option, "needs the search, so name no scenarios"));
    }

    // Applies the chosen profile. It checks all profiles first, so that a typo in the nightly one
    // shows now, and not at night.
    void read_profile() {
        const std::string chosen = parsed_.has("profile") ? text_of(parsed_, "profile") : "default";
        std::map<std::string, Project::Profile> profiles = project_.profiles;
        // This also adds an empty "default" to the copy if the file has none, so it can be chosen.
        const Project::Profile default_profile = profiles["default"];
        std::vector<std::string_view> names;
        for (const auto& [name, profile] : profiles) {
            names.push_back(name);
            set_seeds_and_time(profile);  // only for its mistakes; the last call below wins
        }
        if (!profiles.contains(chosen))
            errors_.push_back(
                about("--profile",
                      fmt::format("{} has no profile '{}', only {}{}", project_.file, chosen,
                                  fmt::join(names, ", "), scenarios::did_you_mean(chosen, names))));
        if (!errors_.empty()) return;

        choose_versions(profiles[chosen]);
        set_seeds_and_time(with_effective_seeds(profiles[chosen], default_profile));
    }

    void choose_versions(Project::Profile profile) {
        // The versions that whitewater.toml names are those of that file's Raft, and not of one
        // from the command line.
        if (!uses_raft_of_project(parsed_)) profile.base = profile.upgrade_from = {};
        base_ = given_or("base", profile.base);
        old_version_ = given_or("upgrade-from", profile.upgrade_from);
        if (old_version_.text == campaign::no_base) old_version_ = {};
        options_.upgrade_from = old_version_.text;
    }

    // Returns the profile with the seeds and the time that apply: those of the command line, else
    // its own, else those of the default profile.
    Project::Profile with_effective_seeds(Project::Profile profile,
                                          const Project::Profile& default_profile) const {
        if (!profile.scenario_seeds) profile.scenario_seeds = default_profile.scenario_seeds;
        // `seeds` and `search`, which is a time, are replaced only together. Otherwise, --for 10m
        // would keep the profile's seeds, and not search fresh ones.
        if (parsed_.has("seeds") || parsed_.has("for"))
            profile = {given_or("seeds", {}), given_or("for", {}), profile.scenario_seeds};
        if (!profile.seeds && !profile.search)
            profile = {default_profile.seeds, default_profile.search, profile.scenario_seeds};
        // If the command line names scenarios, there is no search, so --seeds is meant for them.
        if (!plan_.searches) profile.scenario_seeds = given_or("seeds", profile.scenario_seeds);
        return profile;
    }

    // Sets the test's seeds and time from a profile, and notes its mistakes. A search with a time,
    // but without seeds, gets fresh ones.
    void set_seeds_and_time(const Project::Profile& profile) {
        const auto seeds_in = [this](const ProjectValue& value) {
            return value ? checked(campaign::parse_seeds("", value.text), value) : std::nullopt;
        };
        const ProjectValue& time = profile.search;
        plan_.search.lasting =
            time ? checked(campaign::parse_real_time(time.text), time) : std::nullopt;
        plan_.has_fresh_seeds = time && !profile.seeds;
        plan_.search.seeds = seeds_in(profile.seeds).value_or(time ? fresh_seeds() : default_seeds);
        plan_.scenario_seeds = seeds_in(profile.scenario_seeds);
    }

    void read_scenarios() {
        std::vector<ProjectValue> names = project_.scenarios;
        if (!plan_.searches) names.clear();
        for (const std::string& file : parsed_.files) names.push_back({file, {file}});
        std::vector<host::ScenarioFile> files;
        for (const ProjectValue& name : names) {
            std::error_code ignored;
            if (!name.text.starts_with('@') && !std::filesystem::exists(name.text, ignored))
                errors_.push_back(name.mistake("there is no such file or folder"));
            else if (const auto found = checked(host::find_scenarios({name.text}, console()), name))
                files.append_range(*found);
        }
        if (errors_.empty())
            take(host::load_scenarios(files, campaign::setup_overrides(options_.simulation.saved),
                                      console()),
                 plan_.scenarios);
    }

    // Moves the result's value to `target`, or else its errors to `errors_`.
    template <class T, class Target>
    void take(Result<T> result, Target& target) {
        if (result) target = std::move(result.value());
        if (!result) errors_ = result.errors();
    }

    void read_kept_and_baseline() {
        take(read_kept_failures(project_), plan_.kept);
        std::error_code ignored;
        if (!std::filesystem::exists(baseline_file, ignored)) return;
        std::string text;
        take(scenarios::read_small_file(baseline_file), text);
        if (errors_.empty()) take(Baseline::parse(text, baseline_file), plan_.baseline);
        if (errors_.empty() && plan_.saves_baseline && plan_.baseline->is_edited())
            errors_.push_back(
                about(baseline_file, "this file has been edited; to replace it, remove it first"));
    }

    // The list is about the project's library, and not about a Raft that the command line names.
    void read_known_bugs() {
        for (const ProjectValue& name : project_.known_bugs) {
            const auto bugs = campaign::known_bugs_in(name.text, console());
            if (!bugs && bugs.errors().front().place.line != 0)
                errors_.push_back(bugs.errors().front());
            else if (!bugs)
                errors_.push_back(name.mistake(fmt::format(
                    "{}: {}", bugs.errors().front().place.file, bugs.errors().front().message)));
            else if (!names_raft(parsed_))
                plan_.known_bugs.append_range(*bugs);
        }
    }

    bool has_base() const { return base_ && base_.text != campaign::no_base; }

    // Returns the folders of the bundled bugs, such as "@upstream/etcd".
    std::set<std::string> listed_libraries() const {
        std::set<std::string> folders;
        for (const scenarios::KnownBug& bug : plan_.known_bugs)
            if (bug.is_bundled()) folders.insert(std::filesystem::path(bug.name).parent_path());
        return folders;
    }

    // A whole server may list the bugs of its Raft library, too, but only one release can stand in.
    void choose_release() {
        const std::set<std::string> folders = listed_libraries();
        if (has_base() || folders.empty() || options_.simulation.guest == nullptr) return;
        const std::string own =
            campaign::upstream_of(options_.simulation.guest->raft().adapter().name());
        const std::filesystem::path folder = folders.contains(own) ? own : *folders.begin();
        plan_.release = "@" + folder.filename().string();
        const auto manifest =
            checked(rafts::manifest_of(plan_.release), project_.known_bugs.front());
        if (!manifest) return;
        plan_.library = manifest->library;
        plan_.release_versions =
            folder == own
                ? campaign::releases_behind(*options_.simulation.guest, *manifest, console())
                : std::vector{manifest->version};
    }

    std::vector<scenarios::KeptExample> kept_upgrades() const {
        std::vector<scenarios::KeptExample> examples;
        for (const scenarios::KeptFailure& kept : plan_.kept)
            for (const scenarios::KeptExample& example : kept.examples)
                if (!example.source.upgrade_from.empty()) examples.push_back(example);
        return examples;
    }

    void open_raft() {
        if (has_base() || !listed_libraries().empty() || old_version_ || !kept_upgrades().empty())
            rafts::Guest::keep_versions_apart();
        take_errors_of_build("the change", open_raft_of(project_, parsed_, options_));
    }

    void take_errors_of_build(const char* version, const Result<void>& built) {
        if (built) return;
        // The summary must not replace a scenario, so it needs to know them.
        read_scenarios();
        if (errors_.empty()) summarize_failed_build(version, built.errors().front());
        errors_ = built.errors();
    }

    // Writes the Markdown summary for a version that can't be built. A pull request shows only its
    // summary, so that has to say why there are no results.
    void summarize_failed_build(const char* version, const Diagnostic& error) const {
        if (!errors_in_outputs(parsed_, plan_).empty()) return;
        campaign::Digest digest{
            .title = fmt::format("{}: {}", error.place.file, error.message),
            .notes = {"the build's output is in the job's log"},
            .verdict = scenarios::Verdict::usage,
            .totals = fmt::format("{} can't be built or loaded; 0 runs", version)};
        if (project_.raft.text.starts_with('@') && project_.source)
            digest.notes.emplace_back(
                "if the library's interface has changed, run 'whitewater init --own-adapter', and "
                "port that copy");
        write_summary_files(digest, {.markdown_file = options_.digest.markdown_file});
    }

    void check_with_raft() {
        errors_ = mistakes_in(project_, plan_.kept, options_.simulation.raft());
    }

    // A kept failure upgrades from the version with which it was found, whatever --upgrade-from
    // says.
    void open_old_versions() {
        for (const scenarios::KeptExample& example : kept_upgrades())
            if (errors_.empty()) errors_ = open_old_version_of(example);
        if (!errors_.empty()) return;
        leave_out_kept_without_old_version();
        Result<void> added = add_old_version(options_);
        if (!added)
            for (Diagnostic& error : added.error())
                if (error.place.file == "--upgrade-from")
                    error = old_version_.mistake(error.message);
        take_errors_of_build("the old version", added);
        options_.project = std::make_shared<const Project>(project_);
        note_chosen_raft(parsed_, options_);
        if (plan_.searches) note_sources(parsed_, options_);
    }

    // Opens the example's old version, once for each name, and checks the example against it. A
    // version that can't be opened is no mistake, and goes to `why_missing_`.
    Mistakes open_old_version_of(const scenarios::KeptExample& example) {
        // The change, its base, its build for coverage, and --upgrade-from need a place, too.
        constexpr std::size_t most_versions = adapters::most_open_pipes - 4;
        const std::string& name = example.source.upgrade_from;
        if (!plan_.kept_upgrades.contains(name) && !why_missing_.contains(name)) {
            if (plan_.kept_upgrades.size() + why_missing_.size() == most_versions)
                return {about(example.folder,
                              fmt::format("kept failures can upgrade from at most {} versions",
                                          most_versions))};
            const auto opened = campaign::guest_upgraded_from(name, options_.simulation, console());
            if (opened) plan_.kept_upgrades[name] = *opened;
            if (!opened) why_missing_[name] = opened.errors().front().message;
        }
        if (why_missing_.contains(name)) return {};
        return mistakes_in(project_, {{.examples = {example}}},
                           plan_.kept_upgrades[name]->under_test());
    }

    // A failure was kept with its old version on a branch, which has since been squashed. Nobody
    // can build that commit any longer, but the other tests are still worth running.
    void leave_out_kept_without_old_version() {
        for (scenarios::KeptFailure& kept : plan_.kept) {
            scenarios::KeptFailure untried{.folder = kept.folder, .entry = kept.entry};
            std::erase_if(kept.examples, [&](const scenarios::KeptExample& example) {
                const auto why = why_missing_.find(example.source.upgrade_from);
                if (why == why_missing_.end()) return false;
                untried.examples.push_back(example);
                plan_.why_untried.push_back(
                    {id_of(scenarios::ExemptionKind::inapplicable_scenario), example.folder,
                     "this kept failure can't be tried without its old version: " + why->second});
                return true;
            });
            if (!untried.examples.empty()) plan_.untried_kept.push_back(std::move(untried));
        }
        std::erase_if(plan_.kept, [](const auto& kept) { return kept.examples.empty(); });
    }

    // Opens the version to compare with, if the command line or the profile names one. An error is
    // reported at the place that names the base, unless it has a line of its own.
    void read_base() {
        plan_.fails_unattributed = parsed_.has("fail-unattributed");
        if (parsed_.has("base") && !base_)
            return errors_.push_back(base_.mistake("its value is empty"));
        if (!has_base()) return;
        // If the command line names the Raft, the project's `build` doesn't apply to its base.
        const Project change = uses_raft_of_project(parsed_)
                                   ? project_
                                   : campaign::project_for_raft(options_.simulation.source());
        Result<campaign::Base> base =
            campaign::open_base(base_.text, change, options_.simulation, console());
        if (!base) summarize_failed_build("the base", base.errors().front());
        if (!base && base.errors().front().place.line != 0) {
            errors_ = base.errors();
        } else if (const std::optional<campaign::Base> opened = checked(std::move(base), base_)) {
            // Otherwise, a change that breaks a student's persist() would only skip part C, and
            // pass.
            if (last_finished_part(options_.simulation.raft()) <
                last_finished_part(opened->guest->under_test()))
                errors_.push_back(
                    base_.mistake("a part of the lab that works in the base has stopped working"));
            options_.simulation.base = opened->guest;
            plan_.base = *opened;
            plan_.counts_statements = !parsed_.has("no-coverage");
        }
    }

    TestPlan& plan_;
    const Project& project_ = plan_.project;
    Parsed parsed_;
    CommandOptions options_;
    ProjectValue base_;
    ProjectValue old_version_;
    std::map<std::string, std::string> why_missing_;  // by the old versions that can't be opened
    Mistakes errors_;
};

}  // namespace

std::vector<Diagnostic> errors_in_outputs(const Parsed& parsed, const TestPlan& plan) {
    std::vector<std::string> inputs{plan.project.file, baseline_file};
    for (const scenarios::Scenario& scenario : plan.scenarios)
        inputs.push_back(scenario.source.file);
    std::error_code ignored;
    std::vector<std::string> folders;
    for (const scenarios::KeptFailure& kept : plan.kept) folders.push_back(kept.folder);
    for (const scenarios::KeptFailure& kept : plan.untried_kept) folders.push_back(kept.folder);
    for (const std::string& folder : folders)
        for (const auto& file : std::filesystem::recursive_directory_iterator(folder, ignored))
            inputs.push_back(file.path());
    return host::output_errors(inputs, outputs_given(parsed, {"junit", "markdown"}));
}

// Fills in the plan of a test from the project's file and the command line, and opens the Rafts.
// Then it derives the search, which alone gets the project's `set`.
void complete(TestPlan& plan, const Parsed& parsed) {
    refuse_any(TestPlanner(plan, parsed).read());
    or_refuse(fit_to_raft(plan.options, plan.scenarios, /*saved_by=*/"", console()));
    // These come first, because a brief summary names only a few.
    std::vector<scenarios::Exemption>& left_out = plan.options.left_out;
    left_out.insert_range(left_out.begin(), plan.why_untried);
    // Each random scenario has clients, which a student's Raft serves only from part B on.
    if (last_finished_part(plan.options.raft()) == scenarios::LabPart::elections)
        plan.searches = false;

    // The settings of the command line come last, so they win.
    campaign::SimulationOptions& searching = plan.search_options;
    searching = plan.options;
    searching.saved.settings.clear();
    for (const ProjectValue& setting : plan.project.settings)
        searching.saved.settings.push_back(setting.text);
    searching.saved.settings.append_range(plan.options.saved.settings);
    plan.search.options = searching.saved;
    plan.search.is_swarm = true;
    plan.search.scenarios = {{"the swarm", ""}};
    plan.search = campaign::plan_of(searching, {}, plan.search);
    // Draw up the runs only to report their mistakes now. TestRuns relies on there being none.
    or_refuse(campaign::Runs::of(plan.search, searching));
}

}  // namespace whitewater::tools
