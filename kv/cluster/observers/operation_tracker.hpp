// Tracks where each operation was proposed, executed, and answered.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/client/client.hpp"
#include "kv/cluster/observers/real_time_order_checker.hpp"
#include "kv/linearizability/history/history.hpp"
#include "kv/store/store.hpp"
#include "raft/interface/types.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// Returns the violation that a client's operation, its `ordinal`-th, was executed a second time.
// `event` applies the entry that repeated it. Without `operation`, it counts as a user's write.
raft::Violation executed_again(NodeId client, std::uint64_t ordinal, const sim::Record& event,
                               const linearizability::Operation* operation = nullptr);

// The place in a history at which a forced cluster begins.
struct NewBeginning {
    std::size_t first_operation = 0;  // its index; no earlier one gets an answer any more
    NodeId reader;                    // the client whose reads show the first state
    Time kept_until;                  // that state must cover all that was answered before this
};

// Keeps the history for the linearizability checker. Also knows what only a simulator can: which
// log entries held an operation, and which of them took effect.
class OperationTracker {
  public:
    OperationTracker() = default;
    OperationTracker(const OperationTracker&) = delete;  // real_time_order_ refers to history_
    OperationTracker& operator=(const OperationTracker&) = delete;

    // The servers have their own state machines, so only their answers tell what took effect.
    void know_only_answers() { knows_effects_ = false; }

    bool knows_effects() const { return knows_effects_; }

    void invoked(NodeId client, const Task& task, Time now);
    // The client received a result. `event` records it in the trace.
    void resulted(const Task& task, const OperationResult& result, Time now, sim::Seq event);
    void proposed(raft::EntryId entry, OperationId op);
    // A server appended the operation to its log or answered it as a read, while it believed that
    // it had this role and term.
    void served(OperationId op, NodeId by, raft::Role role, raft::Term term);

    // A replica applied a command. Only the first replica to apply an index counts. If the
    // operation had already been executed, which violates exactly-once (§6.3), returns its number
    // among the client's operations.
    std::optional<std::uint64_t> applied(raft::EntryId entry, const Command& command,
                                         Store::Taken taken, Time now);
    bool is_first_to_apply(raft::Index index) const { return index > frontier_; }

    // Forgets what took effect, because a forced cluster applies its log from the beginning.
    void begin_again(NodeId reader, Time kept_until);
    const std::vector<NewBeginning>& beginnings() const { return beginnings_; }

    void begin_final_operations() { history_.begin_final_operations(); }
    const linearizability::History& history() const { return history_; }

    // Returns the operations in the order in which they took effect. Reads without a log entry come
    // after the entry up to which they read.
    std::vector<OperationId> commit_order() const;

    // Returns the log entries whose command writes `value`, in the order in which leaders appended
    // them. A retried operation may have several entries. Conditions ask for the same values after
    // each event, so a call only examines the proposals since the last one for this value.
    const std::vector<raft::EntryId>& entries_writing(std::string_view value) const;

    // Describes where the operation took effect and which server served it, as far as that is
    // known: "index 4 of term 2, served by n3, which believed it was leader of term 2". May be
    // empty.
    std::string service_details(OperationId op) const;

    // Returns the number, time, server, and entry of the event with which the client received the
    // answer. Its number is 0 if there is none.
    sim::Record result_of(OperationId op) const;

    // Returns the checker that knows which operations took effect too early or too late.
    const RealTimeOrderChecker& real_time_order() const { return real_time_order_; }

    std::uint64_t answered() const { return answered_; }

  private:
    // These exist for each operation, so they are small. `operation` is an index in the history.
    struct Proposal {
        std::uint32_t index = 0;
        std::uint32_t operation = 0;
        std::uint32_t term = 0;
    };
    // The operation's answer, and the server that gave it or, until then, handled it last.
    struct Service {
        std::uint32_t answer = 0;  // the event; 0: none yet
        std::uint32_t index = 0;
        std::uint32_t term = 0;      // of the entry; 0 for a read without a log entry
        std::uint32_t believed = 0;  // the server's term; 0: unknown
        std::uint8_t by = 0;
        raft::Role role{};
    };
    struct Effect {
        std::uint32_t index = 0;
        std::uint32_t operation = 0;
    };
    struct Writes {
        std::vector<raft::EntryId> entries;
        std::size_t examined = 0;  // proposals
    };

    linearizability::History history_;
    RealTimeOrderChecker real_time_order_{history_};
    Paged<Service> services_;
    Paged<Proposal> proposals_;
    mutable std::map<std::string, Writes, std::less<>> writes_;  // by value; see entries_writing()
    Paged<Effect> executed_;                                     // by increasing index
    std::vector<Effect> reads_;  // reads without a log entry, in the order of their answers
    raft::Index frontier_;       // the last index that any replica has applied
    std::vector<std::uint64_t> sequences_;  // by client: the last one executed
    std::uint64_t answered_ = 0;
    bool knows_effects_ = true;
    std::vector<NewBeginning> beginnings_;
};

}  // namespace whitewater::kv
