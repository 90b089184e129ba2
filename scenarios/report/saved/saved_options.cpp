// Keeps the options as JSON, spells them as words of a command, and names the Raft in a comment.
#include "scenarios/report/saved/saved_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "scenarios/report/saved/files.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::scenarios {

// Begins the comment that names the Raft. It is a comment and not a statement, so that older
// versions can still run the file.
constexpr std::string_view found_with_prefix = "# found with: ";

std::optional<std::string> raft_option_in(const std::string& setting) {
    if (!setting.starts_with(raft_option_prefix) || !setting.contains('=')) return std::nullopt;
    return setting.substr(raft_option_prefix.size());
}

nlohmann::ordered_json json_of(const SavedOptions& options) {
    nlohmann::ordered_json json;
    json["set"] = options.settings;
    json["known"] = options.known;
    json["strict"] = options.strict;
    if (options.fail_on) json["fail_on"] = name_of(*options.fail_on);
    if (options.max_events) json["max_events"] = *options.max_events;
    if (options.fail_idle) json["fail_idle"] = true;
    return json;
}

SavedOptions saved_options_in(const nlohmann::ordered_json& json) {
    SavedOptions options;
    json.at("set").get_to(options.settings);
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

std::string option_words(const SavedOptions& options) {
    std::string words;
    for (const std::string& setting : options.settings) {
        const std::optional<std::string> option = raft_option_in(setting);
        words += option ? " --raft-option " + shell_word(*option) : " --set " + shell_word(setting);
    }
    for (const std::string& finding : options.known) words += " --known " + shell_word(finding);
    if (options.fail_on) words += fmt::format(" --fail-on {}", name_of(*options.fail_on));
    if (options.max_events) words += fmt::format(" --max-events {}", *options.max_events);
    if (options.fail_idle) words += " --fail-idle";
    return words + (options.strict ? " --strict" : "");
}

std::string upgrade_words(const RaftSource& source) {
    return source.upgrade_from.empty() ? "" : " --upgrade-from " + shell_word(source.upgrade_from);
}

std::string raft_words(const RaftSource& source) {
    if (source.file.empty())
        return "--raft-command " + shell_word(source.command) + upgrade_words(source);
    std::string words = "--raft " + shell_word(source.file);
    if (!source.version.empty()) words += " --raft-version " + shell_word(source.version);
    if (!source.checkout.empty()) words += " --raft-source " + shell_word(source.checkout);
    return words + upgrade_words(source);
}

std::string FailureOrigin::command_for(const std::string& file, std::uint64_t seed) const {
    if (needs_test) return test_command;
    std::string command =
        fmt::format("whitewater run {} --seed {}{}", shell_word(file), seed, option_words(options));
    if (source.is_empty()) return command + raft_option;
    command += " " + raft_words(source);
    for (const std::string& flag : raft_flags) command += " " + flag;
    return command;
}

std::string with_found_with(std::string_view scenario, std::string_view raft) {
    std::string text =
        raft.empty() ? "" : fmt::format("{}{}\n", found_with_prefix, printable(raft));
    while (!scenario.empty()) {
        const std::size_t size = std::min(scenario.find('\n'), scenario.size() - 1) + 1;
        if (!scenario.starts_with(found_with_prefix)) text += scenario.substr(0, size);
        scenario.remove_prefix(size);
    }
    return text;
}

std::string found_with(const std::vector<std::string>& lines) {
    for (const std::string& line : lines)
        if (line.starts_with(found_with_prefix)) return line.substr(found_with_prefix.size());
    return {};
}

}  // namespace whitewater::scenarios
