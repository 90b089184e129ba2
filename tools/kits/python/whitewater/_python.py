"""Refuses an old Python, before another module fails with a syntax error."""
import sys

if sys.version_info < (3, 15):
    raise ImportError(f"the kit of Whitewater needs Python 3.15 or later, but {sys.executable} is "
                      f"{sys.version.split()[0]}")
