// Which events and entries each kind of claim names, and which kinds blame a server.
#include "scenarios/explain/claims/claim.hpp"

#include "kv/store/trace_schema.hpp"

namespace whitewater::kv {

namespace {

using Events = std::vector<sim::Seq>;

struct EventsOf {
    template <class C>
    Events operator()(const C& c) const {
        return {c.seq};
    }
    Events operator()(const EventClaim& c) const { return {c.record.seq}; }
    Events operator()(const TornRecordClaim& c) const { return {c.seq, c.lost, c.written, c.read}; }
    Events operator()(const RivalElectionsClaim& c) const { return {c.seq, c.earlier}; }
    Events operator()(const TriggerClaim& c) const {
        return {c.seq, c.message, c.overtaken_by, c.first_arrival};
    }
    Events operator()(const MessageClaim& c) const { return {c.seq, c.sent.seq, c.sender_crashed}; }
    Events operator()(const VoteClaim& c) const { return {c.seq, c.request, c.heard}; }
    Events operator()(const TrafficClaim& c) const { return {c.seq, c.example.seq}; }
    Events operator()(const UnnoticedClaim& c) const { return {c.seq, c.acknowledged}; }
    Events operator()(const DeposedClaim& c) const { return {c.seq, c.elected}; }
    Events operator()(const UnconfirmedLeaderClaim& c) const { return {c.seq, c.invoke}; }
    Events operator()(const PrecedesClaim& c) const { return {c.seq, c.answered}; }
    Events operator()(const RepeatedExecutionClaim& c) const { return {c.seq, c.first, c.between}; }
    Events operator()(const RetryClaim& c) const { return {c.seq, c.first, c.lost}; }
    Events operator()(const FateClaim& c) const { return {c.seq, c.invoke, c.proposed}; }
    Events operator()(const ContradictionClaim& c) const {
        Events events{c.seq};
        events.insert(events.end(), c.answers.begin(), c.answers.end());
        return events;
    }
    Events operator()(const UnfinishedLoadClaim& c) const {
        return {c.seq, c.load, c.await, c.last_answer};
    }
};

using Entries = std::vector<raft::EntryId>;

struct EntriesOf {
    template <class C>
    Entries operator()(const C& c) const {
        if constexpr (requires { c.entry; }) return {c.entry};
        return {};
    }
    Entries operator()(const EventClaim& c) const {
        using enum TraceKind;
        for (const TraceKind kind : {proposed, applied, configured, members})
            if (has_kind(c.record, kind))
                return {{raft::Term{c.record.term}, raft::Index{c.record.a}}};
        return {};
    }
    Entries operator()(const VoteClaim& c) const { return {c.voter_last, c.candidate_last}; }
    Entries operator()(const NoCommitInTermClaim& c) const { return {c.committed}; }
    Entries operator()(const OldTermCommitClaim& c) const { return {c.entry, c.rival_last}; }
    Entries operator()(const ViolationClaim& c) const { return c.entries; }
    Entries operator()(const RepeatedExecutionClaim& c) const {
        return {c.entry, c.first_entry, c.between_entry};
    }
};

template <class... Kinds>
bool is_any_of(const Claim& claim) {
    return (std::holds_alternative<Kinds>(claim) || ...);
}

}  // namespace

bool is_wrong_decision(const Claim& claim) {
    if (const auto* vote = std::get_if<VoteClaim>(&claim)) return vote->is_wrong();
    if (const auto* sync = std::get_if<FailedSyncClaim>(&claim)) return sync->went_on;
    // An explanation names a cleared vote only if the term stayed the same.
    if (const auto* event = std::get_if<EventClaim>(&claim))
        return has_kind(event->record, TraceKind::voted) && event->record.peer == nobody;
    return is_any_of<ViolationClaim, DeposedClaim, UnsyncedAckClaim, ForgottenStateClaim,
                     TornRecordClaim, OldTermCommitClaim, NoCommitInTermClaim,
                     UnconfirmedLeaderClaim, RepeatedExecutionClaim>(claim);
}

std::vector<sim::Seq> events_of(const Claim& claim) {
    return std::visit(EventsOf{}, claim);
}

std::vector<raft::EntryId> entries_of(const Claim& claim) {
    Entries entries = std::visit(EntriesOf{}, claim);
    std::erase_if(entries, [](raft::EntryId entry) { return entry.index == raft::Index{}; });
    return entries;
}

}  // namespace whitewater::kv
