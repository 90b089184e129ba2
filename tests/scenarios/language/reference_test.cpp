// The language reference, tools/docs/language.md: its examples are valid, and it covers every word.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "scenarios/language/chaos.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "tests/scenarios/language/reading.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::reference_test {
namespace {

const std::string& reference() {
    static const std::string text = testing::read_project_file("tools/docs/language.md");
    return text;
}

struct Example {
    std::string fence;  // "scenario", "scenario-bug"
    int line = 0;       // of its first line, in the reference
    std::string text;
};

std::vector<Example> examples() {
    std::vector<Example> found;
    bool is_open = false;
    int number = 0;
    std::size_t begin = 0;
    while (begin < reference().size()) {
        const std::size_t end = std::min(reference().find('\n', begin), reference().size());
        const std::string line = reference().substr(begin, end - begin);
        begin = end + 1;
        ++number;
        if (line.starts_with("```")) {
            is_open = !is_open && line.starts_with("```scenario");
            if (is_open) found.push_back({line.substr(3), number + 1, ""});
        } else if (is_open) {
            found.back().text += line + "\n";
        }
    }
    return found;
}

TEST(Reference, EveryExampleIsACanonicalScenario) {
    EXPECT_GE(examples().size(), 5U);
    for (const Example& example : examples()) {
        const auto result = parse(example.text, "example");
        ASSERT_TRUE(result.has_value())
            << "language.md:" << example.line << ": " << to_text(result.errors()[0]);
        EXPECT_EQ(print(result.value()), example.text) << "language.md:" << example.line;
    }
}

TEST(Reference, ShowsTheRealDefaults) {
    const std::string_view opening = "nodes      5                          # voters n1..n5";
    bool is_shown = false;
    for (const Example& example : examples()) {
        if (!example.text.starts_with(opening)) continue;
        is_shown = true;
        const Scenario scenario = parsed(example.text);
        EXPECT_EQ(scenario.setup, scenarios::Setup{});
        std::set<Setting> written;
        for (const SetupLine& line : scenario.source.setup) {
            written.insert_range(line.settings);
        }
        // A table shows the three snapshot settings. The others have no default.
        using enum Setting;
        const std::set<Setting> left_out{
            raft_snapshot_every, raft_keep, raft_chunk, mutation, must, log,
            requirements,        option,    application};
        for (const SettingRow& row : setting_rows())
            EXPECT_NE(written.contains(row.setting), left_out.contains(row.setting)) << row.words;
    }
    EXPECT_TRUE(is_shown);
}

TEST(Reference, ExplainsEverySetting) {
    const std::size_t begin = reference().find("|Setting|Meaning|");
    const std::string table = reference().substr(begin, reference().find("\n\n", begin) - begin);
    for (const SettingRow& row : setting_rows())
        EXPECT_TRUE(table.contains(row.part())) << row.words;
}

TEST(Reference, ExplainsEveryCondition) {
    const std::size_t begin = reference().find("|Condition|Holds if|");
    const std::string table = reference().substr(begin, reference().find("\n\n", begin) - begin);
    for (Condition::Test& kind : condition_kinds())
        for (const Syntax::Part& part : syntax_of(kind).parts)
            if (const auto* word = std::get_if<std::string_view>(&part)) {
                EXPECT_TRUE(table.contains(*word)) << *word;
            }
}

TEST(Reference, NamesEveryProfile) {
    for (const std::string_view name : profile_names())
        EXPECT_TRUE(reference().contains(fmt::format("`chaos {} for", name))) << name;
}

TEST(Reference, ExplainsEveryReservedWord) {
    for (std::string_view word : reserved_words()) {
        if (word == "key" || word == "link" || word == "node") continue;  // the singulars
        // One sentence explains the replies to all messages between servers.
        if (word.ends_with("_reply")) word = word.substr(0, word.rfind('_'));
        EXPECT_TRUE(reference().contains(word)) << word;
    }
}

}  // namespace
}  // namespace whitewater::scenarios::reference_test
