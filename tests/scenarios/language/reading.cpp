// Helpers for testing the language.
#include "tests/scenarios/language/reading.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "scenarios/language/lint/warnings.hpp"

namespace whitewater::scenarios {

Scenario parsed(std::string_view text) {
    auto result = parse(text, "test.scenario");
    if (result) return std::move(result.value());
    ADD_FAILURE() << complaints(text);
    return Scenario{};
}

std::string complaints(std::string_view text, std::string_view file) {
    const auto result = parse(text, std::string(file));
    std::string all;
    if (result) return all;
    for (const Diagnostic& diagnostic : result.errors()) all += to_text(diagnostic);
    return all;
}

std::vector<std::string> messages(std::string_view text) {
    const auto result = parse(text, "");
    std::vector<std::string> lines;
    if (result) return lines;
    for (const Diagnostic& diagnostic : result.errors()) {
        const std::string whole = to_text(diagnostic);
        lines.push_back(whole.substr(1, whole.find('\n') - 1));
    }
    return lines;
}

std::vector<std::string> warnings(std::string_view text) {
    std::vector<std::string> found;
    for (const Diagnostic& warning : warnings_about(parsed(text)))
        found.push_back(
            fmt::format("{}:{}: {}", warning.place.line, warning.place.column, warning.message));
    return found;
}

void expect_warning(std::string_view text, std::string_view place, std::string_view part) {
    const auto found = warnings(text);
    ASSERT_EQ(found.size(), 1u) << text << (found.empty() ? "" : found.back());
    EXPECT_TRUE(found[0].starts_with(fmt::format("{}: warning: ", place))) << found[0];
    EXPECT_TRUE(found[0].contains(part)) << found[0];
}

std::vector<std::string> files_below(const std::string& folder, std::string_view ending) {
    std::vector<std::string> files;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
        if (entry.path().string().ends_with(ending)) files.push_back(entry.path().string());
    }
    std::ranges::sort(files);
    return files;
}

}  // namespace whitewater::scenarios
