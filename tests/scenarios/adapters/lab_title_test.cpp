// The titles by which version 0.4 declared a solution of MIT's lab.
#include "scenarios/report/saved/saved_lab_title.hpp"

#include <gtest/gtest.h>

namespace whitewater::scenarios::lab_title_test {
namespace {

TEST(OldLabTitle, NamesTheFinishedParts) {
    EXPECT_EQ(lab_parts_in_old_title("6.5840 lab to part A"), 1U);
    EXPECT_EQ(lab_parts_in_old_title("6.5840 lab to part C, 0a1b2c3d"), 3U);
    EXPECT_EQ(lab_parts_in_old_title("6.5840 lab, 0a1b2c3d"), 4U);
    EXPECT_EQ(lab_parts_in_old_title("hashicorp/raft 1.7.3"), 0U);
}

}  // namespace
}  // namespace whitewater::scenarios::lab_title_test
