"""Lists small changes to a C++ source: of an operator, a constant, a statement, or a condition."""

import dataclasses
import re
from collections.abc import Collection, Iterator
from pathlib import Path

TOKEN = re.compile(
    r"""//.*|\#.*|"(?:\\.|[^"\\])*"|\w[\w']*|::|->|\+\+|--|<<|>>|&&|\|\||[-+|<>=!]=|\S""")
OPENING, CLOSING = set("([{"), set(")]}")
ENDS_EXPRESSION = {",", ";", "=", "+=", "-=", "|=", "?", ":", "return"}

# The formatter puts spaces around these operators, but not around the brackets of templates.
BOUNDS = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
OPERATORS = BOUNDS | {"==": "!=", "!=": "==", "&&": "||", "||": "&&", "+": "-", "-": "+"}
WORDS = {"min": "max", "max": "min", "true": "false", "false": "true"}
# An assignment, a call, or an increment, but not a declaration.
STATEMENT = re.compile(r"(?!return\b|if\b|for\b|while\b|switch\b|else\b|case\b|std::\w+<)"
                       r"(\+\+|--|break;|continue;|[\w:]+(\(|\.|->|\[|<\w+>\(| [-+|]?= ))")


@dataclasses.dataclass
class Change:
    file: str
    line: int
    function: str
    before: str  # the code before `removed`, which makes the place unique
    removed: str
    added: str
    ordinal: int = 1  # counts from 1 among the changes that would otherwise have the same key()

    def key(self) -> str:
        """Names the change without its line, so that the name survives other edits."""
        text = f"{self.file} {self.function}: {self.removed} => {self.added or 'nothing'}"
        return " ".join(text.split()) + (f" #{self.ordinal}" if self.ordinal > 1 else "")

    def bug_file(self) -> str:
        parts = (" ", self.before), ("-", self.removed), ("+", self.added)
        lines = [f"{mark} {line}" for mark, text in parts for line in text.splitlines()]
        return "\n".join([f"# line {self.line}", self.file, *lines, ""])


class Source:
    def __init__(self, root: Path, file: str) -> None:
        self.file = file
        self.text = (root / file).read_text()
        self.tokens = [t for t in TOKEN.finditer(self.text) if not t[0].startswith(("//", "#"))]
        self.words = [t[0] for t in self.tokens]
        self.partner: dict[int, int] = {}
        self.names: set[str] = set()
        unclosed = []
        for i, word in enumerate(self.words):
            if word in OPENING:
                unclosed.append(i)
            elif word in CLOSING:
                self.partner[i] = unclosed.pop()
                self.partner[self.partner[i]] = i

    def changes(self) -> Iterator[Change]:
        i = 0
        while i < len(self.words):
            # A constexpr is evaluated before a run selects its mutant, and a CHECK only asserts.
            if self.words[i] in ("constexpr", "CHECK"):
                i = self.end_of_declaration(i)
            else:
                yield from self.changes_at(i)
            i += 1

    def changes_at(self, i: int) -> Iterator[Change]:
        word, token = self.words[i], self.tokens[i]
        if (word in OPERATORS and self.is_spaced(i)) or word in WORDS:
            yield self.swap(self.end_of_expression(i, -1), self.end_of_expression(i, 1), i)
        if self.words[i:i + 2] == ["if", "("] and "=" not in self.words[i:self.partner[i + 1]]:
            first, last = i + 2, self.partner[i + 1] - 1
            yield self.change(first, last, f"!({self.between(first, last)})")
        if self.begins_statement(i) and STATEMENT.match(self.text, token.start()):
            last = self.end_of_expression(i, 1, {";"}) + 1
            if self.words[last] == ";":
                yield self.change(i, last, "")

    def changes_of_conditions(self, before: Collection[str] = ()) -> Iterator[Change]:
        """Yields the changes of each `if` and of each value of a local boolean.

        If `before` names functions, only the conditions count that come before a call of one
        of them, in the same function and not within such a call.
        """
        booleans = {self.words[i + 1] for i, word in enumerate(self.words) if word == "bool"}
        for first, last in self.bodies():
            calls = [i for i in range(first, last) if self.words[i] in before
                     and self.words[i + 1] == "("]
            for i in range(first, max(calls, default=first) if before else last):
                if any(call < i < self.partner[call + 1] for call in calls):
                    continue
                if self.words[i:i + 2] == ["if", "("]:
                    yield from self.changes_of_condition(i + 2, self.partner[i + 1] - 1)
                elif self.words[i] in booleans and self.words[i + 1] == "=":
                    yield from self.changes_of_condition(i + 2, self.end_of_expression(i, 1, {";"}))

    def changes_of_condition(self, first: int, last: int) -> Iterator[Change]:
        """Makes the condition constant, leaves out an operand of && or ||, or moves a bound."""
        if self.between(first, last) in WORDS:
            return
        yield from (self.change(first, last, constant) for constant in ("true", "false"))
        ends = [self.end_of_expression(first - 1, 1, {"&&", "||", ";"})]
        while ends[-1] < last:
            ends.append(self.end_of_expression(ends[-1] + 1, 1, {"&&", "||", ";"}))
        operands = [self.between(a + 2, b) for a, b in zip([first - 2, *ends], ends)]
        for i in range(len(operands) if len(operands) > 1 else 0):
            rest = operands[:i] + operands[i + 1:]
            yield self.change(first, last, f" {self.words[ends[0] + 1]} ".join(rest))
        for i in range(first, last):
            if self.words[i] in BOUNDS and self.is_spaced(i):
                yield self.swap(first, last, i)

    def replacement(self, removed: str, added: str) -> Change:
        """Returns the change of an expression that occurs exactly once."""
        words = TOKEN.findall(removed)
        places = [i for i in range(len(self.words)) if self.words[i:i + len(words)] == words]
        if len(places) != 1:
            raise SystemExit(f"{self.file} has this {len(places)} times, not once: {removed}")
        return self.change(places[0], places[0] + len(words) - 1, added)

    def bodies(self) -> Iterator[tuple[int, int]]:
        """Yields the braces around each function that ends in the first column."""
        for i, token in enumerate(self.tokens):
            if self.text[token.start() - 1:token.end() + 1] == "\n}\n":
                yield self.partner[i], i

    def is_spaced(self, i: int) -> bool:
        token = self.tokens[i]
        return self.text[token.start() - 1] == " " and self.text[token.end()].isspace()

    def swap(self, first: int, last: int, i: int) -> Change:
        """Returns the change of token i, in the expression from `first` to `last`."""
        head = self.text[self.tokens[first].start():self.tokens[i].start()]
        tail = self.text[self.tokens[i].end():self.tokens[last].end()]
        return self.change(first, last, head + (OPERATORS | WORDS)[self.words[i]] + tail)

    def begins_statement(self, i: int) -> bool:
        is_indented = self.text[self.tokens[i].start() - 1] == " "
        return is_indented and self.words[i - 1] in (";", "{", "}", ")", "else")

    def end_of_declaration(self, i: int) -> int:
        while self.words[i] not in (";", "}"):
            i = self.partner[i] if self.words[i] in OPENING else i + 1
        return i

    def end_of_expression(self, i: int, step: int, ends: set[str] = ENDS_EXPRESSION) -> int:
        """Returns the first (step -1) or last (step 1) token of the expression around token i."""
        entering, leaving = (OPENING, CLOSING) if step > 0 else (CLOSING, OPENING)
        while self.words[i + step] not in ends | leaving:
            i += step
            if self.words[i] in entering:
                i = self.partner[i]
        return i

    def between(self, first: int, last: int) -> str:
        return self.text[self.tokens[first].start():self.tokens[last].end()]

    def change(self, first: int, last: int, added: str) -> Change:
        context, code = first, "".join(self.words)
        while code.count("".join(self.words[context:last + 1])) > 1:
            context -= 1
        start = self.tokens[first].start()
        functions = re.findall(r"^[\w\[][^(\n]*?(\w+)\(", self.text[:start], re.MULTILINE)
        change = Change(self.file, self.text.count("\n", 0, start) + 1, "".join(functions[-1:]),
                        self.text[self.tokens[context].start():start], self.between(first, last),
                        added)
        while change.key() in self.names:
            change.ordinal += 1
        self.names.add(change.key())
        return change
