// Compares a failed run with a cause (what the runs of one bug share), and saves a cause as JSON.
#include "scenarios/triage/causes/cause.hpp"

#include <algorithm>
#include <cmath>

#include "scenarios/report/saved/files.hpp"

namespace whitewater::scenarios {

std::string evidence_of_fix(Rate before, Rate now) {
    constexpr std::uint64_t least_expected_hits = 10;
    if (now.runs > 0 || before.total == 0 ||
        before.runs * now.total < least_expected_hits * before.total)
        return {};
    return fmt::format("It was in {} of {} random runs, and is now in none of {}.", before.runs,
                       before.total, now.total);
}

bool lists_id(const FailureCause& cause, const std::string& id) {
    return has_id_like(cause.symptoms, id) || has_id_like(cause.later, id);
}

Ingredients alternatives_in(std::string_view need) {
    constexpr std::string_view separator = " or ";
    Ingredients alternatives;
    for (std::size_t end = need.find(separator); end != std::string_view::npos;
         end = need.find(separator)) {
        alternatives.emplace(need.substr(0, end));
        need.remove_prefix(end + separator.size());
    }
    alternatives.emplace(need);
    return alternatives;
}

Ingredients lacking(const FailurePattern& run, const FailureCause& cause) {
    const auto is_in_run = [&](const std::string& name) { return run.ingredients.contains(name); };
    Ingredients missing = cause.needs;
    std::erase_if(missing, [&](const std::string& need) {
        return is_in_run(need) || std::ranges::any_of(alternatives_in(need), is_in_run);
    });
    return missing;
}

bool has_cause(const FailurePattern& run, const FailureCause& cause) {
    return has_id_like(cause.symptoms, run.symptom) && lacking(run, cause).empty();
}

// Say the cause's runs went on to a missing quorum, but never to a lost write. A quorum that now
// loses one may be the work of another bug. But once a write is lost, almost any check may fail.
bool may_come_later(const FailurePattern& failure, const FailureCause& cause) {
    const auto is_listed = [&cause](const std::string& id) { return lists_id(cause, id); };
    return has_id_like(cause.later, id_without_hash(failure.symptom)) &&
           (!is_broken_rule(failure.symptom) || std::ranges::all_of(failure.later, is_listed));
}

Ingredients needed_among(Ingredients shared, const std::optional<Ingredients>& shrunk) {
    std::erase_if(shared, [&shrunk](const std::string& name) {
        const IngredientKind kind = kind_of_ingredient(name);
        if (kind == IngredientKind::exit_path) return false;
        // Shrinking leaves each option at its default, so it says nothing about those.
        return !shrunk || (kind != IngredientKind::default_option && !shrunk->contains(name));
    });
    // With more options, the shrinker has probably run out of time before removing them.
    constexpr std::ptrdiff_t most_needed_options = 3;
    const auto options = std::ranges::count(shared, IngredientKind::option, kind_of_ingredient);
    return options <= most_needed_options ? shared : without_kind(shared, IngredientKind::option);
}

FailureCause without_circumstances(FailureCause cause) {
    cause.needs = without_kind(cause.needs, IngredientKind::circumstance);
    return cause;
}

FailureCause cause_of(const FailurePattern& shrunk) {
    return without_circumstances(
        {{shrunk.symptom}, without_kind(shrunk.ingredients, IngredientKind::default_option)});
}

std::string to_json(const FailureCause& cause) {
    return readable_json({{"format", folder_format_version},
                          {"symptoms", cause.symptoms},
                          {"needs", cause.needs},
                          {"runs", cause.rate.runs},
                          {"of", cause.rate.total},
                          {"later", cause.later},
                          {"shared", cause.shared}});
}

Result<FailureCause> parse_cause(std::string_view text, const std::string& file) {
    FailureCause cause;
    const auto errors = read_json(text, {file, 1, 1}, [&cause](const nlohmann::ordered_json& json) {
        json.at("symptoms").get_to(cause.symptoms);
        json.at("needs").get_to(cause.needs);
        cause.rate = {count_in(json.at("runs")), count_in(json.at("of"))};
        cause.later = json.value("later", cause.later);
        cause.shared = json.value("shared", cause.needs);
        if (cause.symptoms.empty()) throw std::invalid_argument("it has no symptom");
        if (cause.rate.runs > cause.rate.total) throw std::invalid_argument("'runs' is above 'of'");
    });
    if (!errors.empty()) return errors;
    return cause;
}

// Compares two rates with Fisher's exact test.

namespace {

// Returns the logarithm of the number of ways to choose `chosen` of `total`.
double log_binomial(std::uint64_t total, std::uint64_t chosen) {
    const auto log_factorial = [](std::uint64_t n) {
        return std::lgamma(static_cast<double>(n) + 1);
    };
    return log_factorial(total) - log_factorial(chosen) - log_factorial(total - chosen);
}

double share_of(Rate rate) {
    return static_cast<double>(rate.runs) / static_cast<double>(rate.total);
}

}  // namespace

// If nothing has changed, the hits of both samples are spread at random over all their runs. This
// adds up the chances that at least as many as now fall into the second sample.
bool has_risen(Rate before, Rate now, RiseThreshold least) {
    if (before.total == 0 || now.total == 0) return false;
    if (share_of(now) <= least.factor * share_of(before)) return false;
    const std::uint64_t hits = before.runs + now.runs;
    const double log_of_all_spreads = log_binomial(before.total + now.total, hits);
    double chance = 0;
    for (std::uint64_t hits_now = now.runs; hits_now <= std::min(hits, now.total); ++hits_now)
        chance += std::exp(log_binomial(now.total, hits_now) +
                           log_binomial(before.total, hits - hits_now) - log_of_all_spreads);
    return chance < least.chance;
}

}  // namespace whitewater::scenarios
