// Sums up a wrong decision in one sentence, and chooses the few events that show it.
#include "scenarios/explain/gist.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/phrases.hpp"
#include "raft/invariants/safety/names.hpp"
#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/diverged_state.hpp"

namespace whitewater::kv {

namespace {

constexpr std::size_t max_cited_events = 4;

template <class Kind>
const Kind* wrong_claim_in(const Step& step) {
    for (const Claim& claim : step.claims)
        if (std::holds_alternative<Kind>(claim) && is_wrong_decision(claim))
            return &std::get<Kind>(claim);
    return nullptr;
}

// Returns the arrival of the message that the server was handling, or 0.
sim::Seq arrival_before(sim::Seq seq, const sim::Trace& trace) {
    const sim::Record& event = trace.records[seq - 1];
    if (event.cause == 0) return 0;
    const sim::Record& input = trace.records[event.cause - 1];
    return input.kind == sim::Kind::deliver && input.time == event.time ? input.seq : 0;
}

// Returns true if the read was served on the arrival of a follower's reply that is older than it.
bool follows_older_reply(const sim::Record& served, const sim::Trace& trace) {
    const sim::Seq arrival = arrival_before(served.seq, trace);
    if (arrival == 0) return false;
    const sim::Record& reply = trace.records[arrival - 1];
    if (raft::MessageKind{reply.label} != raft::MessageKind::append_entries_reply) return false;
    for (sim::Seq seq = served.seq; seq > reply.msg; --seq) {
        const sim::Record& event = trace.records[seq - 1];
        if (has_kind(event, TraceKind::invoke) && event.op == served.op) return true;
    }
    return false;
}

std::string summary_of_deposed(const DeposedClaim& deposed, const sim::Trace& trace) {
    const sim::Record& served = trace.records[deposed.seq - 1];
    const char* occasion = follows_older_reply(served, trace)
                               ? " on a reply that had been sent before the read began"
                               : "";
    return fmt::format("{} answered a read{}, although {} had become leader of term {} by then.",
                       name_of(served.node), occasion, name_of(deposed.leader), deposed.term);
}

// Returns one sentence on why a leader was wrong to answer a read, or to change the members, in
// this step of an explanation. Returns an empty string if the step has no such claim.
std::string summary_of_read(const Step& step, const sim::Trace& trace) {
    if (const auto* claim = wrong_claim_in<UnconfirmedLeaderClaim>(step))
        return fmt::format(
            "{} answered a read although no majority had confirmed that it still led: since "
            "the client's call, it had heard {}{}.",
            name_of(claim->node),
            claim->heard.is_empty() ? "from no other server" : "only from " + list_of(claim->heard),
            claim->learners.is_empty() ? "" : ", and a learner has no vote");
    if (const auto* claim = wrong_claim_in<NoCommitInTermClaim>(step)) {
        const bool is_change = has_kind(trace.records[claim->seq - 1], TraceKind::configured);
        return fmt::format(
            "{} {} before it had committed an entry of its own term {}, so it could "
            "not know what earlier leaders had committed.",
            name_of(claim->node), is_change ? "changed the members" : "answered a read",
            claim->term);
    }
    if (const auto* claim = wrong_claim_in<DeposedClaim>(step))
        return summary_of_deposed(*claim, trace);
    return {};
}

// Returns one sentence on a server's mistake with its disk in this step of an explanation. Returns
// an empty string if the step has no such claim.
std::string summary_of_storing(const Step& step) {
    if (const auto* claim = wrong_claim_in<UnsyncedAckClaim>(step)) return words_of(Claim{*claim});
    // If the server restarted with the right term, then it has forgotten its vote.
    if (const auto* claim = wrong_claim_in<ForgottenStateClaim>(step))
        return fmt::format(
            "{} restarted without {}term {}, although it had reported that as durable.",
            name_of(claim->node), claim->term < claim->durable_term ? "" : "its vote of ",
            claim->durable_term);
    if (const auto* claim = wrong_claim_in<TornRecordClaim>(step))
        return fmt::format("{} took a torn record for a whole one, and so read a wrong {}.",
                           name_of(claim->node), name(claim->entry));
    if (const auto* claim = wrong_claim_in<FailedSyncClaim>(step))
        return fmt::format(
            "{} went on after a sync of its {} had failed, and relied on that write.",
            name_of(claim->node), file_phrase(claim->file));
    return {};
}

// Returns one sentence on a wrong commit, vote, or repeated command in this step of an explanation.
// Returns an empty string if the step has no such claim.
std::string summary_of_agreement(const Step& step) {
    if (const auto* claim = wrong_claim_in<OldTermCommitClaim>(step))
        return fmt::format(
            "{}, the leader of term {}, committed {}, although {} could still win an election and "
            "overwrite it.",
            name_of(claim->leader), claim->term, name(claim->entry), name_of(claim->rival));
    if (const auto* claim = wrong_claim_in<VoteClaim>(step))
        return fmt::format("{} voted for {} in term {}, although its own log was more up to date.",
                           name_of(claim->voter), name_of(claim->candidate), claim->term);
    if (const auto* claim = wrong_claim_in<RepeatedExecutionClaim>(step))
        return fmt::format("{} executed {} again as {}, although it had taken effect as {}.",
                           name_of(claim->server), quoted_request(claim->request),
                           name(claim->entry), name(claim->first_entry));
    if (const auto* claim = wrong_claim_in<EventClaim>(step)) return words_of(Claim{*claim});
    return {};
}

std::string rule_sentence(raft::Check check) {
    const std::string_view section = raft::check_row(check).section;
    const std::string source =
        section.empty() ? "" : fmt::format(" (Ongaro's dissertation, {})", section);
    return fmt::format("In a correct Raft, {}{}.", raft::check_row(check).meaning, source);
}

// Returns true if the claim only repeats what a report says above its story: the harm, the sentence
// about the cause, or a step of the scenario. The abridged story leaves such claims out.
bool is_said_before_the_story(const Claim& claim, const Explanation& explanation,
                              const sim::Trace& trace) {
    if (const auto* violation = std::get_if<ViolationClaim>(&claim)) {
        // The run's first finding is the harm, with which a report begins.
        const bool is_loss =
            !trace.findings.empty() && trace.findings.front().name == violation->check;
        return is_loss ||
               (violation->seq == explanation.cause && violation->check == explanation.check);
    }
    // `Step "isolate n1": 3 messages were lost` helps, but `Step "wait 1s": n2 became leader`
    // doesn't.
    if (const auto* step = std::get_if<ScenarioStepClaim>(&claim))
        // So only the steps that act on the cluster stay: `fault`, `request`, and `operation`.
        return step->kind < StepKind::fault || step->kind > StepKind::operation;
    if (const auto* event = std::get_if<EventClaim>(&claim)) {
        const sim::Record& record = event->record;
        if (record.cause == 0) return false;
        const std::optional<StepKind> step = step_kind(trace.records[record.cause - 1]);
        // A call or a request that a step has caused only repeats that step's text.
        return (has_kind(record, TraceKind::invoke) && step == StepKind::operation) ||
               (has_kind(record, TraceKind::requested) && step == StepKind::request);
    }
    if (const auto* unnoticed = std::get_if<UnnoticedClaim>(&claim))
        return unnoticed->lost_writes == 0;
    return std::holds_alternative<ContradictionClaim>(claim) ||
           std::holds_alternative<VerdictClaim>(claim);
}

// Returns the violation's first sentence, which usually says why the action is wrong. A short one,
// such as "n1 saved term 2 after term 3", doesn't, so it gets the broken rule appended.
std::string summary_of_violation(const ViolationClaim& violation) {
    constexpr std::ptrdiff_t min_words = 10;
    std::string action = first_sentence_of(violation.sentence);
    const std::optional<raft::Check> check = raft::check_named(violation.check);
    if (!check || raft::is_property(*check) ||
        std::count(action.begin(), action.end(), ' ') >= min_words)
        return action;
    action.pop_back();
    return fmt::format("{}, but in a correct Raft, {}.", action, raft::check_row(*check).meaning);
}

// Returns true if the event deserves a row in the report's table of evidence. Violations and steps
// are no actions, and a `send` adds nothing if its arrival is cited.
bool is_worth_citing(const sim::Record& event, const std::vector<sim::Seq>& cited,
                     const sim::Trace& trace) {
    const auto is_its_arrival = [&](sim::Seq seq) {
        return seq != event.seq && trace.records[seq - 1].msg == event.seq;
    };
    return !has_kind(event, TraceKind::violation) && !has_kind(event, TraceKind::step) &&
           std::none_of(cited.begin(), cited.end(), is_its_arrival);
}

// Returns true if the server switches its configuration at this event, or may have to.
bool may_change_members(const sim::Record& event) {
    using enum TraceKind;
    return of_kind(configured, truncated, snapshot_loaded, recovered)(event) ||
           (has_kind(event, appended) &&
            raft::EntryKind{event.label} == raft::EntryKind::configuration);
}

}  // namespace

std::string first_sentence_of(std::string_view text) {
    text = text.substr(0, std::min(text.find(". "), text.find('\n')));
    return std::string(text) + (text.ends_with('.') ? "" : ".");
}

// Fills in the explanation's gist and rule from the step of its cause. Prefers a server's wrong
// decision to the step's violation, which shows only the effect.
void sum_up(const Step& step, const sim::Trace& trace, Explanation& explanation) {
    std::string& gist = explanation.gist;
    gist = summary_of_read(step, trace);
    if (gist.empty()) gist = summary_of_storing(step);
    if (gist.empty()) gist = summary_of_agreement(step);
    const auto* violation = wrong_claim_in<ViolationClaim>(step);
    if (violation == nullptr) return;
    if (const auto check = raft::check_named(violation->check))
        explanation.rule = rule_sentence(*check);
    if (!gist.empty()) return;
    gist = summary_of_violation(*violation);
    explanation.check = violation->check;
}

std::string abridged_words_of(Step step, const Explanation& explanation, const sim::Trace& trace) {
    std::erase_if(step.claims, [&](const Claim& claim) {
        return is_said_before_the_story(claim, explanation, trace);
    });
    const bool has_news = std::any_of(
        step.claims.begin(), step.claims.end(),
        [](const Claim& claim) { return !std::holds_alternative<ScenarioStepClaim>(claim); });
    return has_news ? words_of(step) : "";
}

bool ends_before_its_failure(const Explanation& explanation, const sim::Trace& trace) {
    return explanation.gist.empty() && !trace.findings.empty() &&
           trace.findings.front().name == "crash" && explanation.cause == trace.records.size() &&
           trace.records.back().time < trace.findings.front().at;
}

sim::Seq event_behind(raft::Check check, sim::Seq seen, const TraceIndex& index) {
    const NodeId server = index.event(seen).node;
    // A lost entry shows only once the restarted server has listed all that it has.
    if (check == raft::Check::durable_state_recovered)
        return index.previous(server, seen, of_kind(TraceKind::recovered));
    // A stale index shows only when the read is served.
    if (check == raft::Check::read_covers_writes)
        return index.previous(server, seen, [&](const sim::Record& event) {
            return has_kind(event, TraceKind::read_confirmed) &&
                   event.cause == index.event(seen).cause &&
                   event.a == index.details(seen).find(TraceDetail::read_index);
        });
    // A wrong configuration shows only at a later write or vote.
    if (check == raft::Check::latest_configuration)
        return index.previous(server, seen, may_change_members);
    return 0;
}

// Chooses up to `max_cited_events` events for the table at the top of a report, and returns them in
// the order of time. The cause, the harm, and any restore that may have corrupted a state come
// first. Other events that their sentences cite fill the remaining rows.
std::vector<sim::Seq> evidence_for(const Explanation& explanation, const sim::Trace& trace) {
    const sim::Seq cause = explanation.cause;
    if (cause == 0 || trace.findings.empty() || ends_before_its_failure(explanation, trace))
        return {};
    std::vector<sim::Seq> essential{cause};
    std::vector<sim::Seq> cited;
    for (const Sentence& sentence : explanation.sentences) {
        const bool is_harm = sentence.check == trace.findings.front().name ||
                             sentence.check == name_of(raft::Check::linearizability);
        if (is_harm) essential.push_back(sentence.events.front());
        if (is_harm || sentence.events.front() == cause)
            cited.insert(cited.end(), sentence.events.begin(), sentence.events.end());
    }
    // If the cluster stalled and nobody is blamed, `cause` is only the last event, and shows
    // nothing. But a safety failure whose sentences cite more than one event does have evidence.
    const bool has_stopped = trace.findings.front().verdict == "safety" && cited.size() > 1;
    if (essential.size() == 1 && explanation.gist.empty() && !has_stopped) return {};
    if (cited.size() < max_cited_events) cited.push_back(arrival_before(cause, trace));
    // arrival_before() returns 0 if the cause is no reaction to a message.
    std::erase(cited, 0);
    if (const sim::TraceFinding* divergence = divergence_at(cause, trace)) {
        for (const sim::Seq seq : divergence->events)
            if (seq < cause) essential.push_back(seq);
        for (const NodeId server : divergence->servers)
            essential.push_back(last_restore(server, cause - 1, trace));
    }
    if (traits_in(trace).has_own_state)
        for (const sim::Seq seq : cited) {
            const sim::Record& event = trace.records[seq - 1];
            if (has_kind(event, TraceKind::observed) || seq == cause)
                essential.push_back(
                    last_restore(is_node(event.node) ? event.node : event.peer, seq, trace));
        }
    // Prefers events near the cause. Clients' calls come last, because their answers imply them.
    const auto rank = [&](sim::Seq seq) {
        return std::pair(has_kind(trace.records[seq - 1], TraceKind::invoke),
                         std::max(seq, cause) - std::min(seq, cause));
    };
    std::stable_sort(cited.begin(), cited.end(),
                     [&](sim::Seq a, sim::Seq b) { return rank(a) < rank(b); });
    cited.insert(cited.begin(), essential.begin(), essential.end());
    // last_restore() may have returned 0, too.
    std::erase(cited, 0);
    std::vector<sim::Seq> evidence;
    for (const sim::Seq seq : cited)
        if (evidence.size() < max_cited_events &&
            std::count(evidence.begin(), evidence.end(), seq) == 0 &&
            (seq == cause || is_worth_citing(trace.records[seq - 1], cited, trace)))
            evidence.push_back(seq);
    std::sort(evidence.begin(), evidence.end());
    return evidence;
}

}  // namespace whitewater::kv
