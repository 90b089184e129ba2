// Tests that the project's own files follow the rules.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/source/functions.hpp"
#include "tests/source/rules.hpp"

namespace whitewater::source::tree_test {
namespace {

const std::vector<SourceFile>& tree() {
    static const std::vector<SourceFile> files = project_files();
    return files;
}

std::string broken(Findings (*rule)(const SourceFile&)) {
    std::string text;
    for (const SourceFile& file : tree()) text += to_text(rule(file));
    return text;
}

TEST(Tree, IsReadCompletely) {
    const auto holds = [](std::string_view path) {
        return std::any_of(tree().begin(), tree().end(),
                           [&](const SourceFile& file) { return file.path == path; });
    };
    EXPECT_TRUE(holds("CMakeLists.txt"));
    EXPECT_TRUE(holds("sim/base/prng.cpp"));
    EXPECT_TRUE(holds("tools/kits/jvm/src/main/java/whitewater/Search.java"));
    EXPECT_TRUE(holds("tests/source/rules.hpp"));
    EXPECT_TRUE(holds("tests/source/tree_test.cpp"));
}

// A misread brace would hide functions from the rules, so these must all be found.
TEST(Tree, HasFunctionsThatTheRulesFind) {
    const auto file = std::find_if(tree().begin(), tree().end(), [](const SourceFile& candidate) {
        return candidate.path == "tests/source/word_rules.cpp";
    });
    ASSERT_NE(file, tree().end());
    std::string heads;
    for (const Function& function : functions_of(code_of(file->text)))
        heads += function.head.substr(0, function.head.find('(')) + '\n';
    EXPECT_EQ(heads,
              "bool matches\n"
              "bool must_print_safely\n"
              "std::string_view first_argument\n"
              "bool is_ordered_by_address\n"
              "bool must_be_deterministic\n"
              "Findings banned_words\n");
}

TEST(Tree, FollowsTheDependencyRule) {
    EXPECT_EQ(broken(broken_dependencies), "");
}
TEST(Tree, UsesNoBannedWord) {
    EXPECT_EQ(broken(banned_words), "");
}
TEST(Tree, GivesEachTypeItsOwnName) {
    EXPECT_EQ(to_text(shared_type_names(tree())), "");
}
TEST(Tree, HasNoBooleanParameters) {
    EXPECT_EQ(broken(boolean_parameters), "");
}
TEST(Tree, StaysWithinAHundredColumns) {
    EXPECT_EQ(broken(long_lines), "");
}
TEST(Tree, HasNoLongFunctions) {
    EXPECT_EQ(broken(long_functions), "");
}
TEST(Tree, HasNoLongFiles) {
    EXPECT_EQ(broken(long_files), "");
}
TEST(Tree, HasNoFullFolders) {
    EXPECT_EQ(to_text(full_folders(tree())), "");
}
TEST(Tree, StartsEveryFileWithASentence) {
    EXPECT_EQ(broken(missing_opening_sentence), "");
}

}  // namespace
}  // namespace whitewater::source::tree_test
