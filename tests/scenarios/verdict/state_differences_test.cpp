// A finding about two states says in what they differ.
#include "scenarios/run/observers/state_differences.hpp"

#include <gtest/gtest.h>

#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::state_differences_test {
namespace {

kv::Store store_after_put(std::string_view key, NodeId by) {
    kv::Command command;
    command.client = by;
    command.sequence = 1;
    command.kind = kv::OperationKind::put;
    command.key = key;
    command.argument = "1";
    kv::Store store;
    store.apply(command, 1, 1);
    return store;
}

TEST(StateDifferences, NameTheKeyWithBothValues) {
    const kv::Store store = store_after_put("x", client(1));
    EXPECT_EQ(difference_of(store, "here", store, "there"), "");
    EXPECT_EQ(difference_of(store, "here", store_after_put("y", client(1)), "there"),
              "the key x is \"1\" here, but missing there");
    EXPECT_EQ(difference_of(store, "here", store_after_put("x", client(2)), "there"),
              "the values are equal, but the clients' sessions here are not those there");
}

TEST(StateDifferences, SayWhatASnapshotLacks) {
    const std::string sentence = complaint(play(
        "nodes 1\nraft snapshot-every 2\nmutation session_not_in_snapshot\nc1 put x 1\nwait 1s\n"));
    EXPECT_TRUE(sentence.ends_with("sessions in the snapshot are not those in the store."))
        << sentence;
}

}  // namespace
}  // namespace whitewater::scenarios::state_differences_test
