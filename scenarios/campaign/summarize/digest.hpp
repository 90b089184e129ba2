// The result of many runs as plain data, and the words that the page of a search shares with the
// command line. Any string may come from a guest or a damaged file, so each form must escape it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "scenarios/campaign/pages/campaign_page.hpp"
#include "scenarios/campaign/plan/untried_features.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/report/saved/upgrade_verdict.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::campaign {

// A known bug of the library that a failure resembles.
struct SimilarBug {
    std::string title;
    std::string link;  // the address of its issue, or else the name of its scenario

    std::string words_before_link() const { return "It resembles \"" + title + "\":"; }
};

// A harm that came after a lesser failure of the same run, without a known link to it.
struct LaterHarm {
    scenarios::Finding finding{};
    std::uint64_t runs = 0;
    std::string folder{};
};

// The runs of one scenario that have a failure.
struct Occurrence {
    std::string sentence{};  // of the example
    std::uint64_t runs = 0;
    std::string example{};  // "first with seed 3"; empty if only all runs together show it
    std::string command{};  // repeats the example
};

// One entry of the summary: the failed runs with one cause. Several entries may have the same ID.
struct ListedFailure {
    // `found` is for commands such as `run` and `explore`, which can't tell new failures from
    // earlier ones. Only a comparison with the version before a change gives `old` and
    // `fixed`, or `unattributed` if it can't decide.
    enum class Status : std::uint8_t { found, is_new, unattributed, old, known, gone, fixed };
    Status status{};
    scenarios::Finding finding{};  // for an ID from --known: only the ID, and Verdict::passed
    std::vector<std::string> other_ids{};  // of findings that follow from the same cause
    std::vector<std::string> advice{};     // the IDs of advice about the rules that failed here
    std::vector<std::string> needs{};      // what the failure needs, such as "a snapshot"
    std::uint64_t runs = 0;   // the runs that have it; 0 also if only all runs together show it
    std::string first_run{};  // "seed 3 of X"; a later one if that is a better example
    std::string command{};    // repeats that run, and needs no folder
    std::string folder{};
    std::string harm{};    // what the broken rule leads to, such as a lost write
    std::string reason{};  // why it is known
    std::string link{};
    std::vector<std::string> notes{};  // more lines, which are never cut, such as a command
    std::vector<std::string> other_scenarios{};  // in which it happened, too
    bool was_printed = false;                    // the terminal already shows its sentence
    std::string first_difference{};  // where the version before the change first acts differently
    std::vector<SimilarBug> resembles{};
    // For a failed step in a test with a base: the files that have this step.
    std::set<std::string> scenario_files{};
    std::optional<scenarios::UpgradeVerdict> upgrade{};  // if its run had two versions
    // Those of `runs` that had an earlier failure. People see them only under that one.
    std::uint64_t later_runs = 0;
    std::vector<std::string> later_ids{};   // of the failures that came after this one
    std::optional<LaterHarm> later_harm{};  // the worst of them, if it is worse than `finding`
    bool is_of_bug_list = false;  // `known-bugs` names it, so a brief summary has only one line
    std::string scenario{};       // that of the first run; empty if it concerns the whole campaign
    std::map<std::string, Occurrence> by_scenario{};  // may lack some
    bool may_have_earlier_run = false;                // than `first_run`
    // Those of `runs`, without `later_runs`, that got as far as `finding`. 0: all of them.
    std::uint64_t runs_as_far = 0;
    std::vector<RelatedRun> related{};  // the first run, and each other one that was shrunk
    // The hint of the shrunk run in `folder`, which may be empty. nullopt: there is no such run.
    std::optional<std::string> shrunk_hint{};

    // Returns "in 60 runs", or "in 1 of the 60 runs with this cause". Empty if `runs` is 0.
    std::string in_runs() const;
    // Returns "first with seed 3", or "for example with seed 3".
    std::string example_words() const;
    bool fails() const { return status == Status::found || status == Status::is_new; }
    bool needs_attention() const { return fails() || status == Status::unattributed; }
    // Returns true for a problem of a whole test that consists of failures which are listed, too.
    bool sums_up_others() const { return finding.kind.is(scenarios::Variant::sums_up_others); }
};

// Advice, a check that was relaxed or skipped, or a scenario that doesn't apply.
struct ListedRemark {
    std::string id;
    std::string sentence;
    std::uint64_t runs = 0;  // 0: it is about all runs together
    std::string first_run{};
    std::string command{};  // for advice: repeats the first run
};

// The outcome of one scenario, apart from its failures.
struct ListedScenario {
    std::string name;
    std::string why_skipped{};     // why it hasn't passed, even if no failure names it
    std::uint64_t ended_runs = 0;  // those that a known failure has cut short
    bool has_passed_run = false;
    std::string notes{};  // lines on its advice, and on what it didn't check
    Duration time{};      // real time
};

// A function that the change under test has touched, and that the runs have missed, or partly so.
struct UnreachedFunction {
    std::string file;
    std::uint64_t line = 0;
    std::string name;
    bool was_called = false;
    std::set<std::uint64_t> missed_lines;  // only those of the change
};

// The summary that a command prints at its end.
struct Digest {
    std::string title{};
    std::vector<ListedFailure> failures{};  // in any order
    std::vector<std::string> notes{};       // warnings and other remarks, one line each
    std::vector<std::string> reminders{};   // general tips, which only --verbose prints
    std::vector<UntriedFeature> untried{};  // the most important first
    std::string details{};                  // the lines that only --verbose prints
    std::string next{};                     // the lines that suggest a command
    scenarios::Verdict verdict{};
    std::string totals{};  // the counts that follow the verdict in the last line

    // The text and the Markdown have these only as notes, details, and totals.
    std::string raft_name{};  // without its version; empty for our own Raft
    std::vector<ListedScenario> by_scenario{};
    std::uint64_t runs = 0;
    std::uint64_t failed = 0;
    std::vector<std::string> checked{};
    std::vector<ListedRemark> advice{};
    std::vector<ListedRemark> exemptions{};
    std::vector<ListedRemark> not_applicable{};
    std::vector<UnreachedFunction> unreached{};
};

// Sets `shrunk_hint` from the failure's folder.
void read_shrunk_hint(ListedFailure& failure);

// A key for sorting failures. The lowest is the one to look at first: one that a client has seen,
// or else the gravest.
using Urgency = std::tuple<bool, bool, scenarios::Verdict, raft::Gravity>;
Urgency urgency_of(const scenarios::Finding& finding);

// Returns the failures sorted by their status, and then by their urgency.
std::vector<ListedFailure> worst_first(std::vector<ListedFailure> failures);
// Returns the entries for people, the worst first. Each run counts only for its first failure, and
// an entry that has no run left is dropped.
std::vector<ListedFailure> once_for_each_run(std::vector<ListedFailure> failures);

// Returns "FAIL", "NEW", "inconclusive", "pre-existing", "known", "gone", or "fixed".
std::string label_of(const ListedFailure& failure);
// Returns the failure's common name, such as "stale read". For an ID from --known, returns that ID.
std::string title_of(const ListedFailure& failure);
// Returns ", then lost write" for the heading of a failure with a `later_harm`, or an empty string.
std::string later_harm_text(const ListedFailure& failure);

enum class Length : std::uint8_t { brief, complete };
// The run whose hint to give. The times, servers, and faults of a shrunk run are not the
// original's.
enum class HintOf : std::uint8_t { shrunk_run, original_run };

// Returns what is known about the cause, as sentences: what it needs, and what it leads to.
std::vector<std::string> facts_about(const ListedFailure& failure, Length length,
                                     HintOf run = HintOf::shrunk_run);
// Returns "a, b, and 3 more" with as many items as fit in `room` bytes, but at least one.
std::string abbreviated_list(const std::vector<std::string>& items, std::size_t room);

nlohmann::ordered_json to_json(const Digest& digest);

}  // namespace whitewater::campaign
