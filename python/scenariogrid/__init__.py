"""A client for the ScenarioGrid command line. All figures come from the tool; this package computes none."""

from ._campaign import Campaign, Run, Value
from ._tool import Progress, ProgressCallback, ScenarioGridError, print_progress

__all__ = ["Campaign", "Progress", "ProgressCallback", "Run", "ScenarioGridError", "Value", "print_progress"]
