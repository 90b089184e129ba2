#!/usr/bin/env -S python3 -B
"""Leaders of two Raft groups are no violation, however a line names its group."""
import unittest

from checking import PASSED, UNDECIDED, UNSAFE, CheckTest
from logs import election, event, wrapped

TWO_RANGES = """\
I260301 10:00:00.100000 200 raft/raft.go:900 [n1,s1,r5/1] 1 became leader at term 6
I260301 10:00:00.200000 200 raft/raft.go:900 [n2,s2,r6/2] 2 became leader at term 6
"""


def two_elections(form: str, groups: tuple[object, object]) -> str:
    """Returns a log in which each of two servers leads term 6 in one group, and follows in one."""
    lines = []
    for leader, group in enumerate(groups, 1):
        lines.append(form.format(group, f"{leader} became leader at term 6"))
        lines.append(form.format(group, f"{3 - leader} became follower at term 6"))
    return "\n".join(lines) + "\n"


class Groups(CheckTest):
    def test_the_ranges_of_cockroachdb(self) -> None:
        for text in wrapped(TWO_RANGES):
            output = self.expect(UNDECIDED, text, says="(--field group=r)")
            self.assertEqual(output.count("--field"), 1, output)
        follower = "I260301 10:00:00.3 200 raft.go:9 [n2,s2,r5/2] 2 became follower at term 6\n"
        self.expect(PASSED, TWO_RANGES + follower, "--field group=r", says="2 groups")
        self.expect(UNSAFE, TWO_RANGES, "--ignore r")
        self.expect(UNDECIDED, TWO_RANGES.rstrip(), says="(--field group=r)")

    def test_two_leaders_of_one_range_are_a_violation(self) -> None:
        self.expect(UNSAFE, TWO_RANGES.replace("r6", "r5"))
        self.expect(UNSAFE, TWO_RANGES + "[n3,s3,r6/3] 3 became leader at term 6\n",
                    says="2 groups")

    def test_the_name_of_a_group_needs_only_its_leaders(self) -> None:
        for name, form in [("region", "[region {}] {}"), ("shard", "shard-{}: {}"),
                           ("shard", "raft.shard{}: {}"), ("Partition", "Partition({}) {}"),
                           ("group", "<group_{}> {}"), ("tablet", "tablet #{} {}"),
                           ("range_id", "{1} range_id={0}"), ("shardID", '{1} {{"shardID": {0}}}')]:
            text = two_elections(form, (5, 6))
            leaders = "".join(text.splitlines(keepends=True)[::2])
            self.expect(UNDECIDED, leaders, says=f"(--field group={name})")
            self.expect(PASSED, text, f"--field group={name}", says="2 groups")

    def test_any_tag_may_be_a_group_if_servers_share_it(self) -> None:
        for name, form, groups in [("db", "[db{}] INFO {}", (5, 6)), ("zone", "zone-{} {}", (5, 6)),
                                   ("prefix", "INFO [{}] {}", ("orders", "users")),
                                   ("prefix", "raft.{}: {}", ("orders", "users"))]:
            for text in wrapped(two_elections(form, groups)):
                self.expect(UNDECIDED, text, says=f"(--field group={name})")
                self.expect(PASSED, text, f"--field group={name}", says="2 groups")

    def test_other_messages_and_libraries(self) -> None:
        elected = "".join(f"[n1,r{number}/1] raft.node: 1 elected leader {number} at term 6\n"
                          for number in (2, 3))
        shards = election("a:1", 2).replace("raft:", "raft.shard-1:")
        shards += election("b:1", 2).replace("raft:", "raft.shard-2:")
        events = event(1, "leader", 6, shard="a") + event(2, "leader", 6, shard="b")
        for name, text in ("r", elected), ("shard", shards), ("shard", events):
            self.expect(UNDECIDED, text, says=f"(--field group={name})")

    def test_the_tags_of_servers_and_loggers_excuse_nothing(self) -> None:
        for form in ("[n{0},s{0}] {1}", "node-{0} | {1}", "etcd[471{0}]: {1}", "[Mar 0{0}] {1}",
                     "{1} region=eu-{0}", "I26030{0} 10:00:00 raft.go:90{0} {1}"):
            text = "".join(form.format(node, f"{node} became leader at term 6") + "\n"
                           for node in (1, 2))
            self.expect(UNSAFE, text, says="election_safety")
        for form in "[2026-03-0{0}T1{0}:00:00Z] {1}", "[Mar 0{0}] {1}", "raft.go:90{0}: {1}":
            self.expect(UNSAFE, two_elections(form, (1, 2)))


if __name__ == "__main__":
    unittest.main()
