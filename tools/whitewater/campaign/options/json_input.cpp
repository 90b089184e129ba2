// Reads the options that saved results have in common.
#include "tools/whitewater/campaign/options/json_input.hpp"

#include <stdexcept>

#include "tools/whitewater/support/files.hpp"

namespace whitewater::tools {

// Reads the options that can change a verdict. Older files lack the optional fields. Throws if a
// value is invalid, which read_json() turns into an error.
VerdictOptions verdict_options_in(const Json& json) {
    VerdictOptions options;
    if (const auto error = options.add_settings(json.at("set").get<std::vector<std::string>>()))
        throw std::invalid_argument(error->message);
    json.at("known").get_to(options.known);
    json.at("strict").get_to(options.strict);
    options.fail_idle = json.value("fail_idle", false);
    if (json.contains("fail_on")) {
        options.fail_on = raft::gravity_named(json.at("fail_on").get<std::string>());
        // An unknown name gives nullopt, which is less than any gravity. Harm always fails a run.
        if (options.fail_on <= raft::Gravity::harm)
            throw std::invalid_argument("fail_on is neither advice nor hazard");
    }
    if (json.contains("max_events")) options.max_events = count_in(json.at("max_events"));
    return options;
}

Guest::Terms terms_in(const Json& json) {
    Guest::Terms terms;
    terms.add(json.value("raft_flags", std::vector<std::string>()));
    return terms;
}

std::vector<Diagnostic> read_json_file(const std::string& name,
                                       const std::function<void(const Json&)>& read) {
    const Result<Bytes> bytes = read_file(name);
    return bytes ? read_json(as_text(bytes.value()), {name, 1, 1}, read) : bytes.errors();
}

}  // namespace whitewater::tools
