// Warnings about settings and steps that can't work, or hardly ever do.
#include <gtest/gtest.h>

#include "tests/scenarios/language/reading.hpp"

namespace whitewater::scenarios::warnings_test {
namespace {

TEST(Warnings, NameAWatchThatEndsAtOnce) {
    expect_warning("never leader\n", "1:1", "no time");
    EXPECT_TRUE(warnings("chaos calm for 20s\nnever leaders > 2\n").empty());
}

TEST(Warnings, NameARoleThatTheSelectedServersCannotHave) {
    expect_warning("never follower is candidate for 1s\n", "1:7", "'let s = follower'");
    expect_warning("await leader is down within 1s\n", "1:7", "'s is down'");
    expect_warning("never any of followers is leader for 1s\n", "1:7", "never true");
    EXPECT_TRUE(warnings("let s = follower\nnever s is candidate for 1s\n").empty());
    EXPECT_TRUE(warnings("await leader is voter within 1s\n").empty());
    EXPECT_TRUE(warnings("await any server is candidate within 1s\n").empty());
}

TEST(Warnings, NameSettingsWithWhichNobodyCanLead) {
    expect_warning("nodes 3\nraft election 150ms..150ms\nheal\n", "2:1", "150ms..300ms");
    expect_warning("raft heartbeat 200ms\nheal\n", "1:1", "200ms apart");
    expect_warning("raft election 40ms..80ms\nheal\n", "1:1", "50ms apart");
    expect_warning("network latency 150ms..200ms\nheal\n", "1:1", "a vote takes about 355ms");
    expect_warning("disk sync 300ms\nheal\n", "1:1", "a vote takes about");
    expect_warning("network loss 100%\nheal\n", "1:1", "no message");
    // A server that is alone needs no votes.
    EXPECT_TRUE(warnings("nodes 1\nraft election 40ms heartbeat 50ms\nheal\n").empty());
}

TEST(Warnings, NameSettingsWithWhichNoClientGetsAnAnswer) {
    expect_warning("client attempt 6s\nheal\n", "1:1", "give up after 5");
    expect_warning("client attempt 1ms\nheal\n", "1:1", "an answer takes at least 2ms");
    expect_warning("client attempt 3ms timeout 3ms\nheal\n", "1:1", "a write takes at least 5ms");
}

TEST(Warnings, NameClocksThatDriftBeyondTheBoundOfALease) {
    expect_warning("raft reads lease\nclock drift -1%..1%\nheal\n", "2:1", "drift-bound of 1%");
    EXPECT_TRUE(warnings("clock drift -1%..1%\nheal\n").empty());
    const std::string lease = "raft reads lease drift-bound 20%\n";
    EXPECT_TRUE(warnings(lease + "clock drift 0%..25%\nheal\n").empty());
    expect_warning(lease + "clock drift 0%..26%\nheal\n", "2:1", "drift-bound of 20%");
}

TEST(Warnings, NameStepsThatCannotBeInTime) {
    expect_warning("limit 2s\nwait 1s\nalways leaders <= 1 for 2s\nwait 1s\n", "3:1", "at least 3");
    expect_warning("wait 2s\nat 1s\n", "2:1", "at least 2");
    const std::string load = "load c1 put 100% on 1 keys every 5ms for 10s\n";
    expect_warning(load + "wait 1s\nawait load done within 5s\n", "3:1", "at least 9");
    EXPECT_TRUE(warnings(load + "wait 6s\nawait load done within 5s\n").empty());
    EXPECT_TRUE(warnings(load + "await leader within 6s\nawait load done within 5s\n").empty());
    // The three rounds wait for 6s together.
    const std::string rounds = "repeat 3 times\n    wait 2s\nawait load done within 5s\n";
    EXPECT_TRUE(warnings(load + rounds).empty());
    EXPECT_TRUE(warnings("wait 2s\nlet start = now\nat start + 1s\n").empty());
    EXPECT_TRUE(warnings(load + "stop load\nawait load done within 5s\n").empty());
}

TEST(Warnings, SayThatAPartitionDoesNotEndAnIsolation) {
    expect_warning("isolate n1\nwait 1s\npartition n1 n2 | rest\n", "3:1",
                   "on line 1 stays in force");
    expect_warning("isolate n1\nbridge n2\n", "2:1", "on line 1 stays in force");
    EXPECT_TRUE(warnings("isolate n1\nheal\npartition n1 n2 | rest\n").empty());
    EXPECT_TRUE(warnings("isolate n1\npartition n1 | n2 n3 | rest\n").empty());
    EXPECT_TRUE(warnings("isolate c1\npartition n1 n2 | rest\n").empty());
}

TEST(Warnings, SayWhatRestMeansAfterAPartition) {
    const std::string partition = "partition n1 n2 | rest\n";
    expect_warning(partition + "isolate c1 from rest\n", "2:1", "not the group on line 1");
    expect_warning(partition + "crash rest\n", "2:1", "not the group on line 1");
    expect_warning(partition + "let others = rest\n", "2:1", "not the group on line 1");
    EXPECT_TRUE(warnings(partition + "cut n1 n2 -> rest\n").empty());
    EXPECT_TRUE(warnings(partition + "heal\nisolate c1 from rest\n").empty());
    EXPECT_TRUE(warnings(partition + "partition n3 | rest\n").empty());
}

TEST(Warnings, NeverConcernTheDefaults) {
    EXPECT_TRUE(warnings("heal\n").empty());
}

}  // namespace
}  // namespace whitewater::scenarios::warnings_test
