// Makes the warnings of a run, and merges those of many.
#include "scenarios/verdict/run_warning.hpp"

#include <algorithm>
#include <string_view>

namespace whitewater::scenarios {

namespace {

constexpr std::string_view adapter_says = "the adapter says: ";

}  // namespace

RunWarning adapter_warning(const std::string& sentence) {
    return {.text = std::string(adapter_says) + sentence,
            .is_from_adapter = true,
            .remedy = sentence.substr(std::min(sentence.rfind(';'), sentence.size()))};
}

RunWarning stored_warning(const std::string& text) {
    if (!text.starts_with(adapter_says)) return {text};
    return adapter_warning(text.substr(adapter_says.size()));
}

std::vector<std::string> texts_of(const std::vector<RunWarning>& warnings) {
    std::vector<std::string> texts;
    texts.reserve(warnings.size());
    for (const RunWarning& warning : warnings) texts.push_back(warning.text);
    return texts;
}

void merge_warnings(const std::vector<RunWarning>& of_run, std::vector<RunWarning>& shown) {
    std::erase_if(shown, [&](const RunWarning& warning) {
        return !warning.is_from_adapter && !std::ranges::contains(of_run, warning);
    });
    for (const RunWarning& warning : of_run) {
        const auto has_same_remedy = [&](const RunWarning& earlier) {
            return earlier.is_from_adapter && earlier.remedy == warning.remedy;
        };
        if (warning.is_from_adapter && std::ranges::none_of(shown, has_same_remedy))
            shown.push_back(warning);
    }
}

}  // namespace whitewater::scenarios
