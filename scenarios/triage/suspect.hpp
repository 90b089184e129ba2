// The rule that decides whether a change to a Raft has brought a failure, or whether the version
// before it, the base, has that failure, too.
//
// It means little that the base passes the run in which the change has failed. Every library has
// rare bugs, and any change of timing moves them to other seeds. So both versions run the scenario
// with other seeds, and the failure has to keep choosing the change:
//
//     the change has it: +1        the base has it: -4        at 12: new        at -6: old
//
// If both have it equally often, the score reaches 12 with a chance of 0.04%. If the change has it
// twice as often, that chance is 2.4%. For three times, it is 15%, and for ten times 91%.
// base_rules.cpp describes the whole decision, with an example.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/triage/same_failure.hpp"
#include "scenarios/verdict/tally.hpp"

namespace whitewater::scenarios {

// The verdict on a failure: undecided, brought by the change, or already there before it.
enum class Attribution : std::uint8_t { unattributed, is_new, old };

// Pairs of runs with the same seed, one of each version.
struct PairedRunCounts {
    static constexpr std::int64_t weight_of_base = 4;
    static constexpr std::int64_t min_pairs_to_judge = 4;
    static constexpr std::int64_t rare_one_in = 8;

    std::int64_t count = 0;
    std::int64_t with_change = 0;  // the pairs in which the changed version had the failure
    std::int64_t with_base = 0;

    std::int64_t score() const { return with_change - weight_of_base * with_base; }
    // Returns true if the changed Raft repeats the failure with fewer than one of eight seeds.
    // Unrelated seeds alone would take too long to show whether it is new.
    bool is_rare() const {
        return count >= min_pairs_to_judge && rare_one_in * with_change < count;
    }
};

// A failure of the changed Raft, and the evidence on whether the base, the version before the
// change, has it, too.
struct Suspect {
    RunId run{};
    std::string id;                 // of the failure's first finding
    sim::Seq event = 0;             // of that finding; 0: unknown
    Time time{};                    // a run has to get this far to show the failure
    std::set<std::string> known{};  // IDs of other failures that would end its run first
    std::uint64_t events = 0;       // of its run
    std::string scenario{};         // as for a Trial
    bool is_consequence = false;    // it follows from another failure; reported only if it is new

    Attribution attribution{};
    bool base_fails_with_same_seed = false;  // the old version fails alike with the original seed
    bool base_fails_at_other_event = false;  // it fails with that seed, but at another event
    bool base_fails_with_longer_delays = false;  // it fails alike with that seed and longer delays
    std::string lack_of_base{};   // a sentence on what the scenario has, and the old version lacks
    bool can_be_compared = true;  // false: the old version can't even run the rest of the scenario
    bool looks_new = false;       // it is undecided, but only the change has repeated it
    bool was_skipped = false;     // --fail-fast has ended the test before its comparison
    PairedRunCounts pairs{};
    // The seeds with which the old version ended before the failure.
    std::int64_t base_runs_cut_short = 0;
    bool base_has_reached_limit = false;  // a limit of ours has ended one of those
};

// Returns false for verdicts such as `nondeterministic`, which make a comparison meaningless.
bool is_comparable(Verdict verdict);

// How the seed for comparing two versions relates to that of the run that failed.
enum class SeedChoice : std::uint8_t {
    original,
    fresh,
    // The faults, the clients, and which messages are lost stay the same. Delays and the Raft's own
    // random choices change.
    related,
    // The seed stays, and only the delays are a little longer. Only the old version runs this: the
    // changed one would mostly repeat its failure, which proves nothing.
    close,
};

class Scoreboard {
  public:
    // The suspects must outlive this object.
    explicit Scoreboard(const std::vector<Suspect*>& suspects);

    // Asks for as much evidence as if this many further failures were compared.
    void allow_for_others(std::size_t count) { compared_ += count; }

    // Scores the old version's run with the seed that first failed. Call it before any add().
    void add_original(Suspect& suspect, const RunResult& base);
    // Returns how to seed the next runs that compare the two versions for this failure.
    SeedChoice seed_choice_for(const Suspect& suspect, std::uint64_t round) const;
    // Scores the old version's run with SeedChoice::close. If it has the failure, that isn't new.
    void add_close_run(Suspect& suspect, const RunResult& base);
    // Scores a run of each version with the same seed. That may decide whether this failure is new,
    // and others with the same ID.
    void add(Suspect& suspect, SeedChoice seeding, const RunResult& change, const RunResult& base);

    // Returns false if further runs couldn't change the verdict on this failure.
    bool is_open(const Suspect& suspect) const;
    // Returns the failure's share of the events to spend, relative to the others. Failures with the
    // same ID split one share, and each point of a failure's score doubles its part.
    double weight_of(const Suspect& suspect) const;
    // Returns true if the failure looks new: the changed version has had it with several seeds, and
    // the old one with none.
    bool looks_new(const Suspect& suspect) const;
    // Marks undecided failures as new or old where the scores so far allow it. Call it last.
    void close();

  private:
    // The compared failures with the same ID. All failures to make progress form one group.
    struct Group {
        std::vector<Suspect*> suspects;
        // The sum of the suspects' counts, which can prove a bug that no single scenario repeats
        // often.
        PairedRunCounts pairs;
        bool is_in_base = false;
        bool is_new = false;
    };

    std::map<std::string, Group> groups_;
    std::size_t compared_ = 0;  // failures that the old version lacks with the original seed
    FailureMatcher matcher_;
};

// Returns a sentence on how often each version had the failure, with these names for the two.
std::string evidence_for(const Suspect& suspect, const char* change = "the change",
                         const char* base = "the base");

}  // namespace whitewater::scenarios
