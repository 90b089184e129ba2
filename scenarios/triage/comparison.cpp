// Divides a budget of simulated events among the failures that a change may have brought. Those
// with short runs, and those that look new, go first.
#include "scenarios/triage/comparison.hpp"

#include <algorithm>
#include <bit>
#include <ranges>

#include "scenarios/triage/same_failure.hpp"

namespace whitewater::scenarios {

namespace {

// The pairs of runs that happen in parallel before they are scored. It affects the verdicts, so it
// must not depend on the number of cores.
constexpr std::size_t pairs_of_a_round = 24;
// The cost of starting and ending a run, in events.
constexpr std::uint64_t overhead_of_a_run = 2'000;
// A failure that looks new may be repeated until this many times the budget of events is spent.
constexpr std::uint64_t budget_factor_if_likely_new = 3;
// A failure gets at most one pair of runs (old and changed version) for this many events of the
// budget. Otherwise, the test of a tiny Raft would spend all its time on a failure that doesn't
// repeat.
constexpr std::uint64_t budget_per_pair = 30'000;
// The probes of decide_blatant() get a quarter of the budget.
constexpr std::uint64_t probes_get_one_in = 4;

// Returns the limit of events for each further run. If the failure is that a run reached the
// scenario's event limit, each repetition would take minutes. So both versions then get a limit
// that follows from the base's run, and the question is which of them keeps exceeding it.
std::uint64_t event_limit_for(const Suspect& suspect, const RunResult& base_run) {
    const std::uint64_t events_of_base = base_run.figures.records;
    if (suspect.id == too_many_events) return event_limit_for_rerun(events_of_base);
    return event_limit_for_rerun(std::max(suspect.events, events_of_base));
}

// Returns the most events that a run with the failure takes from the budget. A stalled run may have
// a hundred times the events of a healthy one, and the budget has to last for a dozen of them. If
// the base's run ended early in another failure, its length is no guide.
std::uint64_t cost_limit_for(const Suspect& suspect, const RunResult& base_run) {
    if (is_stall(suspect.id) && base_run.findings.empty())
        return event_limit_for_rerun(base_run.figures.records);
    return event_limit_for(suspect, base_run);
}

// Returns as much of the suspect's finding as is_inconclusive_about() needs.
Finding finding_of_suspect(const Suspect& suspect) {
    return {.kind = finding_kind(suspect.id), .id = suspect.id, .at = suspect.time};
}

}  // namespace

// Returns the next run. With SeedChoice::close, the faults stay the same, so the failure comes at
// about the same event or not at all. Such a run can stop early.
Trial VersionComparison::Inquiry::trial(SeedChoice seeding) const {
    constexpr std::uint64_t spare_events = 2'000;
    const bool ends_early = seeding == SeedChoice::close && suspect->event != 0;
    const std::uint64_t limit = ends_early ? 2 * suspect->event + spare_events : most_events;
    return {suspect->run, suspect->known, std::min(limit, most_events),
            seeding,      pairs,          suspect->scenario};
}

// Returns the events that the run takes from the budget.
std::uint64_t VersionComparison::Inquiry::cost_of(const RunResult& run) const {
    const bool has_failure = match_in(run, suspect->id) != nullptr;
    const std::uint64_t events = run.figures.records;
    return overhead_of_a_run + (has_failure ? std::min(events, most_cost) : events);
}

void VersionComparison::repeat_if_inconclusive(RaftVersion& version, const Trial& trial,
                                               const Finding& failure, RunResult& result) {
    if (is_inconclusive_about(result, failure)) repeater_.complete(version, trial, result);
}

// Lets the base, the version before the change, repeat each suspect's run, and returns its results.
// A failure that the base has with the same seed is old. For each other one, this notes the limit
// and the expected cost of the further runs that will decide it.
std::vector<RunResult> VersionComparison::add(const std::vector<Suspect*>& suspects) {
    std::vector<Trial> trials;
    for (const Suspect* suspect : suspects)
        trials.push_back({.run = suspect->run,
                          .known = suspect->known,
                          .most_events = event_limit_for_rerun(suspect->events),
                          .scenario = suspect->scenario});
    std::vector<RunResult> results = base_.run(trials);
    // After Ctrl-C, there are fewer results than suspects.
    for (std::size_t i = 0; i < results.size(); ++i) {
        Suspect& suspect = *suspects[i];
        RunResult& base_run = results[i];
        repeat_if_inconclusive(base_, trials[i], finding_of_suspect(suspect), base_run);
        Inquiry& inquiry = inquiries_.emplace_back(Inquiry{&suspect});
        inquiry.base_run.findings = base_run.findings;
        // A crash in other words has to wait for decide_rest(). A later run may show that the
        // change has both crashes, and then they aren't the same.
        if (match_in(base_run, suspect.id) != nullptr) {
            // This marks the suspect as old, and the board is of no further use.
            Scoreboard({&suspect}).add_original(suspect, base_run);
            evidence_[group_id_of(suspect.id)].is_in_base = true;
            continue;
        }
        suspect.lack_of_base = base_.lack_in(suspect.run);
        // The base leaves out the options and steps that it lacks. If it still can't run the
        // scenario, its result has no events.
        suspect.can_be_compared = suspect.lack_of_base.empty() || base_run.figures.records > 0;
        inquiry.most_events = event_limit_for(suspect, base_run);
        inquiry.most_cost = cost_limit_for(suspect, base_run);
        const std::uint64_t events_of_change = std::min(suspect.events, inquiry.most_cost);
        inquiry.cost = events_of_change + base_run.figures.records + 2 * overhead_of_a_run;
    }
    return results;
}

// Marks the latest suspects as new if a few more seeds leave no doubt, so that a test reports a
// frequent bug at once. After one proof, further suspects with that ID need none, unless the base
// has had it.
//
// A change of timing moves hundreds of old failures to other seeds. So only the first, second,
// fourth, and so on with each ID gets a probe, and probes begin only within a part of the budget.
void VersionComparison::decide_blatant() {
    for (; probed_ < inquiries_.size(); ++probed_) {
        Suspect& suspect = *inquiries_[probed_].suspect;
        if (suspect.attribution != Attribution::unattributed || !suspect.can_be_compared) continue;
        EarlyEvidence& evidence = evidence_[group_id_of(suspect.id)];
        ++evidence.unexplained;
        if (evidence.proven == nullptr) {
            if (std::has_single_bit(evidence.unexplained) && spent_ < budget_ / probes_get_one_in)
                probe(inquiries_[probed_], evidence);
        } else if (!evidence.is_in_base) {
            suspect.attribution = Attribution::is_new;
            suspect.pairs = evidence.proven->pairs;
        }
    }
}

// Runs both versions with fresh seeds, for as long as the failure is frequent and only the change
// has it. Any verdict but "new" needs the evidence of all suspects, so this scores a copy.
void VersionComparison::probe(Inquiry inquiry, EarlyEvidence& evidence) {
    constexpr std::size_t pairs_at_once = 4;
    // The number of suspects isn't known yet, and each probe is a further chance of a false alarm.
    constexpr std::size_t expected_suspects = 8;
    Suspect& suspect = *inquiry.suspect;
    Suspect copy = suspect;
    inquiry.suspect = &copy;
    Scoreboard board({&copy});
    board.allow_for_others(expected_suspects + inquiries_.size());
    board.add_original(copy, inquiry.base_run);
    // A failure that is rare, or that the base has too, is left to decide_rest().
    while (board.is_open(copy) && copy.pairs.with_base == 0 && !copy.pairs.is_rare()) {
        Round round;
        while (round.size() < pairs_at_once) add_pair(inquiry, SeedChoice::fresh, round);
        if (!run_and_score(round, board)) return;
    }
    evidence.is_in_base |= copy.pairs.with_base > 0;
    if (copy.attribution != Attribution::is_new) {
        // A change stalls 30 scenarios, and the first has very long runs. If its probe gives up
        // only when the whole budget is spent, the other 29 must still get their seeds.
        spent_ = std::min(spent_, budget_ / probes_get_one_in);
        return;
    }
    suspect = copy;
    evidence.proven = &suspect;
}

void VersionComparison::decide_rest(const SuspectTest& needs_verdict) {
    std::vector<Suspect*> suspects;
    for (const Inquiry& inquiry : inquiries_) suspects.push_back(inquiry.suspect);
    Scoreboard board(suspects);
    for (const Inquiry& inquiry : inquiries_)
        if (inquiry.suspect->attribution != Attribution::is_new)
            board.add_original(*inquiry.suspect, inquiry.base_run);
    Round round = next_round(board, needs_verdict);
    while (!round.empty() && run_and_score(round, board)) round = next_round(board, needs_verdict);
    board.close();
}

// Charges the expected cost, which run_and_score() replaces with the real one.
void VersionComparison::add_pair(Inquiry& inquiry, SeedChoice seeding, Round& round) {
    ++inquiry.pairs;
    inquiry.spent += inquiry.cost;
    spent_ += inquiry.cost;
    round.emplace_back(&inquiry, inquiry.trial(seeding));
}

// Chooses the next pairs of runs, one of each version, for the suspects that are still open. Each
// pair goes to the suspect that has used the fewest events in relation to its weight. Returns an
// empty round once all are decided or out of budget.
VersionComparison::Round VersionComparison::next_round(const Scoreboard& board,
                                                       const SuspectTest& needs_verdict) {
    std::multimap<double, Inquiry*> queue;
    const auto budget_for = [&](const Inquiry& inquiry) {
        const Suspect& suspect = *inquiry.suspect;
        const bool gets_more =
            board.looks_new(suspect) || (needs_verdict && needs_verdict(suspect));
        return budget_ * (gets_more ? budget_factor_if_likely_new : 1);
    };
    const auto enqueue = [&](Inquiry& inquiry) {
        if (!board.is_open(*inquiry.suspect)) return;
        // Without this limit, a tiny Raft would run very many pairs for a failure that never
        // repeats.
        if (inquiry.pairs >= budget_for(inquiry) / budget_per_pair) return;
        const auto events = static_cast<double>(inquiry.spent + inquiry.cost);
        queue.emplace(events / board.weight_of(*inquiry.suspect), &inquiry);
    };
    for (Inquiry& inquiry : inquiries_) enqueue(inquiry);
    Round round;
    while (!queue.empty() && round.size() < pairs_of_a_round) {
        Inquiry& next = *queue.extract(queue.begin()).mapped();
        // Later suspects in the queue may look new, and then have a larger budget.
        if (spent_ >= budget_for(next)) continue;
        add_pair(next, board.seed_choice_for(*next.suspect, next.pairs + 1), round);
        enqueue(next);
    }
    return round;
}

// Runs the round's trials with both versions, or only with the base for SeedChoice::close, and
// scores the results. Replaces each expected cost by the real one. Returns false if the runs were
// interrupted.
bool VersionComparison::run_and_score(const Round& round, Scoreboard& board) {
    std::vector<Trial> trials;
    std::vector<Trial> change_trials;
    for (const auto& [inquiry, trial] : round) {
        trials.push_back(trial);
        if (trial.seeding != SeedChoice::close) change_trials.push_back(trial);
    }
    std::vector<RunResult> change_results = change_.run(change_trials);
    std::vector<RunResult> base_results = base_.run(trials);
    if (change_results.size() < change_trials.size() || base_results.size() < trials.size())
        return false;
    // The change has no result for SeedChoice::close, so its results need their own iterator.
    auto change = change_results.begin();
    for (auto&& [pair, base_run] : std::views::zip(round, base_results)) {
        const auto& [inquiry, trial] = pair;
        Suspect& suspect = *inquiry->suspect;
        std::uint64_t cost = 0;
        if (trial.seeding == SeedChoice::close) {
            board.add_close_run(suspect, base_run);
        } else {
            RunResult& change_run = *change++;
            const Finding original = finding_of_suspect(suspect);
            repeat_if_inconclusive(change_, trial, original, change_run);
            const Finding* const again = match_in(change_run, suspect.id);
            repeat_if_inconclusive(base_, trial, again ? *again : original, base_run);
            board.add(suspect, trial.seeding, change_run, base_run);
            cost += inquiry->cost_of(change_run);
        }
        cost += inquiry->cost_of(base_run);
        // add_pair() has already charged the expected cost.
        inquiry->spent = inquiry->spent + cost - inquiry->cost;
        spent_ = spent_ + cost - inquiry->cost;
    }
    return true;
}

}  // namespace whitewater::scenarios
