// A version of a Raft whose runs are computed instead of simulated, for tests of the classifier.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/triage/version.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::scenarios {

// How a run ends.
struct FakeEnd {
    const char* id = nullptr;  // null: it passes
    Verdict verdict = Verdict::passed;
    std::uint64_t second = 10;  // of simulated time
    std::uint64_t events_per_second = 1'000;
    std::uint64_t one_in = 1;  // other seeds than the original one end like this so rarely
};

class FakeRaft final : public RaftVersion {
  public:
    static constexpr std::uint64_t own_limit = 5'000'000;  // of the scenario, in events

    // A rare failure comes with the original seed only if the version is `unlucky`. With it, two
    // versions also fail with different seeds, as they do after a change of timing.
    enum class Luck : std::uint8_t { lucky, unlucky };
    FakeRaft(FakeEnd end, Luck luck) : end_(end), luck_(luck) {}

    RunResult original_run() const { return result_of({.most_events = own_limit}); }

    std::vector<RunResult> run(const std::vector<Trial>& trials) override {
        std::vector<RunResult> results;
        results.reserve(trials.size());
        for (const Trial& trial : trials) results.push_back(result_of(trial));
        return results;
    }
    std::string lack_in(const RunId& /*run*/) const override { return {}; }

  private:
    bool fails(const Trial& trial) const {
        if (trial.seeding == SeedChoice::original)
            return end_.one_in == 1 || luck_ == Luck::unlucky;
        return combine(trial.number, static_cast<std::uint64_t>(luck_)) % end_.one_in == 0;
    }

    RunResult result_of(const Trial& trial) const {
        FakeEnd end = fails(trial) ? end_ : FakeEnd();
        const std::uint64_t limit = std::min(trial.most_events, own_limit);
        RunResult result;
        result.figures.records = std::min(end.second * end.events_per_second, limit);
        if (result.figures.records == limit)
            end = {too_many_events, Verdict::undecided, limit / end.events_per_second};
        result.figures.ended = Time{static_cast<std::int64_t>(end.second) * 1'000'000};
        result.verdict = end.verdict;
        result.fingerprint = combine(result.figures.records, exit_code(end.verdict));
        if (end.id == nullptr) return result;
        Finding& finding = result.findings.emplace_back(make_finding(end.verdict, end.id, ""));
        finding.at = result.figures.ended;
        finding.event = result.figures.records;
        return result;
    }

    FakeEnd end_;
    Luck luck_;
};

}  // namespace whitewater::scenarios
