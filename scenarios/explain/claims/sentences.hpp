// The sentences for each kind of claim.
#pragma once

#include <string>
#include <vector>

#include "scenarios/explain/claims/claim.hpp"

namespace whitewater::kv {

// event_sentences.cpp
std::string sentence(const EventClaim& claim);
// These speak of several servers to which the same happened.
std::string crash_sentence(NodeSet nodes, const sim::Record& crash);
std::string restart_sentence(NodeSet nodes, const sim::Record& recovered);
// Returns the sentence for an event that directly follows the words of the step that caused it.
std::string sentence_after(const ScenarioStepClaim& step, const EventClaim& claim);

// server_sentences.cpp: circumstances
std::string sentence(const ScenarioStepClaim& claim);
// Returns 'Steps "wait 1s" and "crash n1"'.
std::string steps_phrase(const std::vector<ScenarioStepClaim>& steps);
std::string sentence(const KnowledgeClaim& claim);
std::string sentence(const VoteClaim& claim);
std::string sentence(const RepliesClaim& claim);
std::string sentence(const FailedSyncClaim& claim);
std::string sentence(const RefusedStartClaim& claim);

// message_sentences.cpp
std::string sentence(const MessageClaim& claim);
std::string sentence(const TrafficClaim& claim);
std::string sentence(const WaitClaim& claim);

// server_sentences.cpp: elections
std::string sentence(const ElectedClaim& claim);
std::string sentence(const RivalElectionsClaim& claim);
std::string sentence(const DiskClaim& claim);
std::string sentence(const ForgottenStateClaim& claim);
std::string sentence(const BeliefClaim& claim);
std::string sentence(const DeposedClaim& claim);
std::string sentence(const UnconfirmedLeaderClaim& claim);

// server_sentences.cpp: logs
std::string sentence(const CopiesClaim& claim);
std::string sentence(const UnsyncedAckClaim& claim);
std::string sentence(const TornRecordClaim& claim);
std::string sentence(const LostEntryClaim& claim);
std::string lost_entry_sentence(NodeSet nodes, raft::EntryId entry);
std::string sentence(const MissingEntryClaim& claim);
std::string sentence(const RemainingCopiesClaim& claim);
std::string sentence(const NoCommitInTermClaim& claim);
std::string sentence(const OldTermCommitClaim& claim);

// words.cpp: operations
std::string sentence(const PrecedesClaim& claim);
std::string sentence(const FateClaim& claim);
std::string sentence(const RetryClaim& claim);
std::string sentence(const RepeatedExecutionClaim& claim);

// words.cpp: failures
std::string sentence(const ViolationClaim& claim);
std::string sentence(const TriggerClaim& claim);
std::string sentence(const ContradictionClaim& claim);
std::string sentence(const UnnoticedClaim& claim);
std::string sentence(const VerdictClaim& claim);
std::string sentence(const UnfinishedLoadClaim& claim);

}  // namespace whitewater::kv
