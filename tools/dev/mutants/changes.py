"""Lists every small change to a C++ source: one operator, one constant, or one statement."""

import dataclasses
import re

TOKEN = re.compile(
    r"""//.*|\#.*|"(?:\\.|[^"\\])*"|\w[\w']*|::|->|\+\+|--|<<|>>|&&|\|\||[-+|<>=!]=|\S""")
OPENING, CLOSING = set("([{"), set(")]}")
ENDS_EXPRESSION = {",", ";", "=", "+=", "-=", "|=", "?", ":", "return"}

# The formatter puts spaces around these operators, but not around the brackets of templates.
OPERATORS = {"<": "<=", "<=": "<", ">": ">=", ">=": ">", "==": "!=", "!=": "==",
             "&&": "||", "||": "&&", "+": "-", "-": "+"}
WORDS = {"min": "max", "max": "min", "true": "false", "false": "true"}
# An assignment, a call, or an increment, but not a declaration.
STATEMENT = re.compile(r"(?!return\b|if\b|for\b|while\b|switch\b|else\b|case\b|std::\w+<)"
                       r"(\+\+|--|break;|continue;|[\w:]+(\(|\.|->|\[|<\w+>\(| [-+|]?= ))")


@dataclasses.dataclass
class Change:
    file: str
    line: int
    function: str
    before: str  # context
    removed: str
    added: str
    ordinal: int = 1  # among the changes that would have the same name

    def key(self):
        """Names the change without its line, so that the name survives other edits."""
        text = f"{self.file} {self.function}: {self.removed} => {self.added or 'nothing'}"
        return " ".join(text.split()) + (f" #{self.ordinal}" if self.ordinal > 1 else "")

    def bug_file(self):
        parts = (" ", self.before), ("-", self.removed), ("+", self.added)
        lines = [f"{mark} {line}" for mark, text in parts for line in text.splitlines()]
        return "\n".join([f"# line {self.line}", self.file, *lines, ""])


class Source:
    def __init__(self, root, file):
        self.file = file
        self.text = (root / file).read_text()
        self.tokens = [t for t in TOKEN.finditer(self.text) if not t[0].startswith(("//", "#"))]
        self.words = [t[0] for t in self.tokens]
        self.partner = {}
        unclosed = []
        for i, word in enumerate(self.words):
            if word in OPENING:
                unclosed.append(i)
            elif word in CLOSING:
                self.partner[i] = unclosed.pop()
                self.partner[self.partner[i]] = i

    def changes(self):
        i, names = 0, set()
        while i < len(self.words):
            # The compiler evaluates the first, and the second is no part of the algorithm.
            if self.words[i] in ("constexpr", "CHECK"):
                i = self.end_of_declaration(i)
            else:
                for change in self.changes_at(i):
                    while change.key() in names:
                        change.ordinal += 1
                    names.add(change.key())
                    yield change
            i += 1

    def changes_at(self, i):
        word, token = self.words[i], self.tokens[i]
        is_spaced = self.text[token.start() - 1] == " " and self.text[token.end()].isspace()
        if (word in OPERATORS and is_spaced) or word in WORDS:
            first, last = self.end_of_expression(i, -1), self.end_of_expression(i, 1)
            added = (self.text[self.tokens[first].start():token.start()] + (OPERATORS | WORDS)[word]
                     + self.text[token.end():self.tokens[last].end()])
            yield self.change(first, last, added)
        if word == "if" and "=" not in self.words[i:self.partner[i + 1]]:
            first, last = i + 2, self.partner[i + 1] - 1
            yield self.change(first, last, f"!({self.between(first, last)})")
        if self.begins_statement(i) and STATEMENT.match(self.text, token.start()):
            last = self.end_of_expression(i, 1, {";"}) + 1
            if self.words[last] == ";":
                yield self.change(i, last, "")

    def begins_statement(self, i):
        is_indented = self.text[self.tokens[i].start() - 1] == " "
        return is_indented and self.words[i - 1] in (";", "{", "}", ")", "else")

    def end_of_declaration(self, i):
        while self.words[i] not in (";", "}"):
            i = self.partner[i] if self.words[i] in OPENING else i + 1
        return i

    def end_of_expression(self, i, step, ends=ENDS_EXPRESSION):
        """Returns the first (step -1) or last (step 1) token of the expression around token i."""
        entering, leaving = (OPENING, CLOSING) if step > 0 else (CLOSING, OPENING)
        while self.words[i + step] not in ends | leaving:
            i += step
            if self.words[i] in entering:
                i = self.partner[i]
        return i

    def between(self, first, last):
        return self.text[self.tokens[first].start():self.tokens[last].end()]

    def change(self, first, last, added):
        context, code = first, "".join(self.words)
        while code.count("".join(self.words[context:last + 1])) > 1:
            context -= 1
        start = self.tokens[first].start()
        functions = re.findall(r"^[\w\[][^(\n]*?(\w+)\(", self.text[:start], re.MULTILINE)
        return Change(self.file, self.text.count("\n", 0, start) + 1, "".join(functions[-1:]),
                      self.text[self.tokens[context].start():start], self.between(first, last), added)
