// Splits the runs of one symptom, and joins symptoms that belong together.
#include "scenarios/cause/grouping.hpp"

#include <algorithm>
#include <map>

namespace whitewater::scenarios {

namespace {

constexpr std::size_t most_causes_per_symptom = 5;

// The swarm draws each option's default half of the time, so this many runs hardly share one by
// chance.
constexpr std::size_t runs_to_trust_a_default = 16;

// No bug needs more. If more are left, the shrinker has reached its limit before it got to them.
constexpr std::ptrdiff_t most_needed_options = 3;

bool has_ingredient(const FailedRun* run, const std::string& name) {
    return run->signs.ingredients.contains(name);
}

// Returns those that can tell two causes of the symptom apart. A broken rule is already close to
// its cause, and options are just other ways to get there: hashicorp/raft saves half of a vote
// after a crash, or with `store-errors on`.
Ingredients separating(Ingredients all, const std::string& symptom) {
    std::erase_if(all, [is_rule = is_broken_rule(symptom)](const std::string& name) {
        const IngredientKind kind = kind_of_ingredient(name);
        return kind != IngredientKind::feature && (kind != IngredientKind::option || is_rule);
    });
    return all;
}

// Returns the ingredient of the example that most of the runs have; empty if it has none.
std::string core_of(const CauseGroup& group, const RunList& runs) {
    std::string core;
    std::ptrdiff_t most = 0;
    const std::string& symptom = group.example->signs.symptom;
    for (const std::string& name : separating(group.shrunk.value_or(Ingredients()), symptom)) {
        const std::ptrdiff_t count = std::count_if(
            runs.begin(), runs.end(), [&](const auto* run) { return has_ingredient(run, name); });
        if (count <= most || !has_ingredient(group.example, name)) continue;
        core = name;
        most = count;
    }
    return core;
}

// Returns how much a run resembles a shrunk example. Features and options count double.
int resemblance(const FailedRun* run, const CauseGroup& group) {
    int score = 0;
    for (const std::string& name : group.shrunk.value_or(Ingredients())) {
        const int weight = kind_of_ingredient(name) == IngredientKind::circumstance ? 1 : 2;
        score += has_ingredient(run, name) ? weight : -weight;
    }
    return score;
}

// Fills in the cause from the runs.
void describe(CauseGroup& group) {
    Cause cause{.needs = group.example->signs.ingredients,
                .rate = {count_of(drawn_among(group.runs))}};
    std::erase_if(cause.needs, [&group](const std::string& name) {
        if (kind_of_ingredient(name) == IngredientKind::default_option)
            return group.runs.size() < runs_to_trust_a_default;
        return group.shrunk && !group.shrunk->contains(name);
    });
    for (const FailedRun* run : group.runs) {
        std::erase_if(cause.needs, [run](const auto& name) { return !has_ingredient(run, name); });
        cause.symptoms.insert(run->signs.symptom);
        cause.companions.insert(run->signs.later.begin(), run->signs.later.end());
    }
    if (count_of_kind(cause.needs, IngredientKind::option) > most_needed_options)
        std::erase_if(cause.needs, [](const std::string& name) {
            return kind_of_ingredient(name) == IngredientKind::option;
        });
    for (const FailedRun* run : drawn_among(group.runs))
        for (const std::string& name : extras_of(run->signs, cause))
            cause.extras[name] += run->count;
    // Some advice is so frequent that it comes before a few runs of any bug.
    for (const std::string& id : group.example->signs.earlier) {
        const auto has_it = [&id](const FailedRun* run) { return run->signs.earlier.contains(id); };
        if (group.runs.size() > 2 && std::all_of(group.runs.begin(), group.runs.end(), has_it))
            cause.companions.insert(id);
    }
    group.cause = std::move(cause);
}

// REQUIRES: the runs have the same symptom.
std::vector<CauseGroup> split(const RunList& runs, const ShrunkIngredients& shrink) {
    const std::string& symptom = runs.front()->signs.symptom;
    // If a rule breaks without any feature, the features of other runs only gave the occasion.
    const auto is_plain_breach = [&symptom](const Ingredients& ingredients) {
        return is_broken_rule(symptom) && separating(ingredients, symptom).empty();
    };
    bool is_one = std::any_of(runs.begin(), runs.end(), [&](const FailedRun* run) {
        return is_plain_breach(run->signs.ingredients);
    });
    std::vector<CauseGroup> groups;
    std::vector<std::string> cores;
    for (RunList rest = runs; !rest.empty();) {
        groups.push_back({.example = rest.front(), .shrunk = shrink(*rest.front())});
        is_one |= is_plain_breach(groups.back().shrunk.value_or(Ingredients()));
        if (is_one) {
            groups.front().runs = runs;
            return {groups.front()};
        }
        const bool is_last = groups.size() == most_causes_per_symptom;
        const std::string& core = cores.emplace_back(is_last ? "" : core_of(groups.back(), rest));
        std::erase_if(rest, [&](auto* run) { return core.empty() || has_ingredient(run, core); });
    }
    for (const FailedRun* run : runs) {
        const auto fit = [&](std::size_t i) {
            return std::tuple(groups[i].example == run,
                              cores[i].empty() || has_ingredient(run, cores[i]),
                              resemblance(run, groups[i]));
        };
        std::size_t best = 0;
        for (std::size_t i = 1; i < groups.size(); ++i)
            if (fit(i) > fit(best)) best = i;
        groups[best].runs.push_back(run);
    }
    return groups;
}

// Returns true if these runs of another symptom are a rare form of the group's cause. The two
// symptoms must come together about as often as the second one comes alone.
bool belong_to(const RunList& runs, const CauseGroup& group) {
    const std::string& symptom = runs.front()->signs.symptom;
    std::size_t together = 0;
    for (const FailedRun* run : runs) {
        if (likeness_of(run->signs, group.cause) != Likeness::similar) return false;
        together += run->signs.earlier.count(group.example->signs.symptom);
    }
    for (const FailedRun* run : group.runs)
        together += run->signs.earlier.count(symptom) + run->signs.later.count(symptom);
    return runs.size() <= 2 * together;
}

// Returns true if two broken rules lie in the same corner of the code: their shrunk runs need the
// same feature with the same option, and one needs no more. With `log-store monotonic`,
// hashicorp/raft removes its log for a snapshot, which shows as a truncation or as a gap.
bool share_a_corner(const CauseGroup& first, const CauseGroup& second) {
    const auto corner_of = [](const CauseGroup& group) {
        const bool counts = group.shrunk && is_broken_rule(group.example->signs.symptom);
        return counts ? separating(group.cause.needs, "") : Ingredients();
    };
    Ingredients corner = corner_of(first);
    Ingredients wider = corner_of(second);
    if (corner.size() > wider.size()) std::swap(corner, wider);
    return count_of_kind(corner, IngredientKind::feature) > 0 &&
           count_of_kind(corner, IngredientKind::option) > 0 &&
           std::includes(wider.begin(), wider.end(), corner.begin(), corner.end());
}

// Adds the runs to the first group that fits. Returns false if none does.
template <class Fits>
bool join_any(std::vector<CauseGroup>& groups, const RunList& runs, const Fits& fits) {
    const auto owner = std::find_if(groups.begin(), groups.end(), fits);
    if (owner == groups.end()) return false;
    owner->runs.insert(owner->runs.end(), runs.begin(), runs.end());
    describe(*owner);
    return true;
}

}  // namespace

std::vector<CauseGroup> group_by_cause(const RunList& runs, const ShrunkIngredients& shrink) {
    std::map<std::string, RunList> by_symptom;
    for (const FailedRun* run : runs) by_symptom[run->signs.symptom].push_back(run);
    std::multimap<std::uint64_t, RunList, std::greater<>> by_size;
    for (const auto& [symptom, alike] : by_symptom) by_size.emplace(count_of(alike), alike);

    std::vector<CauseGroup> groups;
    for (const auto& each : by_size) {
        const RunList& alike = each.second;
        if (join_any(groups, alike, [&](const auto& group) { return belong_to(alike, group); }))
            continue;
        for (CauseGroup& found : split(alike, shrink)) {
            describe(found);
            const auto is_beside = [&found](const auto& group) {
                return share_a_corner(found, group);
            };
            if (!join_any(groups, found.runs, is_beside)) groups.push_back(std::move(found));
        }
    }
    return groups;
}

}  // namespace whitewater::scenarios
