// Remembers what the description of an event needs from other events.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// The requests, writes, and entries that later events refer to. It keeps no reference to a record,
// because the trace viewer reads a trace part by part.
class EventContext {
  public:
    struct Request {
        sim::Seq seq = 0;  // the event whose text describes the request
        NodeId client;
    };
    // The write that an event `persisted` ends, the first entry that a truncation removes, or an
    // entry that a server may have kept when it loaded a snapshot.
    struct Subject {
        std::uint64_t term = 0;
        std::uint64_t index = 0;
        NodeId vote{};
    };

    // Follows the records that `trace` holds. REQUIRES: they continue those of the last call.
    void follow(const sim::Trace& trace);

    // These return the request of an operation, and the write or entry that an event is about, or
    // null if the trace lacks it.
    const Request* request_of(OperationId operation) const;
    const Subject* subject_of(sim::Seq seq) const;
    // Returns the client operation in the entry, or OperationId{} if it has none.
    OperationId operation_in(std::uint64_t index, std::uint64_t term) const;
    // Returns true if the event begins or ends a fault with which `elect` helps its candidate.
    bool is_help_of_elect(const sim::Record& record) const;
    // Returns the first event of the liveness phase, or a number above all events.
    sim::Seq liveness_phase() const { return liveness_phase_; }

  private:
    struct Server {
        std::deque<std::pair<std::uint64_t, Subject>> writes;  // unfinished, with their tokens
        std::vector<Subject> terms;    // the first entry of each term in its log
        std::uint64_t last_index = 0;  // of the last entry that it appended
        std::uint64_t kept_up_to = 0;  // `last_index` when it loaded another server's snapshot
    };
    void follow_writes(const sim::Record& record);
    void follow_log(const sim::Record& record);

    std::vector<Server> servers_ = std::vector<Server>(max_addresses);
    std::size_t texts_followed_ = 0;
    std::map<OperationId, Request> requests_;
    std::deque<std::pair<sim::Seq, Subject>> subjects_;                       // by increasing event
    std::map<std::pair<std::uint64_t, std::uint64_t>, OperationId> entries_;  // by index and term
    sim::Seq last_elect_ = 0;               // the event of the last `elect` step
    std::set<std::uint64_t> elect_faults_;  // the numbers of the faults of such steps
    sim::Seq liveness_phase_ = ~sim::Seq{0};
};

// Returns true if two logs had different contents under one index and term. The trace then doesn't
// say which command a server's entry holds.
bool has_ambiguous_entries(const sim::Trace& trace);

}  // namespace whitewater::explain
