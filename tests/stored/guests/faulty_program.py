"""A guest over the pipe for signatures.txt. Its servers hang or exit at once, as FAULT says."""
import os
import sys
import time

import pipe


def start(_):
    if os.environ.get("FAULT") == "hang":
        time.sleep(150)
    sys.exit(3)


pipe.serve("faulty", "1", start)
