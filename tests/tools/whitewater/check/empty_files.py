#!/usr/bin/env -S python3 -B
"""A file without operations says so, whatever its format."""
import unittest

from checking import PASSED, REFUSED, VACUOUS, CheckTest
from logs import ETCD

HISTORY = "client,op,key,value,start,end\n1,put,x,a,10,20\n"


class EmptyFiles(CheckTest):
    def test_a_blank_file_has_no_operations(self) -> None:
        for name in "h.edn", "h.json", "h.jsonl", "H.CSV", "history.txt", "h.log", "history":
            for text in "", "\ufeff \r\n":
                output = self.expect(VACUOUS, {name: text}, says="no operations")
                self.assertNotIn("read as server logs", output)
        self.expect(VACUOUS, {"h.edn": ""}, "--json", '"format":"edn","model":"","operations":0')
        self.expect(VACUOUS, {"h.edn": ""}, "--init 0")

    def test_neither_has_the_frame_of_a_history(self) -> None:
        header = HISTORY.splitlines()[0]
        for text in ("[]", "[\n]\n", "()", "null\n", "; none\n", '{"meta":{}}', header,
                     header + "\n"):
            self.expect(REFUSED, text, says="0.log: the file contains no operations")
        for form in "jsonl", "edn", "json", "porcupine", "etcd", "etcd-report":
            self.expect(REFUSED, "", f"--format {form}", says="no operations")

    def test_an_empty_trace_is_refused(self) -> None:
        self.expect(REFUSED, {"run.trace": ""}, says="the file is empty: it holds no trace")

    def test_a_server_may_have_logged_nothing(self) -> None:
        for name in "n3.log", "n3.jsonl":
            self.expect(PASSED, {name: "", "n1.log": ETCD}, says=name)
        self.expect(VACUOUS, {"h.edn": "", "n1.log": ETCD}, says="h.edn no operations")

    def test_one_client_of_several_may_have_an_empty_list(self) -> None:
        write = "".join(f"{{:process 0 :type :{kind} :f :write :value 1 :time {time}}}\n"
                        for time, kind in enumerate(("invoke", "ok")))
        self.expect(PASSED, [write, "[]"], "--format edn --together")

    def test_another_history_does_not_hide_an_empty_one(self) -> None:
        output = self.expect(VACUOUS, {"a.csv": HISTORY, "b.csv": ""}, "--together",
                             says="b.csv no operations")
        self.assertNotIn("add --together", output)


if __name__ == "__main__":
    unittest.main()
