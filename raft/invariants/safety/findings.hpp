// The violations that the checkers found, which of them names the verdict, and what was skipped.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/interface/types.hpp"
#include "raft/invariants/safety/names.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::raft {

using CheckSet = std::bitset<check_count>;  // by Check

struct Violation {
    Check check{};
    std::string sentence;   // who did what, and why that is wrong; one to three sentences
    std::string signature;  // what earlier versions printed in place of the ID
    Time at;
    std::uint64_t event = 0;       // the trace record where it was found
    std::vector<NodeId> involved;  // the servers in question, the main one first
    // Names the kind of failure as `check.variant`. No rewording changes it.
    std::string id{};
    std::vector<EntryId> entries{};       // the main one first; a term of 0 is unknown
    std::vector<std::uint64_t> events{};  // `event`, and earlier ones that it conflicts with
    Gravity gravity{};                    // that of its check, or lighter
    bool is_about_read = false;           // the acknowledged entry holds a read, and no write
    bool is_early_replication = false;    // a leader sent a message before its term was durable
};

// The violations with one ID that don't count, because of one known word.
struct ExcusedViolation {
    Violation violation;  // the first
    std::string word;
    bool is_consequence = false;    // the word doesn't name it, but something that it follows from
    std::set<std::string> names{};  // all known words that name any of them
    NodeSet servers{};              // that were involved in any of them
};

// Returns a violation that has its names and its sentence.
Violation violation_of(Check check, std::string_view variant, std::string sentence);

// Returns the part of an ID before the dot.
inline std::string_view check_in(std::string_view id) {
    return id.substr(0, id.find('.'));
}

// Returns the words in `known` that excuse a finding: its ID, its check, or its old signature.
std::set<std::string> excuses_for(std::string_view id, std::string_view signature,
                                  const std::set<std::string>& known);

// Counts all violations but keeps only the first few of each check, because a run can break a rule
// a million times.
class Findings {
  public:
    static constexpr std::uint32_t kept_per_check = 4;

    // Returns true if add() would keep another violation of this check.
    bool has_room(Check check) const { return count(check) < kept_per_check && !is_skipped(check); }
    // The same for one of this gravity. Advice doesn't take the room of what is graver.
    bool has_room(Check check, Gravity gravity) const;
    // Counts the violation, and keeps it if there is room. Ignores it if the check is skipped. Its
    // gravity becomes that of the check, unless it is lighter.
    void add(Violation violation);
    // Counts a violation that won't be kept, which saves describing it.
    void count_only(Check check) {
        if (!is_skipped(check)) ++counts_[std::to_underlying(check)];
    }

    // From now on, violations that are lighter than this go to advice() and nowhere else: they
    // aren't counted, and take no room. At first, all fail.
    void fail_on(Gravity lightest) { lightest_failure_ = lightest; }
    bool fails(Gravity gravity) const { return gravity <= lightest_failure_; }
    // Returns the first violation of each ID that was too light to fail.
    const std::vector<Violation>& advice() const { return advice_; }

    // Ignores the violations that these words excuse (see excuses_for), from now on.
    void ignore(std::set<std::string> signatures) { known_ = std::move(signatures); }
    bool ignores_any() const { return !known_.empty(); }
    // Returns the first word that excuses the violation, or an empty string.
    std::string word_for(const Violation& violation) const;
    // Takes back the violations of this event that follow from known ones. `hazard_behind` returns
    // the word of the known hazard that explains one, or an empty string.
    void excuse_consequences(std::uint64_t event,
                             const std::function<std::string(const Violation&)>& hazard_behind);
    // Returns the known violations and their consequences, in the order in which they were found.
    const std::vector<ExcusedViolation>& excused() const { return excused_; }

    // Skips the checks that need this evidence, from now on.
    void skip_without(Evidence evidence);
    bool is_skipped(Check check) const { return is_skipped_[std::to_underlying(check)]; }
    // Returns the skipped checks in the order of Check, each with the evidence that it lacked.
    std::vector<SkippedCheck> skipped() const { return checks_skipped_without(missing_); }
    // Returns true if none of this evidence is missing.
    bool has(EvidenceSet evidence) const { return (evidence & missing_).is_empty(); }

    // These return nullptr if there is none. The pointers are valid until the next add(). Advice
    // is first only until its check finds something graver.
    const Violation* first_property() const { return at(first_property_); }
    const Violation* first_rule() const { return at(first_rule_); }
    // Returns the violation that names the verdict: the first broken property or, if no property
    // broke, the first broken rule.
    const Violation* verdict() const;

    // Returns the violations that were kept, in the order in which they were found.
    const std::vector<Violation>& all() const { return kept_; }
    // Returns the number of violations of this check, including those that weren't kept.
    std::uint64_t count(Check check) const { return counts_[std::to_underlying(check)]; }
    bool is_empty() const { return kept_.empty(); }

  private:
    const Violation* at(std::optional<std::size_t> position) const {
        return position ? &kept_[*position] : nullptr;
    }

    void excuse(ExcusedViolation added);

    void find_the_first();

    std::set<std::string> known_;
    std::vector<ExcusedViolation> excused_;
    Gravity lightest_failure_ = Gravity::advice;
    std::vector<Violation> kept_;
    std::vector<Violation> advice_;
    std::array<std::uint64_t, check_count> counts_{};
    std::optional<std::size_t> first_property_;
    std::optional<std::size_t> first_rule_;
    EvidenceSet missing_;
    std::bitset<check_count> is_skipped_;
};

// The phrase that marks a violation as being about a read. libraft appends "get x" to its log, and
// answers when it applies that entry. If a later leader lacks the entry, no data is gone. But the
// violation has the ID of a lost write, because released IDs never change.
inline constexpr std::string_view logged_read = "logged read";

}  // namespace whitewater::raft
