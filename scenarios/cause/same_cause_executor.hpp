// Keeps the shrinker from slipping to another bug that ends with the same ID.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "scenarios/cause/cause.hpp"
#include "scenarios/shrink/shrinker.hpp"

namespace whitewater::scenarios {

// Lets each run pass that has another symptom than the first failed run, or a known cause that the
// first one doesn't have.
class SameCauseExecutor final : public Executor {
  public:
    // `guest` is null for our own Raft.
    SameCauseExecutor(Executor& inner, const GuestRaft* guest, std::vector<Cause> known)
        : inner_(inner), guest_(guest), known_(std::move(known)) {}

    void run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
             const std::function<bool(const RunResult&)>& next) override {
        std::size_t position = 0;
        inner_.run(scenarios, bounds, [&](const RunResult& result) {
            const Scenario& scenario = scenarios[position++];
            if (result.findings.empty() || is_wanted(scenario, result)) return next(result);
            return next(RunResult());
        });
    }
    sim::Trace record(const Scenario& scenario) override { return inner_.record(scenario); }
    bool is_interrupted() override { return inner_.is_interrupted(); }
    bool is_applicable(const Scenario& scenario) const override {
        return inner_.is_applicable(scenario);
    }
    Cutoff cutoff() const override { return inner_.cutoff(); }
    std::uint64_t events_for_other_seeds() const override {
        return inner_.events_for_other_seeds();
    }

  private:
    bool is_wanted(const Scenario& scenario, const RunResult& result) {
        const std::string symptom = symptom_of(first_finding(result).id);
        const bool is_first = !symptom_.has_value();
        if (is_first) symptom_ = symptom;
        if (symptom != symptom_) return false;
        std::erase_if(known_, [&](const Cause& each) { return !each.symptoms.contains(symptom); });
        if (known_.empty()) return true;
        const Signs signs = signs_of(result, record(scenario), scenario.setup, guest_);
        const auto is_same = [&signs](const Cause& each) {
            return likeness_of(signs, each) == Likeness::same;
        };
        if (is_first) std::erase_if(known_, is_same);
        return std::none_of(known_.begin(), known_.end(), is_same);
    }

    Executor& inner_;
    const GuestRaft* guest_;
    std::vector<Cause> known_;
    std::optional<std::string> symptom_;
};

}  // namespace whitewater::scenarios
