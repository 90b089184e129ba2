#!/usr/bin/python3 -B
"""What a reply says about the state counts, and a violation shows how its values differ."""
import unittest

from checking import NOT_LINEARIZABLE, PASSED, REFUSED, UNDECIDED, CheckTest, json_lines


def in_turn(*operations: dict[str, object]) -> str:
    return json_lines(*({"client": 1, "key": "x", "start": 10 * turn, "end": 10 * turn + 5} | fields
                        for turn, fields in enumerate(operations)))


PUT = {"op": "put", "value": "a"}


class Replies(CheckTest):
    def test_an_envelope_is_no_value(self) -> None:
        get = {"op": "get", "output": {"status": "ok"}}
        self.expect(PASSED, in_turn(get, PUT, {"op": "get", "output": {"value": "a"}}))
        self.expect(NOT_LINEARIZABLE, in_turn(PUT, get))
        self.expect(PASSED, in_turn(PUT, {"op": "get", "output": {"status": "timeout"}}))
        door = {"status": "open"}
        self.expect(PASSED, in_turn({"op": "put", "value": door}, {"op": "get", "result": door}))

    def test_a_flag_says_that_the_key_is_missing(self) -> None:
        for flag in "found", "exists":
            missing = {"op": "get", "value": "", flag: False}
            self.expect(PASSED, in_turn(missing, PUT))
            self.expect(NOT_LINEARIZABLE, in_turn(PUT, missing))
            self.expect(UNDECIDED, in_turn(PUT, missing | {"value": "a"}), says="contradicts")
        self.expect(PASSED, json_lines({"p": 1, "e": "invoke", "f": "get", "k": "x"},
                                       {"p": 1, "e": "ok", "v": "", "found": False}))

    def test_only_one_of_two_overlapping_deletes_finds_the_key(self) -> None:
        delete = {"op": "delete", "found": True, "start": 20, "end": 30}
        self.expect(NOT_LINEARIZABLE, in_turn(PUT, delete, delete | {"client": 2}),
                    says="'found': true")
        for first, second in (True, False), (False, True):
            self.expect(PASSED, in_turn(PUT, delete | {"found": first},
                                        delete | {"client": 2, "found": second}))

    def test_the_result_of_a_write_must_fit_one_meaning(self) -> None:
        cas = {"op": "cas", "expected": "b", "value": "c", "swapped": False}
        for write, right, wrong in [(cas, "a", "z"), ({"op": "append", "value": "b"}, "ab", "ba"),
                                    ({"op": "delete"}, True, False), ({"op": "delete"}, "a", "z")]:
            self.expect(PASSED, in_turn(PUT, write | {"result": right}))
            text = in_turn(PUT, write | {"result": wrong})
            reading = f"--field {'found' if wrong is False else 'before'}=result"
            self.expect(UNDECIDED, text, says=reading)
            self.expect(NOT_LINEARIZABLE, text, reading)
            self.expect(PASSED, text, "--ignore result")

    def test_a_column_may_not_apply_to_one_kind_of_operation(self) -> None:
        text = "op,key,value,prev,start,end\nput,x,a,,1,2\nput,x,b,a,3,4\ndelete,x,,,5,6\n"
        self.expect(UNDECIDED, text, "--field before=prev", says="line 4 has a blank 'prev'")
        self.expect(PASSED, text, "--field before=prev --ignore blanks")
        self.expect(NOT_LINEARIZABLE, text, "--field before=prev --exact")

    def test_an_error_names_the_right_remedy(self) -> None:
        cas = {"op": "cas", "value": "b"}
        self.expect(PASSED, in_turn(PUT, cas | {"expect": "a"}))
        self.expect(REFUSED, in_turn(PUT, cas | {"was": "a"}), says="--field expected=")
        self.expect(REFUSED, '{\n"run": 1, "calls": [' + in_turn(PUT) + "]}", says="jq .calls")

    def test_long_values_show_their_difference_and_whole_characters(self) -> None:
        old, new = ("x" + "é" * 40 + middle + "é" * 40 + "x" for middle in ("old", "new"))
        output = self.expect(NOT_LINEARIZABLE, in_turn(
            {"op": "put", "value": old}, {"op": "put", "value": new}, {"op": "get", "value": old}))
        self.assertRegex(output, "éoldé.*énewé")
        self.assertNotIn("\\x", output)

    def test_servers_that_began_with_other_voters_are_undecided(self) -> None:
        def log(node: int, peers: str) -> str:
            return (f"newRaft {node} [peers: [{peers}], term: 0, commit: 0]\n"
                    f"{node} became leader at term 1\n")
        self.expect(UNDECIDED, log(2, "1,2,3") + log(1, "1"), says="other voters")
        self.expect(1, log(2, "1,2,3") + log(1, "3,2,1"))


if __name__ == "__main__":
    unittest.main()
