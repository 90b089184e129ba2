// Sums up a wrong decision in one sentence, and chooses the few events that show it.
#include "kv/explanation/gist.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/explanation/claims/phrases.hpp"
#include "kv/observe/membership.hpp"

namespace whitewater::kv {

namespace {

constexpr std::size_t max_cited_events = 6;

template <class Kind>
const Kind* wrong_claim_in(const Step& step) {
    for (const Claim& claim : step.claims)
        if (std::holds_alternative<Kind>(claim) && is_wrong_decision(claim))
            return &std::get<Kind>(claim);
    return nullptr;
}

std::string summary_of_read(const Step& step, const sim::Trace& trace) {
    if (const auto* c = wrong_claim_in<UnconfirmedLeaderClaim>(step))
        return fmt::format(
            "{} answered a read although no majority had confirmed that it still led: it had heard "
            "{}{}.",
            name_of(c->node),
            c->heard.is_empty() ? "from no other server" : "only from " + list_of(c->heard),
            c->learners.is_empty() ? "" : ", and a learner has no vote");
    if (const auto* c = wrong_claim_in<NoCommitInTermClaim>(step))
        return fmt::format(
            "{} answered a read before it had committed an entry of its own term {}, so it could "
            "not know what earlier leaders had committed.",
            name_of(c->node), c->term.value);
    if (const auto* c = wrong_claim_in<DeposedClaim>(step))
        return fmt::format("{} answered a read, although {} had become leader of term {} by then.",
                           name_of(trace.records[c->seq - 1].node), name_of(c->leader),
                           c->term.value);
    return {};
}

std::string summary_of_storing(const Step& step) {
    if (const auto* c = wrong_claim_in<UnsyncedAckClaim>(step)) return words_of(Claim{*c});
    if (const auto* c = wrong_claim_in<ForgottenStateClaim>(step))
        return fmt::format("{} restarted without {}term {}, although its disk had held that.",
                           name_of(c->node), c->term < c->durable_term ? "" : "its vote of ",
                           c->durable_term.value);
    if (const auto* c = wrong_claim_in<TornRecordClaim>(step))
        return fmt::format("{} took a torn record for a whole one, and so read a wrong {}.",
                           name_of(c->node), name(c->entry));
    if (const auto* c = wrong_claim_in<FailedSyncClaim>(step))
        return fmt::format(
            "{} went on after a sync of its {} had failed, and relied on that write.",
            name_of(c->node), file_phrase(c->file));
    return {};
}

std::string summary_of_agreement(const Step& step) {
    if (const auto* c = wrong_claim_in<OldTermCommitClaim>(step))
        return fmt::format(
            "{}, the leader of term {}, committed {}, although {} could still win an election and "
            "overwrite it.",
            name_of(c->leader), c->term.value, name(c->entry), name_of(c->rival));
    if (const auto* c = wrong_claim_in<VoteClaim>(step))
        return fmt::format("{} voted for {} in term {}, although its own log was more up to date.",
                           name_of(c->voter), name_of(c->candidate), c->term.value);
    if (const auto* c = wrong_claim_in<RepeatedExecutionClaim>(step))
        return fmt::format(
            "{} executed a retry of \"{}\" as {}, although it had taken effect as {}.",
            name_of(c->server), shortened(c->request), name(c->entry), name(c->first_entry));
    if (const auto* c = wrong_claim_in<EventClaim>(step)) return words_of(Claim{*c});
    return {};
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
    return fmt::format("{}, but in a correct Raft, {}.", action, requirement_of(*check));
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

// Returns the server's last restart or snapshot up to `seq`; 0 if there is none. It may be the
// cause: etcd may lose a key while it restores a snapshot, and differ from the others much later.
sim::Seq last_restore(NodeId server, sim::Seq seq, const sim::Trace& trace) {
    for (; seq > 0; --seq) {
        const sim::Record& event = trace.records[seq - 1];
        const bool restores = (event.kind == sim::Kind::boot && event.a > 1) ||
                              has_kind(event, TraceKind::snapshot_loaded) ||
                              has_kind(event, TraceKind::snapshot_taken);
        if (restores && event.node == server) break;
    }
    return seq;
}

}  // namespace

// Drops the words before a colon in the check's description, because they describe the check and
// not Raft's rule.
std::string_view requirement_of(raft::Check check) {
    const std::string_view meaning = raft::check_row(check).meaning;
    const std::size_t colon = meaning.find(": ");
    return meaning.substr(colon == std::string_view::npos ? 0 : colon + 2);
}

std::string first_sentence_of(std::string_view text) {
    text = text.substr(0, std::min(text.find(". "), text.find('\n')));
    return std::string(text) + (text.ends_with('.') ? "" : ".");
}

// Sums up a step of an explanation in one sentence. Prefers a server's wrong decision to the step's
// violation, which shows only the effect.
std::string summary_of_step(const Step& step, const sim::Trace& trace) {
    for (std::string gist :
         {summary_of_read(step, trace), summary_of_storing(step), summary_of_agreement(step)})
        if (!gist.empty()) return gist;
    const auto* violation = wrong_claim_in<ViolationClaim>(step);
    return violation == nullptr ? "" : summary_of_violation(*violation);
}

std::vector<sim::Seq> evidence_for(const Explanation& explanation, const sim::Trace& trace) {
    const sim::Seq cause = explanation.cause;
    if (cause == 0 || trace.findings.empty()) return {};
    std::vector<sim::Seq> essential{cause};
    std::vector<sim::Seq> cited;
    for (const Sentence& each : explanation.sentences) {
        const bool is_harm = each.check == trace.findings.front().name ||
                             each.check == name_of(raft::Check::linearizability);
        if (is_harm) essential.push_back(each.events.front());
        if (is_harm || each.events.front() == cause)
            cited.insert(cited.end(), each.events.begin(), each.events.end());
    }
    // If the cluster stalled and nobody is blamed, `cause` is only the last event, and shows
    // nothing.
    if (essential.size() == 1 && explanation.gist.empty()) return {};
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
