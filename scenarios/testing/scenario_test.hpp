// Runs scenarios in the tests of any project. A failure comes shrunk, in a folder with its
// report. googletest.hpp and rapidcheck.hpp make tests of this.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "raft/guest/whitewater.h"
#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/run.hpp"
#include "scenarios/search/swarm/random_scenario.hpp"

namespace whitewater::testing {

// The options of every run, except for its seed. Change them before the tests run. `known` and
// `fail_on` work like --known and --fail-on.
scenarios::RunOptions& run_options();

// From now on, the tests run this Raft instead of Whitewater's own. Throws std::runtime_error if
// its adapter is wrong. `raft` must stay valid.
void use_raft(const ww_raft& raft);

// Does the same for an adapter in a file. That is a shared object if its name ends in ".so", and
// otherwise a program, such as one with threads.
void use_adapter(const std::string& file);

// Sets an option of that Raft's adapter in all scenarios, like --raft-option. Call it after
// use_raft(). Throws std::runtime_error if the name or the value is unknown.
void use_option(const std::string& name, const std::string& value);

// Returns why the Raft under test can't run the scenario; empty if it can. Changes the settings
// that it needs to be different.
std::string obstacle(scenarios::Scenario& scenario);

// Returns a swarm that draws only the settings that the Raft under test has.
scenarios::Swarm swarm();

// Judges a run that passed all checks of Whitewater. Returns what is wrong, or an empty string.
using Property = std::function<std::string(const scenarios::RunResult&)>;

// Runs the scenario with each seed from `first` to `last`, and stops at the first one that fails.
// Shrinks the failure, saves it as the folder failure_of_NAME in the one that
// WHITEWATER_COUNTEREXAMPLES names (default: the working directory), and returns a description.
// Meanwhile, it prints its progress to standard error. Returns an empty string if every run passes.
//
// If the scenario has a `must` line, one of the seeds has to break that property instead. If a
// known finding has ended all runs, they haven't passed, and the description says so.
std::string first_failure(const scenarios::Scenario& scenario, std::uint64_t first,
                          std::uint64_t last, const std::string& name,
                          const Property& property = {});

// Does the same, but a run that a known finding has ended is no failure. Call vacuity() afterwards.
std::string first_real_failure(const scenarios::Scenario& scenario, std::uint64_t first,
                               std::uint64_t last, const std::string& name,
                               const Property& property = {});

// Runs a generated scenario once, with the project's `set`, and saves nothing. Returns an empty
// string if it passes, and nullopt if it has an obstacle. Otherwise returns a text that is the same
// for all failures of one kind, such as their ID.
std::optional<std::string> id_of_failure(const std::string& text, std::uint64_t seed,
                                         const Property& property);
// Returns the mistake in that scenario, or saves and describes its failure as first_failure() does.
// It shrinks a failed check, but not a failed property, which may hold only for generated texts.
std::string describe_generated(const std::string& text, std::uint64_t seed, const std::string& name,
                               const Property& property);

// If WHITEWATER_REPLAY names a folder failure_of_NAME, runs its shrunk scenario, and returns the
// failure or an empty string. Otherwise returns nullopt. The functions above begin with this.
std::optional<std::string> replayed_failure(const std::string& name, const Property& property = {});

// The tests honor the file whitewater.toml that WHITEWATER_PROJECT names, or else the nearest one
// above the working directory, or else above `source_file`. Returns false if there is none.
bool has_project(const std::string& source_file);
// Tries the failures that the project keeps and that aren't known. Returns those that fail and
// the mistakes in its files, or an empty string.
std::string kept_failures();

// Returns the argument with which the test program runs only the current test. May be null.
using TestSelector = std::string (*)();
TestSelector& selector_of_test();

// Returns why the runs since the last take_exemptions() prove too little, as `whitewater run` would
// judge them, or an empty string.
std::string vacuity();
// Returns true if a known finding has ended at least one of these runs, and none has passed.
bool have_all_ended();

// Returns a line for each kind of exemption in the runs since the last call: how many had it, and
// why the first one did. A scenario with an obstacle counts as such a run. Then come the checks
// that ran, and advice.
std::string take_exemptions();
// Does the same, but returns only the lines about known failures, so a plain pass has none. Returns
// all lines if have_all_ended(), or if WHITEWATER_VERBOSE is 1.
std::string take_known_failures();

// A part of the seeds of a scenario: one test.
struct ScenarioPart {
    std::string name;     // "split_brain_seeds_26_to_50"
    std::string mistake;  // if the scenario can't be read
    scenarios::Scenario scenario;
    std::uint64_t first = 1;
    std::uint64_t last = 1;
};

// Returns the tests of a scenario, each with up to 25 seeds, so that CI can spread them over
// machines. WHITEWATER_SEEDS sets the number of seeds for each scenario (default: 100).
//
// `source` is the text of the scenario, if it has several lines, or the name of its file, which is
// searched for in the working directory and next to `file`. That is the source file of the test.
std::vector<ScenarioPart> parts_of(const std::string& source, const std::string& file, int line);

namespace detail {

// The calls of GoogleTest that rapidcheck.hpp needs. They are null in a program without it.
struct GoogleTestCalls {
    // Calls `code`. Returns its first failure, which GoogleTest doesn't get to see, or "".
    std::string (*intercept)(const std::function<void()>& code) = nullptr;
    void (*fail)(const std::string& message) = nullptr;
    void (*record_reason)(const std::string& reason) = nullptr;  // as a property in JUnit's XML
};
GoogleTestCalls& googletest_calls();

// Returns a failed assertion as one line. For RC_ASSERT, `file` is empty.
std::string assertion_text(const std::string& message, const std::string& file, int line);

// Says on standard error that a test has failed, because shrinking may take minutes. The line names
// no server, since the shrunk run may have others.
void announce_failure(const std::string& name, std::uint64_t seed, const std::string& id);

// Prints a line to standard error every few seconds while a failure is shrunk.
class ShrinkProgress {
  public:
    using Clock = std::chrono::steady_clock;

    void count_run(Clock::time_point now = Clock::now());
    void note_steps(std::size_t steps) { steps_ = steps; }

  private:
    Clock::time_point last_line_;
    std::uint64_t runs_ = 0;
    std::optional<std::size_t> steps_;  // of the shortest scenario so far
};

}  // namespace detail

}  // namespace whitewater::testing
