// An opponent of the cluster: it decides who leads, who hears of it, and when that ends.
//
// Faults at random times rarely build the deep states in which Raft's rules matter. Figure 8 of the
// paper takes four elections with chosen voters, each cut off at the right moment. So the opponent
// plays term by term, and prefers what is most dangerous: smallest majorities, entries that only a
// minority gets, leaders that return, and messages of earlier terms and lives.
#pragma once

#include <cstdint>

#include "scenarios/swarm/opponent_script.hpp"

namespace whitewater::scenarios {

// The number of clients with which the scripted attacks work best.
inline constexpr std::uint32_t clients_of_opponent = 6;

// Writes the steps of a full attack on a fresh cluster: a first move, and several random terms.
void play_game(Script& script);

// Writes steps for a fresh cluster that test one subject, such as a repeated read or a full window.
void play_short_game(Script& script);

// Lets one fault hit an ordinary task, from the start of a run. REQUIRES: at least two voters.
void play_single_fault(Script& script);

// Writes steps for a fresh cluster that crash and disturb a guest's own storage code.
void play_against_stores(Script& script);

// Changes the members of a fresh cluster several times, but a majority of the old voters applies
// none of that. They are then cut off from the leader, which keeps a majority of the new ones.
void campaign_with_old_members(Script& script);

// Ends the script with a write whose messages are lost, so the leader must resend them by itself.
void lose_last_write(Script& script);

// Writes `count` random terms, each with an election, starting from `script.position`.
void play_terms(Script& script, std::uint32_t count);

// Cuts off all servers outside `group`, and lets the leader replicate `count` writes to the rest.
void write_to(NodeSet group, std::uint32_t count, Script& script);
// Lets the leader serve a write, and then asks the one before it for a read.
void read_from_old_leader(Script& script);

// Reads while a joint change turns most voters into learners, and then gives their votes back.
void read_during_demotions(Script& script);

// -- Each of these spans several terms. It expects all servers to be connected and up to date ----

// The leader's entries reach only a minority. After a rival's term, it leads again.
void bring_leader_back(Script& script);
// The leader loses its entries and its change to a rival. As a follower, it gets its old answers.
void bring_leader_back_to_follow(Script& script);
// The others elect a leader, while the old one still gets their earlier answers and a read.
void depose_unnoticed(Script& script);
// The followers that have granted a lease restart, and a rival asks for their votes at once.
void restart_under_lease(Script& script);
// Nobody hears of the leader's change of members. The next leader reaches only learners, or makes a
// competing change.
void leave_change_open(Script& script);
// Two servers stand in one term, and the requests of one arrive when the other has won.
void race_candidates(Script& script);

// Plays against a guest's own state machine, with the operations that its adapter declares.
void play_against_application(Script& script, const std::vector<std::string>& operations);

// -- Each of these begins something, and interrupts it in a random phase --------------------------

void interrupt_change(Script& script);
void interrupt_transfer(Script& script);
void interrupt_snapshot(Script& script);
// Restarts a candidate, and then delivers the votes that it asked for before the restart.
void interrupt_candidate(Script& script);
// Crashes a voter while it saves a term or a vote, and then lets another candidate ask it.
void interrupt_voter(Script& script);
// Cuts a follower off for one election timeout, or drops its rejections.
void interrupt_follower(Script& script);
// Crashes followers between a write and its sync.
void interrupt_writes(Script& script);
// Sets all clocks back, and then usually isolates the leader. REQUIRES: no leases, which this
// breaks.
void set_clocks_back(Script& script);
// Wipes, removes, and adds a follower again while its old replies are held back. Use it only as the
// last move, because a game may lose only one disk.
void interrupt_replacement(Script& script);

// Forces a new cluster from one voter, which may lag or lead in vain, and then restarts and grows
// it.
void play_forced_cluster(Script& script);

}  // namespace whitewater::scenarios
