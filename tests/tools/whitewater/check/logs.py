#!/usr/bin/env -S python3 -B
"""Logs of servers get the same verdict in every style, and healthy ones raise no alarm."""
import json
import unittest
from collections.abc import Iterator

from checking import PASSED, REFUSED, UNDECIDED, UNSAFE, VACUOUS, CheckTest, json_lines


def wrapped(text: str) -> Iterator[str]:
    """Yields the text as it is, and as containers and system loggers store it."""
    lines = text.splitlines()
    for prefix in "", "n-1  | ", "2026-03-01T10:00:00.1Z stderr F ", "Mar  1 10:00:00 a db[7]: ":
        yield "".join(f"{prefix}{line}\n" for line in lines)
    yield json_lines(*({"log": line + "\n", "stream": "stderr"} for line in lines))
    yield json_lines(*({"_PID": "7", "MESSAGE": line} for line in lines))
    yield json_lines(*({"MESSAGE": list(line.encode())} for line in lines))
    yield "".join(f"2026-03-01T10:00:00Z stdout {tag} {part}\n"
                  for line in lines for tag, part in [("P", line[:20]), ("F", line[20:])])
    yield "".join(f"level=info msg={json.dumps(line)}\n" for line in lines)


def event(node: int, name: str, term: int, **more: object) -> str:
    return json_lines({"node": node, "event": name, "term": term, **more})


class OurEvents(CheckTest):
    def test_styles(self) -> None:
        for form in ['{"node":N,"event":"leader","term":T}',
                     '{"fields":{"event":"leader","term":"T"},"span":{"node":N,"term":0}}',
                     '{"node":N,"Event":"LEADER","data":{"term":T}}',
                     "time=10:00:0N level=info node=N event=leader term=T pid=N",
                     'r{node=N term=0}: \x1b[3mevent\x1b[0m="leader" term=T msg="a term=9"']:
            for code, term in (UNSAFE, "1"), (PASSED, "2"):
                lines = [form.replace("N", n).replace("T", t) for n, t in [("1", "1"), ("2", term)]]
                for text in wrapped("\n".join(lines)):
                    self.expect(code, text, says="2 servers, 2 events")

    def test_a_damaged_wrapper_is_not_skipped(self) -> None:
        damaged = json_lines({"log": event(3, "leader", 2)}).replace('"}', '",}')
        self.expect(UNDECIDED, event(1, "leader", 1) + event(2, "leader", 2) + damaged)

    def test_letter_case_hides_no_event(self) -> None:
        text = event(1, "leader", 1) + event(2, "leader", 2)
        self.expect(UNDECIDED, text + event(3, "leader", 2).upper().replace('"', "'"))
        self.expect(UNDECIDED, text + "NODE=3 ROLE=LEADER TERM=2\n", says="--field event=ROLE")

    def test_docker_splits_a_long_line(self) -> None:
        def applied(node: int, last: str) -> list[str]:
            line = f"node={node} event=apply term=1 index=1 data={'a' * 40_000}{last}\n"
            return [json.dumps({"log": line[start:start + 2**14], "stream": "stderr"},
                               separators=(",", ":")) + "\n"
                    for start in range(0, len(line), 2**14)]
        first = applied(1, "a")
        self.expect(PASSED, "".join(first + applied(10, "a")), says="ignored nothing")
        self.expect(UNSAFE, "".join(first + applied(2, "b")), says=".log:4")
        other_stream = first[2].replace("stderr", "stdout")
        self.expect(UNDECIDED, "".join(applied(2, "a") + first[:2] + [other_stream]))

    def test_other_names(self) -> None:
        text = json_lines(*({"id": n, "msg": "won", "a": {"term": 1}, "b": {"term": n + 1}}
                            for n in (1, 2)))
        names = "--field node=id,event=msg,leader=won"
        self.expect(REFUSED, text, says="id, msg, a.term, b.term")
        self.expect(REFUSED, text, names, says="may be a.term or b.term")
        self.expect(UNSAFE, text, names + ",term=a.term")
        self.expect(PASSED, text, names + ",term=b.term")
        self.expect(REFUSED, "node=1 msg=leader term=1\n", says="--field event=msg")

    def test_indexes_may_count_from_zero(self) -> None:
        first = event(1, "append", 1, index=0, entry_term=1) + event(1, "commit", 1, index=0)
        second = event(2, "commit", 1, index=-1) + event(2, "append", 1, index=0, entry_term=1)
        self.expect(PASSED, first + second, says="indexes from 0")
        self.expect(UNSAFE, first + event(1, "truncate", 1, index=0), says="removed entry 0 of")
        late = event(2, "apply", 1, index=1, data="a")
        self.expect(UNSAFE, [late, first + event(1, "apply", 1, index=1, data="b")], says="index 1")

    def test_groups_are_judged_apart_and_start_together(self) -> None:
        starts = event(1, "start", 0) + event(2, "start", 0)
        text = starts + event(1, "leader", 2, group=10) + event(2, "leader", 2, group=11)
        self.expect(PASSED, text, says="2 groups")
        self.expect(UNSAFE, text + event(1, "leader", 2, group=11))
        self.expect(UNSAFE, text + event(1, "follower", 1, group=10))
        self.expect(PASSED, text + starts + event(1, "follower", 1, group=10))
        self.expect(UNDECIDED, text + event(3, "leader", 2), says="without a group")
        for name in "shard", "zebra":
            self.expect(UNDECIDED, text.replace("group", name), says=f"--field group={name}")
            self.expect(PASSED, text.replace("group", name), f"--field group={name}")
            within = text + event(1, "leader", 2, group=11)
            self.expect(UNSAFE, within.replace("group", name), says="2 groups")

    def test_an_unknown_field_matters_if_it_differs_for_one_entry(self) -> None:
        for name in "checksum", "zebra":
            def applied(node: int, value: int) -> str:
                return event(node, "apply", 1, index=1, **{name: value})
            self.expect(PASSED, applied(1, 5) + applied(2, 5))
            text = applied(1, 5) + applied(2, 6)
            self.expect(UNDECIDED, text)
            self.expect(UNSAFE, text, f"--field state={name}")
            self.expect(PASSED, event(1, "leader", 1, **{name: 5}) + text)

    def test_rotated_files_may_come_in_any_order(self) -> None:
        old = event(1, "leader", 1) + event(1, "follower", 2) + event(2, "leader", 2)
        self.expect(PASSED, [event(1, "leader", 3), old])
        self.expect(UNSAFE, [event(1, "leader", 2), old])
        self.expect(UNDECIDED, [event(1, "follower", 1) + event(1, "leader", 2), old])

    def test_no_data_of_logfmt_is_lost(self) -> None:
        for code, data in [(UNSAFE, "[put N]"), (UNSAFE, "Put { v: N }"), (UNSAFE, "'put N'"),
                           (UNDECIDED, "put N"), (UNDECIDED, '"put N')]:
            line = f"node=N event=apply term=1 index=1 data={data}\n"
            self.expect(code, line.replace("N", "1") + line.replace("N", "2"))

    def test_the_fields_of_loggers_change_no_verdict(self) -> None:
        self.expect(UNSAFE, "".join(
            event(n, "start", 0) + event(n, "leader", 1, ts=10**9 + n, labels={"group": n})
            for n in (1, 2)))
        self.expect(PASSED, "".join(event(n, "apply", 1, index=1, data=1, us=n) for n in (1, 2)))

    def test_logfmt_may_end_anywhere(self) -> None:
        text = "node=1 event=leader term=1\nnode=2 event=candidate term=12\n"
        last = "node=2 event=leader term=12"
        for length in range(len(last)):
            self.expect(PASSED, text + last[:length])


ETCD = """\
2026/03/01 10:00:00 INFO: a1 became follower at term 0
2026/03/01 10:00:01 INFO: a1 became candidate at term 1
2026/03/01 10:00:01 INFO: b2 [logterm: 0, index: 0, vote: 0] cast MsgVote for a1 [] at term 1
2026/03/01 10:00:02 INFO: a1 became leader at term 1
2026/03/01 10:00:03 INFO: b2 became candidate at term 12
2026/03/01 10:00:04 INFO: b2 became follower at term 11
2026/03/01 10:00:04 INFO: newRaft b2 [peers: [], term: 11, commit: 0]
2026/03/01 10:00:05 INFO: b2 became candidate at term 12
2026/03/01 10:00:06 INFO: b2 became leader at term 12
"""


def step(node: int, name: str, term: int, log: int = 1, **state: object) -> str:
    role = "StateLeader" if name in ("BecomeLeader", "Commit") else "StateFollower"
    return json_lines({"tag": "trace", "event": {
        "name": name, "nid": str(node), "role": role, "log": log,
        "state": {"term": term, "vote": "0", "commit": 0, **state}}})


class Etcd(CheckTest):
    def test_each_check_in_each_wrapper(self) -> None:
        for code, line, says in [
                (PASSED, "b2 [logterm: 1] cast MsgPreVote for a1 [] at term 12", "log_matching ("),
                (UNSAFE, "b2 [logterm: 1] cast MsgVote for a1 [] at term 12", "two_votes"),
                (UNSAFE, "a1 became leader at term 12", "two_leaders"),
                (UNSAFE, "raft.node: a1 elected leader c3 at term 12", "two_leaders"),
                (UNSAFE, "b2 became follower at term 3", "decreased"),
                (UNDECIDED, "b2 became leader at term 12 a1 became leader at term 12", "several"),
                (UNDECIDED, "a1 became leader at term", "corrupt")]:
            for text in wrapped(f"{ETCD}2026/03/01 10:00:07 {line}\n"):
                self.expect(code, text, "--json" if code == UNSAFE else "", says)

    def test_lines_may_be_copied_from_a_web_page(self) -> None:
        self.expect(UNSAFE, ETCD + "a1 became\u00A0leader at term 12\n")

    def test_rotation_and_truncation_raise_no_alarm(self) -> None:
        lines = ETCD.splitlines(keepends=True)
        for cut in 1, 2, 3, 4, 5, 7, 8:
            new, old = "".join(lines[cut:]), "".join(lines[:cut])
            self.expect(PASSED, [new, old])
            self.expect(PASSED, new + old)
        for cut in range(1, 30):
            self.expect(PASSED, ETCD[cut:-cut])

    def test_several_runs_or_groups_are_no_violation(self) -> None:
        other = ETCD.replace("b2", "c3")
        self.expect(UNDECIDED, ETCD + other, says="several runs")
        mixed = "".join(f"a1 became follower at term {term}\n" for term in (9, 4, 10, 5))
        self.expect(UNDECIDED, mixed, says="several groups")
        channels = "".join(f"{node} became {'leader' if node == group else 'follower'} at term 3 "
                           f"channel=c{group}\n" for group in (1, 2) for node in (1, 2))
        self.expect(UNDECIDED, channels, says="--field group=channel")
        self.expect(PASSED, channels, "--field group=channel")
        self.expect(UNDECIDED, ETCD, "--field group=typo", says="typo")
        ranges = ETCD.replace("INFO:", "[n1,r5/1]") + other.replace("INFO:", "[n1,r6/1]")
        self.expect(PASSED, ranges, "--field group=r", says="2 groups")

    def test_a_server_may_stay_in_term_zero(self) -> None:
        first, rest = ETCD.split("\n", 1)
        text = f"{first}\na1 became pre-candidate at term 0\n{rest}"
        self.expect(UNSAFE, text + "c3 became leader at term 12\n")

    def test_the_trace(self) -> None:
        text = step(1, "BecomeLeader", 4) + step(1, "Commit", 4, 2, commit=2)
        text += step(2, "Ready", 4, vote="1")
        self.expect(PASSED, text + step(1, "InitState", 0) + step(1, "BecomeFollower", 4))
        for check, line in [("election_safety", step(2, "BecomeLeader", 4)),
                            ("vote_once_per_term", step(2, "Ready", 4, vote="3")),
                            ("monotonic_term", step(2, "Ready", 3)),
                            ("leader_append_only", step(1, "Commit", 4, 1, commit=2)),
                            ("leader_completeness",
                             step(2, "BecomeLeader", 5) + step(2, "Commit", 5, 2))]:
            self.expect(UNSAFE, text + line, says=f"safety: {check}")
        self.expect(REFUSED, text.replace("commit", "c"), says="etcd's trace")


def election(address: str, term: int) -> str:
    return (f'[INFO]  raft: entering candidate state: node="Node at {address} [Candidate]" '
            f"term={term}\n[INFO]  raft: election won: term={term} tally=2\n"
            f'[INFO]  raft: entering leader state: leader="Node at {address} [Leader]"\n')


class Hashicorp(CheckTest):
    def test_merged_lines_may_alternate(self) -> None:
        for code, term in (UNSAFE, 2), (PASSED, 3):
            pairs = zip(election("a:1", 2).splitlines(), election("b:1", term).splitlines())
            for text in wrapped("\n".join(line for pair in pairs for line in pair)):
                self.expect(code, text, says="hashicorp/raft")

    def test_the_file_stands_for_a_server_without_an_address(self) -> None:
        self.expect(UNSAFE, [election("[::]:1", 2)] * 2)
        self.expect(VACUOUS, election("[::]:1", 2), says="logs of all servers")
        self.expect(UNDECIDED, election("[::]:1", 2) * 2, says="its own file")
        self.expect(UNSAFE, election("[::]:1", 2) + election("[::]:2", 2))
        self.expect(UNSAFE, [json_lines({"@message": "election won", "term": 2},
                                        {"@message": "entering leader state", "leader": {}})] * 2)

    def test_a_field_may_tell_groups_apart(self) -> None:
        def shard(number: int, leader: str, follower: str) -> str:
            text = election(leader, 2)
            text += f'entering follower state: follower="Node at {follower} [Follower]"\n'
            return text.replace("\n", f" shard={number}\n")
        text = shard(1, "a:1", "b:1") + shard(2, "c:1", "a:1")
        self.expect(UNDECIDED, text, says="--field group=shard")
        self.expect(PASSED, text, "--field group=shard")
        self.expect(UNSAFE, text + shard(2, "d:1", "b:1"), says="2 groups")

    def test_servers_may_have_the_same_address(self) -> None:
        self.expect(UNDECIDED, [election("a:1", 2)] * 2 + [election("b:1", 3)], says="same address")

    def test_early_versions_log_the_term_only_for_the_candidate(self) -> None:
        text = ("raft: Node at a:1 [Candidate] entering Candidate state in term 2\n"
                "raft: Election won. Tally: 2\nraft: Node at a:1 [Leader] entering Leader state\n")
        self.expect(UNSAFE, [text, election("b:1", 2)])
        self.expect(UNDECIDED, [text.replace(" in term 2", ""), election("b:1", 2)])

    def test_the_line_of_a_candidate_needs_no_term(self) -> None:
        def win(address: str, term: int) -> str:
            return election(address, term).replace(f" term={term}\n", "\n")
        self.expect(UNSAFE, [win("a:1", 2), win("b:1", 2)], says="election_safety")
        self.expect(UNSAFE, [win("a:1", 2) + win("a:1", 3), win("b:1", 3)])
        self.expect(PASSED, [win("a:1", 2) + win("a:1", 4), win("b:1", 3)])
        self.expect(UNDECIDED, win("a:1", 3) + win("b:1", 2) + win("a:1", 2), says="several runs")
        for code, term in (UNSAFE, 2), (UNDECIDED, 3):
            pairs = zip(win("a:1", 2).splitlines(), win("b:1", term).splitlines())
            self.expect(code, "".join(f"{line}\n" for pair in pairs for line in pair))

    def test_a_win_without_a_winner_is_not_lost(self) -> None:
        first, second = election("a:1", 2), election("b:1", 3) + "election won: term=2\n"
        self.expect(UNSAFE, [first, second])
        self.expect(UNDECIDED, first + second)


def transition(node: int, state: str, before: str = "CandidateState(localId=0, epoch=2)") -> str:
    return (f"[2026-03-01 10:00:00,100] INFO [RaftManager id={node}] Completed transition to "
            f"{state} from {before} (org.apache.kafka.raft.QuorumState)\n")


class KRaft(CheckTest):
    def test_an_epoch_has_one_leader(self) -> None:
        first = transition(1, "Unattached(epoch=0)", "null") + transition(1, "Leader(epoch=2)")
        first += transition(2, "FollowerState(fetchTimeoutMs=2000, epoch=2, leader=1)")
        for state in ("Leader(localId=2, epoch=#, epochStartOffset=7)",
                      "Leader(localVoterNode=VoterNode(voterKey=ReplicaKey(id=2)), epoch=#)"):
            for code, epoch in (UNSAFE, "2"), (PASSED, "3"):
                for text in wrapped(first + transition(2, state.replace("#", epoch))):
                    self.expect(code, text, says="(KRaft)")
        self.expect(UNSAFE, first + transition(2, "Unattached(epoch=1)"), says="went back")
        self.expect(UNDECIDED, first + transition(2, "Leader(localId=2)"), says="corrupt")
        attempt = transition(2, "Leader(epoch=2)").replace("Completed", "Attempting durable")
        self.expect(PASSED, first + attempt)

    def test_a_server_may_stay_in_epoch_zero(self) -> None:
        states = "Unattached(epoch=0)", "ProspectiveState(epoch=0)", "Leader(epoch=1)"
        self.expect(UNSAFE, ["".join(transition(n, state) for state in states) for n in (1, 2)])


class RaftRs(CheckTest):
    TIKV = '[2026/03/01 10:00:00.1 +00:00] [INFO] ["{1}"] [raft_id={0}] [region_id={2}]\n'

    def test_each_check_with_each_logger(self) -> None:
        vote = "[logterm: 1, index: 1, vote: 0] cast vote for {} [logterm: 1] at term 5, {}"
        start = [(1, "became leader at term 5"), (2, "became follower at term 5"),
                 (2, vote.format(1, "MsgRequestVote"))]
        for form in (self.TIKV, "[2026-03-01T10:00:00Z INFO  raft::raft] {1}, raft_id: {0}\n",
                     '{{"msg":"{1}","raft_id":{0}}}\n',
                     "Mar 01 10:00:00.1 INFO {1}, raft_id: {0}\n"):
            for code, more in [(UNSAFE, ["became leader at term 5"]),
                               (PASSED, ["became leader at term 6"]),
                               (UNSAFE, [vote.format(3, "MsgRequestVote")]),
                               (PASSED, [vote.format(3, "MsgRequestPreVote")]),
                               (UNSAFE, ["became follower at term 4"]),
                               (PASSED, ["became follower at term 4", "newRaft"])]:
                lines = start + [(2, message) for message in more]
                text = "".join(form.format(*line, 9) for line in lines)
                self.expect(code, text, says="(raft-rs)")

    def test_a_server_may_stay_in_term_zero(self) -> None:
        roles = "follower at term 0", "pre-candidate at term 0", "leader at term 1"
        self.expect(UNSAFE, ["".join(f"became {role}, raft_id: {n}\n" for role in roles)
                             for n in (1, 2)])

    def test_the_regions_of_tikv_are_groups(self) -> None:
        text = "".join(self.TIKV.format(n + 1, "became leader at term 6", n) for n in (44, 48))
        self.expect(PASSED, text, says="2 groups")

    def test_another_field_may_be_the_group(self) -> None:
        text = "".join(f"became {'leader' if n == shard else 'follower'} at term 3, raft_id: {n}, "
                       f"shard: {shard}\n" for shard in (1, 2) for n in (1, 2))
        self.expect(UNDECIDED, text, says="--field group=shard")
        self.expect(PASSED, text, "--field group=shard")

    def test_etcd_may_have_the_same_field(self) -> None:
        text = ETCD + "raft.node: a1 elected leader c3 at term 12\n"
        self.expect(UNSAFE, text.replace("\n", " raft_id=b2\n"), says="c3")

    def test_the_last_id_may_be_cut_off(self) -> None:
        self.expect(UNDECIDED, ("became leader at term 5, raft_id: 12\n" * 2)[:-2], says="cut-off")


if __name__ == "__main__":
    unittest.main()
