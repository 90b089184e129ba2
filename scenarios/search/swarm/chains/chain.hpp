// Chains: scenarios in which whole operations follow each other quickly, while long freezes keep
// parts of the cluster in the past.
//
// Many bugs need two things to overlap, such as a snapshot that arrives while an older change of
// members still waits to be applied. Chaos rarely gets there, because a cluster under many outages
// mostly stands still. A scripted game gets there only if somebody has thought of it. So a chain
// lets the cluster race through terms, configurations, and snapshots, and prefers faults that delay
// to faults that stop:
//
//     elect      n2
//     hold       append_entries_reply from n1..n4 to n3 for 240ms      a freeze
//     add        one of spares for 1ms                                 an operation
//     wait       7ms                                                   about one round trip
//     transfer   leadership to n3 for 1ms
//     c2         get x via former leader                               maybe a read
//     wait       11ms
//     ...
//
// A freeze outlasts 4 to 25 operations. When it ends, messages, saves, or entries of several terms
// ago meet the present. Nothing here knows the cluster's state. Many steps therefore do nothing,
// and a chain needs `lenient on`. As in the whole swarm, each run leaves out many kinds of
// operations and freezes, and so has more of the others.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/search/swarm/opponent/script.hpp"
#include "scenarios/search/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

// Each election interrupts the leader's work. So a chain with many of them seldom completes more
// than two changes of members, and its leaders never get far with a follower that lags.
enum class Leadership : std::uint8_t {
    contested,  // short timeouts, and about half of the operations may end a term
    steady,     // longer timeouts, fewer freezes, and mostly work for the leader
};

// Returns a chain with all that the swarm's Raft supports. REQUIRES: the base has no steps.
Scenario random_chain(const Draws& draws, const Swarm& swarm, std::uint64_t seed);

// Returns a small cluster whose election timeout is only a few round trips.
Setup setup_for_chain(const Draws& draws, const Swarm& swarm, Leadership leadership);

// Returns how long it takes to replicate an entry: two messages, and a save.
Duration trip_of_chain(const Setup& setup, const Swarm& swarm);

// Holds what the operations and freezes of a chain share. Each call that chooses something makes a
// new random choice, so never make two in one expression.
class Chain {
  public:
    Chain(Script& steps, const Swarm& swarm, Leadership leadership);

    // Returns true if the Raft can meet the row of step_table.hpp with this name.
    bool may_write(std::string_view row) const;
    bool happens(std::uint32_t percent) { return script.draw().between(1, 100) <= percent; }

    // Returns a selector: the leader with this chance, and otherwise often the victim.
    std::string server(std::uint32_t percent_leader = 0);
    // Returns a selector for a fault. A steady chain chooses the leader less often.
    std::string target(std::uint32_t percent_leader);
    // Adds a step that picks a server for several later ones, and returns the name that it gets.
    std::string name_server(const std::string& selector);
    std::string all_servers() const { return names_of(script.servers()); }
    // These return durations as text.
    std::string trips(std::int64_t count) const { return to_text(two_digits(trip * count)); }
    std::string timeouts(std::int64_t count) const;
    std::string time_of_freeze();

    // These add a step for the next client.
    void put(const std::string& via);
    void get(const std::string& via);

    Script& script;
    const Draws dials;  // the choices that hold for the whole chain
    const bool is_steady;
    const Duration trip;
    const Duration pace;                            // the mean wait after an operation
    const bool applies_late;                        // a slow state machine is more than a pause
    const std::vector<std::string> own_operations;  // a few of those that the adapter declares
    // The same server should be behind, and then stand, or get the read.
    std::string victim;

  private:
    void add_request(const std::string& request, const std::string& via);

    std::set<Feature> lacking_;
    std::uint32_t requests_ = 0;
    std::uint32_t names_ = 0;
};

// One kind of operation or freeze.
struct Move {
    std::string_view name;  // of its random draws
    void (*write)(Chain&);
    bool is_possible = true;
    std::size_t weight = 1;  // each chain multiplies it by a random factor
};

// Keeps two random halves of the servers from hearing each other. REQUIRES: there are two.
void split_cluster(Chain& chain);

// Returns the operation that each chain has, because without writes, logs never differ.
Move writing_for(const Chain& chain);

// These return all other kinds, and say which of them suit the chain's Raft and cluster.
std::vector<Move> operations_for(const Chain& chain);
std::vector<Move> freezes_for(const Chain& chain);

}  // namespace whitewater::scenarios
