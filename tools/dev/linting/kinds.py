"""Tells the language of a file from its name or its first line."""

import re
from pathlib import PurePath

LANGUAGES = {
    "C++": ".cpp .hpp .c .h",
    "TypeScript": ".ts .mts .js .mjs .cjs",
    "CSS": ".css",
    "Python": ".py",
    "Go": ".go",
    "shell": ".sh .bash",
}

FIRST_LINES = {
    "Python": r"#!.*\bpython3\b",
    "shell": r"#!.*\b(ba)?sh\b|# shellcheck shell=",
}

# The kinds of files that need no linter. A new file of an unlisted kind fails.
WITHOUT_LINTER = {
    "documents": ".md .txt .1 .html .png .webp .svg .gif LICENSE",
    "data": ".scenario .bug .habit .json .jsonl .edn .log .trace .dict .gz",
    "build files": ".cmake .in .proto .mod .sum Makefile",
    "settings": ".yml .yaml .jsonc .conf .clang-tidy .gitattributes .gitignore .npmrc",
}


def listed_in(table: dict[str, str], file: str) -> str | None:
    ending = PurePath(file).suffix or PurePath(file).name
    return next((kind for kind, endings in table.items() if ending in endings.split()), None)


def language_of(file: str) -> str | None:
    with open(file, errors="replace") as text:
        line = text.readline(200)
    scripts = (language for language, start in FIRST_LINES.items() if re.match(start, line))
    return listed_in(LANGUAGES, file) or next(scripts, None)


def excuse_for(file: str) -> str | None:
    """Returns why no linter has to read the file, or None if one has to."""
    if file.startswith("tests/fuzz/corpus/"):
        return "fuzz inputs"
    if file.startswith("tests/stored/guests/"):
        return "stored samples"
    if language_of(file):
        return None
    with open(file, "rb") as content:
        if content.read(2) == b"#!":
            return None
    if file.startswith("tests/stored/"):
        return "stored samples"
    return "data" if "/testdata/" in file else listed_in(WITHOUT_LINTER, file)


def is_test(file: str) -> bool:
    return file.startswith(("tests/", "tools/replay/test/"))
