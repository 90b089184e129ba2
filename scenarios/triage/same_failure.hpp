// Recognizes a failure in a run of another version of the Raft.
//
// A failure is identified by its symptom, the finding with which it began (failure_pattern.hpp).
// Shrinking keeps the symptom, and a cause adds the features that the failure needs. Between two
// versions, the symptom's ID may differ in two ways, which this file knows.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "scenarios/run/run.hpp"

namespace whitewater::scenarios {

inline constexpr const char* too_many_events = "events.too_many";

// Returns true if the ID means that the cluster made no progress: `too_many_events`, or any ID of
// the check `recovery`.
bool is_stall(const std::string& id);

// Returns the ID under which failures are compared. All stalls share one, because it is chance how
// a stalled cluster fails to recover.
std::string group_id_of(const std::string& id);

// Returns the finding of the run that has the same group_id_of(), or null. A healthy run may reach
// the event limit, too, so that finding matches only itself.
const Finding* match_in(const RunResult& run, const std::string& id);

// Also matches a crash whose message the change has reworded, which gives it another ID.
class FailureMatcher {
  public:
    // Notes an ID that the changed version has had. That crash can't be the reworded one.
    void add_id_of_change(const std::string& id) { ids_of_change_.insert(id); }

    // Returns the finding in `base`, the old version's run, that is the failure `id`, or null. Two
    // crashes match if they once came at the same event, or if they are in the same function.
    // `event` is 0 if it is unknown.
    const Finding* match_in_base(const RunResult& base, const std::string& id, sim::Seq event);

  private:
    std::set<std::string> ids_of_change_;
    // Pairs of IDs that name the same crash, in the changed version and in the old one.
    std::set<std::pair<std::string, std::string>> equivalent_crash_ids_;
};

// Returns true if the run lacks `failure`, a finding from another run of the scenario, but another
// failure or a limit of ours has ended it before it could tell.
bool is_inconclusive_about(const RunResult& run, const Finding& failure);

// Returns true if a limit of ours has ended the run or one of its checks.
bool has_reached_a_limit(const RunResult& run);

}  // namespace whitewater::scenarios
