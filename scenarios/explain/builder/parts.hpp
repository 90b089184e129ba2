// Declares the functions that the sources of the explanation builder share.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/explain/builder/steps.hpp"
#include "scenarios/explain/builder/trace_index.hpp"
#include "kv/cluster/observers/trace_words.hpp"

namespace whitewater::kv {

using raft::EntryId;
using raft::Index;
using raft::MessageKind;
using raft::Term;
using sim::Kind;
using sim::Record;
using sim::Seq;

// Returns a condition for TraceIndex::next() and previous(): the event has one of these kinds.
template <class... Kinds>
auto of_kind(Kinds... kinds) {
    return [=](const Record& event) { return ((event.kind == static_cast<Kind>(kinds)) || ...); };
}

// Returns true if the client's operation succeeded. REQUIRES: the event is a result.
inline bool is_success(const Record& result) {
    const auto word = static_cast<ResultWord>(result.label);
    return word == ResultWord::ok || word == ResultWord::value || word == ResultWord::none;
}

// Returns the first violation that isn't merely advice (a harmless deviation); null if there is
// none.
const raft::Violation* first_serious_violation(const raft::Findings& findings);

// circumstances.cpp: what a server knew when it acted

// Returns the last step of the scenario up to the event; 0 if there is none.
Seq step_before(const TraceIndex& trace, Seq seq);
// Returns the end of the server's log after the event.
EntryId last_entry(TraceIndex& trace, NodeId server, Seq seq);

// Returns claims (checkable facts) about the input to which a server responded with the event
// `action`, and about its state. Returns none if the event is not the action of a running server.
std::vector<Claim> circumstances_of(TraceIndex& trace, Seq action);

// Returns claims (checkable facts) about the message from another server that caused the action;
// none if there was no such message.
std::vector<Claim> trigger_of(TraceIndex& trace, Seq action);

// Returns the state of the server of `action` after the event `moment`.
KnowledgeClaim knowledge_of(TraceIndex& trace, Seq action, Seq moment);

// Returns the contents of the message that the event `sent` sends, as a checkable fact about the
// event `seq`.
MessageClaim message_of(const TraceIndex& trace, Seq sent, Seq seq, MessageClaim::Use use);

// Returns the successful AppendEntries replies that a leader had received before its event `seq`.
// Returns nullopt if the server is no leader, has no peers, or if its Raft doesn't say which
// replies succeed.
std::optional<RepliesClaim> replies_to(TraceIndex& trace, Seq seq, RepliesClaim::Topic topic);

// Returns the votes that other servers gave the leader of this election.
std::vector<VoteClaim> votes_for(TraceIndex& trace, Seq election);
// Sets the fields of `vote` that say when the voter had last heard from another leader.
void add_last_contact(const TraceIndex& trace, VoteClaim& vote);

// milestones.cpp: the events that connect the steps of a scenario with its failure

// Returns a checkable fact for an explanation: who won this election, and with which votes.
ElectedClaim election_claim(const TraceIndex& trace, Seq election, Seq first_violation);

// Adds to the explanation `steps` what the scenario's steps did up to the event `horizon`, and the
// last elections, crashes, restarts, and changes of members. Adds no event that `steps` has.
void add_milestones(TraceIndex& trace, Seq horizon, Seq first_violation, Steps& steps);

// story.cpp: weaves the steps of the scenario into an explanation

// Returns the events of the scenario's steps up to the event `horizon`.
std::vector<Seq> scenario_steps(const TraceIndex& trace, Seq horizon);

// Returns the explanation with each step that the scenario took up to its failure, and with what
// that step did. A scenario with more than 60 such steps hasn't been shrunk, so it is left out.
std::vector<Step> with_scenario(TraceIndex& trace, std::vector<Step> explanation,
                                Seq first_violation);

// waits.cpp: in a cluster without progress, what each server keeps trying, and who refuses it

// Adds a step to the explanation for each running server that waits for something at the end of the
// trace, and one for the first client that does.
void add_waits(TraceIndex& trace, Steps& steps);

}  // namespace whitewater::kv
