// Runs calm scenarios with the change, and keeps only the failures that the base lacks.
//
// Unchanged libraries fail many calm runs by design, so these failures don't go through the
// pipeline: they would fill the summary, and use up the budget for the failures of the search. They
// get the same trials and the same score (triage/suspect.hpp), with a budget of their own. A delay
// that stays unattributed is dropped, because it is only a delay. Any other finding is kept.
#include "scenarios/campaign/trials/calm_runs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <list>
#include <ranges>
#include <set>

#include "scenarios/campaign/trials/trials.hpp"
#include "scenarios/host/stopwatch.hpp"
#include "scenarios/run/calm_check.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/swarm/calm_scenario.hpp"
#include "scenarios/triage/comparison.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::campaign {

using scenarios::RunResult;
using scenarios::Suspect;
using scenarios::Trial;

namespace {

// A calm run has a few hundred events, unless the Raft ignores the scenario's timers.
constexpr std::uint64_t most_events_of_calm_run = 20'000;
constexpr std::uint64_t events_of_calm_runs = 1'000'000;
constexpr std::uint64_t events_to_compare_calm_runs = 1'000'000;

bool is_calm_id(const std::string& id) {
    return scenarios::finding_kind(id).is(scenarios::Family::calm);
}

bool waits_for_timer(const RunResult& pilot) {
    return scenarios::has_reached_a_limit(pilot) ||
           std::ranges::any_of(pilot.findings,
                               [](const auto& finding) { return is_calm_id(finding.id); });
}

// The base, with a finding for each check that it was excused from. Say that its leader changed, so
// that its lost read didn't count. A change that keeps that leader hasn't brought the loss.
class UnexcusedBase final : public scenarios::RaftVersion {
  public:
    explicit UnexcusedBase(RaftVersion& base) : base_(base) {}

    std::vector<RunResult> run(const std::vector<Trial>& trials) override {
        std::vector<RunResult> results = base_.run(trials);
        for (RunResult& result : results)
            for (const scenarios::Exemption& excuse : result.exemptions)
                if (excuse.is(scenarios::ExemptionKind::calm_not_checked))
                    result.findings.push_back(
                        make_finding(scenarios::Verdict::liveness, excuse.what, excuse.reason));
        return results;
    }
    std::string lack_in(const scenarios::RunId& run) const override { return base_.lack_in(run); }

  private:
    RaftVersion& base_;
};

// Returns the swarm without what the base lacks, because a new feature may well wait for a timer.
// Real storage is left out for its cost.
scenarios::Swarm swarm_for_both(scenarios::Swarm swarm, const scenarios::GuestRaft& base) {
    swarm.missing.merge(base.unsupported_features(swarm.base.setup));
    const ww_raft& declared = base.adapter().functions();
    for (const char* option : {declared.files_option, declared.rot_option})
        if (option != nullptr) swarm.options.erase(option);
    for (auto& option : swarm.options)
        std::erase_if(option.second, [&](const std::string& value) {
            return !scenarios::option_mistake(&base.adapter(), option.first, value).empty();
        });
    return swarm;
}

class CalmComparison {
  public:
    CalmComparison(const Runs& search, const std::function<void(double)>& show_progress)
        : options_(search.options()),
          swarm_(swarm_for_both(search.swarm(), options_.base->raft())),
          show_progress_(show_progress) {}

    // Returns false if the base waits for a timer even to serve one write, as KRaft does.
    // Otherwise, drops each option's value with which it does so. Say that an option delays each
    // save by a quarter of a heartbeat. It would hide other delays, and blame a fix that waits for
    // one more save.
    bool try_to_fit_swarm_to_base() {
        if (!allows_calm_scenarios(swarm_)) return false;
        for (const auto& [name, values] : swarm_.options)
            for (std::size_t i = 1; i < values.size(); ++i)
                if (!swarm_.base.setup.options.contains(name))
                    pilots_.push_back({{name, values[i]}});
        std::vector<Trial> trials;
        for (std::uint64_t i = 0; i < pilots_.size(); ++i)
            trials.push_back({.run = {i, of_pilots}, .most_events = most_events_of_calm_run});
        const std::vector<RunResult> plain = base_.run({trials.front()});
        if (plain.empty() || waits_for_timer(plain.front())) return false;
        trials.erase(trials.begin());
        const std::vector<RunResult> results = base_.run(trials);
        for (std::size_t i = 0; i < results.size(); ++i)
            for (const auto& [name, value] : pilots_[i + 1])
                if (waits_for_timer(results[i])) std::erase(swarm_.options[name], value);
        base_trials_.end_workers();  // they have the former swarm
        return true;
    }

    CalmRuns run(std::uint64_t first_seed, std::uint64_t count) {
        constexpr std::uint64_t batch = 50;
        std::uint64_t runs = 0;
        while (runs < count && events_ < events_of_calm_runs && !options_.is_interrupted()) {
            done_ = host::fraction_of(runs, count);
            std::vector<Trial> trials;
            for (; trials.size() < batch && runs < count; ++runs)
                trials.push_back(
                    {.run = {.seed = first_seed + runs}, .most_events = most_events_of_calm_run});
            const std::vector<RunResult> results = change_.run(trials);
            for (const auto& [trial, result] : std::views::zip(trials, results))
                add(trial.run, result);
        }
        compare();
        found_.summary = fmt::format("calm runs: {}; the base repeated {} of their findings", runs,
                                     suspects_.size());
        return found_;
    }

  private:
    // The scenario in the RunId of a pilot run, whose seed is an index into `pilots_`.
    static constexpr std::size_t of_pilots = 1;

    scenarios::Scenario scenario_of(const scenarios::RunId& run) const {
        if (run.scenario != of_pilots) return calm_scenario(run.seed, swarm_);
        scenarios::Scenario pilot = plain_calm_scenario(swarm_);
        pilot.setup.options.insert_range(pilots_[run.seed]);
        return pilot;
    }

    Trials trials_with(const std::shared_ptr<rafts::Guest>& version) {
        return {
            version,
            [this](const scenarios::RunId& run) { return OriginalRun{scenario_of(run), options_}; },
            options_, [this] { show_progress_(done_); }};
    }

    CalmExample& ensure_example(const scenarios::RunId& run) {
        return found_.examples.try_emplace(run.seed, CalmExample{scenario_of(run)}).first->second;
    }

    // Makes each finding of the change's run a suspect. A delay that is marked as known needs no
    // comparison, so its first run becomes an example at once.
    void add(const scenarios::RunId& run, const RunResult& result) {
        events_ += result.figures.records;
        for (const std::string& word : result.known_words())
            if (is_calm_id(word) && shown_ids_.insert(word).second) ensure_example(run);
        for (const scenarios::Finding& finding : result.findings)
            if (!gravity_of(finding).empty())
                suspects_.push_back({.run = run,
                                     .id = finding.id,
                                     .event = finding.event,
                                     .time = finding.at,
                                     .events = result.figures.records});
    }

    // Chooses one example for each ID: the shortest run in which it is new.
    void compare() {
        std::vector<Suspect*> suspects;
        for (Suspect& suspect : suspects_) suspects.push_back(&suspect);
        scenarios::VersionComparison comparison(change_, base_, events_to_compare_calm_runs);
        comparison.add(suspects);
        comparison.decide_rest();
        using enum scenarios::Attribution;
        const auto rank = [](const Suspect* suspect) {
            return std::pair(suspect->attribution != is_new, suspect->events);
        };
        std::ranges::stable_sort(suspects, {}, rank);
        for (const Suspect* suspect : suspects) {
            const bool counts = suspect->attribution == is_new ||
                                (suspect->attribution == unattributed && !is_calm_id(suspect->id));
            if (counts && shown_ids_.insert(suspect->id).second)
                ensure_example(suspect->run).suspects.push_back(*suspect);
        }
    }

    const SimulationOptions& options_;
    scenarios::Swarm swarm_;
    // The option that each pilot run sets. The first one sets none.
    std::vector<scenarios::OptionValues> pilots_ = std::vector<scenarios::OptionValues>(1);
    const std::function<void(double)>& show_progress_;
    Trials change_ = trials_with(options_.guest);
    Trials base_trials_ = trials_with(options_.base);
    UnexcusedBase base_{base_trials_};
    std::list<Suspect> suspects_;
    std::set<std::string> shown_ids_;  // that have an example
    CalmRuns found_;
    std::uint64_t events_ = 0;
    double done_ = 0;
};

}  // namespace

CalmRuns compare_calm_runs(const Runs& search, std::uint64_t count,
                           const std::function<void(double)>& show_progress) {
    CalmComparison comparison(search, show_progress);
    if (!comparison.try_to_fit_swarm_to_base())
        return {.summary = "calm runs: none, because they don't suit this Raft or these settings"};
    return comparison.run(search.plan().seeds->first, count);
}

}  // namespace whitewater::campaign
