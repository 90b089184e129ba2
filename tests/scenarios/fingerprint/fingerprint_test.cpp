// The golden fingerprints: one number for each run, the same with every compiler and with or
// without planted bugs.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "scenarios/bugs/planted.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/run.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::fingerprint_test {
namespace {

const std::filesystem::path source_dir = testing::project_file("");
const std::filesystem::path golden_file = source_dir / "tests/golden.txt";

// Returns only the first seed if WHITEWATER_SEEDS is 1, because a build with sanitizers is slow.
std::vector<std::uint64_t> seeds() {
    const char* const count = std::getenv("WHITEWATER_SEEDS");
    const bool is_short = count != nullptr && std::string_view(count) == "1";
    if (is_short && std::getenv("WHITEWATER_REWRITE") == nullptr) return {1};
    return {1, 2, 77};
}

// Returns the scenario files of the library, sorted by name.
std::vector<std::filesystem::path> library() {
    std::vector<std::filesystem::path> files;
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator(source_dir / "scenarios/library"))
        if (entry.path().extension() == ".scenario") files.push_back(entry.path());
    std::ranges::sort(files);
    return files;
}

// Returns one line for each file and seed: "election/a_leader_emerges.scenario 1 979ea323a5b9eece".
// Leaves out files that this program can't run.
std::vector<std::string> fingerprints() {
    std::vector<std::string> lines;
    for (const std::filesystem::path& file : library()) {
        const std::string name =
            std::filesystem::relative(file, source_dir / "scenarios/library").generic_string();
        const Result<Scenario> scenario = parse(testing::read_file(file), name);
        EXPECT_TRUE(scenario.has_value()) << name;
        if (!scenario || !missing_features(scenario.value()).empty()) continue;
        for (const std::uint64_t seed : seeds()) {
            RunOptions options;
            options.seed = seed;
            const RunResult result = run(scenario.value(), options);
            lines.push_back(fmt::format("{} {} {:016x}", name, seed, result.fingerprint));
        }
    }
    return lines;
}

TEST(Fingerprint, IsGoldenForEveryScenarioOfTheLibrary) {
    const std::vector<std::string> found = fingerprints();
    if (std::getenv("WHITEWATER_REWRITE") != nullptr) {
        if (bugs::names().empty()) GTEST_SKIP() << "only the program with bugs has all lines";
        std::ofstream file(golden_file);
        for (const std::string& line : found) file << line << '\n';
        GTEST_SKIP() << "rewrote " << golden_file;
    }
    std::vector<std::string> golden;
    std::istringstream lines(testing::read_file(golden_file));
    for (std::string line; std::getline(lines, line);) {
        if (bugs::names().empty() && line.starts_with("bug")) continue;
        if (seeds().size() > 1 || line.contains(" 1 ")) golden.push_back(line);
    }
    EXPECT_EQ(found, golden) << "set WHITEWATER_REWRITE=1 if the behavior was meant to change";
}

TEST(Fingerprint, IsTheSameForASecondRunInTheProcess) {
    const std::vector<std::string> first = fingerprints();
    EXPECT_FALSE(first.empty());
    EXPECT_EQ(first, fingerprints());
}

}  // namespace
}  // namespace whitewater::scenarios::fingerprint_test
