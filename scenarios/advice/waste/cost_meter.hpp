// Counts the needless work of one run. It sees only the events, so it works for every Raft.
//
//     CostMeter meter(scenario.setup);
//     run(scenario, {.recording = &meter});
//     const Costs costs = meter.costs();
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/advice/budgets/counts.hpp"
#include "scenarios/language/setup.hpp"

namespace whitewater::scenarios::meters {

// The parts of a CostMeter. Each follows the events of a run and adds to some of its costs.

inline bool carries(const sim::Record& event, raft::MessageKind kind) {
    return event.label == std::to_underlying(kind);
}

// The state that all meters share. They see each event before this does.
class Situation {
  public:
    struct Server {
        raft::Role role{};
        Time role_began;
        std::uint64_t term = 0;
        std::uint64_t committed = 0;
        bool is_punctual = true;  // it was never paused, and its clock can be trusted
    };

    explicit Situation(const Setup& its_setup);
    void follow(const sim::Record& event);
    void follow_details(sim::Details of_last_event);

    const Server& operator[](NodeId id) const { return servers_[id.value]; }
    Cost& cost(Waste waste) { return costs[std::to_underlying(waste)]; }
    // Returns true if neither faults nor settings have caused trouble for three election timeouts.
    bool is_healthy(Time now) const { return now >= healthy_from_; }

    const Setup& setup;
    const Duration longest_round;  // there and back, with a sync on each side
    Costs costs{};

  private:
    void follow_faults(const sim::Record& event);
    void note_disturbance(Time now);

    std::vector<Server> servers_;               // by NodeId
    std::map<std::uint64_t, Duration> faults_;  // in force, by ordinal: the delay that each adds
    std::uint64_t new_fault_ = 0;  // its ordinal, if the last event began one that may delay
    Time delays_end_;
    NodeSet down_;
    Time healthy_from_;
};

// Counts early elections, disruptions, lost leaders, and stale leaders.
class Elections {
  public:
    explicit Elections(Situation& at) : at_(at), servers_(at.setup.machines() + 1) {}
    // REQUIRES: the event is a server's.
    void follow(const sim::Record& event);

  private:
    struct Timer {
        Time began;     // it was restarted at this time or later
        NodeId leader;  // whose message restarted it, if any
        // Until the server sends, its transport may have dropped that message, or it may still be
        // on its way through the roles of one election.
        bool awaits_send = false;
    };
    struct Server {
        Timer timer;
        Timer timer_before_message;
        std::map<NodeId, Time> heard;  // as leader, from each follower
        sim::Seq disruption = 0;       // a vote request that it should ignore
        bool is_stale = false;
    };

    void on_role_changed(const sim::Record& event, Server& server);
    void on_delivered(const sim::Record& event, Server& server);
    void on_leader_sent(const sim::Record& event, Server& leader);
    bool is_running(const Timer& timer, Time now) const;

    Situation& at_;
    std::vector<Server> servers_;
};

// Counts traffic, repeated entries, disk writes, and slow answers.
class Replication {
  public:
    explicit Replication(Situation& at) : at_(at), last_sent_(at.setup.machines() + 1) {}
    // REQUIRES: the event is a server's.
    void follow(const sim::Record& event);

  private:
    struct Request {  // that a healthy leader has not answered yet
        OperationId op;
        Time due;
        Waste if_slow = Waste::slow_reads;
    };

    void advance_to(Time now);
    void follow_disk(const sim::Record& event);
    void on_request(const sim::Record& event);
    void on_answer(const sim::Record& event);
    void on_sent(const sim::Record& event);

    Situation& at_;
    NodeSet unsaved_;                       // servers whose state changed since their last write
    std::vector<raft::EntryId> last_sent_;  // to each follower: the leader's term, and the index
    std::vector<Request> requests_;
    std::uint64_t healthy_requests_ = 0;
    Duration healthy_time_;
    Time now_;
};

}  // namespace whitewater::scenarios::meters

namespace whitewater::scenarios {

class CostMeter : public sim::Sink {
  public:
    // `setup` must outlive the meter.
    explicit CostMeter(const Setup& setup) : situation_(setup) {}
    CostMeter(const CostMeter&) = delete;

    void on_record(const sim::Record& event, std::string_view) override {
        // The meters assume that all servers vote, and that nobody asks for an election.
        is_over_ = is_over_ || kv::is_request_to_force(event) ||
                   has_kind(event, kv::TraceKind::members) ||
                   (has_kind(event, kv::TraceKind::requested) &&
                    kv::RequestKind{event.label} < kv::RequestKind::snapshot);
        if (is_over_) return;
        if (event.node != nobody && !is_client(event.node)) {
            elections_.follow(event);
            replication_.follow(event);
        }
        situation_.follow(event);
    }
    void on_details(sim::Details details) override { situation_.follow_details(details); }
    void on_fact(const sim::Fact&) override {}

    const Costs& costs() const { return situation_.costs; }

  private:
    bool is_over_ = false;
    meters::Situation situation_;
    meters::Elections elections_{situation_};
    meters::Replication replication_{situation_};
};

}  // namespace whitewater::scenarios
