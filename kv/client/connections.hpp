// Gives clients the guarantees of TCP when they talk to servers that have no sessions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "kv/store/command.hpp"
#include "raft/interface/consensus.hpp"

namespace whitewater::kv {

// The connections of all clients and servers of a run. Our network loses and duplicates messages,
// but a server without sessions relies on TCP. So this class delivers each attempt at most once,
// repeats a lost reply, and lets a client learn that its attempt never arrived.
class Connections {
  public:
    // A client's request, and the reply that it gets.
    struct Call {
        NodeId client;
        OperationKind kind{};
        Reply reply;
    };
    // The decision about a request that has reached a server. If neither field is set, it is
    // dropped.
    struct Arrival {
        raft::ProposalId id{};                  // the server gets the request under this ID
        std::optional<Call> duplicate_reply{};  // set for a duplicate: the reply to send again
    };

    // Decides whether the server gets the request. `incarnation` counts the server's starts: if it
    // has restarted since the first arrival, a duplicate gets the reply "unknown".
    Arrival arrive(const Command& command, std::uint64_t incarnation);
    // Cancels an attempt, so that it is dropped if it arrives later. Returns false if it has
    // already arrived.
    bool withdraw(NodeId client, std::uint64_t sequence, std::uint32_t attempt);

    // These return the reply to send, if there is one. The first throws raft::ConsensusFailure if
    // the outcome doesn't fit the request.
    std::optional<Call> answer(const raft::OwnAnswer& answer);
    std::optional<Call> refuse(const raft::Refused& refusal);

  private:
    // The latest attempt of a client that has arrived or was withdrawn.
    struct LatestAttempt {
        // The operation's sequence number, and the attempt's number.
        std::pair<std::uint64_t, std::uint32_t> number{};
        raft::ProposalId id{};  // the ID under which the server got it; 0: it was withdrawn
        std::uint64_t incarnation = 0;
        std::optional<Call> answered{};
    };

    Call close(raft::ProposalId id, ReplyStatus status);

    std::map<NodeId, LatestAttempt> latest_;
    std::map<raft::ProposalId, Call> open_;  // the attempts of each client's latest operation
    std::uint64_t arrivals_ = 0;
};

}  // namespace whitewater::kv
