// Tries a kept failure with today's code.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/project/kept_failure.hpp"
#include "scenarios/runner/findings.hpp"

namespace whitewater::scenarios {

namespace {

// A mended failure gets all of these in each test, so a long scenario gets fewer.
constexpr std::uint64_t most_other_seeds = 200;
constexpr std::uint64_t events_of_other_seeds = 200'000;

class Retrier {
  public:
    Retrier(const KeptExample& example, Executor& executor, const GuestRaft* guest)
        : example_(example), executor_(executor), guest_(guest) {}

    Retrial run() {
        const Scenario& shortest = example_.forms.front();
        best_.scenario = shortest;
        if (finds_it_in({shortest})) return best_;
        std::vector<Scenario> others(example_.forms.begin() + 1, example_.forms.end());
        const std::uint64_t seeds =
            example_.patience * std::min(most_other_seeds, events_of_other_seeds / (events_ + 1));
        for (std::uint64_t step = 1; step <= seeds; ++step)
            others.emplace_back(shortest).setup.seed += step;
        finds_it_in(others);
        return best_;
    }

  private:
    bool finds_it_in(const std::vector<Scenario>& forms) {
        std::size_t position = 0;
        executor_.run(forms, {}, [&](const RunResult& result) {
            take(forms[position++], result);
            return !best_.cause;
        });
        return best_.cause.has_value();
    }

    void take(const Scenario& form, const RunResult& result) {
        const bool is_first = std::exchange(events_, result.figures.records) == 0;
        // The steps of a shrunk scenario only fit its own run. So it means nothing if one fails.
        const bool is_real = !result.findings.empty() && !is_about_steps(result.findings.front());
        if (!is_real && !hides_it(result)) best_.has_passed = true;
        if (result.findings.empty()) {
            if (is_first) best_.result = result;
            return;
        }
        if (!has_symptom(result) && (!is_real || !best_.result.findings.empty())) return;
        const Signs signs =
            within(form, result, signs_of(result, executor_.record(form), form.setup, guest_));
        best_ = {form, result, signs, std::nullopt, best_.has_passed};
        const Cause cause = example_.cause.value_or(cause_of(signs));
        if (has_symptom(result) && likeness_of(signs, cause) != Likeness::different)
            best_.cause = cause;
    }

    // Returns true if a word of --known has ended the run, or has excused the kept finding.
    bool hides_it(const RunResult& result) const {
        return was_ended_by_known(result) ||
               std::any_of(result.excused.begin(), result.excused.end(), [this](const auto& each) {
                   return each.finding.id == example_.finding.id;
               });
    }

    bool has_symptom(const RunResult& result) const {
        if (example_.cause)
            return example_.cause->symptoms.contains(symptom_of(first_finding(result).id));
        const std::string& id = example_.finding.id;
        return std::any_of(result.findings.begin(), result.findings.end(), [&id](const auto& each) {
            return each.id == id || each.signature == id || each.was_called(id);
        });
    }

    const KeptExample& example_;
    Executor& executor_;
    const GuestRaft* guest_;
    Retrial best_;
    std::uint64_t events_ = 0;  // of the last run
};

}  // namespace

Retrial try_again(const KeptExample& example, Executor& executor, const GuestRaft* guest) {
    Retrial trial = Retrier(example, executor, guest).run();
    trial.result.seed = trial.scenario.setup.seed;
    return trial;
}

void excuse_as_known(RunResult& result, const KeptFailure& known) {
    const Finding worst = result.findings.front();
    result.exemptions.push_back(
        {"kept.known_cause", worst.id, "it has the cause of " + known.folder});
    result.verdict = Verdict::vacuous;
    result.findings = {make_finding(
        result.verdict, ended_by_known,
        fmt::format("the known failure {} ended the run: {}", known.folder, worst.sentence))};
}

}  // namespace whitewater::scenarios
