// The rule that says whose failure it is: the change's, or also that of its base.
//
// It means little that the base passes the run in which the change has failed. Every library has
// rare bugs, and any change of timing moves them to other seeds. So both versions run the scenario
// with other seeds, and the failure has to keep choosing the change:
//
//     the change has it: +1        the base has it: -4        at 12: new        at -6: old
//
// If both have it equally often, the score reaches 12 with a chance of 0.04%. If the change has it
// twice as often, that chance is 2.4%. For three times, it is 15%, and for ten times 91%.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/runner/tally.hpp"

namespace whitewater::tools {

enum class Attribution : std::uint8_t { unattributed, is_new, old };

// Pairs of runs with the same seed, one of each version.
struct Pairs {
    std::int64_t count = 0;
    std::int64_t with_change = 0;  // in which it had the failure
    std::int64_t with_base = 0;

    std::int64_t score() const { return with_change - 4 * with_base; }
};

// A failure that the change has had.
struct Suspect {
    scenarios::RunId run{};
    std::string id;                 // of the finding with which it began
    sim::Seq event = 0;             // of that finding; 0: unknown
    std::set<std::string> known{};  // the failures of its run that would hide it
    std::uint64_t events = 0;       // of its run
    bool is_consequence = false;    // of another suspect; it only matters if it is new

    Attribution attribution{};
    bool is_in_same_run = false;   // the base has it with the original seed, too
    bool is_moved = false;         // but at another event
    bool is_in_close_run = false;  // it has it with that seed and other delays
    // Why the base can't run the scenario as it is. Then only its failures count.
    std::string obstacle{};
    Pairs pairs{};
    std::int64_t cut_short = 0;  // pairs in which the base didn't get as far as the failure
};

inline constexpr const char* too_many_events = "events.too_many";

// Returns true for that ID, and for those of `recovery`.
bool is_stall(const std::string& id);

// Returns the finding of the run with this ID, or null. All stalls match, because it is chance how
// a stalled cluster fails to recover.
const scenarios::Finding* match_in(const scenarios::RunResult& run, const std::string& id);

// How the seed of a pair relates to that of the suspect's run.
enum class Seeding : std::uint8_t {
    original,
    fresh,
    // The faults, the clients, and the fates of messages stay. Delays and the Raft's own random
    // choices are drawn again.
    related,
    // The seed stays, and only the delays are a little longer. The change would mostly repeat its
    // luck, so only the base runs this.
    close,
};

class Scoreboard {
  public:
    // The suspects must outlive this object.
    explicit Scoreboard(const std::vector<Suspect*>& suspects);

    // Scores the base's run with the original seed. That comes before all pairs.
    void add_original(Suspect& suspect, const scenarios::RunResult& base);
    // Returns how the suspect's next pair should be seeded.
    Seeding seeding_for(const Suspect& suspect, std::uint64_t round) const;
    // Scores a run of the base with a close seed.
    void add_close(Suspect& suspect, const scenarios::RunResult& base);
    // Scores a pair, which may decide this suspect, and others of its kin.
    void add(Suspect& suspect, Seeding seeding, const scenarios::RunResult& change,
             const scenarios::RunResult& base);

    // Returns false if further pairs could change nothing.
    bool is_open(const Suspect& suspect) const;
    // Returns the suspect's share of the events, relative to the others. Each kin gets the same,
    // and each point doubles it.
    double weight_of(const Suspect& suspect) const;
    // Returns true if the suspect or its kin is on its way to be new, and has no pair against it.
    bool is_leading(const Suspect& suspect) const;
    // Decides what can be decided without further pairs.
    void close();

  private:
    // The suspects whose IDs match.
    struct Group {
        std::vector<Suspect*> suspects;
        Pairs pairs;  // of all of them, so that a bug is found even if no scenario repeats it often
        bool is_in_base = false;
        bool is_new = false;
    };

    const scenarios::Finding* match_in_base(const scenarios::RunResult& base, const std::string& id,
                                            sim::Seq event);

    std::map<std::string, Group> groups_;
    std::size_t compared_ = 0;  // the suspects that need other seeds
    std::set<std::string> ids_of_change_;
    std::set<std::pair<std::string, std::string>> same_crashes_;  // of the change and of the base
};

// Returns the evidence as a sentence, with these words for the two versions.
std::string evidence_for(const Suspect& suspect, const char* change = "the change",
                         const char* base = "the base");

}  // namespace whitewater::tools
