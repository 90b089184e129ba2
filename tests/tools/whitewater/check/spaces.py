#!/usr/bin/env -S python3 -B
"""A table is undecided if, and only if, the spaces that were trimmed could change its verdict."""
import json
import unittest
from collections.abc import Iterator

from checking import NOT_LINEARIZABLE, PASSED, UNDECIDED, CheckTest

HEADER = "client,op,key,value,expected,start,end"


def table(*operations: str) -> str:
    """Lets one client call the operations, such as "put,x,a", one after the other."""
    rows = [HEADER]
    for number, operation in enumerate(operations):
        missing = "," * (3 - operation.count(","))
        rows.append(f"1,{operation}{missing},{number * 60},{number * 60 + 1}")
    return "\n".join(rows) + "\n"


def layouts(text: str) -> Iterator[str]:
    """Yields the table as people and programs lay it out."""
    rows = [line.split(",") for line in text.splitlines()]
    widths = [max(map(len, column)) for column in zip(*rows)]
    for separator in ", ", " | ", "; ", "\t ":
        yield text.replace(",", separator)
    yield text.replace(",", ", ").replace(" ,", ",")
    yield "".join((", " if number % 2 else ",").join(row) + "\n" for number, row in enumerate(rows))
    yield text.replace("\n", "  \r\n")
    for separator in ",", ", ", " | ":
        for align in str.ljust, str.rjust, str.center:
            yield "".join(separator.join(map(align, row, widths)) + "\n" for row in rows)
    yield "".join("".join((cell + ",").ljust(width + 2) for cell, width in zip(row[:-1], widths))
                  + row[-1] + "\n" for row in rows)
    yield f"{HEADER}\n" + "".join(",".join(cell.ljust(4) for cell in row) + "\n"
                                  for row in rows[1:])


class Spaces(CheckTest):
    def test_spaces_may_hide_a_violation(self) -> None:
        for place, text in [('"a " in line 2', table("put,x,a ", "get,x,a")),
                            ('" a" in line 3', table("put,x,a", "get,x, a")),
                            ('"x " in line 2', table("put,x ,a", "get,x,a")),
                            ('"7 " in line 3', table("put,x,7", "get,x,7 ")),
                            ('" " in line 2', table("get,x, ")),
                            ('"a " in line 3', table("put,x,a", "cas,x,b,a ")),
                            ('"a " in line 2', table("put,x,a ", "cas,x,bb,a"))]:
            cell, line = place.split(" in ")
            self.expect(UNDECIDED, text, says=f"{line} has {cell}")
            self.expect(PASSED, text, "--ignore spaces")
            self.expect(NOT_LINEARIZABLE, text, "--exact")

    def test_spaces_may_cause_a_violation(self) -> None:
        for text in (table("put,x ,a", "get,x,"), table('put,x,"a "', "get,x,a "),
                     table("append,x,a ", "append,x,b", "get,x,a b")):
            self.expect(UNDECIDED, text, says="--exact")
            self.expect(NOT_LINEARIZABLE, text, "--ignore spaces")
            self.expect(PASSED, text, "--exact")

    def test_padding_hides_no_other_space(self) -> None:
        text = table("put,x,a", "get,x,a#")
        for separator in ", ", " | ", "\t":
            self.expect(UNDECIDED, text.replace(",", separator).replace("#", " "), says='has "a "')
        aligned = "op ,key,value,start,end\nput,x  ,a    ,1    ,2\nget,x  , a   ,3    ,4\n"
        self.expect(UNDECIDED, aligned, says='line 3 has " a"')

    def test_a_value_may_be_in_any_column(self) -> None:
        self.expect(UNDECIDED, "op,key,start,end,value\r\nput,x,1,2,a \r\nget,x,3,4,a\r\n")
        text = "op,key,value,got,start,end\nput,x,a,,1,2\nget,x,,a ,3 ,4\n"
        self.expect(UNDECIDED, text, "--field result=got", "--ignore spaces")
        events = "client,type,op,key,value\n1,invoke,get,x,\n1,ok,get,x,a \n"
        self.expect(UNDECIDED, events, "--init a", 'line 3 has "a "')

    def test_the_message_names_the_cell_that_matters(self) -> None:
        text = table("put,y,b ", "get,y,b ", "put,x,c ", "put,x,a ", "get,x,a")
        self.expect(UNDECIDED, text, says='line 5 has "a "')
        output = self.expect(UNDECIDED, [table("put,x,a"), table("put,y,b", "get,x,a ")],
                             "--together")
        self.assertRegex(output, r"line 3 of \S*1.log")

    def test_json_has_both_commands(self) -> None:
        result = json.loads(self.expect(UNDECIDED, table("put,x,\x1b ", "get,x,\x1b"), "--json"))
        self.assertEqual([command.split()[-1] for command in result["commands"]],
                         ["--exact", "spaces"])

    def test_padding_changes_no_verdict(self) -> None:
        for code, last in (PASSED, "é"), (NOT_LINEARIZABLE, "a"):
            text = table("get,x,", "write,x,a", "put,other,a longer value", "read,x,a",
                         "cas,x,é,a", "append,y,b", "append,y,cc", "get,y,bcc", f"get,x,{last}")
            for layout in layouts(text):
                self.expect(code, layout)

    def test_spaces_that_change_nothing_leave_no_doubt(self) -> None:
        for text in (table("put,x,a ", "get,x,a "), table("put,x,a ", "cas,x,b ,a "),
                     table("put,x,a ", "put,x,a", "get,x,a"), table("put ,x,a", " get,x,a"),
                     table('put,x, "a" ', "get,x,a"),
                     table("put,x,a", "get,x,a").replace("1,", "1 ,", 1)):
            self.expect(PASSED, text)
        for read in "b ", '"a "', "a\t":
            self.expect(NOT_LINEARIZABLE, table("put,x,a", f"get,x,{read}"))


if __name__ == "__main__":
    unittest.main()
