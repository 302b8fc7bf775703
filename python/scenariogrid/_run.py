"""The results of a run."""

import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from ._tool import ScenarioGridError, call, find_command

ESTIMATE_COLUMNS = ["value", "low", "high"]


@dataclass(frozen=True, repr=False)
class Run:
    """A finished run. ``report`` is the document that docs/reference/report-json.md describes."""

    folder: Path
    report: dict[str, Any]

    def __repr__(self) -> str:
        return f"<Run {self.folder.name}: {self.title}>"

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
    def recommendation(self) -> dict[str, Any] | None:
        """The settings of the configuration to keep or to change to, or None if the run recommends none.

        They can be given back as a proposal or a case. ``report["recommendation"]`` has the action and its reason.
        """
        recommendation = self._whole["recommendation"]
        return None if recommendation["action"] == "none" else dict(recommendation["parameters"])

    @property
    def limits(self) -> pd.DataFrame:
        """One row per limit, tightest first, with its worst case in the reported configuration."""
        cells = {cell["cell"]: cell for cell in self._whole["cells"]}
        rows = []
        for index in self.report["tightestFirst"]:
            reading = cells[self.report["reported"]["cell"]]["limits"][index]
            rows.append({**self.report["limits"][index], **reading, "value": get_value(reading)})
        columns = ["name", "label", "goal", "unit", "limit", *ESTIMATE_COLUMNS, "share", "headroom", "mark"]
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
            for index, (parameter, effect) in enumerate(zip(self.report["parameters"], grid["settings"], strict=False))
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
                **dict(zip(names, map(get_value, cell["objectives"] + cell["limits"]), strict=False)),
                "verdict": cell["verdict"],
                "reason": cell["reason"],
            }
            for cell in self.report["cells"]
        ]
        return pd.DataFrame(rows).set_index("cell")


def get_value(reading: Mapping[str, Any]) -> float:
    """Returns a figure of a report or a what-if. An endless wait is infinite, and an unknown figure is NaN."""
    if reading.get("isMinusInfinity"):
        return float("-inf")
    if reading.get("value") is None:
        return float("inf" if reading.get("isInfinite") else "nan")
    return float(reading["value"])
