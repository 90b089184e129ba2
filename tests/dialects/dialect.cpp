// The names of the habits, and which of them fit together.
#include "tests/dialects/dialect.hpp"

#include <algorithm>
#include <array>

#include "sim/base/prng.hpp"

namespace whitewater::dialects {

namespace {

// In the order of Habit.
constexpr std::array names = {"blocking_saves",
                              "idle_leader",
                              "retires_at_once",
                              "last_heartbeat",
                              "resets_match",
                              "leads_alone",
                              "switches_when_saved",
                              "switches_when_applied",
                              "switches_slowly",
                              "adds_learners_early",
                              "repeats_members",
                              "small_commits",
                              "backs_off",
                              "more_heartbeats",
                              "always_pre_vote",
                              "never_pre_vote",
                              "always_check_quorum",
                              "never_check_quorum",
                              "leaves",
                              "follower_reads",
                              "first_entries",
                              "term_zero",
                              "resumes_term",
                              "paired_terms",
                              "priorities",
                              "only_voters_stand",
                              "demotes_first",
                              "pulls",
                              "votes_for_leader",
                              "forwards_writes",
                              "two_terms",
                              "vote_apart",
                              "compacts_apart",
                              "saves_commit",
                              "more_syncs",
                              "truncates_apart",
                              "entries_first",
                              "wraps_commands",
                              "batches",
                              "applies_first",
                              "applies_late",
                              "state_at_once",
                              "commit_zero",
                              "two_events",
                              "receipts",
                              "reports",
                              "commits_early",
                              "waits_for_reads",
                              "term_first",
                              "declares_nothing",
                              "changes_members_anyway",
                              "first_entries_differ",
                              "first_entries_hold_command",
                              "sends_unsaved_entries",
                              "reads_on_resuming",
                              "compares_only_rounds",
                              "priority_beats_log",
                              "promoted_never_stands",
                              "fetches_before_save",
                              "appends_after_vote",
                              "learner_obeys_transfer",
                              "stands_before_applying",
                              "proposes_before_applying",
                              "sends_early_commit"};
static_assert(names.size() == static_cast<std::size_t>(sends_early_commit) + 1);

struct Conflict {
    Habit one;
    Habit other;
};
constexpr Conflict conflicts[] = {
    // These contradict each other.
    {always_pre_vote, never_pre_vote},
    {always_check_quorum, never_check_quorum},
    {idle_leader, repeats_members},
    {switches_when_saved, switches_when_applied},
    {applies_late, switches_when_applied},
    {idle_leader, first_entries},
    {idle_leader, term_zero},
    {paired_terms, two_terms},
    {batches, two_terms},
    {batches, vote_apart},
    {batches, compacts_apart},
    {batches, truncates_apart},
    // These need their declarations, or the optional fields of a message.
    {resumes_term, declares_nothing},
    {paired_terms, declares_nothing},
    {priorities, declares_nothing},
    {only_voters_stand, declares_nothing},
    {commits_early, declares_nothing},
    {leaves, declares_nothing},
    {small_commits, declares_nothing},
    // A restarted server takes every configuration but the last for committed. A repeated one would
    // make it switch too early.
    {repeats_members, switches_when_applied},
    // A restarted leader would commit with the members from before the changes that it replays.
    {resumes_term, switches_slowly},
    // One of two voters removes itself, and leaves. If the other never hears that this was
    // committed, it waits for that vote forever.
    {leaves, switches_when_applied},
};

// Each dialect costs a run of the library and of all bugs, so these habits share one with another.
struct Companion {
    Habit habit;
    Habit main_habit;
};
constexpr Companion companions[] = {
    {last_heartbeat, retires_at_once},  {wraps_commands, first_entries},
    {term_zero, paired_terms},          {votes_for_leader, pulls},
    {waits_for_reads, forwards_writes}, {truncates_apart, vote_apart},
    {demotes_first, forwards_writes},   {term_first, commit_zero},
    {entries_first, more_syncs},        {switches_slowly, switches_when_applied},
};

bool is_companion(Habit habit) {
    return std::any_of(std::begin(companions), std::end(companions),
                       [&](const Companion& companion) { return companion.habit == habit; });
}

bool fits(Habit habit, Dialect dialect) {
    return std::none_of(std::begin(conflicts), std::end(conflicts), [&](const Conflict& conflict) {
        return (conflict.one == habit && dialect.has(conflict.other)) ||
               (conflict.other == habit && dialect.has(conflict.one));
    });
}

}  // namespace

std::string name_of(Dialect dialect) {
    std::string name;
    for (std::size_t i = 0; i < names.size(); ++i)
        if (dialect.has(static_cast<Habit>(i)))
            name.append(name.empty() ? "" : "+").append(names[i]);
    return name.empty() ? "plain" : name;
}

std::optional<Dialect> dialect_named(std::string_view name) {
    Dialect dialect;
    while (!name.empty() && name != "plain") {
        const std::string_view word = name.substr(0, name.find('+'));
        const auto position =
            static_cast<std::size_t>(std::ranges::find(names, word) - names.begin());
        if (position == names.size()) return std::nullopt;
        dialect.add(static_cast<Habit>(position));
        name.remove_prefix(std::min(name.size(), word.size() + 1));
    }
    return dialect;
}

std::vector<Habit> all_habits() {
    std::vector<Habit> habits;
    for (int i = 1; i < static_cast<int>(changes_members_anyway); ++i)
        habits.push_back(static_cast<Habit>(i));
    return habits;
}

std::vector<Dialect> all_dialects() {
    std::vector<Dialect> all = {{}, {blocking_saves}};
    for (const Habit habit : all_habits()) {
        if (is_companion(habit)) continue;
        Dialect dialect{habit};
        for (const Companion& companion : companions)
            if (companion.main_habit == habit) dialect.add(companion.habit);
        all.push_back(dialect);
        dialect.add(blocking_saves);
        all.push_back(dialect);
    }
    return all;
}

Dialect random_mixture(std::uint64_t seed) {
    const Key key = Key(seed).with("mixture");
    Dialect mixture;
    if (chance(key, Ratio::percent(50))) mixture.add(blocking_saves);
    // The first of two habits in conflict wins. So each must be the first in some mixtures.
    std::vector<Habit> habits = all_habits();
    if (chance(key.with("order"), Ratio::percent(50))) std::ranges::reverse(habits);
    for (const Habit habit : habits) {
        // These two rule out changes of members, where most of the others show.
        const Ratio often =
            Ratio::percent(habit == leads_alone || habit == small_commits ? 10 : 25);
        if (chance(key.with(name_of({habit})), often) && fits(habit, mixture)) mixture.add(habit);
    }
    return mixture;
}

}  // namespace whitewater::dialects
