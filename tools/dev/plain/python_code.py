"""Checks Python by its syntax tree."""

import ast

from findings import VAGUE_NAMES, Findings, nested_conditional, vague_name


def name_bound_by(node: ast.AST) -> str | None:
    if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
        return node.id
    if isinstance(node, ast.arg):
        return node.arg
    if isinstance(node, (ast.ExceptHandler, ast.MatchAs, ast.MatchStar)):
        return node.name
    if isinstance(node, ast.MatchMapping):
        return node.rest
    if isinstance(node, ast.alias):
        return node.asname
    # `self.at = 1` makes a field, but `step.at = 1` only changes one of another class.
    if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
        is_own = isinstance(node.value, ast.Name) and node.value.id in ("self", "cls")
        return node.attr if is_own else None
    return None


def findings_in(text: str) -> Findings:
    findings = []
    for node in ast.walk(ast.parse(text)):
        name = name_bound_by(node)
        if name is not None and name in VAGUE_NAMES:
            findings.append(vague_name(getattr(node, "lineno"), name))
        if not isinstance(node, ast.IfExp):
            continue
        for part in ast.walk(node):
            if part is not node and isinstance(part, ast.IfExp):
                findings.append(nested_conditional(part.lineno))
    return findings
