"""Gives the package of each commit a version of its own, because pip takes an equal version for equal content."""

import subprocess
from pathlib import Path

from setuptools import setup


def get_suffix() -> str:
    """Return the suffix that names the time of the commit. A release is built without Git, and has none."""
    root = Path(__file__).resolve().parents[1]
    if not (root / ".git").exists():
        return ""

    command = ["git", "rev-list", "--timestamp", "--max-count=1", "HEAD"]
    try:
        return ".dev" + subprocess.check_output(command, cwd=root, text=True).split()[0]
    except (OSError, subprocess.CalledProcessError):
        return ""


setup(options={"egg_info": {"tag_build": get_suffix()}})
