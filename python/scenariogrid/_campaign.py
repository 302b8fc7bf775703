"""A campaign file and the questions that it answers."""

import itertools
import json
import math
import operator
import os
from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing
from pathlib import Path
from typing import Any

import pandas as pd

from ._run import ESTIMATE_COLUMNS, Run, get_value
from ._server import Server
from ._settings import SettingWriter, Value
from ._tool import Progress, ProgressCallback, call, find_command, print_progress


class Campaign:
    """A campaign file. It is read again by every call.

    :param path: The file. Its input files are looked for below its folder.
    :param cluster: The address of a cluster for ``submit``, ``balance`` and ``what_if``.
    :param tool: The program, or a command as a list. The default is SCENARIOGRID_TOOL, or else "scenariogrid".
    :param progress: Receives the progress of long work. None turns it off.
    :raises ScenarioGridError: From every method, with the tool's own message.
    """

    def __init__(
        self,
        path: str | os.PathLike[str],
        *,
        cluster: str | None = None,
        tool: str | os.PathLike[str] | Sequence[str] | None = None,
        progress: ProgressCallback | None = print_progress,
    ) -> None:
        self.path = Path(path).absolute()
        self._cluster = [] if cluster is None else ["--cluster", cluster]
        self._tool = find_command(tool)
        self._progress = progress
        self._settings = SettingWriter([*self._tool, "validate", str(self.path), *self._cluster])
        self._server: Server | None = None

    def __enter__(self) -> "Campaign":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Stops the process that answers what-ifs. A later what-if starts another."""
        if self._server is not None:
            self._server.close()
            self._server = None

    def exposure(self, changes: Mapping[str, Value] | None = None, *, table: str = "figures") -> pd.DataFrame:
        """Returns exact figures without a simulation, for the current configuration and any proposal.

        :param changes: A proposal, which takes the place of the file's.
        :param table: "figures", or "routes" for the attack routes.
        """
        if table not in ("figures", "routes"):
            raise ValueError(f"table is {table!r}; it must be 'figures' or 'routes'")
        options = _repeat("--change", self._settings.write(changes or {}))
        document = call([*self._tool, "exposure", str(self.path), *self._cluster, *options])
        configurations = [name for name in ("current", "proposed") if document[name] is not None]
        rows = [{"configuration": name, **row} for name in configurations for row in document[name][table]]
        return pd.DataFrame(rows)

    def what_if(
        self,
        cases: Mapping[str, Value | Iterable[Value]] | Sequence[Mapping[str, Value]],
        *,
        measures: str | Sequence[str] | None = None,
        paths: int | None = None,
        seed: int | None = None,
    ) -> pd.DataFrame:
        """Estimates figures in up to 256 cases. It gives no verdict: it searches no tactics and varies no assumptions.

        :param cases: The values of each setting, of which every combination is a case, or else a list of cases.
            Other settings are those of the proposal, or else of the current configuration.
        :param measures: Figures such as "lending.badDebt.es99". The default is those of the limits and objectives.
        :returns: One row per case and figure: the settings as given, ``measure``, ``unit``, ``value``, the 95 %
            interval ``low`` and ``high``, ``paths`` and ``error``. An unbounded number is infinite, and an
            unknown one is NaN.
        """
        listed = _list_cases(cases)
        request = {
            "campaign": self.path.read_text(encoding="utf-8-sig"),
            "cases": [self._settings.write(case) for case in listed],
            "measures": None if measures is None else _as_list(measures),
            "paths": None if paths is None else operator.index(paths),
            "seed": None if seed is None else operator.index(seed),
        }
        rows = []
        done: set[int] = set()
        with closing(self._get_server().stream(request)) as stream:
            for row in stream:
                rows.append({**listed[row["case"]], **row, **_get_estimate(row)})
                if row["case"] not in done and self._progress is not None:
                    done.add(row["case"])
                    self._progress(Progress(f"cases {len(done)}/{len(listed)}", len(done) / len(listed)))

        settings = list(dict.fromkeys(name for case in listed for name in case))
        columns = [*settings, "measure", "unit", *ESTIMATE_COLUMNS, "paths", "error"]
        table = pd.DataFrame(sorted(rows, key=lambda row: int(row["case"])), columns=columns)
        return table.astype(dict.fromkeys(ESTIMATE_COLUMNS, float))

    def run(
        self,
        proposal: Mapping[str, Value] | None = None,
        *,
        settings: Mapping[str, Value] | None = None,
        runs: str | os.PathLike[str] = "runs",
    ) -> Run:
        """Runs the campaign with all its checks on this machine. A failing verdict is a result, not an error.

        :param proposal: The change to judge. It replaces the file's presets, so like them it must repeat each setting
            of ``current`` that differs from the scenario.
        :param settings: Overrides as for ``--set``, such as ``{"paths": 1024}``. The size of a rising price jump
            needs its sign, and is therefore text, as in ``{"rally.size": "+35 %"}``.
        :param runs: The folder in which the run's own folder is created.
        """
        return self._run("run", proposal, settings, runs)

    def submit(
        self,
        proposal: Mapping[str, Value] | None = None,
        *,
        settings: Mapping[str, Value] | None = None,
        runs: str | os.PathLike[str] = "runs",
    ) -> Run:
        """Does the same as ``run`` on the cluster. After an interrupt, the campaign keeps running there."""
        return self._run("submit", proposal, settings, runs)

    def balance(
        self, *, settings: Mapping[str, Value] | None = None, runs: str | os.PathLike[str] = "runs",
    ) -> Run:
        """Searches a large sweep for its best configuration, and checks that as ``run`` does.

        It uses the campaign's cluster if it has one. The run has only the configurations that were evaluated.
        """
        return self._run("balance", None, settings, runs)

    def _run(
        self, command: str, proposal: Mapping[str, Value] | None, settings: Mapping[str, Value] | None,
        runs: str | os.PathLike[str],
    ) -> Run:
        overrides = self._settings.write(settings or {})
        if proposal is not None:
            overrides["presets"] = json.dumps({"proposal": self._settings.write(proposal)})
        arguments = [command, str(self.path), "--runs", os.fspath(runs), *self._cluster, *_repeat("--set", overrides)]
        report = call([*self._tool, *arguments], self._progress)
        return Run(Path(runs).absolute() / report["provenance"]["run"], report)

    def _get_server(self) -> Server:
        if self._server is None or not self._server.is_running:
            self.close()
            self._server = Server([*self._tool, "ui", "--data", str(self.path.parent), *self._cluster])
        return self._server


def _get_estimate(row: Mapping[str, Any]) -> dict[str, float]:
    """Returns a figure with its interval, which is open on a side that the tool cannot bound."""
    value = get_value(row)
    if not math.isfinite(value):
        return dict.fromkeys(ESTIMATE_COLUMNS, value)
    return {"value": value, "low": row.get("low", -math.inf), "high": row.get("high", math.inf)}


def _repeat(option: str, values: Mapping[str, str]) -> list[str]:
    return [f"{option}={name}={value}" for name, value in values.items()]


def _list_cases(
    cases: Mapping[str, Value | Iterable[Value]] | Sequence[Mapping[str, Value]],
) -> list[dict[str, Value]]:
    if isinstance(cases, pd.DataFrame):
        return list(cases.to_dict("records"))
    if not isinstance(cases, Mapping):
        return [dict(case) for case in cases]
    levels = [_as_list(values) for values in cases.values()]
    return [dict(zip(cases, combination)) for combination in itertools.product(*levels)]


def _as_list(values: Value | Iterable[Value]) -> list[Value]:
    return list(values) if isinstance(values, Iterable) and not isinstance(values, str) else [values]
