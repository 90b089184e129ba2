// Compares the last table of tools/docs/checks.md, which lists the mutations that violate each
// check, with the scenario files and their runs.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>

#include "raft/safety/names.hpp"
#include "tests/scenarios/play.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios {
namespace {

const std::filesystem::path bugs = testing::project_file("scenarios/library/bugs");

// A row of the table.
struct Row {
    std::set<std::string> named;       // mutations whose `must violate` names the check
    std::set<std::string> on_the_way;  // in parentheses: mutations that also violate the check
    std::string remark;
};

// Reads a cell such as "a, b (c, d)" or "none: REMARK".
Row row_of(std::string_view cell) {
    Row row;
    bool is_inside = false;
    std::string word;
    const auto end_word = [&] {
        if (!word.empty()) (is_inside ? row.on_the_way : row.named).insert(word);
        word.clear();
    };
    if (cell.starts_with("none:")) return {{}, {}, std::string(cell)};
    for (const char c : cell) {
        const bool is_part = c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0;
        if (is_part) {
            word += c;
            continue;
        }
        end_word();
        if (c == '(') is_inside = true;
    }
    end_word();
    return row;
}

// Returns the rows of the table by check.
std::map<std::string, Row> table() {
    std::map<std::string, Row> rows;
    const std::string page = testing::read_project_file("tools/docs/checks.md");
    std::istringstream lines(page.substr(page.find("## Planted bugs")));
    for (std::string line; std::getline(lines, line);) {
        if (!line.starts_with("|`")) continue;
        const std::size_t check_end = line.find('`', 2);
        const std::size_t cell = line.find('|', check_end) + 1;
        rows[line.substr(2, check_end - 2)] = row_of(line.substr(cell, line.rfind('|') - cell));
    }
    return rows;
}

Scenario scenario_named(const std::string& mutation) {
    const std::filesystem::path file = bugs / (mutation + ".scenario");
    const Result<Scenario> scenario = parse(testing::read_file(file), file.filename().string());
    EXPECT_TRUE(scenario.is_ok()) << file;
    return scenario.value();
}

// Returns the first seed whose run violates `check`, even if it violates other checks, too. Tries
// the number of seeds that the scenario names.
std::optional<std::uint64_t> first_seed_that_breaks(const Scenario& scenario,
                                                    const std::string& check) {
    for (std::uint64_t seed = 1; seed <= scenario.setup.must->seeds; ++seed) {
        RunOptions options;
        options.seed = seed;
        const std::vector<Finding> found = run(scenario, options).findings;
        if (std::any_of(found.begin(), found.end(),
                        [&](const Finding& finding) { return finding.name == check; }))
            return seed;
    }
    return std::nullopt;
}

TEST(BugsTable, HasARowForEachCheck) {
    std::set<std::string> in_table;
    for (const auto& [check, row] : table()) {
        in_table.insert(check);
        EXPECT_FALSE(row.named.empty() && row.on_the_way.empty() && row.remark.empty()) << check;
    }
    const std::span<const std::string_view> checks = raft::check_names();
    EXPECT_EQ(in_table, std::set<std::string>(checks.begin(), checks.end()));
}

TEST(BugsTable, ListsEachMutationUnderTheCheckItMustViolate) {
    std::map<std::string, std::set<std::string>> said;
    for (const auto& entry : std::filesystem::directory_iterator(bugs)) {
        if (entry.path().extension() != ".scenario") continue;
        const std::string mutation = entry.path().stem().string();
        said[scenario_named(mutation).setup.must->property].insert(mutation);
    }
    for (const auto& [check, row] : table()) EXPECT_EQ(row.named, said[check]) << check;
}

// No scenario file checks the mutations in parentheses, so this test does.
TEST(BugsTable, MutationsInParenthesesViolateTheCheck) {
    std::size_t claims = 0;
    for (const auto& [check, row] : table()) {
        for (const std::string& mutation : row.on_the_way) {
            ++claims;
            EXPECT_TRUE(first_seed_that_breaks(scenario_named(mutation), check).has_value())
                << mutation << " does not break " << check;
        }
    }
    EXPECT_GE(claims, 10U);
}

}  // namespace
}  // namespace whitewater::scenarios
