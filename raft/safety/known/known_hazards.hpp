// Remembers what the known hazards of a run have put at risk, to recognize the harm that they do.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "raft/safety/known/follows.hpp"
#include "raft/safety/observed_server.hpp"
#include "raft/safety/safety.hpp"

namespace whitewater::raft {

// The cluster at one moment, as the checkers know it.
struct ObservedCluster {
    std::span<const ObservedServer> servers;  // by node
    const TermRuns& committed;
    const TermRuns& committed_in;  // for each index, the term in which it was committed
    std::function<bool(NodeSet, Index)> can_commit;  // with copies at these servers
    std::function<NodeSet(Index)> voters_from{};     // of the configuration there, or any later one
};

// Most hazards pass without harm: an early acknowledgement becomes true a moment later. So a hazard
// explains a later violation only if what it put at risk is still missing.
class KnownHazards {
  public:
    // Notes a violation that `word` excuses, if it is a hazard.
    void note(const Violation& violation, const std::string& word, const ObservedCluster& cluster);
    // Notes the term and the vote that a server has found on its disk.
    void restarted(NodeId server, CastVote found);

    // These return the word of the hazard that explains it, or an empty string.
    std::string cause_of(const Violation& violation, const ObservedCluster& cluster) const;
    std::string cause_of(Symptom symptom, const ObservedCluster& cluster) const;

  private:
    // All violations of one kind by one server in one term.
    struct Hazard {
        std::string word;
        Check check{};
        Stake stake{};
        NodeId server;
        Term term;
        EntryId entry{};            // of the latest one
        Index reach{};              // the last entry at risk
        bool is_forgotten = false;  // a restart has broken its promised vote

        bool covers(EntryId other) const { return other.index <= reach && other.term <= term; }
    };

    bool breaks_rule(const Hazard& hazard, const Violation& rule,
                     const ObservedCluster& cluster) const;
    static bool does_harm(const Hazard& hazard, const Violation& harm,
                          const ObservedCluster& cluster);
    static bool shows(const Hazard& hazard, Symptom symptom, const ObservedCluster& cluster);

    std::vector<Hazard> hazards_;
};

}  // namespace whitewater::raft
