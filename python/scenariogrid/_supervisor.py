"""Runs the command in its arguments until it ends, or until standard input is closed.

The operating system closes that pipe however the owner ends, so no process of the tool outlives it.
"""

import os
import signal
import subprocess
import sys
import threading

_STOP_SECONDS = 10


def _stop_at_end_of_input(process: "subprocess.Popen[bytes]") -> None:
    os.read(sys.stdin.fileno(), 1)

    # The tool treats this as Ctrl-C, so an interrupted run can be resumed.
    process.terminate()
    try:
        process.wait(_STOP_SECONDS)
    except subprocess.TimeoutExpired:
        process.kill()


if __name__ == "__main__":
    # Ctrl-C also reaches the tool, whose end is then awaited.
    signal.signal(signal.SIGINT, lambda *_: None)
    child = subprocess.Popen(sys.argv[1:], stdin=subprocess.DEVNULL)
    threading.Thread(target=_stop_at_end_of_input, args=(child,), daemon=True).start()
    sys.exit(child.wait())
