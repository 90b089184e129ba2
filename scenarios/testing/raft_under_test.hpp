// The Raft that a test program runs, and the options of its runs.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>
#include <whitewater/detail/scenario_tests.hpp>

#include "scenarios/report/saved/saved_options.hpp"
#include "scenarios/run/run.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::testing {

// What the test program keeps beside `run_options().raft`.
struct ChosenRaft {
    std::unique_ptr<scenarios::GuestRaft> guest{};  // null: Whitewater's own
    scenarios::RaftSource source{};                 // empty if the command line can't open it
    scenarios::OptionValues options{};              // those of use_option()
    // Its servers live in this process, and the test has chosen it, so it knows their type.
    bool has_objects_of_test = false;
};
ChosenRaft& raft_under_test();

// The options of every run, except for its seed.
scenarios::RunOptions& run_options();

// Returns the name of the Raft for a report, or "" for ours.
std::string name_of_raft();

// Returns the options, operations, and planted bugs that the scenario names in vain.
std::vector<Diagnostic> mistakes_for_raft(scenarios::Scenario scenario);
// Adds the adapter's options of the program and the project that the scenario leaves open, and
// drops a bug that only our Raft has. Returns mistakes_for_raft().
std::vector<Diagnostic> fit_to_test(scenarios::Scenario& scenario);

// Returns a swarm that draws only the settings that the Raft under test has.
scenarios::Swarm swarm();

// Adds IDs to the known ones of run_options(), for as long as this object lives.
class FurtherKnownIds {
  public:
    explicit FurtherKnownIds(const std::set<std::string>& ids) : usual_(run_options().known) {
        run_options().known.insert_range(ids);
    }
    ~FurtherKnownIds() { run_options().known.swap(usual_); }
    FurtherKnownIds(const FurtherKnownIds&) = delete;
    FurtherKnownIds& operator=(const FurtherKnownIds&) = delete;

  private:
    std::set<std::string> usual_;
};

}  // namespace whitewater::testing

namespace whitewater::test::detail {

// While this object lives, the project's Raft is under test, unless the program has chosen another.
class ProjectRaft {
  public:
    ProjectRaft();
    ~ProjectRaft();
    ProjectRaft(const ProjectRaft&) = delete;
    ProjectRaft& operator=(const ProjectRaft&) = delete;

    // Returns why that Raft can't be tested, or "".
    const std::string& mistake() const { return mistake_; }

  private:
    bool is_in_use_ = false;
    std::string mistake_;
};

}  // namespace whitewater::test::detail
