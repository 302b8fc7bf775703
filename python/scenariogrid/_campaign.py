"""A campaign file and the results of its runs."""

import itertools
import json
import operator
import os
from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pandas as pd

from ._server import Server
from ._tool import Progress, ProgressCallback, ScenarioGridError, call, find_command, print_progress

Value = str | float | bool
"""The value of a setting: text as in a campaign file, such as "5M USD", or a number without a unit."""

_ESTIMATE_COLUMNS = ["value", "low", "high"]


@dataclass(frozen=True)
class Run:
    """A finished run. ``report`` is the document that docs/reference/report-json.md describes."""

    folder: Path
    report: dict[str, Any] = field(repr=False)

    @classmethod
    def open(
        cls,
        run: str | os.PathLike[str],
        *,
        runs: str | os.PathLike[str] = "runs",
        cluster: str | None = None,
        tool: str | os.PathLike[str] | Sequence[str] | None = None,
    ) -> "Run":
        """Opens what a run of any release has stored. Nothing is computed.

        :param run: The path of its folder, or its complete id.
        :param runs: The folder that contains the run, or into which it is fetched.
        :param cluster: The address of the cluster that has the run.
        :param tool: As for ``Campaign``.
        """
        name = os.fspath(run)
        options = ["--runs", os.fspath(runs), *([] if cluster is None else ["--cluster", cluster])]
        report = call([*find_command(tool), "show", name, *options])
        folder = Path(name) if os.path.dirname(name) else Path(runs, name)
        return cls(folder.absolute(), report)

    @property
    def _whole(self) -> dict[str, Any]:
        """The report, unless the run has only a plain summary."""
        if self.report["schemaVersion"] == 0:
            raise ScenarioGridError(
                f"{self.folder} has no intact report, only its status; get its figures with 'scenariogrid export'"
            )
        return self.report

    @property
    def status(self) -> str:
        """The verdict of the run. Only "pass" means that the limits hold."""
        return str(self.report["status"])

    @property
    def missing_limits(self) -> list[str]:
        """The limits that a pass needs, with amounts that the reported configuration meets."""
        return [finding["missingLimit"] for finding in self._whole["findings"] if finding["missingLimit"]]

    @property
    def reason(self) -> str:
        """The reason for the status, such as "limit-missing" for one that is "open"."""
        return str(self.report["reason"])

    @property
    def title(self) -> str:
        """The statuses and the reported values in one line."""
        return str(self.report["title"])

    @property
    def limits(self) -> pd.DataFrame:
        """One row per limit, tightest first, with its worst case in the reported configuration."""
        cells = {cell["cell"]: cell for cell in self._whole["cells"]}
        rows = []
        for index in self.report["tightestFirst"]:
            reading = cells[self.report["reported"]["cell"]]["limits"][index]
            rows.append({**self.report["limits"][index], **reading, "value": _get_value(reading)})
        columns = ["name", "label", "goal", "unit", "limit", *_ESTIMATE_COLUMNS, "share", "headroom", "mark"]
        return pd.DataFrame(rows, columns=[*columns, "source", "stressCase"]).set_index("name")

    @property
    def findings(self) -> pd.DataFrame:
        """One row per finding. Select them by ``code`` or ``topic``, because their wording can change."""
        columns = ["topic", "code", "severity", "subject", "cell", "figures", "text", "detail", "advice"]
        return pd.DataFrame(self._whole["findings"], columns=columns)

    @property
    def region(self) -> pd.DataFrame:
        """One row per swept setting: its range in the largest region within the limits, and its influence.

        In a sweep of circumstances, it is the region that breaches them. ``report["grid"]`` has the counts.
        The table is empty unless the sweep has limits and several settings.
        """
        grid = self._whole.get("grid") or {"settings": [], "region": None}
        ranges = {bounds["parameter"]: bounds for bounds in (grid["region"] or {"ranges": []})["ranges"]}
        rows = [
            {"name": parameter["name"], **effect, **ranges.get(index, {})}
            for index, (parameter, effect) in enumerate(zip(self.report["parameters"], grid["settings"]))
        ]
        columns = ["name", "from", "to", "choices", "matters", "share", "totalShare", "goalShare"]
        return pd.DataFrame(rows, columns=columns).set_index("name")

    @property
    def losses(self) -> pd.DataFrame:
        """One row per loss of an instance and named case, in today's and the reported configuration.

        Several named cases are followed by ``(calm)``, which has no stress, unless one of them has none.
        """
        rows = (self._whole.get("lossesByCase") or self.report["losses"]) + self.report.get("calmLosses", [])
        return pd.DataFrame(rows, columns=["cell", "instance", "type", "case", "mean", "es99", "share"])

    @property
    def configurations(self) -> pd.DataFrame:
        """One row per configuration: its settings, objectives and worst figure of each limit, verdict and reason.

        A large sweep has only its shortlist here. ``report["counts"]["omitted"]`` is the number of the others.
        """
        names = [metric["name"] for metric in self._whole["objectives"] + self.report["limits"]]
        rows = [
            {
                "cell": cell["cell"],
                "name": cell["name"],
                **cell["parameters"],
                **dict(zip(names, map(_get_value, cell["objectives"] + cell["limits"]))),
                "verdict": cell["verdict"],
                "reason": cell["reason"],
            }
            for cell in self.report["cells"]
        ]
        return pd.DataFrame(rows).set_index("cell")


class Campaign:
    """A campaign file. It is read again by every call.

    :param path: The file. Its input files are looked for below its folder.
    :param cluster: The address of a cluster for ``submit`` and ``what_if``. Without one, what-ifs run on this machine.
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
        document = call([*self._tool, "exposure", str(self.path), *self._cluster, *_repeat("--change", changes)])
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
            interval ``low`` and ``high``, ``paths`` and ``error``. A number that is unknown or unbounded is NaN.
        """
        listed = _list_cases(cases)
        request = {
            "campaign": self.path.read_text(encoding="utf-8-sig"),
            "cases": [{name: _format(value) for name, value in case.items()} for case in listed],
            "measures": None if measures is None else _as_list(measures),
            "paths": None if paths is None else operator.index(paths),
            "seed": None if seed is None else operator.index(seed),
        }
        rows = []
        done: set[int] = set()
        with closing(self._get_server().stream(request)) as stream:
            for row in stream:
                rows.append({**listed[row["case"]], **row})
                if row["case"] not in done and self._progress is not None:
                    done.add(row["case"])
                    self._progress(Progress(f"cases {len(done)}/{len(listed)}", len(done) / len(listed)))

        settings = list(dict.fromkeys(name for case in listed for name in case))
        columns = [*settings, "measure", "unit", *_ESTIMATE_COLUMNS, "paths", "error"]
        table = pd.DataFrame(sorted(rows, key=lambda row: int(row["case"])), columns=columns)
        return table.astype(dict.fromkeys(_ESTIMATE_COLUMNS, float))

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

    def _run(
        self, command: str, proposal: Mapping[str, Value] | None, settings: Mapping[str, Value] | None,
        runs: str | os.PathLike[str],
    ) -> Run:
        overrides = dict(settings or {})
        if proposal is not None:
            overrides["presets"] = json.dumps({"proposal": {name: _format(value) for name, value in proposal.items()}})
        arguments = [command, str(self.path), "--runs", os.fspath(runs), *self._cluster, *_repeat("--set", overrides)]
        report = call([*self._tool, *arguments], self._progress)
        return Run(Path(runs).absolute() / report["provenance"]["run"], report)

    def _get_server(self) -> Server:
        if self._server is None or not self._server.is_running:
            self.close()
            self._server = Server([*self._tool, "ui", "--data", str(self.path.parent), *self._cluster])
        return self._server


def _get_value(reading: Mapping[str, Any]) -> float:
    """Returns a figure of the report. An endless wait is infinite, and an unknown figure is NaN."""
    if reading.get("isMinusInfinity"):
        return float("-inf")
    if reading["value"] is None:
        return float("inf" if reading["isInfinite"] else "nan")
    return float(reading["value"])


def _format(value: Value) -> str:
    """Writes a value as a campaign file does."""
    text = str(value)
    return text.lower() if text in ("True", "False") else text


def _repeat(option: str, values: Mapping[str, Value] | None) -> list[str]:
    return [f"{option}={name}={_format(value)}" for name, value in (values or {}).items()]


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
