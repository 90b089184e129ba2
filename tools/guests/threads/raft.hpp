// A small Raft with threads and a mutex. It knows nothing of Whitewater.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <mutex>
#include <random>
#include <set>
#include <string>
#include <thread>
#include <vector>

namespace example {

using Number = std::uint64_t;
using Clock = std::chrono::steady_clock;

struct Entry {
    Number term = 0;
    std::string command;  // empty for a no-op
};

struct Message {
    enum Kind : Number { vote, vote_reply, append, append_reply } kind = vote;
    Number term = 0;
    // A candidate's last entry, the entry before `entries`, or the end of a follower's match.
    Number index = 0, index_term = 0;
    Number commit_index = 0;
    bool is_accepted = false;
    std::vector<Entry> entries{};
};

// The disk, the network, and the state machine.
class Environment {
  public:
    virtual ~Environment() = default;
    // Returns once the data is on disk. The entries replace the log from `first_index` on.
    virtual void save(Number term, Number vote, Number first_index,
                      const std::vector<Entry>& entries) = 0;
    virtual void send(Number to, const Message& message) = 0;
    virtual void apply(Number index, const std::string& command) = 0;
};

struct Settings {
    Number id = 0;
    std::vector<Number> peers;
    Clock::duration election_timeout{}, heartbeat_interval{};
};

enum class Role { follower, candidate, leader };

struct State {
    Number term = 0, vote = 0;
    Role role = Role::follower;
    Number commit_index = 0;
};

class Raft {
  public:
    Raft(Settings settings, Environment& environment, State state, std::vector<Entry> log);
    ~Raft();

    // Any thread may call these.
    bool propose(const std::string& command);
    void receive(Number from, const Message& message);
    State state();

  private:
    using Lock = std::unique_lock<std::mutex>;
    struct Progress {
        Number next = 0, match = 0;
    };

    void run_timer();
    void run_applier();

    // These need the lock.
    void delay_election();
    void begin_election();
    void append(const std::string& command);
    void replicate_to(Number peer);
    void on_vote(Number from, const Message& request, Lock& lock);
    void on_vote_reply(Number from, const Message& reply);
    void on_append(Number from, const Message& request, Lock& lock);
    void on_append_reply(Number from, const Message& reply);
    void commit(Number index);
    Number term_at(Number index) const { return index == 0 ? 0 : log_[index - 1].term; }
    bool is_majority(std::size_t count) const { return 2 * count > settings_.peers.size() + 1; }

    const Settings settings_;
    Environment& environment_;
    std::mt19937_64 random_{std::random_device()()};

    std::mutex mutex_;
    std::condition_variable has_changed_;
    State state_;
    std::vector<Entry> log_;
    std::set<Number> votes_;
    std::map<Number, Progress> progress_;
    Clock::time_point deadline_;  // of the next election or heartbeat
    bool is_stopping_ = false;
    std::thread timer_, applier_;
};

}  // namespace example
