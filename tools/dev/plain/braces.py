"""Checks C, C++, Go, Rust, Java, and TypeScript by their tokens."""

from dataclasses import dataclass, field

from findings import VAGUE_NAMES, Findings, line_at, nested_conditional, vague_name
from tokens import tokens_of

OPENERS = ("(", "[", "{")
CLOSERS = (")", "]", "}")
DEFINERS = {"struct", "enum", "union", "interface", "class", "type"}


@dataclass
class Bracket:
    """An open bracket, and the state of the expression that is being read in it."""

    opener: str = "{"
    heading: list[str] = field(default_factory=list)  # its statement's tokens before it
    statement: list[str] = field(default_factory=list)  # the tokens of the current one within it
    is_block: bool = False
    is_in_conditional: bool = False  # the current expression has had a `?`
    awaits_colon: bool = False
    contains_conditional: bool = False  # one stands anywhere in the current expression
    has_had_conditional: bool = False  # likewise, or in an earlier expression

    def end_expression(self) -> None:
        self.is_in_conditional = False
        self.awaits_colon = False
        self.contains_conditional = False


class Checker:
    def __init__(self, text: str, language: str) -> None:
        self.text = text
        self.language = language
        self.tokens = tokens_of(text, language)
        self.brackets = [Bracket(is_block=True)]
        self.findings: Findings = []

    def word(self, index: int) -> str:
        return self.tokens[index].text if 0 <= index < len(self.tokens) else ""

    def run(self) -> Findings:
        for index, token in enumerate(self.tokens):
            if token.text in VAGUE_NAMES and self.is_variable(index):
                self.findings.append(vague_name(line_at(self.text, token.offset), token.text))
            if token.text == "?" and self.is_conditional(index):
                self.take_conditional(token.offset)
            self.advance(index)
        return self.findings

    def is_variable(self, index: int) -> bool:
        """Returns whether the name declares or uses a variable of this file.

        Uses count, too, because `Time at(5);` looks like the declaration of a function.
        """
        before, after = self.word(index - 1), self.word(index + 1)
        bracket = self.brackets[-1]
        # In Java, an arrow is a lambda's, and not the access to a member.
        is_member = before in (".", "?.", "::") or (before == "->" and self.language == "c")
        if is_member or after in ("(", "::") or before in ("fn", "func", "function", "mod"):
            return False
        if {"use", "import"} & {*bracket.heading[:1], *bracket.statement[:1]}:
            return False
        begins_item = bracket.opener == "{" and before in ("{", ",")
        if begins_item and "enum" in bracket.heading:
            return False
        if begins_item and after == ":" and self.language != "c":
            return self.defines_type()  # otherwise, `Step{at: 5}` only fills a field
        is_of_loop = "for" in bracket.heading[-2:] and before not in ("(", "const", "let", "var")
        is_keyword = self.word(index) == "of" and "of" not in bracket.statement[2:] and is_of_loop
        return not (self.language == "typescript" and is_keyword)

    def defines_type(self) -> bool:
        """Returns whether the innermost braces list the fields of a type."""
        heading = self.brackets[-1].heading
        if self.language == "go":
            return False  # its fields have no colons
        if self.language == "rust" and len(self.brackets) > 1:
            heading = heading + self.brackets[-2].heading  # a variant's fields are within its enum
        return bool(DEFINERS & set(heading))

    def is_conditional(self, index: int) -> bool:
        if self.language in ("go", "rust"):
            return False
        is_wildcard = self.word(index - 1) in ("<", ",")  # Java's List<?>
        is_optional = self.word(index + 1) in (":", ",", ")", "]", ";", "=")  # `name?: string`
        return not is_wildcard and not is_optional

    def take_conditional(self, offset: int) -> None:
        innermost = self.brackets[-1]
        is_nested = innermost.contains_conditional
        for bracket in reversed(self.brackets):
            is_nested |= bracket.is_in_conditional
            if bracket.is_block:
                break
        if is_nested:
            self.findings.append(nested_conditional(line_at(self.text, offset)))
        innermost.is_in_conditional = True
        innermost.awaits_colon = True
        innermost.contains_conditional = True
        innermost.has_had_conditional = True

    def advance(self, index: int) -> None:
        word = self.word(index)
        bracket = self.brackets[-1]
        if word in OPENERS:
            is_block = word == "{" and self.word(index - 1) in (")", "]", "=>", "->")
            self.brackets.append(Bracket(word, bracket.statement.copy(), is_block=is_block))
            return
        if word in CLOSERS:
            self.close()
            return
        bracket.statement.append(word)
        if word == ":":
            bracket.awaits_colon = False
        if word in (";", "return", "if") and bracket.opener == "{":
            bracket.is_block = True
        # In `a ? Pair<int, int>() : b`, the comma ends nothing.
        if word == ";" or (word in (",", "=") and not bracket.awaits_colon):
            bracket.end_expression()
        if word == ";":
            bracket.statement.clear()

    def close(self) -> None:
        if len(self.brackets) == 1:
            return  # the branches of an #if may each close the same bracket
        inner = self.brackets.pop()
        outer = self.brackets[-1]
        is_header = inner.heading[-1:] in (["if"], ["while"], ["for"], ["switch"], ["constexpr"])
        if inner.is_block and not outer.is_in_conditional:
            outer.end_expression()
        if inner.has_had_conditional and not inner.is_block and not is_header:
            outer.contains_conditional = True
            outer.has_had_conditional = True
        if inner.opener == "{" and outer.opener == "{":
            outer.statement.clear()
        else:
            outer.statement.append("()")


def findings_in(text: str, language: str) -> Findings:
    return Checker(text, language).run()
