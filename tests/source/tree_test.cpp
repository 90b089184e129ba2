// Tests that the project's own files follow the rules.
#include <gtest/gtest.h>

#include <algorithm>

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
        return std::ranges::contains(tree(), path, &SourceFile::path);
    };
    EXPECT_TRUE(holds("sim/base/prng.cpp"));
    EXPECT_TRUE(holds("tools/whitewater/main.cpp"));
    EXPECT_TRUE(holds("tests/source/rules.hpp"));
    EXPECT_TRUE(holds("tests/source/tree_test.cpp"));
}

TEST(Tree, FollowsTheDependencyRule) {
    EXPECT_EQ(broken(broken_dependencies), "");
}
TEST(Tree, UsesNoBannedWord) {
    EXPECT_EQ(broken(banned_words), "");
}
TEST(Tree, NeverBranchesOnTheTextOfAFinding) {
    EXPECT_EQ(broken(branches_on_text), "");
}

}  // namespace
}  // namespace whitewater::source::tree_test
