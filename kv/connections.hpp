// The connections between the clients and servers that have no sessions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "kv/command.hpp"
#include "raft/consensus.hpp"

namespace whitewater::kv {

// Our network loses and repeats messages, but a real client has TCP. So a request reaches one start
// of one server at most once, a lost reply comes again, and a client knows if it couldn't connect.
// All clients and servers of a run share this object, which stands for their kernels.
class Connections {
  public:
    struct Call {
        NodeId client;
        OperationKind kind{};
        Reply reply;
    };
    // At most one of these is set.
    struct Arrival {
        raft::ProposalId id{};        // the server gets the request under this ID
        std::optional<Call> again{};  // it has arrived before, and this is the reply
    };

    Arrival arrive(const Command& command, std::uint64_t incarnation);
    // Returns false if this attempt has arrived. Otherwise, it now never will.
    bool withdraw(NodeId client, std::uint64_t sequence, std::uint32_t attempt);

    // These return the reply to send, if there is one. The first throws raft::ConsensusFailure if
    // the outcome doesn't fit the request.
    std::optional<Call> answer(const raft::OwnAnswer& answer);
    std::optional<Call> refuse(const raft::Refused& refusal);

  private:
    // The latest attempt of a client that has arrived or was withdrawn.
    struct Latest {
        std::pair<std::uint64_t, std::uint32_t> number{};  // of the operation, and of the attempt
        raft::ProposalId id{};                             // 0: it was withdrawn
        std::uint64_t incarnation = 0;
        std::optional<Call> answered{};
    };

    Call close(raft::ProposalId id, ReplyStatus status);

    std::map<NodeId, Latest> latest_;
    std::map<raft::ProposalId, Call> open_;  // the attempts of each client's latest operation
    std::uint64_t arrivals_ = 0;
};

}  // namespace whitewater::kv
