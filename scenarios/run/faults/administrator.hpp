// Asks the leaders of a cluster for membership changes and transfers, until these take effect.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/setup/step_inputs.hpp"

namespace whitewater::scenarios {

struct Request {
    Administration::Kind kind{};
    NodeSet who;
    std::optional<Duration> lasting{};
    const Step* step = nullptr;  // null: chaos has drawn it
    NodeSet learners{};          // `members` only: these become learners
    NodeSet leaving{};           // `members` only: the voters that it removes
};

// Calls each server that believes that it leads, as a person at its console would. So a request can
// reach a deposed leader, and a new one in the moment of its election.
class Administrator : public sim::Actor {
  public:
    // `cluster` must outlive this object.
    explicit Administrator(kv::Cluster& cluster) : cluster_(cluster) {}
    ~Administrator() override;
    Administrator(const Administrator&) = delete;

    // Refuses the requests that need one of these features from now on.
    void avoid(std::set<Feature> lacking) { lacking_ = std::move(lacking); }
    // Returns the features for whose lack a request was refused.
    const std::set<Feature>& avoided() const { return avoided_; }
    // Returns the servers in the steps' requests that were given up for the sake of another Raft.
    NodeSet refused_servers() const { return refused_servers_; }
    // Returns true if a transfer has begun an election, but hasn't made its target lead.
    bool has_outvoted_transfer() const;

    // Requests without a duration wait for each other. The others begin at once.
    void submit(const Request& request);
    // Draws a request that makes sense now, and submits it. Returns true if a leader got one.
    // Those of `learners` that it doesn't draw as voters become learners.
    bool submit_random(ChaosRequest::Kind kind, Duration lasting, Key key, NodeSet learners = {});
    // Does an operation that the adapter has declared or, if `name` is empty, takes a snapshot.
    // Returns null, or says why that is impossible: "is down". Without a seed, `key` gives one.
    const char* operate(NodeId id, const std::string& name, std::optional<std::uint64_t> seed,
                        Key key);

    // Restarts the servers that have left the cluster, but are members again or are being added.
    void restart_members();

    bool has_timed_requests() const;
    // Returns the step of the first request that must still take effect; null if there is none.
    const Step* unfinished() const;
    std::size_t open_requests() const { return jobs_.size(); }
    NodeSet newcomers() const;  // that open requests need
    void give_up();
    // Drops the open requests. They aren't vacuous, because a scenario may mean to interrupt them.
    void give_up_for_new_cluster() { jobs_.clear(); }
    // Returns the steps whose requests were needless or impossible, or are still open.
    std::vector<EmptyStep> empty_steps() const;

    void act(std::uint64_t what) override;

  private:
    struct Job : Request {
        sim::Seq event = 0;
        Time ends = Time::never();
        Time next_try{};
        bool has_begun = false;
        std::optional<raft::Term> term_at_try{};  // of a transfer's target, at the last try
        int lost_elections = 0;                   // that earlier tries began
    };

    void work();
    bool advance(Job& job);
    void ask_leaders(Job& job);
    int elections_begun_by(const Job& job) const;
    bool is_fulfilled(const Request& request) const;
    std::string obstacle(const Request& request) const;
    std::optional<Feature> lacking_for(const raft::Configuration& current,
                                       const raft::Configuration& target) const;
    std::optional<Feature> refuse(const Request& request);
    void note_effect(const Job& job);
    bool end(const Job& job, std::string reason);

    kv::Cluster& cluster_;
    std::vector<Job> jobs_;
    std::vector<EmptyStep> empty_;
    std::set<int> effective_lines_;
    bool is_timer_set_ = false;
    bool has_given_up_transfer_ = false;
    std::set<Feature> lacking_;
    std::set<Feature> avoided_;
    NodeSet refused_servers_;
    Time next_restart_;
    NodeSet demoted_;  // some `members` request has named them as learners
    NodeSet removed_;  // some leader was asked to remove them
};

}  // namespace whitewater::scenarios
