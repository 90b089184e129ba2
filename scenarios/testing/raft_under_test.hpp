// The Raft that a test program runs, and the totals of its latest runs.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "scenarios/failure/saved_options.hpp"
#include "scenarios/runner/guest_raft.hpp"
#include "scenarios/runner/totals/tally.hpp"
#include "scenarios/testing/scenario_test.hpp"

namespace whitewater::testing {

struct RaftUnderTest {
    std::unique_ptr<scenarios::GuestRaft> guest{};  // null: Whitewater's own
    scenarios::RaftSource source{};                 // empty if the command line can't open it
    scenarios::OptionValues options{};              // those of use_option()

    const raft::guest::Adapter* adapter() const { return guest ? &guest->adapter() : nullptr; }
};
RaftUnderTest& raft_under_test();

// Undoes use_raft().
void use_our_raft();

// Returns the name of the Raft for a report, or "" for ours.
std::string name_of_raft();

// Returns why the Raft can't run the scenario, or "". Unlike obstacle(), it has no side effect.
std::string obstacle_for_raft(const scenarios::Scenario& scenario);
// Returns the options, operations, and planted bugs that the scenario names in vain.
std::vector<Diagnostic> mistakes_for_raft(scenarios::Scenario scenario);

// Returns the runs since take_exemptions() was last called.
scenarios::Tally& recent_runs();

// Adds IDs to the known ones of run_options(), for as long as this object lives.
class FurtherKnownIds {
  public:
    explicit FurtherKnownIds(const std::set<std::string>& ids) : usual_(run_options().known) {
        run_options().known.insert(ids.begin(), ids.end());
    }
    ~FurtherKnownIds() { run_options().known.swap(usual_); }
    FurtherKnownIds(const FurtherKnownIds&) = delete;
    FurtherKnownIds& operator=(const FurtherKnownIds&) = delete;

  private:
    std::set<std::string> usual_;
};

}  // namespace whitewater::testing
