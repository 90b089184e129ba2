// Explains the verdict: a violation and its evidence, or a scenario that failed without one.
#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "kv/cluster/observers/trace_words.hpp"
#include "scenarios/explain/builder/builder.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::kv {

using raft::Violation;

namespace {

constexpr std::size_t max_later_violations = 2;  // properties violated after the first one

// Returns the first rule or the first property, whichever was violated earlier.
// REQUIRES: there is a violation.
const Violation& earliest_of(const raft::Findings& findings) {
    const Violation* rule = findings.first_rule();
    const Violation& verdict = *findings.verdict();
    return rule != nullptr && rule->event <= verdict.event ? *rule : verdict;
}

}  // namespace

const Violation* first_serious_violation(const raft::Findings& findings) {
    for (const Violation& found : findings.all())
        if (found.gravity != raft::Gravity::advice) return &found;
    return nullptr;
}

bool ExplanationBuilder::is_about(const Violation& found, EntryId entry) {
    return std::find(found.entries.begin(), found.entries.end(), entry) != found.entries.end();
}

// A violated rule that follows the first violated property explains nothing, so it is left out.
void ExplanationBuilder::add_violations() {
    if (detected_.findings.is_empty()) return;
    const Violation& earliest = earliest_of(detected_.findings);
    const Violation* property = detected_.findings.first_property();
    if (&earliest != property) add_violation(earliest, ViolationClaim::Place::first_rule);
    // Advice calls itself harmless, so it can't be the decision behind anything graver. And an
    // early warning, such as a snapshot with the wrong members, may precede the rule that names a
    // failure.
    const Violation* grave = first_serious_violation(detected_.findings);
    if (grave != nullptr && grave->event != earliest.event &&
        grave->severity == Violation::rule_broken) {
        std::vector<Claim> claims = trigger_of(trace_, grave->event);
        claims.insert(claims.begin(),
                      ViolationClaim{grave->event, ViolationClaim::Place::further, grave->property,
                                     grave->sentence, grave->entries});
        steps_.add(essential, std::move(claims));
    }
    if (property == nullptr) return;
    add_violation(*property, ViolationClaim::Place::first_property);
    add_later_violations(*property);
}

// If a client got a wrong answer because a write was missing, violations between `first` and the
// acknowledgment of that write are unrelated.
void ExplanationBuilder::add_later_violations(const Violation& first) {
    std::set<std::string> properties{first.property};
    for (const Violation& found : detected_.findings.all()) {
        const bool is_unrelated = missing_write_acked_ != 0 && found.event < missing_write_acked_ &&
                                  found.event > first.event;
        if (found.severity != Violation::property_broken || is_unrelated) continue;
        // Another name for the same event says nothing new.
        if (properties.insert(found.property).second && found.event != first.event &&
            properties.size() <= max_later_violations + 1)
            add_violation(found, ViolationClaim::Place::further);
    }
}

void ExplanationBuilder::add_violation(const Violation& found, ViolationClaim::Place place) {
    std::vector<Claim> claims{
        ViolationClaim{found.event, place, found.property, found.sentence, found.entries}};
    const bool is_first = place != ViolationClaim::Place::further;
    // If the entry was lost later, its history says more.
    const bool is_old_commit =
        raft::check_named(found.property) == raft::Check::commits_own_term_only;
    if (is_old_commit && detected_.findings.first_property() == nullptr) {
        const Index index{trace_.event(found.event).a};
        const NodeId leader = trace_.event(found.event).node;
        const Term term = trace_.server(leader, found.event).term_at(index);
        if (const auto unsafe = old_term_commit({term, index}, found.event))
            claims.emplace_back(*unsafe);
    }
    // The evidence of an election or a lease says what it rests on.
    const std::optional<raft::Check> check = raft::check_named(found.property);
    const bool is_decision =
        is_first && !trace_.is_election(found.event) && check != raft::Check::exclusive_lease;
    if (is_decision) {
        const Violation& earliest = earliest_of(detected_.findings);
        std::vector<Claim> known;
        if (&found == &earliest)
            known = circumstances_of(trace_, found.event);
        else if (trace_.event(found.event).cause != trace_.event(earliest.event).cause)
            known = trigger_of(trace_, found.event);
        claims.insert(claims.end(), known.begin(), known.end());
    }
    // n1 learns of term 3, and removes its own entries before it gives up the role of leader.
    if (check == raft::Check::leader_append_only) {
        const BeliefClaim believed = belief(trace_.event(found.event).node, found.event);
        if (believed.led != Term{}) claims.emplace_back(believed);
    }
    const NodeId elected =
        trace_.is_election(found.event) ? trace_.event(found.event).node : nobody;
    // The explanation follows the write that the clients missed, so say if this leader lacked it.
    const bool may_lack_write = is_first && is_node(elected) && missing_write_acked_ != 0 &&
                                found.event > missing_write_acked_ &&
                                !is_about(found, missing_write_);
    if (may_lack_write && !trace_.has_entry(elected, missing_write_, found.event))
        claims.emplace_back(MissingEntryClaim{found.event, elected, missing_write_});
    steps_.add(essential, std::move(claims));
    if (is_first) add_evidence(found);
}

// Shows which disks held the entry that the leader committed, and the last truncation that replaced
// it. The leader may have mistaken the write of the old entry for that of the new one.
void ExplanationBuilder::add_unsafe_commit(Seq committed) {
    const Record& seen = trace_.event(committed);
    const Index index{seen.a};
    const EntryId entry{trace_.server(seen.node, committed).term_at(index), index};
    if (entry.term == Term{}) return;
    steps_.add(detail, {copies(entry, committed)});
    const Seq truncated = trace_.previous(seen.node, committed, of_kind(TraceKind::truncated));
    if (trace_.event(truncated).a <= index.value) add_event(detail, truncated);
}

// Adds the event that had advanced the commit index further than it is after `regress`.
void ExplanationBuilder::add_commit_before(Seq regress) {
    const Record& now = trace_.event(regress);
    const Seq before = trace_.previous(now.node, regress - 1, of_kind(TraceKind::committed));
    if (trace_.event(before).a > now.a) add_event(essential, before);
}

// Adds the server's last event of this kind up to `event`, and returns it; 0 if there is none.
Seq ExplanationBuilder::add_last(TraceKind kind, NodeId server, Seq event) {
    const Seq last = trace_.previous(server, event, of_kind(kind));
    add_event(essential, last);
    return last;
}

// Adds the server's lease, if it had one, and the two things that can make it unsafe.
void ExplanationBuilder::add_lease(NodeId server, Seq event) {
    const Seq leased = add_last(TraceKind::leased, server, event);
    if (leased == 0) return;
    if (const auto replies = replies_to(trace_, leased, RepliesClaim::Topic::time))
        steps_.add(essential, {event_claim(leased), *replies});
    add_last(TraceKind::transferring, server, event);
    for (Seq seq = event; seq >= 1; --seq)
        if (const Record& each = trace_.event(seq);
            each.kind == Kind::fault_on && sim::row_of(each).verb == "clock")
            return add_event(detail, seq);
}

// Adds the election of the later of two leaders, and when its voters had heard from the earlier
// one.
void ExplanationBuilder::add_later_lease_holder(const Violation& found) {
    const std::vector<Seq>& elections = trace_.elections();
    const auto next = std::upper_bound(elections.begin(), elections.end(), found.event);
    if (next == elections.begin()) return;
    add_election(*std::prev(next), essential);
    for (VoteClaim vote : votes_for(trace_, *std::prev(next))) {
        add_last_contact(trace_, vote);
        steps_.add(detail, {vote});
    }
}

// Adds the configurations of the server, and the committed one.
void ExplanationBuilder::add_configurations(Seq event) {
    const NodeId server = trace_.event(event).node;
    if (add_last(TraceKind::configured, server, event) == event)
        add_last(TraceKind::configured, server, event - 1);
    // The event that declares a guest's own state says nothing else.
    const Seq members = trace_.previous(nobody, event, of_kind(TraceKind::members));
    if (!trace_.details(members).find(TraceDetail::own_state)) add_event(essential, members);
}

// Adds the earlier events that prove the violation. Which ones, depends on the kind of its event
// and on the check that failed.
void ExplanationBuilder::add_evidence(const Violation& found) {
    const Record& seen = trace_.event(found.event);
    if (trace_.is_election(found.event)) {
        // An election before the missing write is a side issue: the violation's sentence suffices.
        const bool is_aside = missing_write_acked_ > found.event;
        add_election(found.event, is_aside ? context : essential);
        add_rival_election(found.event);
        add_premature_change(found.event);
    }
    // A candidate that sends its requests too early has just voted for itself. If a property was
    // violated later, its evidence says more.
    const bool is_early_request =
        seen.kind == Kind::send && detected_.findings.first_property() == nullptr;
    if (trace_.is(found.event, TraceKind::voted) || is_early_request)
        add_votes_in_term(seen.node, Term{seen.term});
    if (trace_.is(found.event, TraceKind::vote_received)) {
        const Seq elected = trace_.next(seen.node, found.event, [&](const Record& each) {
            return trace_.is_election(each.seq) || each.kind == Kind::crash;
        });
        if (elected != 0 && trace_.is_election(elected) && trace_.event(elected).term == seen.term)
            add_election(elected, essential);
    }
    if (trace_.is(found.event, TraceKind::truncated)) add_truncation(found.event);
    if (trace_.is(found.event, TraceKind::recovered)) {
        add_event(essential, trace_.crash_before(found.event));
        steps_.add(essential, restart_claims(found.event));
    }
    // Add the last snapshot that the server took or loaded, if there is one.
    const auto is_snapshot = of_kind(TraceKind::snapshot_taken, TraceKind::snapshot_loaded);
    add_event(detail, trace_.previous(seen.node, found.event, is_snapshot));
    add_configurations(found.event);
    add_lost_entry(found.event);
    const std::optional<raft::Check> check = raft::check_named(found.property);
    if (check == raft::Check::latest_configuration)
        add_last(TraceKind::truncated, seen.node, found.event);
    if (check == raft::Check::exclusive_lease) {
        // The server that commits may have had a lease long ago, which doesn't matter.
        for (const NodeId server : found.involved) {
            const Seq leased = trace_.previous(server, found.event, of_kind(TraceKind::leased));
            if (static_cast<std::int64_t>(trace_.event(leased).b) > seen.time.us)
                add_lease(server, found.event);
        }
        add_later_lease_holder(found);
    }
    const bool lacks_entry =
        check == raft::Check::durability || check == raft::Check::leader_completeness;
    if (lacks_entry && trace_.is_election(found.event)) add_votes(found.event);
    if (check == raft::Check::exactly_once) add_all_executions(found.event);
    if (check == raft::Check::quorum_recount && trace_.is(found.event, TraceKind::committed))
        add_unsafe_commit(found.event);
    if (check == raft::Check::monotonic_commit) add_commit_before(found.event);
    if (check == raft::Check::state_machine_safety) {
        add_differing_effects(found);
        for (const NodeId server : found.involved)
            add_last(TraceKind::snapshot_loaded, server, found.event);
    }
    if (check == raft::Check::state_machine_safety || check == raft::Check::log_matching)
        add_conflicting_entries(found);
}

// If two servers reached different states with the same entry because one of them executed it and
// the other skipped it, adds both events.
void ExplanationBuilder::add_differing_effects(const Violation& found) {
    if (!trace_.is(found.event, TraceKind::applied)) return;
    const Record& seen = trace_.event(found.event);
    for (const NodeId server : found.involved) {
        const Seq other = trace_.next(server, 0, [&](const Record& each) {
            return each.kind == seen.kind && each.a == seen.a && each.term == seen.term;
        });
        if (server == seen.node || other == 0) continue;
        if (trace_.event(other).label == seen.label) continue;
        for (const Seq each : {other, found.event}) {
            add_event(essential, each);
            add_first_execution(each);
        }
    }
}

// Why a scenario failed although no check found a violation.

namespace {

// Returns how long a step lasts. Returns nullopt for anything that no scenario can contain, because
// a damaged trace may contain anything.
std::optional<Duration> lasting_of(sim::Details step) {
    constexpr std::uint64_t longest = seconds(1'000'000).us;
    const std::optional<std::uint64_t> lasting = step.find(TraceDetail::lasting_us);
    if (!lasting || *lasting > longest) return std::nullopt;
    return Duration{static_cast<std::int64_t>(*lasting)};
}

// Returns the input on which a server crashed, or failed the audit. If its process died, the trace
// may end before that call.
std::vector<Claim> circumstances_of_stop(TraceIndex& trace, const sim::TraceFinding& finding) {
    if (finding.verdict != "safety" || finding.event > trace.last()) return {};
    const Record& event = trace.event(finding.event);
    const NodeId server = finding.servers.empty() ? event.node : finding.servers.front();
    if (event.node == server && event.time == finding.at) return circumstances_of(trace, event.seq);
    return {};
}

}  // namespace

// Adds the verdict in the trace's header, and its reason if that is known.
void ExplanationBuilder::add_scenario_failure() {
    const sim::TraceFinding* finding = trace_.finding();
    if (finding == nullptr || trace_.last() == 0) return;
    std::vector<Claim> claims{VerdictClaim{trace_.event_of_verdict(), trace_.verdict()}};
    if (const std::optional<UnfinishedLoadClaim> load = unfinished_load()) {
        claims.emplace_back(*load);
        constexpr Duration recently = seconds(1);
        is_explained_by_load_ = load->last_answer != 0 && load->before < recently;
    }
    if (finding->verdict == "liveness" && !is_explained_by_load_) add_waits(trace_, steps_);
    const std::vector<Claim> known = circumstances_of_stop(trace_, *finding);
    claims.insert(claims.end(), known.begin(), known.end());
    steps_.add(essential, std::move(claims));
}

// Returns the load that was scheduled to run longest, if the last step waited for loads and failed.
std::optional<UnfinishedLoadClaim> ExplanationBuilder::unfinished_load() const {
    if (trace_.finding()->verdict != "liveness" || trace_.finding()->name != "await")
        return std::nullopt;
    const Seq await = step_before(trace_, trace_.last());
    if (await == 0 || !trace_.details(await).find(TraceDetail::for_load)) return std::nullopt;
    std::optional<UnfinishedLoadClaim> longest;
    for (Seq seq = 1; seq < await; ++seq) {
        if (trace_.is(seq, StepKind::stop_load)) longest.reset();
        if (!trace_.is(seq, StepKind::load)) continue;
        const std::optional<UnfinishedLoadClaim> load = unfinished_load(seq, await);
        if (load && (!longest || load->until > longest->until)) longest = load;
    }
    return longest;
}

// Returns nullopt if the load was scheduled to end before the deadline.
std::optional<UnfinishedLoadClaim> ExplanationBuilder::unfinished_load(Seq load, Seq await) const {
    const std::optional<Duration> lasting = lasting_of(trace_.details(load));
    const std::optional<Duration> within = lasting_of(trace_.details(await));
    if (!lasting || !within) return std::nullopt;
    UnfinishedLoadClaim made{trace_.last(),
                             load,
                             await,
                             std::string(trace_.text(await)),
                             trace_.event(load).time + *lasting,
                             trace_.event(await).time + *within,
                             0,
                             0,
                             {}};
    if (made.until <= made.deadline) return std::nullopt;
    for (Seq seq = await; seq <= trace_.last(); ++seq) {
        const Record& each = trace_.event(seq);
        const auto word = static_cast<ResultWord>(each.label);
        const bool is_unknown = word == ResultWord::refused || word == ResultWord::timeout;
        if (!trace_.is(seq, TraceKind::result) || is_unknown) continue;
        ++made.answered;
        made.last_answer = seq;
    }
    if (made.last_answer != 0) made.before = made.deadline - trace_.event(made.last_answer).time;
    return made;
}

}  // namespace whitewater::kv
