"""Runs an adapter: python3 -m whitewater ADAPTER [ARGUMENT...].

ADAPTER is a file or a module that calls serve(). The kit replaces Python's clocks and random
numbers before it imports the adapter, so a library can't keep the real ones. Whitewater must start
this command, because the two talk through its standard input and output:

    whitewater run @election --raft-command 'python3 -m whitewater adapter.py'
"""
import sys

from ._program import load

load(sys.argv[1:])
