// An opponent of the cluster: it decides who leads, who hears of it, and when that ends.
//
// Faults at random times rarely build the deep states in which Raft's rules matter. Figure 8 of the
// paper takes four elections with chosen voters, each cut off at the right moment. So the opponent
// plays term by term, and prefers what is most dangerous: smallest majorities, entries that only a
// minority gets, leaders that return, and messages of earlier terms and lives.
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "scenarios/language/scenario.hpp"
#include "scenarios/swarm/draws.hpp"
#include "scenarios/swarm/step_writer.hpp"

namespace whitewater::scenarios {

struct Swarm;

// The state that the opponent expects the cluster to be in after the steps so far.
struct ExpectedCluster {
    struct ExpectedServer {
        std::uint64_t log = 0;  // a higher number is a more up-to-date log
        NodeSet voters;         // of the configuration that it uses
    };

    // Creates the position of a fresh cluster.
    explicit ExpectedCluster(const Setup& setup);

    ExpectedServer& operator[](NodeId id) { return servers[id.value]; }
    const ExpectedServer& operator[](NodeId id) const { return servers[id.value]; }
    NodeSet followers_of(NodeId id) const { return (*this)[id].voters - NodeSet::of(id); }
    // Returns the voters whose logs let them vote for the candidate (§3.6.1).
    NodeSet supporters_of(NodeId candidate) const;
    std::uint32_t majority_for(NodeId id) const { return (*this)[id].voters.size() / 2 + 1; }
    // Notes that the leader appends something, and that these servers get its whole log.
    void replicate(NodeSet to);

    std::array<ExpectedServer, max_nodes + 1> servers{};
    NodeId leader = node(1);
    NodeId previous = node(1);  // the leader before it
};

// A builder for the steps of a scenario. The steps wait for the real cluster where timing matters:
// for an election, a message, or an answer. But `position` is only a guess, so they need `lenient
// on`. A wrong guess can't cause a false alarm, because a correct Raft survives these steps in any
// state.
class Script : public StepWriter {
  public:
    // The steps use only the clients from `first_client` on, and none of the `missing` features.
    Script(const Draws& draws, const Setup& setup, std::set<Feature> missing,
           std::uint32_t first_client = 1);

    const Setup& setup() const { return setup_; }
    NodeSet servers() const { return NodeSet::first(setup_.machines()); }
    NodeSet reached() const { return reached_; }  // the group of the last connect_only()
    bool may_use(Feature feature) const { return !missing_.contains(feature); }
    std::uint32_t fewest_voters() const { return scenarios::fewest_voters(missing_); }
    bool has_leases() const { return setup_.raft.reads == ReadMethod::lease; }
    bool may_freeze_clocks() const;
    bool may_fail_state_machine() const;
    Duration trip() const;  // the time for a request and its answer, with syncs
    // Returns the time in which all followers hear from the leader: a heartbeat and a round trip.
    Duration round() const { return setup_.raft.heartbeat + trip(); }
    Duration timeout() const { return setup_.raft.election.max; }

    // -- Random choices. Each call makes a new one, so never make two in one expression ----------
    Draws draw();
    // Returns whether to use a tactic now. One in `rarity` scripts has the tactic, and uses it half
    // of the time.
    bool uses_tactic(std::string_view tactic, std::uint64_t rarity);
    // Returns one of these servers, or of all if there are none.
    NodeId one_of(NodeSet some);
    // Returns `group` with random servers of `from` added, until it has `size` of those or there
    // are no more.
    NodeSet random_superset(NodeSet group, NodeSet from, std::uint32_t size);

    // -- Steps ------------------------------------------------------------------------------------
    void wait(Duration time);
    void wait_up_to(Duration time);
    // Waits until the `count`-th message of this kind is on its way.
    void await_message(MessageKind kind, std::uint32_t count);
    // Lets only the servers in `group` communicate. The others are partitioned, crashed, or paused.
    void connect_only(NodeSet group);
    // Ends all faults but those of clocks.
    void repair();
    void reboot(NodeSet who);
    // Restarts a server, and crashes it again between two of the saves with which it catches up.
    void restart_halfway(NodeId id);
    // Lets the next snapshot or restore of these servers fail, if the Raft has such calls.
    void fail_state_machine(Who who);
    // Delays the syncs that the server begins within the next round trip.
    void delay_syncs(NodeId id, Duration by);
    void elect(NodeId candidate);
    // Stops the leader's clock, so it doesn't step down for lack of a quorum. Does nothing unless
    // may_freeze_clocks().
    void freeze_clock(NodeId leader);
    // Makes the election timeout of a server expire soon.
    void hasten_election(NodeId id);

    // Whether the script waits for a client's answer. With `via` = nobody, the client asks the
    // latest leader.
    enum class Answer : std::uint8_t { awaited, ignored };
    // Adds a `put` whose value is padded to at least `size` bytes.
    void write(NodeId via, Answer answer, std::uint32_t size = 0);
    void read(NodeId via, Answer answer);

    ExpectedCluster position;

  private:
    enum class Exclusion : std::uint8_t { partition, isolation, crash, pause };

    NodeId next_client();
    void await_answer(NodeId sender);

    Draws draws_;
    Setup setup_;
    std::set<Feature> missing_;
    std::uint32_t first_client_;
    Exclusion exclusion_;
    NodeSet reached_;
    std::uint32_t choices_ = 0;
    std::uint32_t operations_ = 0;
};

// Returns the scenario with the setup and the steps of the script. It has no labels yet.
Scenario game_of(Script script);

// The number of clients with which the scripted attacks work best.
inline constexpr std::uint32_t clients_of_opponent = 6;

// Writes the steps of a full attack on a fresh cluster: a first move, and several random terms.
void play_game(Script& script);

// Writes steps for a fresh cluster that test one subject, such as a repeated read or a full window.
void play_short_game(Script& script);

// Adds a server that is away, and purges the whole log before it arrives. REQUIRES: a spare.
void purge_log_for_newcomer(Script& script);

// Lets one fault hit an ordinary task, from the start of a run. REQUIRES: at least two voters.
void play_single_fault(Script& script);

// Writes steps for a fresh cluster that crash and disturb a guest's own storage code.
void play_against_stores(Script& script);

// Changes the members of a fresh cluster several times, but some of the old voters apply none of
// that. A majority of those is then cut off from the leader, which keeps one of the new voters.
void campaign_with_old_members(Script& script, const Swarm& swarm);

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
