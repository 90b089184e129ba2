// Turns the events of journals, once they are in order, into the events of a trace.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "kv/store/transaction_requests.hpp"
#include "sim/faults/fault.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::tools {

// Gives the clients the names c1 to c63, and their transactions the words of a history.
class JournalTranslator {
  public:
    // `trace` must outlive the translator.
    explicit JournalTranslator(sim::Trace& trace) : collector_(trace) {
        timeline_.recorder.attach(&collector_);
    }

    // Call this for each transaction first. A history has only requests for one key. If another
    // kind of transaction can change a key, all requests for that key must be left out, or their
    // answers could look wrong.
    void preview(std::string_view transaction);
    std::uint64_t operations_left_out() const { return left_out_; }

    // Adds an event of `server`, whose time, cause, and `msg` are already those of the trace.
    // Returns its number; 0 if it was left out.
    sim::Seq add(NodeId server, sim::Record event, std::string_view text, sim::Details details);
    // Adds a fact to the last event.
    void set(NodeId server, std::uint8_t field, std::uint64_t value);
    // Records that the message of the event `sent` never arrived.
    void lose(const sim::Record& sent);
    // Records that the program of a server has ended, and with it the operations of its clients.
    void end_program(NodeId server);

    std::uint64_t fingerprint() const { return timeline_.recorder.fingerprint(); }

  private:
    struct Operation {
        NodeId server;
        NodeId client;
        kv::Request request;
    };

    NodeId renamed(NodeId address);
    bool is_judged(const std::string& key) const;
    sim::Seq add_call(NodeId server, sim::Record event, std::string_view text);
    sim::Seq add_result(sim::Record event, std::string_view text);
    sim::Seq add_partition(const std::vector<NodeSet>& groups);
    sim::Seq add_fault(const sim::Fault& fault);
    sim::Seq add_boot(NodeId server);
    sim::Seq add_crash(NodeId server);

    sim::Collector collector_;
    sim::Timeline timeline_;
    std::map<NodeId, NodeId> clients_;  // by their addresses in the journals
    std::map<OperationId, Operation> open_;
    std::set<std::string> unjudged_keys_;
    std::set<std::pair<std::string, std::string>> unjudged_ranges_;
    std::uint64_t left_out_ = 0;
    std::map<NodeId, std::map<std::uint8_t, std::uint64_t>> fields_;
    std::map<NodeId, std::uint64_t> boots_;
    NodeSet up_;
    std::vector<NodeSet> partition_;  // its groups; empty: there is none
    std::uint64_t partition_ordinal_ = 0;
    std::uint64_t faults_ = 0;
};

}  // namespace whitewater::tools
