// Compares a run with a cause, and writes and reads a cause.
#include "scenarios/cause/cause.hpp"

#include <algorithm>

#include "scenarios/failure/files.hpp"
#include "scenarios/failure/saved_json.hpp"

namespace whitewater::scenarios {

namespace {

// After fewer runs, some of a cause's features may be there by chance.
constexpr std::uint64_t runs_to_trust_each_feature = 8;

// Returns the number of those that decide which code runs.
std::ptrdiff_t count_of_decisive(const Ingredients& ingredients) {
    return std::ssize(ingredients) - count_of_kind(ingredients, IngredientKind::circumstance);
}

bool is_related(const Signs& run, const Cause& cause) {
    return cause.companions.contains(run.symptom) ||
           std::any_of(run.earlier.begin(), run.earlier.end(),
                       [&cause](const std::string& id) { return cause.symptoms.contains(id); });
}

}  // namespace

Ingredients lacking(const Signs& run, const Cause& cause) {
    Ingredients missing = cause.needs;
    std::erase_if(missing, [&run](const auto& name) { return run.ingredients.contains(name); });
    return missing;
}

Ingredients extras_of(const Signs& run, const Cause& cause) {
    Ingredients extras = run.ingredients;
    std::erase_if(extras, [&cause](const std::string& name) {
        const IngredientKind kind = kind_of_ingredient(name);
        return cause.needs.contains(name) || kind == IngredientKind::option ||
               kind == IngredientKind::default_option;
    });
    return extras;
}

Likeness likeness_of(const Signs& run, const Cause& cause) {
    const bool has_symptom = cause.symptoms.contains(run.symptom);
    if (!has_symptom && !is_related(run, cause)) return Likeness::unrelated;
    const Ingredients missing = lacking(run, cause);
    const std::ptrdiff_t decisive = count_of_decisive(missing);
    if (!has_symptom) return decisive == 0 ? Likeness::similar : Likeness::unrelated;
    if (missing.empty()) return Likeness::same;
    if (decisive == 0) return Likeness::similar;
    const bool may_be_chance =
        cause.rate.runs < runs_to_trust_each_feature && decisive < count_of_decisive(cause.needs);
    return may_be_chance ? Likeness::similar : Likeness::different;
}

Cause cause_of(const Signs& shrunk) {
    Cause cause{.symptoms = {shrunk.symptom}, .companions = shrunk.later};
    for (const std::string& name : shrunk.ingredients)
        if (kind_of_ingredient(name) != IngredientKind::default_option) cause.needs.insert(name);
    return cause;
}

std::string to_json(const Cause& cause) {
    return readable_json({{"format", folder_format_version},
                          {"symptoms", cause.symptoms},
                          {"companions", cause.companions},
                          {"needs", cause.needs},
                          {"runs", cause.rate.runs},
                          {"of", cause.rate.of},
                          {"extras", cause.extras}});
}

Result<Cause> parse_cause(std::string_view text, const std::string& file) {
    Cause cause;
    const auto errors = read_json(text, {file, 1, 1}, [&cause](const nlohmann::ordered_json& json) {
        json.at("symptoms").get_to(cause.symptoms);
        json.at("companions").get_to(cause.companions);
        json.at("needs").get_to(cause.needs);
        cause.rate = {count_in(json.at("runs")), count_in(json.at("of"))};
        if (cause.symptoms.empty()) throw std::invalid_argument("it has no symptom");
        if (cause.rate.runs > cause.rate.of) throw std::invalid_argument("'runs' is above 'of'");
        for (const auto& each : json.at("extras").items())
            cause.extras[each.key()] = std::min(count_in(each.value()), cause.rate.runs);
    });
    if (!errors.empty()) return errors;
    return cause;
}

}  // namespace whitewater::scenarios
