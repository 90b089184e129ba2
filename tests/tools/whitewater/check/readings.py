#!/usr/bin/env -S python3 -B
"""No cell, field, or hint lets a violation pass, and only the user can leave operations out."""
import json
import re
import unittest

from checking import (NOT_LINEARIZABLE, PASSED, REFUSED, UNDECIDED, UNSAFE, VACUOUS, CheckTest,
                      json_lines)
from groups import TWO_RANGES


def table(more_columns: str, *rows: str) -> str:
    """Returns a table whose rows, such as "put,x,a", follow each other in time."""
    lines = [f"{10 * turn + 1},{10 * turn + 6},1,{row}\n" for turn, row in enumerate(rows)]
    return f"start,end,client,op,key,value{more_columns}\n" + "".join(lines)


class Cells(CheckTest):
    def test_every_character_in_brackets_counts(self) -> None:
        for form in "[c1][{}]", "[a] {}]", "[a];{}]", "[#{} a]", "[a #_{}]":
            old, new = (f"x,{form.format(number)}" for number in (1, 2))
            self.expect(NOT_LINEARIZABLE, table("", f"put,{old}", f"put,{new}", f"get,{old}"))
            self.expect(PASSED, table("", f"put,{old}", f"put,{new}", f"get,{new}"))
        self.expect(PASSED, table("", "append,x,[1]", 'append,x,"[2,3]"', 'get,x,"[1][2,3]"'))

    def test_a_cas_and_a_transaction_need_one_whole_list(self) -> None:
        self.expect(PASSED, table("", "put,x,1", "cas,x,[1 2]", "get,x,2"))
        self.expect(REFUSED, table("", "put,x,1", "cas,x,[1 2][3]"), says=":3:")
        for code, found in (PASSED, 1), (NOT_LINEARIZABLE, 2):
            self.expect(code, table("", "txn,,[[w 5 1]]", f"txn,,[[r 5 {found}]]"))

    def test_the_user_says_whether_two_spellings_are_equal(self) -> None:
        for written, read in ("True", "true"), ("FALSE", "False"), ('"[1, 2]"', '"[1,2]"'):
            text = table("", f"put,x,{written}", f"get,x,{read}")
            self.expect(UNDECIDED, text, says="may be different")
            self.expect(NOT_LINEARIZABLE, text, "--exact")
            self.expect(PASSED, text, "--ignore spelling")
            self.expect(PASSED, table("", f"put,x,{written}", f"get,x,{written}"))
        self.expect(UNDECIDED, table("", "put,True,a", "get,true,"))


class Answers(CheckTest):
    def test_a_field_of_all_operations_may_be_the_answer(self) -> None:
        text = table(",got", "put,x,1,OK", "put,x,2,OK", "get,x,2,1")
        self.expect(UNDECIDED, text, says="'got' in line 2 may be what the operation read")
        self.expect(NOT_LINEARIZABLE, text, "--field result=got")
        self.expect(PASSED, text, "--ignore got")
        self.expect(PASSED, table(",got", "put,x,1,OK", "get,x,1,1", "put,x,2,OK", "get,x,2,2"))
        self.expect(UNDECIDED, table(",got", "put,x,1,OK", "put,x,2,OK", "get,x,1,2"))

    def test_the_answer_may_be_nested_or_have_another_type(self) -> None:
        for got in "1", {"value": 1}:
            rows = ("put", 1, "OK"), ("put", 2, "OK"), ("get", 2, got)
            self.expect(UNDECIDED, json_lines(*(
                dict(op=op, key="x", value=value, reply=reply, start=2 * turn, end=2 * turn + 1)
                for turn, (op, value, reply) in enumerate(rows))), says="result=reply")

    def test_a_field_that_repeats_most_answers_may_hold_anything_else(self) -> None:
        for last in "garbage", "":
            text = table(",got", "put,x,a,OK", "get,x,a,a", "get,x,a,a", f"get,x,a,{last}")
            self.expect(UNDECIDED, text, says="--field result=got")
            self.expect(NOT_LINEARIZABLE, text, "--field result=got")
            self.expect(NOT_LINEARIZABLE, text.replace("got", "result"))

    def test_a_column_that_describes_the_request_is_no_answer(self) -> None:
        rows = [f"{op},x,{value},{(value + turn) % 3 + 1},1,{7 - value + 9 * turn}"
                for value in (1, 2, 3, 4, 5, 6) for turn, op in enumerate(("put", "get"))]
        self.expect(PASSED, table(",node,attempt,latency", "put,x,2,1,1,5", "put,x,3,2,1,4", *rows))
        self.expect(PASSED, table(",retries", "put,x,1,", "put,x,2,", "get,x,2,1", "get,x,2,",
                                  "get,x,2,"))

    def test_a_read_that_shows_a_value_is_not_dropped(self) -> None:
        puts = "put,x,a,ok", "put,x,b,ok"
        self.expect(UNDECIDED, table(",status", *puts, "get,x,a,"), says="line 4 is a read")
        self.expect(UNDECIDED, table(",result", *puts, "get,x,,a").replace(",26,", ",,"))
        self.expect(PASSED, table(",status", *puts, "get,x,,"))
        self.expect(NOT_LINEARIZABLE, table(",status", *puts, "get,x,a,", "get,x,a,ok"))

    def test_a_failed_read_may_have_found_no_key(self) -> None:
        for status in "false", "error", "fail":
            text = table(",status,error", "put,x,a,ok,", f"get,x,,{status},KeyNotFound")
            self.expect(UNDECIDED, text, says="--field miss=KeyNotFound")
            self.expect(NOT_LINEARIZABLE, text, "--field miss=KeyNotFound")
            self.expect(PASSED, text.replace("KeyNotFound", "refused"))
        events = json_lines(dict(p=1, e="invoke", f="put", k="x", v="a"), dict(p=1, e="ok"),
                            dict(p=1, e="invoke", f="get", k="x"),
                            dict(p=1, e="fail", why="no such key"))
        self.expect(UNDECIDED, events, says="'why' in line 4")


def scan_and_get(read: str | None, scan: str = "range") -> str:
    return json_lines(
        dict(p=1, e="invoke", f="put", k="a/1", v="x"), dict(p=1, e="ok"),
        *[dict(p=2, e="invoke", f=scan, k="a/"), dict(p=2, e="ok", v={"a/1": "x"})] * 2,
        dict(p=2, e="invoke", f="get", k="a/1"), dict(p=2, e="ok", v=read))


class IgnoredOperations(CheckTest):
    def test_the_rest_is_checked_and_the_assumption_is_counted(self) -> None:
        sentence = "Assumed that 'range' is read-only, and left out 2 such operations."
        self.expect(REFUSED, scan_and_get(None), says="--ignore range")
        self.expect(NOT_LINEARIZABLE, scan_and_get(None), "--ignore range", sentence)
        result = json.loads(self.expect(PASSED, scan_and_get("x"), "--ignore RANGE --json"))
        self.assertEqual((result["operations"], result["notes"]), (2, [sentence]))
        self.assertEqual([(kind["name"], kind["count"]) for kind in result["ignored"]["first"]],
                         [("range", 2)])

    def test_in_other_forms(self) -> None:
        self.expect(NOT_LINEARIZABLE, table("", "1,x,a", "2,x,", "0,x,"),
                    "--field get=0,put=1 --ignore 2", "1 such operation.")
        self.expect(UNDECIDED, table("", "scan,x,", "put,x,a ", "get,x,a"), "--ignore scan",
                    'line 3 has "a "')
        edn = "".join(f"{{:process 0 :type :{event} :f :{f} :value {value}}}\n"
                      for f, value in [("write", 1), ("watch", 1), ("read", 2)]
                      for event in ("invoke", "ok"))
        self.expect(NOT_LINEARIZABLE, edn, "--ignore :watch")
        self.expect(VACUOUS, table("", "scan,x,"), "--ignore scan", "1 such operation.")

    def test_a_known_operation_is_refused(self) -> None:
        for name in "put", "get", "set", "incr":
            self.expect(REFUSED, scan_and_get(None, name), f"--ignore {name}", "depends on")
        self.expect(REFUSED, scan_and_get(None, "drop"), "--field delete=drop --ignore drop",
                    "'drop' is a delete")
        self.expect(PASSED, table(",cas", "put,x,1,7", "cas,x,[1 2],8"), "--ignore cas")


class Hints(CheckTest):
    def follow_first_hints(self, code: int, text: str, *hints: str) -> None:
        """Adds the first option of each output to the command, which must end with `code`."""
        options = ""
        for hint in hints:
            output = self.expect(REFUSED if "op=" in hint else UNDECIDED, text, options)
            if options:
                output = output.replace(options.strip(), "")
            self.assertEqual(re.findall(r"--(?:exact|\w+ [\w=,]+)", output)[0], hint, output)
            options += f" {hint}"
        self.expect(code, text, options)

    def test_they_lead_to_the_operation_and_the_client(self) -> None:
        put = dict(proc=1, op=501, f="put", key="k", value="a")
        get = dict(proc=2, op=502, f="get", key="k", value=None)
        events = [operation | {"type": kind} for operation in (put, get)
                  for kind in ("invoke", "ok")]
        self.follow_first_hints(NOT_LINEARIZABLE, json_lines(*events),
                                "--field op=f", "--field client=proc", "--ignore op")
        self.expect(REFUSED, json_lines(*events[::2]), "--field op=f", "--field client=NAME")

    def test_the_first_one_does_not_split_the_history(self) -> None:
        self.follow_first_hints(NOT_LINEARIZABLE,
                                table(",node", "put,x,a,n1", "get,x,,n2", "get,x,a,n1"),
                                "--ignore node")
        self.follow_first_hints(NOT_LINEARIZABLE, table("", "put,7,a", "get,07,"),
                                "--ignore spelling")
        self.follow_first_hints(UNSAFE, TWO_RANGES, "--ignore r")

    def test_the_first_one_does_not_drop_an_answer(self) -> None:
        for text, hint in [
                (table(",ok", "put,x,a,true", "get,x,,false"), "--field ok=false,swapped=ok"),
                (table(",result", "put,x,a,OK", "put,x,b,Busy", "get,x,,a"), "--ignore result"),
                (table(",result", "put,x,a,OK", "put,x,b,z"), "--field before=result"),
                (table(",result", "put,x,a,", "delete,x,,false"), "--field found=result"),
                (table(",cached", "put,x,a,true", "put,x,b,true", "get,x,a,false"),
                 "--ignore cached")]:
            self.follow_first_hints(NOT_LINEARIZABLE, text, hint)


class ServerNames(CheckTest):
    def test_only_the_message_of_a_library_names_a_server(self) -> None:
        log = ("INFO: newRaft settings[]\nINFO: newRaft storage{0}\nINFO: newRaft bad config\n"
               "INFO: 1 became candidate at term 2\nINFO: 1 became leader at term 2\n"
               "INFO: 2 became follower at term 2\n")
        self.expect(PASSED, log, says=" 2 servers")


if __name__ == "__main__":
    unittest.main()
