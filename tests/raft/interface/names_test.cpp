// Every enumerator that is printed has a unique name.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "raft/interface/consensus.hpp"
#include "raft/interface/observation.hpp"
#include "raft/interface/types.hpp"

namespace whitewater::raft::names_test {
namespace {

// Readers of traces and scenarios search by these names, so each must exist and be unique.
template <class E>
void expect_names_up_to(E last) {
    std::set<std::string> names;
    for (int i = 0; i <= static_cast<int>(last); ++i) {
        const std::string name = name_of(static_cast<E>(i));
        EXPECT_NE(name, "?") << i;
        EXPECT_TRUE(names.insert(name).second) << name << " is the name of two";
    }
    EXPECT_EQ(std::string(name_of(static_cast<E>(200))), "?");
}

TEST(Names, OfMessagesAreUnique) {
    expect_names_up_to(MessageKind::reply);
    EXPECT_EQ(std::string(name_of(MessageKind::append_entries)), "append_entries");
}

TEST(Names, OfObservationsAreUnique) {
    expect_names_up_to(ObservationKind::unreported);
    EXPECT_EQ(std::string(name_of(ObservationKind::vote_sent)), "vote_sent");
}

TEST(Names, OfRolesAreUnique) {
    expect_names_up_to(Role::learner);
    EXPECT_EQ(std::string(name_of(Role::pre_candidate)), "pre_candidate");
}

}  // namespace
}  // namespace whitewater::raft::names_test
