"""The processes of the command line."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import IO, Any

# These exit codes are verdicts, and come with a complete result.
_VERDICT_CODES = (0, 98, 99)
_SUPERVISOR = os.path.join(os.path.dirname(os.path.abspath(__file__)), "_supervisor.py")


class ScenarioGridError(Exception):
    """An error of the tool, with the tool's own message."""


@dataclass(frozen=True)
class Progress:
    """The state of long work. ``fraction`` is between 0 and 1, or None if the total is unknown."""

    text: str
    fraction: float | None = None


ProgressCallback = Callable[[Progress], None]


def print_progress(progress: Progress) -> None:
    """Overwrites the current line of standard error."""
    end = "\n" if progress.fraction == 1 else ""
    print(f"\r{progress.text:<79}", end=end, file=sys.stderr, flush=True)


def find_command(tool: str | os.PathLike[str] | Sequence[str] | None) -> list[str]:
    """Returns the command that starts the tool."""
    if tool is not None and not isinstance(tool, (str, os.PathLike)):
        return list(tool)

    name = os.fspath(tool or os.environ.get("SCENARIOGRID_TOOL") or "scenariogrid")
    path = shutil.which(name)
    if path is None:
        raise ScenarioGridError(f"there is no program '{name}'; put it on the PATH, or set SCENARIOGRID_TOOL")
    return [os.path.abspath(path)]


def start(command: Sequence[str], stdout: int | IO[str], stderr: int | IO[str]) -> "subprocess.Popen[str]":
    """Starts the tool under a supervisor, which stops it even if this process is killed."""
    return subprocess.Popen(
        [sys.executable, "-I", _SUPERVISOR, *command],
        stdin=subprocess.PIPE, stdout=stdout, stderr=stderr, encoding="utf-8",
    )


def stop(process: "subprocess.Popen[str]") -> None:
    """Ends a process from ``start`` and waits for it."""
    assert process.stdin is not None
    process.stdin.close()
    process.wait()
    for stream in (process.stdout, process.stderr):
        if stream is not None:
            stream.close()


def call(arguments: Sequence[str], progress: ProgressCallback | None = None, *, tolerated: int = 0) -> Any:
    """Runs a command to its end and returns its JSON output.

    :param tolerated: An exit code that is no error if the command has written a result.
    """
    command = [*arguments, "--output", "json", "--progress", "json"]

    # A large result would fill a pipe while standard error is still being read.
    with tempfile.TemporaryFile("w+", encoding="utf-8") as output:
        process = start(command, stdout=output, stderr=subprocess.PIPE)
        try:
            messages = _read_messages(process, progress)
            code = process.wait()
        finally:
            stop(process)

        output.seek(0)
        result = output.read()
        if code not in _VERDICT_CODES and not (code == tolerated and result):
            raise ScenarioGridError("\n".join(messages) or f"the tool exited with {code}")
        return json.loads(result)


def _read_messages(process: "subprocess.Popen[str]", progress: ProgressCallback | None) -> list[str]:
    """Reports the progress on standard error, and returns its other text."""
    messages = []
    for line in process.stderr or []:
        event = json.loads(line) if line.startswith('{"type":') else {"type": "message", "text": line.rstrip()}
        if event["type"] == "message":
            messages.append(event["text"])
        elif event["type"] == "progress" and progress is not None:
            progress(Progress(event["text"], event["fraction"]))
    return messages
