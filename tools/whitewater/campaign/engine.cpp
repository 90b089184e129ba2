// Takes the outcomes of a pool, and adds what only the main process knows.
#include "tools/whitewater/campaign/engine.hpp"

#include <csignal>
#include <set>
#include <utility>

#include "tools/whitewater/campaign/workers/scenario_task.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

namespace {

bool is_lost(const Outcome& outcome) {
    const std::optional<Death>& death = outcome.death;
    return death && death->cause == Death::Cause::signal && death->code == SIGKILL;
}

}  // namespace

void carry_out(const Campaign& campaign, const SimulationOptions& options, Summary& summary) {
    Pool pool(campaign.work, campaign.task,
              {.jobs = options.jobs,
               .is_interrupted = options.is_interrupted,
               .report = campaign.show_progress});
    std::set<std::pair<std::size_t, std::string>> confirmed;  // scenarios and IDs
    for (Next next = Next::run; next != Next::nothing;) {
        const Stopwatch waited;
        std::optional<Outcome> outcome = pool.next();
        if (!outcome) return;
        if (is_lost(*outcome))
            outcome = outcome_alone(campaign.task,
                                    {outcome->scenario, outcome->seed, options.is_interrupted});
        const RunId run = campaign.run_of(*outcome);
        ScenarioAnswer answer = answer_of(*outcome);
        scenarios::RunResult& result = answer.result;
        result.seed = run.seed;
        result.raft = options.raft();
        if (outcome->death)
            judge_death(campaign.scenario_of(run), run_options(options),
                        {0, run.seed, options.is_interrupted}, result);
        ignore_known(result, options.known);  // also if the worker died
        if (!result.findings.empty() && !was_ended_by_known(result)) {
            if (!outcome->is_alone && !confirmed.contains({run.scenario, result.findings[0].id}))
                confirm({campaign.scenario_of(run)}, {run_options(options), options.twice},
                        {0, run.seed, options.is_interrupted}, result);
            confirmed.emplace(run.scenario, result.findings[0].id);
        }
        summary.add_time(run.scenario, waited.elapsed());
        next = campaign.take(run, std::move(answer));
        if (next == Next::scenario) pool.skip(outcome->scenario);
    }
}

}  // namespace whitewater::tools
