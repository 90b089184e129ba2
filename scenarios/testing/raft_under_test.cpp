// Opens the Raft that a test program names, and compares scenarios with what it can do.
#include "scenarios/testing/raft_under_test.hpp"

#include <fmt/format.h>

#include <csignal>
#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "scenarios/adapters/pipe_protocol/pipe.hpp"
#include "scenarios/adapters/shared_object.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/real_files/processes.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/testing/test_project.hpp"
#include "scenarios/triage/project/project.hpp"
#include "sim/base/words.hpp"

namespace whitewater::testing {

using scenarios::RaftSource;

namespace {

void print_note(std::string_view text) {
    fmt::print(stderr, "{}\n", text);
}

}  // namespace

ChosenRaft& raft_under_test() {
    static ChosenRaft raft;
    return raft;
}

scenarios::RunOptions& run_options() {
    static scenarios::RunOptions options;
    return options;
}

void use_known(const std::string& id) {
    run_options().known.insert(id);
}

void use_raft(const ww_raft& raft) {
    if (const std::string problem = raft::guest::Adapter::problem_with(&raft); !problem.empty())
        throw std::runtime_error(problem);
    raft_under_test() = {.guest = std::make_unique<scenarios::GuestRaft>(raft),
                         .has_objects_of_test = true};
    scenarios::GuestRaft& guest = *raft_under_test().guest;
    run_options().consensus = guest.factory();
    run_options().raft = {guest.title(), &guest};
}

void use_adapter(const std::string& file) {
    const bool is_program = !adapters::is_shared_object(file);
    if (is_program) std::signal(SIGPIPE, SIG_IGN);  // a program that ends is a finding
    const std::string command = shell_word(file);
    const Result<const ww_raft*> raft = is_program ? adapters::open_pipe(command, "", print_note)
                                                   : adapters::load_shared_object(file);
    if (!raft) throw std::runtime_error(raft.errors().front().message);
    use_raft(**raft);
    raft_under_test().has_objects_of_test = !is_program;
    raft_under_test().source = is_program ? RaftSource{.command = command} : RaftSource{file};
}

void use_option(const std::string& name, const std::string& value) {
    const std::string mistake =
        scenarios::option_mistake(run_options().raft.adapter(), name, value);
    if (!mistake.empty()) throw std::runtime_error(mistake);
    raft_under_test().options[name] = value;
}

// A test may have set its own consensus without naming it.
std::string name_of_raft() {
    using Function = decltype(&kv::our_raft);
    const Function* const function = run_options().consensus.target<Function>();
    const bool has_our_servers = function != nullptr && *function == kv::our_raft;
    const scenarios::RaftUnderTest& raft = run_options().raft;
    return raft.is_ours() && !has_our_servers ? "the Raft of a test" : raft.name;
}

std::vector<Diagnostic> mistakes_for_raft(scenarios::Scenario scenario) {
    if (!run_options().raft.has_planted_bugs()) drop_mutation(scenario);
    if (run_options().application) scenario.setup.application.reset();
    const std::vector<Diagnostic> missing = missing_features(scenario);
    return missing.empty() ? option_mistakes(run_options().raft.adapter(), scenario) : missing;
}

std::vector<Diagnostic> fit_to_test(scenarios::Scenario& scenario) {
    if (!run_options().raft.has_planted_bugs()) drop_mutation(scenario);
    for (const auto& defaults : {raft_under_test().options, TestProject::current().options()})
        scenario.setup.options.insert_range(defaults);
    return mistakes_for_raft(scenario);
}

scenarios::Swarm swarm() {
    return TestProject::current().swarm(raft_under_test().options);
}

}  // namespace whitewater::testing

namespace whitewater::test::detail {

// Asks the program `whitewater` for the project's adapter, because only it knows how to build one.

namespace {

struct ProjectAdapter {
    const ww_raft* raft = nullptr;  // null: the project tests Whitewater's own Raft
    scenarios::RaftSource source{};
};

Result<ProjectAdapter> build_and_open(const std::string& file) {
    const Result<scenarios::Project> project = scenarios::read_project(file);
    if (!project) return project.errors();
    if (const auto error = lack_of_raft_in(*project)) return *error;
    scenarios::RaftSource source = raft_of(*project);
    if (source.is_empty()) return ProjectAdapter{};

    const char* const program = std::getenv("WHITEWATER");
    const std::string command = fmt::format(
        "{} kit adapter {}", shell_word(program ? program : "whitewater"), shell_word(file));
    const nlohmann::json answer =
        nlohmann::json::parse(scenarios::output_of_command(command).value_or(""), nullptr, false);
    if (!answer.is_object())
        return about(file, fmt::format("cannot build its Raft, because '{}' has failed; see the "
                                       "message above",
                                       command));
    if (!source.command.empty()) source.command = answer.value("command", "");
    if (answer.contains("command")) std::signal(SIGPIPE, SIG_IGN);  // its end is a finding
    const Result<const ww_raft*> raft =
        answer.contains("command")
            ? adapters::open_pipe(answer.value("command", ""), source.file, testing::print_note)
            : adapters::load_shared_object(answer.value("file", ""));
    if (!raft) return raft.errors();
    return ProjectAdapter{*raft, source};
}

// Builds it only once for all tests of the program.
const Result<ProjectAdapter>& adapter_of_project(const std::string& file) {
    static std::map<std::string, Result<ProjectAdapter>> adapters;
    if (!adapters.contains(file)) adapters.emplace(file, build_and_open(file));
    return adapters.at(file);
}

}  // namespace

ProjectRaft::ProjectRaft() {
    const std::string file = testing::file_of_project();
    if (file.empty() || !testing::name_of_raft().empty()) return;
    const Result<ProjectAdapter>& adapter = adapter_of_project(file);
    if (!adapter) {
        for (const Diagnostic& error : adapter.errors()) mistake_ += to_text(error);
        return;
    }
    if (adapter->raft == nullptr) return;
    testing::use_raft(*adapter->raft);
    testing::raft_under_test().source = adapter->source;
    testing::raft_under_test().has_objects_of_test = false;
    is_in_use_ = true;
}

ProjectRaft::~ProjectRaft() {
    if (!is_in_use_) return;
    testing::run_options().consensus = kv::our_raft;
    testing::run_options().raft = {};
    testing::raft_under_test() = {};
}

}  // namespace whitewater::test::detail
