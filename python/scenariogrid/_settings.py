"""The values of settings as a campaign file writes them."""

import math
import numbers
from collections.abc import Mapping, Sequence

from ._tool import call

Value = str | float | bool
"""The value of a setting: a number in base units, as results have it, or text such as "5M USD"."""

_INVALID = 2


class SettingWriter:
    """Gives each number the base unit of its setting, which only the tool knows.

    :param validate: The command that validates the campaign.
    """

    def __init__(self, validate: Sequence[str]) -> None:
        self._validate = validate
        self._units: dict[str, str] = {}

    def write(self, settings: Mapping[str, Value]) -> dict[str, str]:
        """Returns the text of each value. Only the first number of a setting starts the tool."""
        unknown = [name for name, value in settings.items() if _is_amount(value) and name not in self._units]
        while unknown and self._learn(unknown, settings):
            unknown = [name for name in unknown if name not in self._units]
        return {name: self._format(name, value) for name, value in settings.items()}

    def _learn(self, names: list[str], settings: Mapping[str, Value]) -> bool:
        """Records the units that the tool misses. Returns False if other errors hide them."""
        options = [f"--set={name}={self._format(name, value)}" for name, value in settings.items()]
        result = call([*self._validate, *options], tolerated=_INVALID)
        missed = {problem["file"]: problem.get("baseUnit") for problem in result["problems"]}
        units = {name: unit for name in names if (unit := missed.get(f"--set {name}"))}
        self._units.update(dict.fromkeys(names, "") if result["valid"] else units)
        return bool(units)

    def _format(self, name: str, value: Value) -> str:
        text = str(value)
        if _is_amount(value):
            # A table of results turns integers into floats.
            return f"{text.removesuffix('.0')} {self._units.get(name, '')}".strip()
        return {"True": "true", "False": "false", "inf": "none"}.get(text, text)


def _is_amount(value: Value) -> bool:
    return isinstance(value, numbers.Real) and not isinstance(value, bool) and math.isfinite(value)
