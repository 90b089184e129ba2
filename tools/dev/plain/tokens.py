"""Splits the languages with braces into tokens, and leaves out their comments."""

import re
from typing import NamedTuple

LITERAL = '""'  # stands for any string, character, or regular expression


class Token(NamedTuple):
    text: str
    offset: int


COMMENT = r"//[^\n]*|/\*.*?\*/"
# Of the preprocessor's lines, only macros and conditions are code.
DIRECTIVE = r"\#[ \t]*(?:include|error|warning|pragma)\b[^\n]*"
STRING = r'"(?:\\.|[^"\\])*"'
CHARACTER = r"'(?:\\[^\n][^'\n]*|[^'\\\n])'"
LITERALS = {
    "c": rf'(?:u8|[uUL])?R"(?P<mark>[^(\s]*)\(.*?\)(?P=mark)"|{STRING}|{CHARACTER}',
    "go": rf"`[^`]*`|{STRING}|{CHARACTER}",
    "rust": rf'[bc]?r(?P<mark>\#*)".*?"(?P=mark)|{STRING}|{CHARACTER}|' + r"'\w+",  # or a lifetime
    "java": rf'""".*?"""|{STRING}|{CHARACTER}',
    "typescript": rf"{STRING}|'(?:\\.|[^'\\\n])*'",
}
CODE = r"\d(?:'?\w)*|[\w$]+|\.\.\.?|->|=>|::|:=|\?\?=?|\?\.(?!\d)|<=>|[=!<>]==?|\S"

REGULAR_EXPRESSION = re.compile(r"/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n\[])+/")
TEMPLATE_TEXT = re.compile(r"(?:\\.|\$(?!\{)|[^`\\$])*(`|\$\{|$)", re.DOTALL)


def ends_operand(tokens: list[Token]) -> bool:
    """Returns whether a slash after these tokens divides, and so begins no regular expression."""
    if not tokens or tokens[-1].text in ("return", "case", "typeof", "of"):
        return False
    if tokens[-1].text == "!":  # `count! / 2`, but not `!/a/.test(text)`
        return ends_operand(tokens[-3:-1])
    return re.fullmatch(r'[\w$]+|[)\]]|""', tokens[-1].text) is not None


def tokens_of(text: str, language: str) -> list[Token]:
    """Returns the tokens. The code in a template's `${...}` stands in parentheses."""
    skipped = f"{COMMENT}|{DIRECTIVE}" if language == "c" else COMMENT
    pattern = re.compile(f"(?P<skipped>{skipped})|(?P<literal>{LITERALS[language]})|{CODE}",
                         re.DOTALL)
    tokens: list[Token] = []
    braces: list[str] = []  # the open ones, each "{" or "${"
    position = 0
    while found := pattern.search(text, position):
        position = found.end()
        word = LITERAL if found["literal"] else found[0]
        if found["skipped"]:
            continue
        if language == "typescript" and word == "/" and not ends_operand(tokens):
            if expression := REGULAR_EXPRESSION.match(text, found.start()):
                word, position = LITERAL, expression.end()
        if word == "{":
            braces.append(word)
        resumes_template = word == "}" and bool(braces) and braces.pop() == "${"
        if resumes_template:
            tokens.append(Token(")", found.start()))
        if resumes_template or word == "`":
            part = TEMPLATE_TEXT.match(text, position)
            position = part.end() if part else len(text)
            word = LITERAL
            if part and part[1] == "${":
                braces.append("${")
                word = "("
        tokens.append(Token(word, found.start()))
    return tokens
