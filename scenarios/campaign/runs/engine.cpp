// Takes the results from the worker processes, and adds what only the main process knows.
#include "scenarios/campaign/runs/engine.hpp"

#include <algorithm>
#include <csignal>
#include <set>
#include <utility>

#include "scenarios/campaign/runs/scenario_task.hpp"
#include "scenarios/host/stopwatch.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::campaign {

namespace {

bool was_killed_from_outside(const workers::Outcome& outcome) {
    const std::optional<workers::Death>& death = outcome.death;
    return death && death->cause == workers::Death::Cause::signal && death->code == SIGKILL;
}

// Turns a finding "exit" into an interruption. At a time limit, Slurm and systemd send SIGTERM to
// each process of the job, including the program under test. That is no bug of the Raft, so the run
// must be repeated later, and not saved as a failure.
void blame_exit_on_interrupt(scenarios::RunResult& result) {
    const auto is_exit = [](const scenarios::Finding& finding) {
        return finding.kind.is(scenarios::Family::exit);
    };
    if (std::ranges::none_of(result.findings, is_exit)) return;
    result.verdict = scenarios::Verdict::interrupted;
    result.findings = {scenarios::make_finding(result.verdict, "interrupted.by_user",
                                               "interrupted when the Raft's program ended")};
}

void note_slow_seed(const CampaignRequest& campaign, const workers::SlowSeed& slow,
                    host::Notifier& notifier) {
    if (slow.running < campaign.slow_run_after) return;
    const RunId run = campaign.run_of({slow.seed, slow.scenario});
    notifier.note(
        "seed {} of {} is slow: still running after {} s, at {} of simulated time, {} events",
        run.seed, campaign.scenario_of(run).source.file, slow.running.count(),
        to_text(slow.activity.now), slow.activity.steps);
}

// Passes on what an adapter in a shared object has printed, because people debug it that way. The
// output of a separate program is only stored with its failures.
void pass_on_output(const workers::Outcome& outcome, const scenarios::RaftUnderTest& raft,
                    host::Notifier& notifier) {
    const std::string& output = outcome.death ? outcome.death->output : outcome.output;
    if (!output.empty() && !raft.is_program) notifier.on_output(output);
}

// Returns the answer for a run that killed its worker. The findings before the crash were lost with
// the worker, so this repeats the run up to that point in another one.
ScenarioAnswer answer_up_to_death(const scenarios::Scenario& scenario,
                                  const workers::Outcome& outcome, const SimulationOptions& options,
                                  scenarios::SeparationScope reach) {
    const auto attempt = [&](const scenarios::RunOptions& attempt_options) {
        ScenarioAnswer answer = answer_of(outcome);
        answer.ingredients = recover_lost_findings(
            scenario, attempt_options,
            {.seed = scenario.setup.seed, .should_stop = options.is_interrupted}, answer.result);
        ignore_known(answer.result, attempt_options.known);
        return answer;
    };
    return run_and_separate_failures(attempt, run_options(options), reach);
}

bool needs_confirmation(const ScenarioAnswer& answer, const CampaignRequest& campaign) {
    const bool has_only_listed_bugs =
        !answer.failures.empty() && std::ranges::all_of(answer.failures, campaign.is_listed_bug);
    return !answer.result.findings.empty() && !is_inconclusive(answer.result) &&
           !has_only_listed_bugs;
}

// Removes the failures that are only advice, unless the run's worst finding belongs to them. They
// would get their own entries and folders. `test` keeps them, because it must list all that would
// fail once the graver failures are marked as known.
void drop_lesser_advice(ScenarioAnswer& answer) {
    std::erase_if(answer.failures, [&answer](const scenarios::FailedRun& failed) {
        return failed.finding.gravity == raft::Gravity::advice &&
               !ids_of(failed).contains(answer.result.findings.front().id);
    });
}

// Returns how many workers to start at first: one for each 32 runs. With fewer runs, a worker's
// program may take longer to start than to run them.
unsigned workers_worth_starting(const std::vector<workers::SeedRange>& work) {
    constexpr std::uint64_t runs_per_worker = 32;
    constexpr std::uint64_t plenty = 1'000'000;  // so the sum can't overflow
    std::uint64_t runs = 0;
    for (const workers::SeedRange& seeds : work)
        runs += std::min(seeds.last - seeds.first, plenty) + 1;
    return static_cast<unsigned>((std::min(runs, plenty) + runs_per_worker - 1) / runs_per_worker);
}

// Returns the pool for the campaign's runs. It uses the persistent workers, if the options have
// any.
workers::Pool pool_of(const CampaignRequest& campaign, const SimulationOptions& options,
                      host::Notifier& notifier) {
    workers::PoolOptions pool_options{.jobs = options.jobs,
                                      .reuses_workers = options.guest == nullptr,
                                      .is_interrupted = options.is_interrupted,
                                      .report = campaign.show_progress,
                                      .report_slow = [&](const workers::SlowSeed& slow) {
                                          note_slow_seed(campaign, slow, notifier);
                                      }};
    if (options.persistent_workers == nullptr) return {campaign.work, campaign.task, pool_options};
    options.persistent_workers->set_task(persistent_task(run_options(options), campaign.task));
    pool_options.jobs_at_first = workers_worth_starting(campaign.work);
    return {campaign.work, *options.persistent_workers, pool_options};
}

}  // namespace

// Takes each outcome from the pool, completes it, and passes it to `campaign.take`, which says how
// to go on. Completing it may take further runs: to retry a seed that was killed from outside, to
// recover the findings before a crash, and to confirm a new failure in a process of its own.
// workers/worker.hpp explains how the seeds get to the workers.
void run_campaign(const CampaignRequest& campaign, const SimulationOptions& options,
                  std::vector<Duration>& times, host::Notifier& notifier) {
    workers::Pool pool = pool_of(campaign, options, notifier);
    // The scenario and ID of each failure that was already checked in a process of its own.
    std::set<std::pair<std::size_t, std::string>> confirmed;
    for (AfterRun next = AfterRun::run; next != AfterRun::nothing;) {
        const host::Stopwatch waited;
        std::optional<workers::Outcome> outcome = pool.next();
        if (!outcome) return;
        if (was_killed_from_outside(*outcome))
            outcome = workers::outcome_alone(
                campaign.task, {outcome->scenario, outcome->seed, options.is_interrupted});
        const RunId run = campaign.run_of({outcome->seed, outcome->scenario});
        pass_on_output(*outcome, options.raft(), notifier);
        // With `has_slept`, the pool has already repeated the seed, and this is the second try.
        if (outcome->has_slept && !outcome->death)
            notifier.note("seed {} of {} slept for seconds, but not when it was rerun", run.seed,
                          campaign.scenario_of(run).source.file);
        ScenarioAnswer answer =
            outcome->death
                ? answer_up_to_death(campaign.scenario_of(run), *outcome, options, campaign.reach)
                : answer_of(*outcome);
        scenarios::RunResult& result = answer.result;
        result.seed = run.seed;
        result.raft = options.raft().name;
        if (needs_confirmation(answer, campaign)) {
            const std::string& id = result.findings[0].id;
            // A run that was the first in its process can't depend on earlier runs.
            if (!outcome->is_alone && !confirmed.contains({run.scenario, id}))
                confirm_in_new_process(
                    {campaign.scenario_of(run)}, {run_options(options), options.twice},
                    {.seed = run.seed, .should_stop = options.is_interrupted}, result);
            // The confirmation may have put another finding first.
            confirmed.emplace(run.scenario, result.findings[0].id);
        }
        // The worker's list of failures is outdated if the confirmation has changed the findings. A
        // null function means that the run isn't repeated to separate them.
        if (answer.failures.empty() || depends_on_earlier_runs(result))
            answer.failures = failures_in({result, answer.ingredients}, nullptr, campaign.reach);
        if (campaign.reach == scenarios::SeparationScope::as_run) drop_lesser_advice(answer);
        if (options.is_interrupted()) blame_exit_on_interrupt(result);
        times[run.scenario] = times[run.scenario] + waited.elapsed();
        next = campaign.take(run, std::move(answer));
        // The command needs no more seeds of this scenario.
        if (next == AfterRun::scenario) pool.skip(outcome->scenario);
    }
}

}  // namespace whitewater::campaign
