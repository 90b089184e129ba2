"""Words the findings that all languages share."""

from typing import NamedTuple

VAGUE_NAMES = ("each", "at", "of")


class Finding(NamedTuple):
    line: int
    message: str


Findings = list[Finding]


def vague_name(line: int, name: str) -> Finding:
    return Finding(line, f"variable named '{name}': use a noun that says what it holds")


def nested_conditional(line: int) -> Finding:
    return Finding(line, "nested conditional operator: use `if`, or a named function")


def line_at(text: str, offset: int) -> int:
    return text.count("\n", 0, offset) + 1
