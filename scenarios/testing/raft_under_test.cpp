// Opens the Raft that a test program names, and compares scenarios with what it can do.
#include "scenarios/testing/raft_under_test.hpp"

#include <csignal>
#include <stdexcept>

#include "scenarios/explain/events/words.hpp"
#include "scenarios/language/applicability.hpp"
#include "scenarios/adapters/pipe.hpp"
#include "scenarios/adapters/shared_object.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/testing/test_project.hpp"

namespace whitewater::testing {

RaftUnderTest& raft_under_test() {
    static RaftUnderTest raft;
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
    raft_under_test() = {.guest = std::make_unique<scenarios::GuestRaft>(raft)};
    scenarios::GuestRaft& guest = *raft_under_test().guest;
    run_options().consensus = guest.factory();
    run_options().raft = guest.title();
    run_options().guest = &guest;
}

void use_our_raft() {
    run_options().consensus = kv::our_raft;
    run_options().raft.clear();
    run_options().guest = nullptr;
    raft_under_test() = {};
}

void use_adapter(const std::string& file) {
    const bool is_program = !programs::is_shared_object(file);
    if (is_program) std::signal(SIGPIPE, SIG_IGN);  // a program that ends is a finding
    const std::string command = scenarios::shell_word(file);
    const Result<const ww_raft*> raft =
        is_program ? programs::open_pipe(command) : programs::load_shared_object(file);
    if (!raft) throw std::runtime_error(raft.errors().front().message);
    use_raft(*raft.value());
    if (is_program)
        raft_under_test().source.command = command;
    else
        raft_under_test().source.file = file;
}

void use_option(const std::string& name, const std::string& value) {
    const std::string mistake = scenarios::option_mistake(raft_under_test().adapter(), name, value);
    if (!mistake.empty()) throw std::runtime_error(mistake);
    raft_under_test().options[name] = value;
}

// A test may have set its own consensus without naming it.
std::string name_of_raft() {
    using Function = decltype(&kv::our_raft);
    const Function* const function = run_options().consensus.target<Function>();
    const bool is_ours = function != nullptr && *function == kv::our_raft;
    return is_ours || !run_options().raft.empty() ? run_options().raft : "the Raft of a test";
}

std::string obstacle_for_raft(const scenarios::Scenario& scenario) {
    const auto& guest = raft_under_test().guest;
    return guest ? guest->obstacle(scenario) : obstacle_for_our_raft(scenario);
}

std::vector<Diagnostic> mistakes_for_raft(scenarios::Scenario scenario) {
    if (raft_under_test().guest) drop_mutation(scenario);
    const std::vector<Diagnostic> missing = missing_features(scenario);
    return missing.empty() ? option_mistakes(raft_under_test().adapter(), scenario) : missing;
}

std::vector<Diagnostic> fit_to_test(scenarios::Scenario& scenario) {
    if (raft_under_test().guest) drop_mutation(scenario);
    for (const auto& defaults : {raft_under_test().options, TestProject::current().options()})
        scenario.setup.options.insert(defaults.begin(), defaults.end());
    return mistakes_for_raft(scenario);
}

scenarios::Swarm swarm() {
    scenarios::Swarm supported;
    TestProject::current().apply_settings(supported);
    if (!raft_under_test().guest) return supported;
    for (const auto& [option, value] : raft_under_test().options)
        supported.base.setup.options[option] = value;
    fit_to_guest(supported, *raft_under_test().guest);
    return supported;
}

}  // namespace whitewater::testing
