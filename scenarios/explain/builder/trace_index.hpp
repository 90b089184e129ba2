// An index of a trace: its elections and operations, and the state of each server at any event.
#pragma once

#include <map>
#include <memory>
#include <ranges>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/offline.hpp"
#include "kv/cluster/observers/server_view.hpp"
#include "scenarios/explain/statements/statement.hpp"
#include "sim/trace/fault_events.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

using kv::ServerView;

// One operation of a client.
struct Call {
    OperationId op;
    NodeId client;
    bool is_read = false;
    sim::Seq invoke = 0;
    sim::Seq result = 0;              // 0: the client never got one
    std::vector<sim::Seq> proposals;  // a leader appends it to its log
    std::vector<sim::Seq> reads;      // a server answers it without a log entry
};

class TraceIndex {
  public:
    // `trace` must outlive the index. REQUIRES: judge_offline(trace) succeeds.
    explicit TraceIndex(const sim::Trace& trace);

    const sim::Trace& trace() const { return trace_; }
    // Returns the last event, except that a run goes on after a test's assertion has failed.
    sim::Seq event_of_verdict() const {
        const sim::TraceFinding* first = finding();
        const bool is_assertion = kind_of_finding().is(Family::property);
        return is_assertion && first->event != 0 ? std::min(first->event, last()) : last();
    }
    // Returns the finding that set the verdict; null if there is none.
    const sim::TraceFinding* finding() const {
        return trace_.findings.empty() ? nullptr : &trace_.findings.front();
    }
    // Returns the kind of finding(). Its family is unknown if there is none.
    FindingKind kind_of_finding() const {
        return finding() == nullptr ? FindingKind{} : finding_kind(*finding());
    }
    sim::Seq last() const { return trace_.records.size(); }
    // Returns an empty event for 0, which a damaged trace may have in place of a message's number.
    // REQUIRES: seq <= last().
    const sim::Record& event(sim::Seq seq) const {
        return seq == 0 ? no_event : trace_.records[seq - 1];
    }
    // These return all events, or those of one node, after `after` and before `before`.
    std::span<const sim::Record> between(sim::Seq after, sim::Seq before = ~sim::Seq{0}) const;
    auto events_of(NodeId node, sim::Seq after, sim::Seq before = ~sim::Seq{0}) const {
        return between(after, before) | std::views::filter([node](const sim::Record& record) {
                   return record.node == node;
               });
    }
    std::string_view text(sim::Seq seq) const { return trace_.text_of(seq); }
    sim::Details details(sim::Seq seq) const { return trace_.details_of(seq); }
    // Returns the nodes that a fault or a request names.
    NodeSet nodes(sim::Seq seq) const { return details(seq).nodes(sim::DetailKey::nodes); }
    raft::Configuration members(sim::Seq seq) const { return kv::configuration_at(trace_, seq); }
    bool is(sim::Seq seq, TraceKind kind) const {
        return event(seq).kind == static_cast<sim::Kind>(kind);
    }
    bool is(sim::Seq seq, StepKind kind) const { return step_kind(event(seq)) == kind; }
    // Returns true if the event begins one of these faults of machines.
    template <class... Faults>
    bool begins(sim::Seq seq) const {
        if (event(seq).kind != sim::Kind::fault_on) return false;
        const auto* fault = std::get_if<MachineFault>(&sim::row_of(event(seq)).what);
        return fault != nullptr && (std::holds_alternative<Faults>(*fault) || ...);
    }
    // Returns true if other events show the fault that this one begins or ends. A crash or a pause
    // has its own event, a repair only ends a fault, and the drops with which `elect` helps its
    // candidate are part of that step.
    bool is_shown_by_other_events(sim::Seq seq) const;
    // Returns true if a server became leader with the event.
    bool is_election(sim::Seq seq) const { return wins_election(event(seq)); }

    // Returns all servers that ever started.
    NodeSet servers() const { return servers_; }
    const std::vector<sim::Seq>& elections() const { return elections_; }

    // Returns all operations in the order of their calls.
    const std::vector<Call>& calls() const { return calls_; }
    // Returns null if no client called the operation.
    const Call* call(OperationId op) const;
    // Returns the text of the operation, such as "put x 1"; empty if no client called it.
    std::string request(OperationId op) const;
    // Returns the operation that a leader appended as this entry; 0 if there is none.
    OperationId operation_in(raft::EntryId entry) const;
    // Returns the first event with which a server executed the entry; 0 if there is none.
    sim::Seq executed(raft::EntryId entry) const;

    // Returns the state of the server after the event. Cheap if `seq` never decreases.
    const ServerView& server(NodeId node, sim::Seq seq);

    // Returns true if the server's log contains the entry after the event. While the server is
    // down, its log is what it will read back from its disk.
    bool has_entry(NodeId node, raft::EntryId entry, sim::Seq seq);
    // Returns the crash before the restart `recovered`; 0 if this is the server's first start.
    sim::Seq crash_before(sim::Seq recovered) const;

    // Returns the server's first event after `after` for which `condition` holds; 0 if there is
    // none.
    template <class Condition>
    sim::Seq next(NodeId node, sim::Seq after, Condition condition) const {
        for (sim::Seq seq = after + 1; seq <= last(); ++seq)
            if (event(seq).node == node && condition(event(seq))) return seq;
        return 0;
    }

    // Returns the server's last event up to `seq` for which `condition` holds; 0 if there is none.
    template <class Condition>
    sim::Seq previous(NodeId node, sim::Seq seq, Condition condition) const {
        while (seq > 0 && !(event(seq).node == node && condition(event(seq)))) --seq;
        return seq;
    }

    // These do the same for the events that match a pattern.
    sim::Seq next(const EventPattern& pattern, sim::Seq after) const;
    sim::Seq previous(const EventPattern& pattern, sim::Seq until) const;
    // Returns the node's last event up to `until`; 0 if there is none.
    sim::Seq last_of(NodeId node, sim::Seq until) const;
    // Returns the last event before the time that lies halfway between two events, or else `begin`.
    sim::Seq halfway(sim::Seq begin, sim::Seq end) const;
    // Returns the event that ends the fault which `fault` begins; 0 if there is none.
    sim::Seq end_of_fault(sim::Seq fault) const;

    // Returns the step of the scenario that caused the event without any delay; 0 if none did.
    sim::Seq step_behind(sim::Seq seq) const;

    // These return facts for a statement to cite: an event that matches `pattern`, and a server's
    // state after an event.
    CitedEvent cite(sim::Seq seq, const std::optional<EventPattern>& pattern = {}) const;
    CitedState state(NodeId node, sim::Seq moment);
    // Returns a statement without words, which cites its own event.
    Statement about(sim::Seq seq, Statement::Topic topic,
                    const std::optional<EventPattern>& pattern = {}) const;
    // Returns the statement that the event happened.
    Statement happened(sim::Seq seq) const;

  private:
    static constexpr sim::Record no_event{};

    // The time from a crash until the restarted server has read back its log.
    struct Downtime {
        NodeId node;
        sim::Seq crash = 0;
        sim::Seq recovered = 0;  // 0: it never restarted
        sim::Seq end = 0;        // the last entry is read back
        std::vector<raft::Term> log;
    };

    void add(const sim::Record& event);
    void add_to_downtimes(const sim::Record& event);
    void rewind();

    const sim::Trace& trace_;
    NodeSet servers_;
    sim::Seq liveness_phase_ = ~sim::Seq{0};  // its first event, if there is one
    std::vector<sim::Seq> elections_;
    std::vector<Call> calls_;
    std::map<OperationId, std::size_t> call_of_;
    std::map<raft::EntryId, OperationId> operation_in_;
    std::map<raft::EntryId, sim::Seq> executed_;
    std::vector<Downtime> downtimes_;  // in the order of the crashes

    // The states of the servers after event `at_`.
    sim::Seq at_ = 0;
    std::vector<raft::Term> applied_;  // the entries that snapshots stand for
    kv::ServerViews views_;
    std::unique_ptr<kv::ObservationDecoder> decoder_;
};

}  // namespace whitewater::explain
