// Tests how text is split, and how parts of it are replaced.
#include "sim/base/text.hpp"

#include <gtest/gtest.h>

namespace whitewater::text_test {
namespace {

using Parts = std::vector<std::string_view>;

TEST(Text, PartsAreNeverEmpty) {
    EXPECT_EQ(parts_between(" put\tx \r\n1\n"), (Parts{"put", "x", "1"}));
    EXPECT_EQ(parts_between(",a b;,c", ",;"), (Parts{"a b", "c"}));
    EXPECT_EQ(parts_between("  "), Parts{});
}

TEST(Text, AReplacementIsNotReplacedAgain) {
    EXPECT_EQ(replace_all("aaa-a", "a", "aa"), "aaaaaa-aa");
    EXPECT_EQ(replace_all("aabb", "ab", ""), "ab");
    EXPECT_EQ(replace_all("none", "ab", "c"), "none");
}

}  // namespace
}  // namespace whitewater::text_test
