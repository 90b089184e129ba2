// Finds out what a change did besides breaking things: which runs it altered, and what it fixed.
//
// A fix is a new failure in the other direction. So it has to meet the same rule, with the two
// versions swapped.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "scenarios/triage/version.hpp"

namespace whitewater::scenarios {

struct RunOfChange {
    RunId run;
    std::uint64_t events = 0;
    std::uint64_t fingerprint = 0;  // the hash of its events; 0 unless the run has plainly passed
    std::set<std::string> failure_ids{};  // with these as known findings, it gets to its end
};

// How many runs the base has repeated, and how many went differently.
struct ChangedRunCount {
    std::uint64_t repeated = 0;
    std::uint64_t altered = 0;
};

// A failure of the base, and the evidence on whether the change lacks it.
struct FailureOfBase {
    Finding finding;
    Suspect suspect;
};

class ChangeEffects {
  public:
    // Both versions must outlive this object.
    ChangeEffects(RaftVersion& change, RaftVersion& base) : change_(change), base_(base) {}

    void add(const RunOfChange& run);
    // Notes what the base has done with the seed of a failure of the change.
    void add_failed(const Suspect& suspect, const RunResult& base_run);

    // Notes that the change has broken this run. If it elects no leader, it lacks most bugs of the
    // base, but hasn't fixed them.
    void add_broken(const RunId& run);

    // Lets the base repeat a sample of the passed runs, with about `budget` events.
    void repeat_passed_runs(std::uint64_t budget);
    // Compares the failures that only the base has had, with about `budget` events.
    void confirm_fixes(std::uint64_t budget);

    // Returns the first 10,000 runs. A long search has millions.
    const std::vector<RunOfChange>& runs() const { return runs_; }
    const ChangedRunCount& passed_runs() const { return passed_; }
    bool has_repeated_passed_runs() const { return has_repeated_; }
    bool has_repeated_only_sample() const { return is_sample_; }
    // Returns one failure for each ID that the change has fixed.
    const std::vector<FailureOfBase>& fixes() const { return fixes_; }
    std::uint64_t events_spent() const { return spent_; }

  private:
    void add_candidate(const Trial& trial, const RunResult& base_run);

    RaftVersion& change_;
    RaftVersion& base_;
    std::vector<RunOfChange> runs_;
    ChangedRunCount passed_;
    bool has_repeated_ = false;
    bool is_sample_ = false;
    // By group_id_of(), and then by the length of the run.
    std::map<std::string, std::multimap<std::uint64_t, FailureOfBase>> candidates_;
    std::vector<FailureOfBase> fixes_;
    std::uint64_t spent_ = 0;
};

}  // namespace whitewater::scenarios
