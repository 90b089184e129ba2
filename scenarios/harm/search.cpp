// Decides which run with a broken rule to continue next, and which harm to keep.
#include "scenarios/harm/search.hpp"

#include <algorithm>
#include <deque>
#include <utility>

#include "scenarios/harm/past.hpp"
#include "scenarios/language/features.hpp"
#include "scenarios/run/observers/forgetful_starts.hpp"
#include "scenarios/shrink/convincing.hpp"
#include "scenarios/swarm/opponent.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::uint64_t runs_per_round = 32;
constexpr std::uint64_t continuations_per_run = 16;
// After damage that no client has seen, the search tries this many more runs for a clearer case.
constexpr std::uint64_t runs_for_clearer_harm = 600;
// The limit of events for each run of the search, because a diverged Raft may flood the network.
constexpr std::uint64_t most_events_per_run = 100'000;

// How well a finding convinces, from least to most.
enum class HarmRank : std::uint8_t { no_harm, stop, broken_property, wrong_answer, lost_write };

HarmRank harm_rank_of(const Finding& finding) {
    if (finding.gravity != raft::Gravity::harm) return HarmRank::no_harm;
    const std::optional<raft::Check> check = finding.kind.check;
    if (check == raft::Check::durability && finding.subcase != Subcase::logged_read)
        return HarmRank::lost_write;
    if (check == raft::Check::linearizability) return HarmRank::wrong_answer;
    if (check) return HarmRank::broken_property;
    const bool has_stopped =
        finding.verdict == Verdict::safety || finding.kind.is(Family::recovery);
    return has_stopped ? HarmRank::stop : HarmRank::no_harm;
}

// Returns true if an earlier broken rule, other than the one under search and its consequences,
// concerns an entry of the harm. Then that other rule may be to blame.
bool has_other_cause(const Finding& harm, const RunResult& result) {
    return std::ranges::any_of(result.findings, [&](const Finding& other) {
        return other.gravity == raft::Gravity::hazard && other.event <= harm.event &&
               std::ranges::find_first_of(other.entries, harm.entries) != other.entries.end();
    });
}

// Returns the most convincing damage, such as a lost write, that follows from the broken rule which
// `word` names. Returns null if there is none.
// REQUIRES: the run had `word` as known, so that the rule's consequences are excused.
const Finding* harm_in(const RunResult& result, const std::string& word) {
    // A server that returns without its disk can harm any Raft.
    if (has_forgetful_start(result)) return nullptr;
    for (const RuledFinding& excused : result.excused())
        if (excused.finding.gravity == raft::Gravity::harm &&
            has_other_cause(excused.finding, result))
            return nullptr;
    // Once a leader lacks a committed entry, all kinds of things break, and a write that is lost
    // three terms later only makes a long story.
    sim::Seq last_event = ~sim::Seq{0};
    for (const RuledFinding& excused : result.excused())
        if (excused.word == word && excused.finding.kind.is(raft::Check::leader_completeness))
            last_event = std::min(last_event, excused.finding.event);
    // Ignore harm that comes after the harm of another bug. It proves nothing about this rule, and
    // the report would describe the other bug.
    for (const Finding& finding : result.findings)
        if (finding.gravity == raft::Gravity::harm && finding.event != 0)
            last_event = std::min(last_event, finding.event);
    const Finding* best = nullptr;
    HarmRank best_rank = HarmRank::no_harm;
    for (const RuledFinding& excused : result.excused()) {
        if (excused.word != word || excused.finding.event > last_event) continue;
        const HarmRank rank = harm_rank_of(excused.finding);
        if (rank <= best_rank) continue;
        best = &excused.finding;
        best_rank = rank;
    }
    return best;
}

class HarmSearch {
  public:
    // Prepares a search for the harm that a broken rule leads to. The failing scenarios lose their
    // checks that would end a run early, and the search is limited to the features that they use.
    HarmSearch(const HarmSearchInput& input, Executor& executor)
        : input_(input), executor_(executor), last_run_(input.most_runs) {
        for (Scenario& scenario : input_.failing) {
            // This self-check of our Raft would end each run too early.
            scenario.setup.raft.audit = false;
            scenario.setup.must.reset();
        }
        // Don't use optional features that the failing scenario lacks. The broken rule doesn't need
        // them, and they could trigger another bug.
        // The last scenario is the longest.
        const std::set<Feature> used = features_of(input_.failing.back());
        if (!used.contains(Feature::joint_consensus) && !used.contains(Feature::membership) &&
            !used.contains(Feature::learners))
            input_.missing.insert({Feature::membership, Feature::joint_consensus});
        for (const Feature feature : {Feature::transfers, Feature::snapshots})
            if (!used.contains(feature)) input_.missing.insert(feature);
    }

    // Runs the failing scenarios, and then searches in rounds. Two of three rounds continue a run
    // with a broken rule. The third looks for further such runs, because not every breach can do
    // harm.
    HarmSearchResult search() {
        try_all(input_.failing, {.continues_failure = true});
        for (std::uint64_t round = 0; !is_over() && round < input_.most_runs; ++round) {
            const Draws draws(Key(round).with("harm"));
            if (starting_runs_.empty() || round % 3 == 2)
                find_starting_runs(draws);
            else
                continue_starting_run(draws);
        }
        result_.cutoff = executor_.cutoff();
        return std::move(result_);
    }

  private:
    // A run with a broken rule, from which the search can try other continuations.
    struct StartingRun {
        Scenario scenario;
        Finding finding;
        bool continues_failure = false;
    };
    // The start that the scenarios of one round have in common.
    struct Past {
        Time end{};
        bool continues_failure = false;
    };

    bool is_over() { return result_.runs >= last_run_ || executor_.is_interrupted(); }

    void continue_starting_run(const Draws& draws) {
        const StartingRun start = std::move(starting_runs_.front());
        starting_runs_.pop_front();
        const std::optional<RunPrefix> past =
            prefix_up_to(start.scenario, executor_.record(start.scenario), start.finding);
        if (!past) return;
        std::vector<Scenario> futures;
        for (std::uint64_t i = 0; i < continuations_per_run; ++i)
            futures.push_back(continuation_of(*past, draws[std::to_string(i)], input_.missing));
        try_all(std::move(futures), {start.finding.at, start.continues_failure});
    }

    void find_starting_runs(const Draws& draws) {
        std::vector<Scenario> others;
        for (std::uint64_t i = 0; i < runs_per_round; ++i)
            others.push_back(other_run(draws[std::to_string(i)]));
        try_all(std::move(others), Past{});
    }

    // Returns a random scenario in which the rule may break again, in a way that does harm: a
    // failing scenario with another seed, or new scripted faults with similar settings.
    Scenario other_run(const Draws& draws) const {
        const std::uint64_t seed = draws["seed"].between(1, 1'000'000'000);
        Scenario other = input_.failing[draws.index_below(input_.failing.size())];
        Setup& setup = other.setup;
        setup.seed = seed;
        setup.is_lenient = true;
        setup.liveness = LivenessScope::all;
        if (setup.logs.empty() && setup.machines() < 8 && draws["larger"].one_in(2))
            setup.nodes = std::max(setup.nodes, draws["nodes"].between(3, 5));
        if (draws["same steps"].one_in(6)) return other;
        setup.logs.clear();
        setup.clients = clients_of_opponent;
        setup.raft.session_expiry = 0;
        setup.timeout = setup.attempt * 3;
        if (setup.machines() < 16) setup.nodes = draws["nodes"].any_of({3U, 3U, 4U, 5U, 5U});
        // Without pre-vote, check-quorum, or batching, a server with a stale log or term gets
        // further.
        const auto may_drop = [&](Feature feature) {
            return !input_.missing.contains(feature) && draws[row_of(feature).word].one_in(2);
        };
        if (may_drop(Feature::no_pre_vote)) setup.raft.pre_vote = false;
        // Leases rely on check-quorum, so a run with leases keeps it.
        if (may_drop(Feature::no_check_quorum) && setup.raft.reads != ReadMethod::lease)
            setup.raft.check_quorum = false;
        if (may_drop(Feature::batch)) setup.raft.batch = 1;
        return game_of_opponent(draws, setup, input_.missing);
    }

    // Runs the scenarios, and notes any damage. Each rule that breaks after the past becomes a new
    // point to continue from.
    void try_all(std::vector<Scenario> scenarios, const Past& past) {
        std::erase_if(scenarios,
                      [&](const auto& scenario) { return !executor_.is_applicable(scenario); });
        std::size_t next = 0;
        executor_.run(scenarios, {most_events_per_run, {}}, [&](const RunResult& result) {
            ++result_.runs;
            note_harm(scenarios[next], result, past);
            note_starting_runs(scenarios[next++], result, past);
            return result_.runs < last_run_;
        });
    }

    // Keeps the run as the search's result if the broken rule has led to more convincing harm than
    // in any run so far. Harm that a client sees, in a run with no other possible cause, ends the
    // search. Any other harm leaves it a limited number of further runs.
    void note_harm(const Scenario& scenario, const RunResult& result, const Past& past) {
        const Finding* harm = harm_in(result, input_.word);
        if (harm == nullptr) return;
        const HarmRank rank = harm_rank_of(*harm);
        // Prefer a run without initial logs and without a second broken rule. With initial logs, a
        // reader may doubt that Raft can reach that state. With a second rule, it is unclear which
        // is to blame.
        const bool is_pure =
            scenario.setup.logs.empty() &&
            std::ranges::none_of(result.findings, [&](const Finding& finding) {
                return finding.gravity == raft::Gravity::hazard && finding.event < harm->event;
            });
        if (std::pair(rank, is_pure) <= best_) return;
        best_ = {rank, is_pure};
        result_.harm = Shrunk{scenario, *harm, result.figures.records};
        result_.continues_failure = past.continues_failure;
        const std::uint64_t further_runs =
            rank >= HarmRank::wrong_answer && is_pure ? 0 : runs_for_clearer_harm;
        last_run_ = std::min(input_.most_runs, result_.runs + further_runs);
        // No client has seen this harm yet, so try next to continue from it.
        if (rank == HarmRank::broken_property)
            starting_runs_.push_front({scenario, *harm, past.continues_failure});
    }

    // Queues the run's broken rules as points to continue from. A rule that broke as a consequence
    // of the searched one is closer to real damage, so it goes to the front.
    void note_starting_runs(const Scenario& scenario, const RunResult& result, const Past& past) {
        constexpr std::size_t most_starting_runs = 8;
        for (const RuledFinding& excused : result.excused()) {
            const Finding& finding = excused.finding;
            if (excused.word != input_.word || finding.at <= past.end ||
                !may_lead_to_harm(finding.id))
                continue;
            const bool is_advice = finding.gravity == raft::Gravity::advice;
            if (excused.is_consequence())
                starting_runs_.push_front({scenario, finding, past.continues_failure});
            else if (starting_runs_.size() < (is_advice ? 1 : most_starting_runs))
                starting_runs_.push_back({scenario, finding, past.continues_failure});
            if (starting_runs_.size() > most_starting_runs) starting_runs_.pop_back();
        }
    }

    HarmSearchInput input_;
    Executor& executor_;
    std::uint64_t last_run_;
    std::deque<StartingRun> starting_runs_;
    HarmSearchResult result_;
    // The best damage so far: how convincing it is, and whether its run has neither initial logs
    // nor another broken rule before it.
    std::pair<HarmRank, bool> best_{};
};

// An executor whose runs fail only if damage follows from one given broken rule. For shrinking.
class HarmExecutor final : public Executor {
  public:
    HarmExecutor(Executor& executor, const std::string& word) : executor_(executor), word_(word) {}

    // Runs the scenarios, and passes on each result as failed only if it has harm that follows from
    // the broken rule. So the shrinker keeps that harm, and not just the breach.
    void run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
             const std::function<bool(const RunResult&)>& next) override {
        executor_.run(scenarios, bounds, [&](const RunResult& result) {
            RunResult filtered;
            filtered.figures = result.figures;
            if (const Finding* harm = harm_in(result, word_)) {
                filtered.fail_only_by(*harm);
                // Keep the broken rules and the other consequences, because the shrinker compares
                // them, too.
                for (const RuledFinding& excused : result.excused())
                    if (excused.word == word_) filtered.findings.push_back(excused.finding);
                for (const Finding& finding : result.findings)
                    if (finding.gravity == raft::Gravity::hazard)
                        filtered.findings.push_back(finding);
            }
            return next(filtered);
        });
    }
    sim::Trace record(const Scenario& scenario) override { return executor_.record(scenario); }
    bool is_interrupted() override { return executor_.is_interrupted(); }
    bool is_applicable(const Scenario& scenario) const override {
        return executor_.is_applicable(scenario);
    }
    Cutoff cutoff() const override { return executor_.cutoff(); }
    std::uint64_t events_for_other_seeds() const override {
        return executor_.events_for_other_seeds();
    }

  private:
    Executor& executor_;
    const std::string& word_;
};

// Returns a variant of the shrunk scenario in which a client sees the harm, or nullopt. The entry
// that a leader lacks is often an empty one. With a `put` in the right place, the same few steps
// lose a write.
std::optional<Scenario> with_harm_to_client(const Scenario& shrunk, HarmExecutor& executor) {
    std::vector<Scenario> variants;
    for (const Draft& draft : with_write_and_final_read(draft_of(shrunk)))
        if (const Result<Scenario> parsed = parse(print(scenario_of(draft)), "the harm"))
            variants.push_back(*parsed);
    if (variants.empty() || executor.is_interrupted()) return std::nullopt;
    std::optional<Scenario> harmful;
    // The results come in the order of `variants`, and returning false ends the runs. A
    // HarmExecutor puts the harm first among the findings.
    std::size_t next = 0;
    executor.run(variants, {most_events_per_run, {}}, [&](const RunResult& result) {
        if (!result.findings.empty() &&
            harm_rank_of(result.findings.front()) >= HarmRank::wrong_answer)
            harmful = variants[next];
        return !harmful && ++next < variants.size();
    });
    return harmful;
}

}  // namespace

bool may_lead_to_harm(std::string_view id) {
    const std::optional<raft::Check> check = finding_kind(id).check;
    // The harm of a raised term is a needless election, and the finding already names its victim.
    return check && raft::check_row(*check).gravity == raft::Gravity::hazard &&
           *check != raft::Check::pre_vote_first;
}

std::string known_entry_for(const Finding& finding) {
    return finding.gravity == raft::Gravity::advice ? finding.name() : finding.id;
}

HarmSearchResult search_harm(const HarmSearchInput& input, Executor& executor) {
    return HarmSearch(input, executor).search();
}

Shrunk shrink_harm(const Shrunk& harm, const std::string& word, Executor& executor) {
    HarmExecutor only_harm(executor, word);
    Shrunk shrunk = Shrinker(only_harm).shrink(harm.scenario).value_or(harm);
    if (harm_rank_of(shrunk.finding) != HarmRank::broken_property) return shrunk;
    const std::optional<Scenario> clearer = with_harm_to_client(shrunk.scenario, only_harm);
    return clearer ? Shrinker(only_harm).shrink(*clearer).value_or(shrunk) : shrunk;
}

}  // namespace whitewater::scenarios
