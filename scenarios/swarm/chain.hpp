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
// A chain first elects a leader, and then has 4, 10, 40, 60, or 100 rounds. A round is: perhaps a
// freeze; in most chains, a short wait for a leader; one operation; perhaps a read; and a random
// pause. A typical operation is a write, an election, a transfer, a change of members, a snapshot,
// a quick reboot, or a few steps that combine those. A freeze holds, drops, or repeats messages,
// slows a disk or a state machine, stops a clock, or pauses or isolates a server. It ends by
// itself, and the next step doesn't wait for that, so several freezes may overlap. If the Raft can
// shut down, half of its chains also stop a server cleanly during one operation in eight.
//
// All times derive from the trip, the time to replicate an entry: two of the longest latencies,
// and the longest save. With 3 ms and 5 ms, a trip is 11 ms. The pace, which is the mean pause, is
// 30% to 120% of a trip; say 70%, or 7.7 ms. Each chain also has a span of 4, 12, or 25 operations.
// With 12, a typical freeze lasts 12 * (11 + 7.7) = 224 ms, and each one gets 50% to 200% of that.
// The shortest election timeout is only 3, 6, or 12 trips, here 33 to 132 ms, unless the user has
// fixed it or the heartbeat. So slower links stretch a whole chain, and its operations overlap in
// the same way. If a Raft needs a longer timeout, the chain slows the links and disks to match.
//
// In the steps above, n2 leads, and the replies to appends can't reach n3 for 240 ms. That is
// harmless until the transfer makes n3 the leader. Then n3 appends, hears no reply, and may be
// deposed and elected again. When the freeze ends, it gets all held replies, perhaps from an
// earlier term, or from servers that are no longer members. A Raft that counts those may commit an
// entry which no majority has.
//
// All steps are drawn from the seed before the run, so nothing here knows the cluster's state.
// Selectors such as `leader` are resolved only when their step runs. Many steps therefore match no
// server, are refused, or time out. A chain has `lenient on`, so such a step doesn't fail the run.
// It has no assertions either: only the usual checks of safety and of the final recovery judge it.
// So a chain must not break what a correct Raft relies on. With leases, for example, it never
// freezes a clock or lets one jump. It also has no step that the Raft's adapter doesn't support.
//
// As in the whole swarm, each chain leaves out many kinds of steps, and so has more of the others.
// It keeps each kind of operation with a chance of 50% or 80%, and each kind of freeze with 35% or
// 56%. Only writes are always kept, because without them, logs never differ.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/swarm/opponent.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

// Each election interrupts the leader's work. So a chain with many of them seldom completes more
// than two changes of members, and its leaders never get far with a follower that lags.
enum class Leadership : std::uint8_t {
    contested,  // short timeouts, and about half of the operations may end a term
    steady,     // longer timeouts, fewer freezes, and mostly work for the leader
};

// Returns a chain with all that the swarm's Raft supports. REQUIRES: the base has no steps.
Scenario random_chain(const Draws& draws, const Swarm& swarm, std::uint64_t seed);
// Returns the steps of that chain, for a caller that may add others.
Script script_of_chain(const Draws& draws, const Swarm& swarm, std::uint64_t seed);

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
    Who server(std::uint32_t percent_leader = 0);
    // Returns a selector for a fault. A steady chain chooses the leader less often.
    Who target(std::uint32_t percent_leader);
    // Adds a step that picks a server for several later ones, and returns the name that it gets.
    Who name_server(Who selector);
    NodeSet all_servers() const { return script.servers(); }
    Duration trips(std::int64_t count) const { return two_digits(trip * count); }
    Duration timeouts(std::int64_t count) const;
    Duration time_of_freeze();

    // These add a step for the next client.
    void put(Who via);
    void get(Who via);

    Script& script;
    const Draws dials;  // the choices that hold for the whole chain
    const bool is_steady;
    const Duration trip;
    const Duration pace;                            // the mean wait after an operation
    const bool applies_late;                        // a slow state machine is more than a pause
    const std::vector<std::string> own_operations;  // a few of those that the adapter declares
    // The server that faults, elections, and reads prefer. Many bugs need the same server to fall
    // behind, and then to campaign or to get a read.
    Who victim;

  private:
    NodeId next_client();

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
