"""A client for the ScenarioGrid command line. All figures come from the tool; this package computes none."""

from importlib.metadata import PackageNotFoundError, version

from ._campaign import Campaign
from ._run import Run
from ._settings import Value
from ._tool import Progress, ProgressCallback, ScenarioGridError, print_progress

try:
    __version__ = version(__name__)
except PackageNotFoundError:  # The package is imported from a clone, without an installation.
    __version__ = "0+unknown"

__all__ = ["Campaign", "Progress", "ProgressCallback", "Run", "ScenarioGridError", "Value", "print_progress"]
