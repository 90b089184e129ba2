"""Runs an adapter: python3 -m whitewater ADAPTER [ARGUMENT...]."""
import sys

from ._program import load

load(sys.argv[1:])
