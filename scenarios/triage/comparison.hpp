// Chooses the runs that show which failures a change has brought; suspect.hpp has the rule. All
// limits count events and not time, so each machine gets the same verdicts.
#pragma once

#include <functional>
#include <map>
#include <vector>

#include "scenarios/triage/version.hpp"

namespace whitewater::scenarios {

class VersionComparison {
  public:
    // `budget` is about the number of events for runs with other seeds. A failure that looks new
    // gets up to three times as many. Both versions must outlive this object.
    VersionComparison(RaftVersion& change, RaftVersion& base, std::uint64_t budget)
        : change_(change), base_(base), budget_(budget) {}

    // Repeats the suspects' runs with the base, and returns its results. That shows most old
    // failures to be old. The suspects must outlive this object.
    std::vector<RunResult> add(const std::vector<Suspect*>& suspects);
    // Marks those of the latest suspects as new for which a few seeds leave no doubt.
    void decide_blatant();
    // Decides as many of the other suspects as the budget allows. Call it once, after all add().
    // A suspect for which `needs_verdict` returns true gets as many events as one that looks new.
    using SuspectTest = std::function<bool(const Suspect&)>;
    void decide_rest(const SuspectTest& needs_verdict = {});

    std::uint64_t events_spent() const { return spent_; }

  private:
    // A suspect, and the cost of more runs.
    struct Inquiry {
        Suspect* suspect = nullptr;
        RunResult base_run{};           // with the original seed; only its findings
        std::uint64_t most_events = 0;  // the limit for each run
        std::uint64_t most_cost = 0;    // of a run that has the failure
        std::uint64_t cost = 0;         // the expected events of one pair of runs
        std::uint64_t pairs = 0;        // the pairs that were started so far
        std::uint64_t spent = 0;

        Trial trial(SeedChoice seeding) const;
        std::uint64_t cost_of(const RunResult& run) const;
    };
    // The evidence so far on the suspects with one group_id_of().
    struct EarlyEvidence {
        bool is_in_base = false;
        std::uint64_t unexplained = 0;    // the suspects that the base lacks with the same seed
        const Suspect* proven = nullptr;  // one that is new
    };
    using Round = std::vector<std::pair<Inquiry*, Trial>>;

    void repeat_if_inconclusive(RaftVersion& version, const Trial& trial, const Finding& failure,
                                RunResult& result);
    void probe(Inquiry inquiry, EarlyEvidence& evidence);
    void add_pair(Inquiry& inquiry, SeedChoice seeding, Round& round);
    Round next_round(const Scoreboard& board, const SuspectTest& needs_verdict);
    bool run_and_score(const Round& round, Scoreboard& board);

    RaftVersion& change_;
    RaftVersion& base_;
    std::uint64_t budget_;
    std::uint64_t spent_ = 0;
    TrialRepeater repeater_{budget_};
    std::vector<Inquiry> inquiries_;
    std::size_t probed_ = 0;  // the inquiries that decide_blatant() has seen
    std::map<std::string, EarlyEvidence> evidence_;
};

}  // namespace whitewater::scenarios
