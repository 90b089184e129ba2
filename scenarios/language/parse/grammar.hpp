// The grammar, with one function per kind of line or phrase. Private to the parser.
//
// Each function takes tokens from the cursor and returns their meaning. After a mistake,
// line.failed() is true and the returned value is a default.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "scenarios/language/parse/cursor.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Whether a selector may name clients. Only lines about the network allow it.
enum class Naming { nodes, nodes_and_clients };

// Reads a selector, which extends to the next keyword. `follow` lists the keywords that may come
// next. They are used to suggest corrections, and "terms" is a keyword only if it is among them.
Selector parse_selector(Cursor& line, Naming naming,
                        const std::vector<std::string_view>& follow = {});
// Returns true if the next token can start a selector.
bool selector_starts(const Cursor& line);
// Returns true if the item names servers outright: "n2", "n2..n4", or a name.
bool is_named(const SelectorItem& item);
// Fails for "members n1 learners n2", which looks like a configuration as reports print it, but
// would make n2 a voter.
void refuse_list_of_learners(Cursor& line, const Selector& voters);
// Reads "from A to B". `follow` is as above.
Links parse_links(Cursor& line, Words follow);
// Reads "from A to B" if "from" comes next.
std::optional<Links> parse_optional_links(Cursor& line, Words follow);
// Reads "for 2s" if "for" comes next.
std::optional<Duration> parse_optional_for(Cursor& line);

// Reads "just in case" if "just" comes next. Returns true if it was there.
bool parse_precaution(Cursor& line);
// Takes "just with FEATURE" if it follows.
std::optional<Feature> parse_just_with(Cursor& line);

// Reads the drift of a clock: a percentage or a range, from -50% to 50%.
Range<Ratio> parse_drifts(Cursor& line);

// `follow` lists the keywords that may come after the condition.
Condition parse_condition(Cursor& line, Words follow);

// Returns true if the line belongs to the setup.
bool is_setup_line(const Cursor& line);
// The line that wrote each setting. Writing a setting twice is a mistake.
using WrittenSettings = std::map<Setting, int>;
// Reads a whole setup line into `setup` and returns the settings that it wrote.
// REQUIRES: is_setup_line(line), it isn't a `log` or an `option` line, and `rows` point into
// `setup`.
std::set<Setting> parse_setup_line(Cursor& line, Setup& setup, const SettingRows& rows,
                                   WrittenSettings& written);
// Reads a value into the field that `row` points to.
void parse_value(Cursor& line, const SettingRow& row);

// Reads "log n1 n2 terms 1 1 4" into the setup of `scenario`. Returns the line without its layout.
SetupLine parse_log(Cursor& line, Scenario& scenario);
// Does the same for "option storage async".
SetupLine parse_option(Cursor& line, Setup& setup);
// Reads "terms 1 1 4", up to the next token that is no number.
std::vector<std::uint64_t> parse_terms(Cursor& line);

// The most steps that all `repeat` blocks of a scenario may execute together. A file without them
// can have about as many.
inline constexpr std::uint64_t max_repeated_steps = 100'000;

// Returns true if the next token can start a step.
bool statement_starts(const Cursor& line);
// Reads a whole step, or the first line of a chaos block. The line must end after it.
Action parse_action(Cursor& line);
// These functions read a step whose first word, `statement`, has already been taken.
FaultStep parse_fault(Cursor& line, std::string_view statement);

// Where a fault is written. A step has exact amounts, and a chaos clause may have ranges.
enum class FaultUse { step, chaos };
Range<Duration> parse_durations(Cursor& line, FaultUse use);
// Reads what follows the machines in a line that begins with `statement`, such as "drift 2%" in
// "clock n1 drift 2%".
MachineFault parse_machine_fault(Cursor& line, std::string_view statement, FaultUse use);
// Returns the rows of the faults of machines that begin with `statement`.
std::vector<const FaultRow*> machine_faults_with(std::string_view statement, FaultUse use);
// Returns words that may follow the machines, to suggest corrections.
Words words_after_machines(std::string_view statement);

Administration parse_administration(Cursor& line, std::string_view statement);
// Reads "compact on", which follows `do`.
std::string parse_operation_name(Cursor& line);
ClientOperation parse_client_operation(Cursor& line);
// Reads "-> ok or timeout", the outcomes of an operation. Accepts any outcome if `kind` is unknown.
std::vector<Outcome> parse_outcomes(Cursor& line, std::optional<OperationKind> kind);
Load parse_load(Cursor& line);
Chaos parse_chaos(Cursor& line);
// Reads one line of a chaos block.
ChaosClause parse_chaos_clause(Cursor& line);

// Reads the answer that may follow the kind of a reply, such as "rejected".
ReplyAnswer parse_answer(Cursor& line, MessageKind kind);

}  // namespace whitewater::scenarios
