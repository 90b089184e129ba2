// Checks against the trace what an explanation says that a server knew.
#include <algorithm>
#include <tuple>

#include "scenarios/explain/verify/claim_checker.hpp"
#include "kv/cluster/observers/fetch.hpp"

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

}  // namespace whitewater::kv
