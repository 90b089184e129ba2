// Checks against the trace what an explanation says that a server knew, sent, and received.
#include <algorithm>
#include <map>
#include <tuple>

#include "kv/cluster/observers/trace_words.hpp"
#include "scenarios/explain/claims/messages.hpp"
#include "scenarios/explain/verify/claim_checker.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::kv {

using raft::MessageKind;
using sim::Kind;
using sim::Record;
using sim::Seq;

namespace {

bool is_delivery_of(const Record& event, MessageKind kind) {
    return event.kind == Kind::deliver && static_cast<MessageKind>(event.label) == kind;
}

bool delivers_entries_or_snapshot(const Record& event) {
    return is_delivery_of(event, MessageKind::append_entries) ||
           is_delivery_of(event, MessageKind::install_snapshot);
}

// Groups a log's entries by term, and returns the last few groups. `terms[0]` is that of entry 1.
std::vector<KnowledgeClaim::Run> group_by_term(const std::vector<std::uint64_t>& terms) {
    std::vector<KnowledgeClaim::Run> runs;
    for (std::size_t i = 0; i < terms.size(); ++i) {
        const raft::Index index{i + 1};
        if (i == 0 || terms[i] != terms[i - 1]) runs.push_back({index, {}});
        runs.back().last = {raft::Term{terms[i]}, index};
        if (runs.size() > KnowledgeClaim::max_runs) runs.erase(runs.begin());
    }
    return runs;
}

}  // namespace

const Record* ClaimChecker::last_of(NodeId node, Seq seq, TraceKind one, TraceKind other) const {
    const Record* last = nullptr;
    for (const Record& record : trace_.records) {
        if (record.seq > seq || record.node != node) continue;
        if (is(record.seq, TraceKind::recovered)) last = nullptr;
        if (is(record.seq, one) || is(record.seq, other)) last = &record;
    }
    return last;
}

raft::Index ClaimChecker::snapshot_of(NodeId node, Seq seq) const {
    const Record* last = last_of(node, seq, TraceKind::snapshot_taken, TraceKind::snapshot_loaded);
    return raft::Index{last == nullptr ? 0 : last->a};
}

bool ClaimChecker::holds(const ScenarioStepClaim& claim) const {
    return event(claim.seq) != nullptr && step_kind(*event(claim.seq)) == claim.kind &&
           text_of(claim.seq) == claim.text;
}

// Returns true if the trace shows exactly the claimed state of the server after the event
// `claim.at`. An explanation may only print claims that hold.
bool ClaimChecker::holds(const KnowledgeClaim& claim) const {
    const Record* action = event(claim.seq);
    if (action == nullptr || action->node != claim.node || claim.at > claim.seq) return false;
    const auto says = [&](Field field, std::uint64_t value) {
        return fact(claim.node, field, claim.at) == value;
    };
    // last_of() looks for either of two kinds, and only one is needed here.
    const Record* configured =
        last_of(claim.node, claim.at, TraceKind::configured, TraceKind::configured);
    const std::string members =
        configured == nullptr ? "" : describe(configuration_of(trace_, configured->seq));
    return says(Field::role, static_cast<std::uint64_t>(claim.role)) &&
           says(Field::term, claim.term.value) && says(Field::vote, claim.vote.value) &&
           says(Field::durable, claim.durable.value) &&
           says(Field::committed, claim.committed.value) &&
           group_by_term(log(claim.node, claim.at)) == claim.log &&
           snapshot_of(claim.node, claim.at) == claim.snapshot && members == claim.members;
}

// Returns true if the trace has the claimed message with these contents, and it is the one that
// `claim.use` says: the action's trigger, or the last of its kind on its link. The claim must also
// be right about whether the sender has crashed since.
bool ClaimChecker::holds(const MessageClaim& claim) const {
    const Record& sent = claim.sent;
    const sim::Details details = trace_.details_of(sent.seq);
    const bool is_in_trace =
        event(claim.seq) != nullptr && sent.kind == Kind::send &&
        holds(EventClaim{sent, claim.text, request_of(sent.op)}) &&
        std::equal(details.begin(), details.end(), claim.details.begin(), claim.details.end());
    Seq crash = 0;   // the sender's first crash between the sending and the action
    Seq latest = 0;  // the last message that fits `claim.use`
    for (const Record& record : trace_.records) {
        const bool is_before = record.seq <= claim.seq;
        const bool is_crash_of_sender = record.kind == Kind::crash && record.node == sent.node;
        if (crash == 0 && is_crash_of_sender && record.seq > sent.seq && is_before)
            crash = record.seq;
        const bool is_sent_on_link =
            record.kind == Kind::send && record.node == sent.node && record.peer == sent.peer;
        const bool is_delivered_on_link =
            record.kind == Kind::deliver && record.node == sent.peer && record.peer == sent.node;
        const bool is_on_link = claim.use == MessageClaim::Use::sent
                                    ? is_sent_on_link
                                    : is_delivered_on_link && is_before;
        if (!is_on_link || record.label != sent.label) continue;
        // `is_in_trace` guards the dereference: it is false if the action's event doesn't exist.
        if (claim.use != MessageClaim::Use::trigger ||
            (is_in_trace && event(claim.seq)->cause == record.seq))
            latest = record.msg;
    }
    return is_in_trace && latest == sent.seq && crash == claim.sender_crashed;
}

// Returns true if the trace has the claimed vote and its request, and both servers' logs ended as
// claimed. If the claim cites the voter's last contact with another leader, that must be right,
// too.
bool ClaimChecker::holds(const VoteClaim& claim) const {
    const Record* vote = event(claim.seq);
    const Record* request = event(claim.request);
    if (vote == nullptr || request == nullptr || claim.request >= claim.seq) return false;
    const auto parties = std::tuple(claim.voter, claim.candidate, claim.term.value);
    const bool is_vote = is(claim.seq, TraceKind::voted) || is(claim.seq, TraceKind::vote_sent);
    if (!is_vote || !is_delivery_of(*request, MessageKind::request_vote)) return false;
    if (std::tuple(vote->node, vote->peer, vote->term) != parties) return false;
    if (std::tuple(request->node, request->peer, request->term) != parties) return false;
    const Record* last_contact = nullptr;
    for (const Record& record : trace_.records)
        if (record.seq < claim.request && record.node == claim.voter &&
            delivers_entries_or_snapshot(record) && record.peer != claim.candidate)
            last_contact = &record;
    const bool is_contact_right = last_contact != nullptr && last_contact->seq == claim.heard &&
                                  last_contact->peer == claim.heard_from &&
                                  request->time - last_contact->time == claim.since_heard;
    // The voter's log is taken at the request's arrival, and the candidate's at its sending, which
    // is the event `request->msg`.
    return (claim.heard == 0 || is_contact_right) &&
           last_entry(claim.voter, claim.request) == claim.voter_last &&
           last_entry(claim.candidate, request->msg) == claim.candidate_last &&
           snapshot_of(claim.voter, claim.request) == claim.snapshot;
}

// Returns true if the claim lists exactly the successful AppendEntries replies that the leader had
// received before its action. It collects them from the trace again, so that a mistake of the
// explanation's builder can't reach the user.
bool ClaimChecker::holds(const RepliesClaim& claim) const {
    const Record* action = event(claim.seq);
    if (action == nullptr || action->node != claim.leader) return false;
    std::vector<RepliesClaim::Reply> replies;
    NodeSet silent;
    std::optional<Duration> read_age;
    const std::vector<std::uint64_t> terms = log(claim.leader, claim.seq);
    const auto accepts = [&](const Record& reply) {
        const sim::Details details = trace_.details_of(reply.msg);
        // A fetch names the follower's last entry, at index `a`, and counts only if the leader has
        // that entry, too. `terms[0]` is the term of entry 1.
        if (const auto term = last_term_of_fetch(reply, details))
            return reply.a == 0 || (reply.a <= terms.size() && terms[reply.a - 1] == *term);
        return details.find(TraceDetail::outcome) ==
               static_cast<std::uint64_t>(MessageOutcome::accepted);
    };
    for (const NodeId peer : servers() - NodeSet::of(claim.leader)) {
        std::optional<RepliesClaim::Reply> reply;
        for (const Record& record : trace_.records) {
            if (record.seq >= claim.seq || record.node != claim.leader) continue;
            if (is_delivery_of(record, MessageKind::request) && record.op == action->op)
                read_age = action->time - record.time;
            const bool is_acceptance =
                is_delivery_of(record, MessageKind::append_entries_reply) && accepts(record);
            if (!is_acceptance || record.peer != peer || record.term != claim.term.value) continue;
            const raft::Index highest{std::max(record.a, reply ? reply->acknowledged.value : 0)};
            reply = {peer, highest, action->time - record.time, std::nullopt};
            // The reply has details, so its `send` event exists.
            const Record* request = event(event(record.msg)->cause);
            if (request != nullptr && delivers_entries_or_snapshot(*request) && request->msg != 0)
                reply->asked = action->time - event(request->msg)->time;
        }
        if (reply)
            replies.push_back(*reply);
        else
            silent.insert(peer);
    }
    return fact(claim.leader, Field::term, claim.seq) == claim.term.value &&
           replies == claim.replies && silent == claim.silent && read_age == claim.read_age;
}

bool ClaimChecker::holds(const FailedSyncClaim& claim) const {
    const Record* failed = event(claim.seq);
    if (failed == nullptr || failed->kind != Kind::sync_failed) return false;
    const auto next = std::find_if(
        trace_.records.begin(), trace_.records.end(),
        [&](const Record& record) { return record.seq > claim.seq && record.node == claim.node; });
    return failed->node == claim.node && static_cast<raft::FileId>(failed->label) == claim.file &&
           claim.went_on == (next != trace_.records.end() && next->kind != Kind::crash);
}

bool ClaimChecker::holds(const RefusedStartClaim& claim) const {
    const Record* boot = event(claim.seq);
    const Record* next = event(claim.seq + 1);
    return boot != nullptr && next != nullptr && boot->kind == Kind::boot &&
           boot->node == claim.node && next->kind == Kind::crash && next->cause == claim.seq &&
           text_of(claim.seq) == claim.reason;
}

// Checks what an explanation says about the messages that a fault hit, or that a server keeps
// sending.

namespace {

using Answer = WaitClaim::Answer;

// Returns how many requests of one kind `claim.node` sent to `peer` after `claim.since`, and what
// became of them. The last reply counts. Without a reply, the peer ignored them or stayed silent.
// They count as lost only if none has arrived.
Answer answer_of(const sim::Trace& trace, const WaitClaim& claim, MessageKind kind, NodeId peer) {
    Answer answer{peer, 0, Answer::Fate::silent, 0};
    bool has_reply = false;
    bool has_arrived = false;
    const auto event_at = [&](sim::Seq seq) { return trace.records[seq - 1]; };
    for (const Record& event : trace.records) {
        const auto label = static_cast<MessageKind>(event.label);
        const bool is_own = event.node == claim.node && event.peer == peer;
        if (event.seq > claim.since && is_own && event.kind == Kind::send && label == kind)
            ++answer.sent;
        // Events before the first counted request can only be about earlier requests.
        if (answer.sent == 0) continue;
        const auto set_outcome = [&](Answer::Fate fate, std::uint64_t reason) {
            answer.fate = fate;
            answer.reason = static_cast<std::uint8_t>(reason);
        };
        const bool is_reply = is_own && event.kind == Kind::deliver &&
                              (label == reply_to(kind) || (kind == MessageKind::install_snapshot &&
                                                           answers_snapshot(event, event_at)));
        if (is_reply) {
            const sim::Details details = trace.details_of(event.msg);
            set_outcome(outcome_of_reply(details), details.find(TraceDetail::reason).value_or(0));
            has_reply = true;
        }
        if (has_reply) continue;
        const bool arrives = event.kind == Kind::deliver && event.node == peer &&
                             event.peer == claim.node && label == kind;
        if (arrives && !has_arrived) set_outcome(Answer::Fate::silent, 0);
        has_arrived = has_arrived || arrives;
        if (is_own && event.kind == Kind::drop && label == kind && !has_arrived)
            set_outcome(Answer::Fate::lost, event.b);
        const bool is_ignored = has_kind(event, TraceKind::ignored) && event.node == peer &&
                                event.peer == claim.node && event.cause != 0;
        // The cause is the arrival, whose label is the message's kind. The label of the `ignored`
        // event itself is the reason.
        if (is_ignored && trace.records[event.cause - 1].label == static_cast<std::uint8_t>(kind))
            set_outcome(Answer::Fate::ignored, event.label);
    }
    return answer;
}

}  // namespace

// Returns true if the network fault lasted until `claim.end`, and lost, delayed, or duplicated
// exactly the claimed number of messages. The claim's example must be the first of those messages
// or, for a delay, the slowest.
bool ClaimChecker::holds(const TrafficClaim& claim) const {
    const Record* fault = event(claim.seq);
    if (fault == nullptr || fault->kind != Kind::fault_on || event(claim.end) == nullptr)
        return false;
    std::vector<const Record*> affected;
    for (const Record& record : trace_.records) {
        // In both events, `a` is the fault's number.
        if (record.kind == Kind::fault_off && record.a == fault->a && record.seq < claim.end)
            return false;
        // A loss counts by when it happened, but a delay or a copy by when the message was sent.
        // shows() is false for an event without a message, so it must come before the dereference.
        const sim::Seq when = record.kind == Kind::drop ? record.seq : record.msg;
        if (shows(claim.fate, record) && when >= claim.seq && when <= claim.end &&
            is_on_links(trace_.details_of(claim.seq), *event(record.msg)))
            affected.push_back(&record);
    }
    const auto took = [&](const Record* record) {
        return claim.fate == TrafficClaim::Fate::late ? record->time - event(record->msg)->time
                                                      : Duration{};
    };
    // Unless the fault delays, all durations are 0, and max_element() returns the first message.
    const auto slowest =
        std::max_element(affected.begin(), affected.end(),
                         [&](const Record* a, const Record* b) { return took(a) < took(b); });
    return effect_on_messages(sim::row_of(*fault)) == claim.fate && !affected.empty() &&
           affected.size() == claim.count && (*slowest)->msg == claim.example.seq &&
           took(*slowest) == claim.took &&
           holds(
               EventClaim{claim.example, text_of(claim.example.seq), request_of(claim.example.op)});
}

// Returns true if the claim lists exactly the requests that the node sent from `claim.since` to the
// end of the run, with their outcomes, and has the right terms and time span.
bool ClaimChecker::holds(const WaitClaim& claim) const {
    if (event(claim.seq) == nullptr || event(claim.since) == nullptr) return false;
    std::map<std::uint8_t, NodeSet> receivers;  // the receivers of each kind of request
    for (const Record& record : trace_.records)
        if (record.seq > claim.since && record.kind == Kind::send && record.node == claim.node)
            receivers[record.label].insert(record.peer);
    // The lists are compared as a whole, so this one needs the claim's order: by kind, then by
    // peer.
    std::vector<WaitClaim::Requests> requests_by_kind;
    for (int number = 0; number < raft::message_kind_count; ++number) {
        WaitClaim::Requests requests{static_cast<MessageKind>(number), {}};
        if (!is_request(requests.kind)) continue;
        for (const NodeId peer : receivers[static_cast<std::uint8_t>(number)])
            requests.answers.push_back(answer_of(trace_, claim, requests.kind, peer));
        if (!requests.answers.empty()) requests_by_kind.push_back(requests);
    }
    return event(claim.seq)->node == claim.node && requests_by_kind == claim.requests &&
           trace_.records.back().time - event(claim.since)->time == claim.span &&
           fact(claim.node, Field::term, claim.since) == claim.first_term.value &&
           fact(claim.node, Field::term, trace_.records.size()) == claim.term.value;
}

}  // namespace whitewater::kv
