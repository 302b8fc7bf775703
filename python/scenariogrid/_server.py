"""A resident process that answers what-ifs over the loopback address."""

import http.client
import json
import os
import subprocess
import tempfile
import urllib.parse
import weakref
from collections.abc import Generator, Iterator, Sequence
from typing import IO, Any

from ._tool import ScenarioGridError, start, stop

_ROUTE = "/api/v1/what-if"


class Server:
    """The process ``scenariogrid ui``. It stops when it is closed or collected, and when Python exits."""

    def __init__(self, command: Sequence[str]) -> None:
        # An empty folder of runs keeps the process from evaluating the user's monitors.
        folder = tempfile.TemporaryDirectory(prefix="scenariogrid-")
        log = open(os.path.join(folder.name, "log"), "w+", encoding="utf-8")
        self._process = start([*command, "--port", "0", "--runs", folder.name], stdout=subprocess.PIPE, stderr=log)
        self.close = weakref.finalize(self, _clean_up, self._process, log, folder)
        try:
            self._log_in(log)
        except BaseException:
            self.close()
            raise

    @property
    def is_running(self) -> bool:
        return self._process.poll() is None

    def stream(self, request: dict[str, Any]) -> Generator[dict[str, Any], None, None]:
        """Yields the rows of a what-if. Closing the iterator stops the simulation."""
        connection = http.client.HTTPConnection(self._address)
        try:
            headers = {"Cookie": self._cookie, "Content-Type": "application/json"}
            connection.request("POST", _ROUTE, json.dumps(request), headers)
            yield from _read_rows(connection.getresponse())
        except (OSError, http.client.HTTPException) as error:
            raise ScenarioGridError(f"the tool stopped before its answer was complete: {error}") from error
        finally:
            connection.close()

    def _log_in(self, log: IO[str]) -> None:
        """Exchanges the secret in the printed URL for a session cookie."""
        assert self._process.stdout is not None
        url = urllib.parse.urlsplit(self._process.stdout.readline().strip())
        if not url.netloc:
            code = self._process.wait()
            log.seek(0)
            raise ScenarioGridError(log.read().strip() or f"the tool exited with {code}")

        self._address = url.netloc
        connection = http.client.HTTPConnection(url.netloc)
        try:
            connection.request("GET", f"{url.path}?{url.query}")
            self._cookie = connection.getresponse().getheader("Set-Cookie", "").split(";")[0]
        finally:
            connection.close()


def _read_rows(response: http.client.HTTPResponse) -> Iterator[dict[str, Any]]:
    if response.status != 200:
        is_problem = "json" in response.getheader("Content-Type", "")
        raise ScenarioGridError(json.load(response)["detail"] if is_problem else f"{response.status} {response.reason}")

    event = ""
    for line in response:
        field, _, value = line.decode().rstrip().partition(": ")
        if field == "event":
            event = value
        elif field == "data" and event == "row":
            yield json.loads(value)
        elif field == "data" and event == "problem":
            raise ScenarioGridError(json.loads(value)["detail"])
        elif field == "data" and event == "end":
            return
    raise ScenarioGridError("the tool stopped before its answer was complete")


def _clean_up(process: "subprocess.Popen[str]", log: IO[str], folder: "tempfile.TemporaryDirectory[str]") -> None:
    stop(process)
    log.close()
    folder.cleanup()
