// Sorts failed runs by their causes, and needs only one shrunk run for each.
//
// A search may fail 500 times for three bugs, and a user wants three reports. The finding that sets
// a run's verdict can't tell the bugs apart: one unsaved vote ends as two leaders in one run, and
// as a lost write in the next. So failures are compared by their symptom, the ID of their earliest
// finding. Failures with different symptoms are never in the same group. Nor are two servers that
// exit without a message through different callers of one function, although they share an ID.
//
// One symptom may still have several causes, so each run also has ingredients (ingredients.hpp).
// Features, such as a snapshot or a learner, and options that differ from their defaults can tell
// two bugs apart. Circumstances, such as a restart or a late message, never do, because many runs
// have them by chance. A random run uses many features that its failure doesn't need, and a shrunk
// one uses few. But shrinking is slow, so the runs of one symptom are divided like this:
//
// 1. Shrink the first remaining run. It is the example of a new group.
// 2. Of the features and options that the example has both before and after shrinking, take the one
//    that the most remaining runs have.
// 3. All remaining runs with that ingredient join the group, whatever else they have. If step 2
//    found none, or if this is the symptom's fifth group, all remaining runs join it.
// 4. If runs remain, go back to step 1.
//
// A symptom that is a broken rule of Raft, such as an unsaved vote, is so specific that two further
// rules apply. Options don't divide its runs, because they are only different ways to reach one
// bug. And if any run or shrunk example breaks the rule without a feature, the bug needs none, so
// all runs form one group. They also do if an example can't be shrunk. Stalls, crashes, and broken
// properties, such as two leaders, are no broken rules.
//
// For example, 100 runs begin with the same kind of stall. The first shrinks to a run in which n3
// restarts, n1 takes a snapshot, and n4 is a learner. The restart is only a circumstance. 70 runs
// have a snapshot, and 40 have a learner, so the 70 form the first group. The first of the other 30
// shrinks to a run in which n1 transfers its leadership to n2. 25 of the 30 have a transfer, and
// form the second group. A run with both a snapshot and a transfer is already in the first. The
// next example shrinks to a mere restart, so the last five runs form the third group.
//
// A group's cause is its symptom, and the ingredients that all its runs and its shrunk example
// share. The first cause above needs a snapshot, but no learner, because some of the 70 have none.
// Without a shrunk example, it needs nothing. An option at its default counts only if the group has
// at least 16 runs. If more than three options differ from their defaults, none of those counts,
// because shrinking probably ended early. `whitewater keep` saves the cause. A later failure has
// that cause if it has the symptom, and each feature and option that the cause needs (has_cause()
// in cause.hpp). Its further features and its circumstances don't matter.
//
// A run may have several failures, and then all but the first are `later` ones. They are often
// effects of the first that the judge can't link to it, so the summary lists them under that one. A
// later failure joins a group like any other, but is never shrunk. Those that fit no group form one
// more.
//
// This is a heuristic. Two bugs with the same symptom and features look like one, and a bug that
// either of two features can trigger looks like two.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "scenarios/triage/causes/cause.hpp"
#include "scenarios/triage/causes/failed_runs.hpp"

namespace whitewater::scenarios {

struct CauseGroup {
    FailureCause cause{};  // the caller fills in `rate.total`
    RunList runs{};
    const FailedRun* example = nullptr;
    // The example's features, options, and circumstances after shrinking.
    std::optional<Ingredients> shrunk{};
};

// Shrinks the run, and returns its remaining features, options, and circumstances. Returns nullopt
// if it can't be shrunk.
using ShrunkIngredients = std::function<std::optional<Ingredients>(const FailedRun&)>;

// Returns, for each group of failures, the later failures that are listed under it.
std::vector<RunList> later_failures_of(const std::vector<RunList>& groups);

// Returns one group for each cause, those with the most frequent finding ID first. Examples are
// taken and shrunk from the front of `runs`, so put the best ones there, and later failures last.
std::vector<CauseGroup> group_by_cause(const RunList& runs, const ShrunkIngredients& shrink);

}  // namespace whitewater::scenarios
