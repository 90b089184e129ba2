// Splits runs with the same earliest finding by the features that their shrunk examples need.
#include "scenarios/triage/causes/grouping.hpp"

#include <algorithm>
#include <map>

namespace whitewater::scenarios {

namespace {

constexpr std::size_t most_causes_per_symptom = 5;

// An option's default counts as part of a cause only if this many runs share it. The swarm picks
// the default half of the time, so fewer runs could share it by chance.
constexpr std::size_t runs_to_trust_a_default = 16;

bool has_ingredient(const FailedRun* run, const std::string& name) {
    return run->pattern.ingredients.contains(name);
}

// Returns the ingredients that can tell two bugs with the finding ID `symptom` apart: features and
// options. For a broken Raft rule, options don't count, because they are only different ways to
// reach one bug. hashicorp/raft saves half of a vote after a crash, and also with `store-errors
// on`.
Ingredients separating_ingredients(Ingredients ingredients, const std::string& symptom) {
    std::erase_if(ingredients, [is_rule = is_broken_rule(symptom)](const std::string& name) {
        const IngredientKind kind = kind_of_ingredient(name);
        return kind != IngredientKind::feature && (kind != IngredientKind::option || is_rule);
    });
    return ingredients;
}

// Returns the feature or option of the group's shrunk example that is most common among `runs`, or
// "" if the example has none.
std::string commonest_ingredient(const CauseGroup& group, const RunList& runs) {
    std::string commonest;
    std::ptrdiff_t highest_count = 0;
    const std::string& symptom = group.example->pattern.symptom;
    for (const std::string& name :
         separating_ingredients(group.shrunk.value_or(Ingredients()), symptom)) {
        const std::ptrdiff_t count =
            std::ranges::count_if(runs, [&](const auto* run) { return has_ingredient(run, name); });
        if (count <= highest_count || !has_ingredient(group.example, name)) continue;
        commonest = name;
        highest_count = count;
    }
    return commonest;
}

// Sets the group's cause: the earliest finding's ID, the ingredients that all its runs share, and
// those of them that the shrunk example needs. Also counts the random runs, for the rate of the
// cause.
void describe(CauseGroup& group) {
    FailureCause& cause = group.cause;
    cause.symptoms = {group.example->pattern.symptom};
    cause.shared = group.example->pattern.ingredients;
    if (group.runs.size() < runs_to_trust_a_default)
        cause.shared = without_kind(cause.shared, IngredientKind::default_option);
    for (const FailedRun* run : group.runs) {
        std::erase_if(cause.shared, [run](const auto& name) { return !has_ingredient(run, name); });
        if (run->is_drawn) cause.rate.runs += run->count;
    }
    cause.needs = needed_among(cause.shared, group.shrunk);
}

// Divides runs into one group for each cause, as grouping.hpp describes. It shrinks the first
// remaining run, and all runs that share the commonest feature of the result form a group.
// REQUIRES: the earliest findings of all runs have the same ID.
std::vector<CauseGroup> split(const RunList& runs, const ShrunkIngredients& shrink) {
    const std::string& symptom = runs.front()->pattern.symptom;
    // If one run breaks the rule without any optional feature, the bug needs none. Then all runs
    // have one cause, even if some of them happen to use snapshots.
    const auto is_plain_breach = [&symptom](const Ingredients& ingredients) {
        return is_broken_rule(symptom) && separating_ingredients(ingredients, symptom).empty();
    };
    bool has_one_cause = std::ranges::any_of(
        runs, [&](const FailedRun* run) { return is_plain_breach(run->pattern.ingredients); });
    std::vector<CauseGroup> groups;
    for (RunList rest = runs; !rest.empty();) {
        CauseGroup& group = groups.emplace_back();
        group = {.example = rest.front(), .shrunk = shrink(*rest.front())};
        if (group.example->is_later()) {
            group.runs = rest;
            break;
        }
        // An example that can't be shrunk counts as one without features.
        has_one_cause |= is_plain_breach(group.shrunk.value_or(Ingredients()));
        if (has_one_cause) {
            groups.front().runs = runs;
            return {groups.front()};
        }
        // A cause that needs nothing takes all remaining runs. Any other takes at least the
        // example, which has the commonest ingredient, so the loop ends.
        const std::string needed =
            groups.size() == most_causes_per_symptom ? "" : commonest_ingredient(group, rest);
        FailureCause cause{.symptoms = {symptom}};
        if (!needed.empty()) cause.needs = {needed};
        for (const FailedRun* run : std::exchange(rest, {}))
            (has_cause(run->pattern, cause) ? group.runs : rest).push_back(run);
    }
    return groups;
}

}  // namespace

// The sample of runs may lack a later failure's first one. Then any group with its symptom will do.
std::vector<RunList> later_failures_of(const std::vector<RunList>& groups) {
    std::map<std::pair<RunId, std::string>, std::size_t> by_failure;
    std::map<std::string, std::size_t> by_symptom;
    RunList later;
    for (std::size_t i = 0; i < groups.size(); ++i)
        for (const FailedRun* failed : groups[i]) {
            if (failed->is_later()) {
                later.push_back(failed);
                continue;
            }
            by_failure.try_emplace({failed->run, failed->pattern.symptom}, i);
            by_symptom.try_emplace(failed->pattern.symptom, i);
        }
    std::vector<RunList> lists(groups.size());
    for (const FailedRun* failed : later) {
        const auto first = by_failure.find({failed->run, failed->listed_under});
        const bool is_in_sample = first != by_failure.end();
        lists[is_in_sample ? first->second : by_symptom.at(failed->listed_under)].push_back(failed);
    }
    return lists;
}

// Sorts the runs by the ID of their earliest finding, and divides each such set into causes. The
// set with the best run is shrunk first, but the groups of the most frequent ID come first.
std::vector<CauseGroup> group_by_cause(const RunList& runs, const ShrunkIngredients& shrink) {
    std::map<std::string, RunList> by_symptom;
    for (const FailedRun* run : runs) by_symptom[beginning_of_pattern(run->pattern)].push_back(run);
    std::vector<CauseGroup> groups;
    for (const FailedRun* run : runs) {
        const RunList& alike = by_symptom.at(beginning_of_pattern(run->pattern));
        if (run == alike.front()) groups.append_range(split(alike, shrink));
    }
    for (CauseGroup& group : groups) describe(group);
    std::ranges::stable_sort(groups, {}, [&](const CauseGroup& group) {
        const std::string symptom = beginning_of_pattern(group.example->pattern);
        return std::pair(-static_cast<std::int64_t>(count_of(by_symptom.at(symptom))), symptom);
    });
    return groups;
}

}  // namespace whitewater::scenarios
