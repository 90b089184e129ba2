// Finds and reads the project of a test program, and tries its kept failures when they are needed.
#include "scenarios/testing/test_project.hpp"

#include <cstdlib>
#include <filesystem>

#include "scenarios/run/setup/overrides.hpp"
#include "scenarios/testing/counterexample.hpp"

namespace whitewater::testing {

using scenarios::KeptExample;
using scenarios::KeptFailure;

namespace {

// Returns the whitewater.toml found above a test's source file. It is the fallback if the working
// directory, such as a build folder, lies outside of the project.
std::string& project_of_sources() {
    static std::string file;
    return file;
}

scenarios::RetryRunner runner_with(const scenarios::RunOptions& options) {
    const auto executor = [options](const std::set<std::string>& known) {
        return std::make_unique<scenarios::LocalExecutor>(with_known_ids(options, known));
    };
    return {executor, options.raft};
}

}  // namespace

std::string file_of_project() {
    if (const char* given = std::getenv("WHITEWATER_PROJECT"))
        return std::filesystem::is_directory(given) ? std::string(given) + "/whitewater.toml"
                                                    : given;
    return scenarios::find_project().value_or(project_of_sources());
}

bool has_project(const std::string& source_file) {
    if (const auto file = scenarios::find_project(std::filesystem::path(source_file).parent_path()))
        project_of_sources() = std::filesystem::absolute(*file).lexically_normal();
    return !file_of_project().empty();
}

TestProject& TestProject::current() {
    static std::map<std::pair<std::string, std::string>, TestProject> projects;
    const std::string file = file_of_project();
    const auto [cached, is_new] = projects.try_emplace({file, run_options().raft.name});
    TestProject& project = cached->second;
    if (!is_new || file.empty()) return project;
    const std::vector<Diagnostic> errors = project.read(file);
    if (!errors.empty()) project = {};
    for (const Diagnostic& error : errors) project.mistakes_ += to_text(error);
    return project;
}

// Reads the project's file and its kept failures, and adds its known IDs to the options of all
// runs. Returns the mistakes in those files.
std::vector<Diagnostic> TestProject::read(const std::string& file) {
    const Result<scenarios::Project> parsed = scenarios::read_project(file);
    if (!parsed) return parsed.errors();
    const scenarios::Project& project = *parsed;
    Result<std::vector<KeptFailure>> kept = read_kept_failures(project);
    if (!kept) return kept.errors();
    kept_ = std::move(*kept);
    // A test program holds only one version, so it leaves failures of upgrades to `whitewater
    // test`.
    for (KeptFailure& failure : kept_)
        std::erase_if(failure.examples, [](const KeptExample& example) {
            return !example.source.upgrade_from.empty();
        });
    for (const auto& [name, value] : project.options) options_[name] = value.text;
    for (const scenarios::ProjectValue& setting : project.settings)
        settings_.push_back(setting.text);
    for (const scenarios::Project::Known& known : project.known)
        if (known.id) run_options().known.insert(known.id.text);
    // A severity that the test has already set wins over the project's.
    if (!run_options().fail_on) run_options().fail_on = raft::gravity_named(project.fail_on.text);
    return mistakes_in(project, kept_, run_options().raft);
}

scenarios::Swarm TestProject::swarm(const scenarios::OptionValues& chosen) const {
    scenarios::Swarm swarm;
    scenarios::Scenario base = scenarios::parse("wait 1s", "").value();
    base.setup.options = options_;
    override_setup(base, settings_, &swarm.fixed);  // can't fail: read() checked them
    for (const auto& [option, value] : chosen) base.setup.options[option] = value;
    swarm.base.setup = base.setup;
    if (const scenarios::GuestRaft* guest = run_options().raft.guest) fit_to_guest(swarm, *guest);
    return swarm;
}

const scenarios::RetryResult& TestProject::retry_result_of(const KeptExample& example) {
    if (const auto found = retry_results_.find(example.folder); found != retry_results_.end())
        return found->second;
    scenarios::RunOptions options = run_options();
    example.add_options_to(options);
    return retry_results_[example.folder] = try_again(example, runner_with(options));
}

const KeptFailure* TestProject::kept_failure_for(const scenarios::FailedRun& failed) {
    for (const KeptFailure& kept : kept_)
        for (const KeptExample& example : kept.examples) {
            // Retry a known failure only if it could match, because a known crash would kill this
            // process.
            const bool may_fit = (example.cause && has_cause(failed.pattern, *example.cause)) ||
                                 ids_of(failed).contains(example.finding.id);
            if (!kept.entry || !may_fit || retry_results_.contains(example.folder)) continue;
            causes_.add(kept, example, retry_result_of(example));
        }
    return causes_.owner_of(failed, "");
}

// Marks the run as ended by a known failure if a kept failure of the project explains each of its
// failures. Otherwise, returns the IDs to ignore, so that the first new failure sets the verdict.
std::set<std::string> TestProject::excuse(const scenarios::Scenario& scenario,
                                          scenarios::RunResult& result) {
    if (kept_.empty()) return {};
    // A known failure's rate is that of the project's swarm. A test with its own generator, or with
    // use_option(), may meet that bug far more often.
    const bool is_drawn = scenario.source.is_random &&
                          print(scenario) == print(random_scenario(scenario.setup.seed, swarm({})));
    // Count passing runs, too, because the frequency of a cause is its share of all random runs.
    if (is_drawn) causes_.count_random_run({});
    if (result.findings.empty()) return {};
    const KeptFailure* owner = nullptr;
    std::set<std::string> earlier_owners;
    for (auto& failed : runner_with(run_options()).judge(scenario, result).failures) {
        failed.is_drawn = is_drawn;
        owner = causes_.owner_of_later(failed, earlier_owners);
        if (owner == nullptr) owner = kept_failure_for(failed);
        if (owner == nullptr) return failed.behind;
        earlier_owners.insert(owner->folder);
        result.exemptions.push_back(exemption_for(failed.finding, *owner));
    }
    if (owner != nullptr) end_as_accepted("the known failure " + owner->folder, result);
    return {};
}

// Runs the kept failures that should be fixed, as regression tests. Returns the project's mistakes
// and the findings of those runs as text, or "". A run may fail for another, known cause, which
// isn't reported.
std::string TestProject::retry_kept() {
    std::string text = mistakes_;
    for (const KeptFailure& kept : kept_)
        for (const KeptExample& example : kept.examples) {
            if (kept.entry) continue;  // it is listed as known, so it may still fail
            const scenarios::RetryResult& trial = retry_result_of(example);
            if (const auto doubt = doubt_about(example, trial)) text += doubt->sentence + "\n";
            for (const scenarios::JudgedRun& run : trial.runs)
                for (scenarios::FailedRun failed : run.failures) {
                    // A retry is no random run, so it must not count toward a cause's frequency.
                    failed.is_drawn = false;
                    const bool is_back = trial.cause && has_cause(failed.pattern, *trial.cause);
                    if (!is_back && kept_failure_for(failed) != nullptr) continue;
                    // Report only this failure, without the known ones of the same run.
                    scenarios::RunResult alone = run.result;
                    alone.fail_only_by(failed.finding);
                    text += finding_text(run.scenario, alone);
                }
        }
    return text;
}

}  // namespace whitewater::testing
