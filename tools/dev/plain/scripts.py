"""Checks shell scripts and CMake, whose variables are marked where they are set or read."""

import re

import braces
from findings import VAGUE_NAMES, Findings, line_at, nested_conditional, vague_name

NAME = rf"(?P<name>{'|'.join(VAGUE_NAMES)})"

SHELL_SETTERS = [
    rf"(?:^|[\s;(]){NAME}(?:\[[^]\n]*\])?\+?=",
    rf"\b(?:for|select) +{NAME}(?![\w-])",
    rf"\b(?:local|declare|readonly|export|read|mapfile|readarray)(?: +[^\s;&|<]+)*? +{NAME}"
    r"(?![^\s;&|<=)])",
]
CMAKE_PATTERNS = [
    rf"\$\{{{NAME}\}}",
    rf"\b(?i:set|foreach|option)\(\s*{NAME}[\s)]",
    rf"\b(?i:function|macro)\(\s*\w+(?:\s+\w+)*?\s+{NAME}[\s)]",
]

HERE_DOCUMENT = r"(?<!<)<<-? *(?P<quote>['\"]?)(?P<end>[A-Za-z_]\w*)(?P=quote)" \
    r"[^\n]*\n.*?^\t*(?P=end)$"
SHELL_TEXT = re.compile(rf"{HERE_DOCUMENT}|(?<![^\s;])#[^\n]*|\$'(?:\\.|[^'\\])*'|'[^']*'",
                        re.DOTALL | re.MULTILINE)


def blanked(text: str) -> str:
    return re.sub(r"[^\n]", " ", text)


def shell_code_of(text: str) -> tuple[str, str]:
    """Returns the script without its comments, here-documents, and single quotes.

    Those hold other languages, such as jq's `$of`. The second result also lacks the text in double
    quotes, where "wait at=5" sets nothing. Each character stays in its place.
    """
    expanded = []
    unquoted = []
    closers: list[str] = []  # of the open double quotes and parentheses
    position = 0
    while position < len(text):
        is_quoted = closers[-1:] == ['"']
        piece = text[position]
        skipped = None if is_quoted else SHELL_TEXT.match(text, position)
        if skipped:
            piece = blanked(skipped[0])
        elif piece == "\\":
            piece = blanked(text[position:position + 2])
        elif closers[-1:] == [piece]:
            closers.pop()
        elif piece == '"':
            closers.append('"')
        elif piece == "(" and (not is_quoted or text[position - 1] == "$"):
            closers.append(")")
        expanded.append(piece)
        unquoted.append(blanked(piece) if is_quoted and closers[-1:] == ['"'] else piece)
        position += len(piece)
    return "".join(expanded), "".join(unquoted)


def names_matching(patterns: list[str], code: str) -> Findings:
    return [vague_name(line_at(code, found.start("name")), found["name"])
            for pattern in patterns for found in re.finditer(pattern, code, re.MULTILINE)]


def arithmetic_in(code: str, start: int) -> str:
    """Returns the text from `start` up to the parenthesis that closes the one there."""
    depth = 0
    for end in range(start, len(code)):
        depth += (code[end] == "(") - (code[end] == ")")
        if depth == 0:
            return code[start:end]
    return ""


def findings_in_shell(text: str) -> Findings:
    expanded, unquoted = shell_code_of(text)
    findings = names_matching([rf"\$(?:\{{[#!]?)?{NAME}\b"], expanded)
    findings += names_matching(SHELL_SETTERS, unquoted)
    for found in re.finditer(r"\(\(", unquoted):
        line = line_at(text, found.start())
        arithmetic = arithmetic_in(unquoted, found.start())
        # `$?` and `${name:?}` are no operators. The rest is as in C.
        arithmetic = re.sub(r"\$\?|\$\{[^}]*\}", "", arithmetic)
        for finding in braces.findings_in(arithmetic, "c"):
            findings.append(finding._replace(line=line + finding.line - 1))
    return findings


def findings_in_cmake(text: str) -> Findings:
    def without_comment(found: re.Match[str]) -> str:
        return found[0] if found[0].startswith('"') else blanked(found[0])

    code = re.sub(r'"(?:\\.|[^"\\])*"|#[^\n]*', without_comment, text)
    findings = names_matching(CMAKE_PATTERNS, code)
    expressions: list[str] = []  # the open generator expressions
    for found in re.finditer(r"\$<IF:|\$<|>", code):
        if found[0] == "$<IF:" and found[0] in expressions:
            findings.append(nested_conditional(line_at(code, found.start())))
        if found[0] != ">":
            expressions.append(found[0])
        elif expressions:
            expressions.pop()
    return findings
