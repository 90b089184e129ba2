// Compares a failed run with a cause (what the runs of one bug share), and saves a cause as JSON.
#include "scenarios/failure/cause/cause.hpp"

#include "scenarios/failure/files.hpp"
#include "scenarios/failure/saved_json.hpp"

namespace whitewater::scenarios {

Ingredients lacking(const FailurePattern& run, const FailureCause& cause) {
    Ingredients missing = cause.needs;
    std::erase_if(missing, [&run](const std::string& name) {
        return run.ingredients.contains(name) ||
               kind_of_ingredient(name) == IngredientKind::circumstance;
    });
    return missing;
}

bool has_cause(const FailurePattern& run, const FailureCause& cause) {
    return cause.symptoms.contains(run.symptom) && lacking(run, cause).empty();
}

FailureCause cause_of(const FailurePattern& shrunk) {
    FailureCause cause{.symptoms = {shrunk.symptom}};
    for (const std::string& name : shrunk.ingredients)
        if (kind_of_ingredient(name) != IngredientKind::default_option) cause.needs.insert(name);
    return cause;
}

// Version 0.3 requires the two empty fields, and may read the same repository.
std::string to_json(const FailureCause& cause) {
    return readable_json({{"format", folder_format_version},
                          {"symptoms", cause.symptoms},
                          {"companions", Json::array()},
                          {"needs", cause.needs},
                          {"runs", cause.rate.runs},
                          {"of", cause.rate.total},
                          {"extras", Json::object()}});
}

Result<FailureCause> parse_cause(std::string_view text, const std::string& file) {
    FailureCause cause;
    const auto errors = read_json(text, {file, 1, 1}, [&cause](const nlohmann::ordered_json& json) {
        json.at("symptoms").get_to(cause.symptoms);
        json.at("needs").get_to(cause.needs);
        cause.rate = {count_in(json.at("runs")), count_in(json.at("of"))};
        if (cause.symptoms.empty()) throw std::invalid_argument("it has no symptom");
        if (cause.rate.runs > cause.rate.total) throw std::invalid_argument("'runs' is above 'of'");
    });
    if (!errors.empty()) return errors;
    return cause;
}

}  // namespace whitewater::scenarios
