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


class Flags(CheckTest):
    def test_found_may_be_yes_or_no(self) -> None:
        for yes, no in ("yes", "no"), ("Y", "N"), ("t", "f"):
            self.expect(NOT_LINEARIZABLE, table(",found", "put,x,0,", f"get,x,0,{no}"))
            self.expect(NOT_LINEARIZABLE, table(",found", "put,x,a,", f"delete,x,,{no}"))
            self.expect(PASSED, table(",found", f"get,x,0,{no}", "put,x,0,", f"get,x,0,{yes}"))

    def test_another_word_in_found_is_a_doubt(self) -> None:
        text = table(",found", "put,x,0,", "get,x,0,absent")
        self.expect(UNDECIDED, text, says="'found' in line 3 may say whether the key existed")
        self.expect(PASSED, text, "--ignore found")


class Headers(CheckTest):
    def test_a_table_in_a_folder_is_not_skipped_for_its_header(self) -> None:
        stale = table("", "put,x,a", "get,x,").replace(",op,", ",cmd,")
        for name, text in ("b.csv", stale), ("b.TSV", stale.replace(",", "\t")):
            files = {"a.csv": table("", "put,x,a"), name: text}
            self.expect(REFUSED, files, says="--field op=NAME", as_folder=True)
            self.expect(NOT_LINEARIZABLE, files, "--field op=cmd", as_folder=True)

    def test_a_row_above_the_header_may_be_an_operation(self) -> None:
        header, put, get = table("", "put,x,a", "get,x,").splitlines(keepends=True)
        self.expect(UNDECIDED, "Run 2\n" + put + header + get, says="line 2 may be an operation")
        self.expect(UNDECIDED, get + header + put, says="line 1 may be an operation")
        for title in "Run 2,Monday,,,,\n", "# 3 servers, 2 clients, seed 7\n", "\n":
            self.expect(PASSED, title + header + put, says="before the header")


class UnknownOutcomes(CheckTest):
    def test_the_end_of_a_write_may_have_another_name(self) -> None:
        first = dict(op="put", key="x", value="a", start=1, end=2)
        second = dict(op="put", key="x", value="b", start=3)
        get = dict(op="get", key="x", value="a", start=5, end=6)
        text = json_lines(first, second | {"done": 4}, get)
        self.expect(UNDECIDED, text, says="--field end=done")
        self.expect(NOT_LINEARIZABLE, text, "--field end=done")
        self.expect(PASSED, text, "--ignore done")
        self.expect(UNDECIDED, json_lines(first, second | {"done": 4, "error": "N/A"}, get),
                    "--field ok=N/A", "--field end=done")
        self.expect(UNDECIDED, "op,key,value,start,end,done\nput,x,a,1,,2\nget,x,,3,4,\n",
                    says="'done' in line 2 may be the time of the answer")
        for other in {"retries": 2}, {"error": "timeout", "code": 4}:
            self.expect(PASSED, json_lines(first, second | other, get))
        self.expect(PASSED, json_lines(*(row | {"node": 4} for row in (first, second, get))))

    def test_an_error_may_only_fill_its_cell(self) -> None:
        for filler in "N/A", "-", "NaN":
            text = table(",error", f"put,x,a,{filler}", "get,x,,")
            self.expect(UNDECIDED, text, says=f"--field ok={filler}")
            self.expect(NOT_LINEARIZABLE, text, f"--field ok={filler}")
            self.expect(PASSED, text, f"--field info={filler}")
        self.expect(PASSED, table(",error", "put,x,a,no leader", "get,x,,"))


def files_of_clients(first: str, second: str, start: int = 3, read: str = "") -> list[str]:
    """Returns the table of a client that writes x, and that of one that reads it at `start`."""
    header = "client,op,key,value,start,end\n"
    return [f"{header}{first},put,x,a,1,2\n{first},get,x,a,8,9\n",
            f"{header}{second},get,x,{read},{start},{start + 1}\n"]


class FilesOfClients(CheckTest):
    def test_they_do_not_pass_only_because_they_are_apart(self) -> None:
        for files in files_of_clients("1", "2"), files_of_clients("alice", "bob"):
            self.expect(UNDECIDED, files, says="--together")
            self.assertNotIn('"verdict":"linearizable"', self.expect(UNDECIDED, files, "--json"))
            self.expect(NOT_LINEARIZABLE, files, "--together")
            self.expect(PASSED, files, "--ignore overlap")

    def test_they_keep_a_verdict_that_they_also_have_together(self) -> None:
        self.expect(PASSED, files_of_clients("1", "2", start=2))
        self.expect(PASSED, files_of_clients("1", "2", start=2, read="0"), "--init 0")
        self.expect(NOT_LINEARIZABLE, files_of_clients("1", "2", read="z"))

    def test_separate_runs_pass(self) -> None:
        self.expect(PASSED, files_of_clients("1", "1"))
        self.expect(PASSED, files_of_clients("1", "2", start=20))
        writer, reader = files_of_clients("1", "2")
        self.expect(PASSED, [writer + "3,get,x,a,10,11\n", reader])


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
