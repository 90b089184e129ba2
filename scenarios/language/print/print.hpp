// Prints the parts of a scenario in canonical form.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "scenarios/language/step.hpp"

namespace whitewater::scenarios {

// A line split into three parts, so that the parts of consecutive lines can be aligned.
struct Phrase {
    std::string statement;  // its first word: "await"
    std::string body;       // "leader as old"; may be empty
    std::string tail;       // "within 2s"; may be empty
};

// Marks a fault or a load that may have no effect.
inline constexpr const char* precaution = "just in case";

// Splits a text without a tail after its first word.
Phrase split(const std::string& text);
// Joins the parts with single spaces.
std::string joined(const Phrase& phrase);

// Puts `text` in double quotes and escapes it as the lexer expects.
std::string string_literal(std::string_view text);
// Prints a key or a value. Quotes it only if the lexer would not read it as one word.
std::string print_text(std::string_view text);
std::string print_selector(const Selector& selector);
// Prints "c1..c20", or "c1" if both ends are equal.
std::string print_range(const Range<NodeId>& nodes);
// Prints "from A to B".
std::string print_links(const Links& links);
std::string print_condition(const Condition& condition);
// Prints "-> ok or timeout".
std::string print_outcomes(const std::vector<Outcome>& outcomes);

Phrase phrase_of(const Action& action);
Phrase phrase_of(const FaultStep& fault);
Phrase phrase_of(const Administration& request);
std::string print_request(Administration::Kind kind, const std::string& who,
                          std::optional<Duration> lasting);

// A clause of a chaos block, split into the parts that the printer aligns.
struct ChaosPhrase {
    std::string statement;
    std::string body;
    std::string every;
    std::string lasting;  // its "for", and "just in case"; may be empty
};
ChaosPhrase phrase_of(const ChaosClause& clause);

// Returns the first word of the line that sets `setting`: "nodes", "raft".
std::string_view statement_of(Setting setting);
// Returns the setup line that writes `settings`. REQUIRES: they all belong to one statement.
Phrase phrase_of(Setup setup, const std::set<Setting>& settings);
Phrase phrase_of(const SettingRows& rows, const std::set<Setting>& settings);
// Returns the setup line "log n1 n2 terms 1 1 4".
Phrase log_phrase(NodeSet owners, const std::vector<std::uint64_t>& terms);
// Prints "terms 1 1 4".
std::string print_terms(const std::vector<std::uint64_t>& terms);
// Returns the settings that differ from their defaults, in the order of the reference.
std::vector<Setting> changed_settings(Setup setup);

// Returns "n1 n2", or "n1 n2 learners n3".
std::string print_members(NodeSet voters, NodeSet learners);
std::string print_operation(const std::string& name, const std::string& who,
                            std::optional<std::uint64_t> seed);
// Returns "upgrade n1", or "restart n1 with pre-vote on". REQUIRES: request.restarts_servers().
std::string print_restart(const Administration& request, const std::string& who);

// Gives steps the labels by which their random draws are keyed.
class Labeler {
  public:
    // Sets `text`, `cause`, and `ordinal` of a scenario's next step, and those of its clauses.
    void label(Step& step);

  private:
    std::map<std::string, std::uint32_t> steps_with_;    // by cause
    std::map<std::string, std::uint32_t> clauses_with_;  // by text
};

}  // namespace whitewater::scenarios
