// Tests what an Adapter asks the functions of a ww_raft.
#include "raft/guest/adapter.hpp"

#include <gtest/gtest.h>

namespace whitewater::raft::guest {
namespace {

int asked = 0;

// Returns an entry with the number of servers in it.
ww_entry entry_for(const ww_member*, std::uint32_t count) {
    ++asked;
    static std::uint8_t data;
    data = static_cast<std::uint8_t>(count);
    return {1, WW_CONFIGURATION, 0, {&data, 1}};
}

TEST(Adapter, AsksForTheFirstEntryOncePerCluster) {
    ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.bootstrap_entry = entry_for;
    Adapter adapter(raft);
    const auto servers_in_entry = [&](const std::vector<ww_member>& members) {
        return int{*static_cast<const std::uint8_t*>(adapter.first_entry(members)->data.data)};
    };
    asked = 0;
    EXPECT_EQ(servers_in_entry({{1, 1}, {2, 1}, {3, 1}}), 3);
    EXPECT_EQ(servers_in_entry({{1, 1}, {2, 1}, {3, 1}}), 3);
    EXPECT_EQ(asked, 1);
    EXPECT_EQ(servers_in_entry({{1, 1}, {2, 1}, {3, 1}, {4, 1}, {5, 1}}), 5);
    EXPECT_EQ(asked, 2);
}

}  // namespace
}  // namespace whitewater::raft::guest
