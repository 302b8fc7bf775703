#!/usr/bin/env python3
"""Measures what a second run of an edited campaign costs, and what the store adds to a first run.

Each round runs a campaign with the earlier build, then with the later build and an empty store, and then after each
edit with a copy of the filled store. The figures are medians of the ratios of CPU times, with one worker. With --check,
each edit is also run without a store, and must give the same files. It needs Linux or macOS.

usage: bench/reuse.py BEFORE.dll AFTER.dll [--rounds N] [--check] [--book CAMPAIGN] [--only NAME ...]
"""

import argparse
import os
import re
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
COMPARED = ("decision.bin", "cells.csv", "verdicts.json")

Edit = list[tuple[str, str]]


def list_campaigns(book: Path | None) -> dict[str, tuple[Path, Edit, dict[str, Edit]]]:
    """Returns each campaign's file, its preparation and its edits, as regular expressions and their replacements."""
    levels = [f"{6000 + 300 * level}k USD" for level in range(40)]
    limit = [(r"(?s)(\nlimits:.*?< )[\d.]+", r"\g<1>9")]
    campaigns = {
        "main": (
            ROOT / "examples/whole-systems/balance.yaml",
            [],
            {"a limit and a label": [("< 16M", "< 15M"), ("Outflow limit", "Limit")]},
        ),
        "options": (ROOT / "examples/templates/options.yaml", [], {"a limit": limit}),
        "bridge": (
            ROOT / "docs/bridge.yaml",
            [("6M USD, 12M USD, 18M USD", ", ".join(levels))],
            {
                "a pasted limit": [("limits:\n", "limits:\n  - bridge.stolen.p95 in busy-day < 1M USD\n")],
                "one more level": [("17700k USD", "17700k USD, 18M USD")],
            },
        ),
        "pool": (ROOT / "examples/chains/service-pool.yaml", [], {}),
        "cheap": (ROOT / "bench/million.yaml", [("steps: 1000}\n  pool", "steps: 27}\n  pool")], {}),
    }
    return campaigns | ({"book": (book, [], {"a limit": limit})} if book else {})


def apply(text: str, edit: Edit) -> str:
    for pattern, replacement in edit:
        text, count = re.subn(pattern, replacement, text, count=1)
        if not count:
            sys.exit(f"the campaign does not contain {pattern}")
    return text


def run(tool: Path, folder: Path, text: str, cache: str, *, reuses: bool = True) -> tuple[float, list[bytes]]:
    """Returns the CPU seconds and the results of a run. Its exit code is its verdict, and therefore no error."""
    (folder / "edited.yaml").write_text(text)
    shutil.rmtree(folder / "runs", ignore_errors=True)
    settings = {"XDG_CACHE_HOME": str(folder / cache), "SCENARIOGRID_REUSE": str(int(reuses))}
    command = ["dotnet", str(tool), "run", "edited.yaml", "--id", "run", "--runs", "runs", "--workers", "1"]
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    ended = subprocess.run(command, cwd=folder, env=os.environ | settings, capture_output=True, check=False)
    seconds = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before
    if not (folder / "runs/run/verdicts.json").exists():
        sys.exit(ended.stderr.decode())
    # A large sweep has no cells.csv.
    return seconds, [file.read_bytes() for name in COMPARED for file in (folder / "runs/run").glob(name)]


def measure(options: argparse.Namespace, file: Path, text: str, edits: dict[str, Edit]) -> dict[str, float]:
    """Returns the ratios of one round."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        if file == options.book:
            shutil.copytree(file.parent, folder, dirs_exist_ok=True)
        earlier, _ = run(options.before, folder, text, "earlier")
        first, _ = run(options.after, folder, text, "filled")
        ratios = {"first run, to the earlier build": first / earlier}
        for index, (label, edit) in enumerate(edits.items()):
            shutil.copytree(folder / "filled", folder / f"copy-{index}")
            second, files = run(options.after, folder, apply(text, edit), f"copy-{index}")
            if options.check and files != run(options.after, folder, apply(text, edit), "none", reuses=False)[1]:
                sys.exit(f"{file.name}: the results after {label} depend on the store")
            ratios[f"after {label}, to the first run"] = second / first
        return ratios


def main() -> None:
    def to_path(text: str) -> Path:
        return Path(text).resolve()

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("before", type=to_path)
    parser.add_argument("after", type=to_path)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--check", action="store_true")
    parser.add_argument("--book", type=to_path, help="a lender's campaign, in a folder with only its input files")
    parser.add_argument("--only", nargs="+")
    options = parser.parse_args()
    for name, (file, preparation, edits) in list_campaigns(options.book).items():
        if options.only is None or name in options.only:
            text = apply(file.read_text(), preparation)
            rounds = [measure(options, file, text, edits) for _ in range(options.rounds)]
            for label in rounds[0]:
                print(f"{name}: {label}: {statistics.median(ratios[label] for ratios in rounds):.2f}", flush=True)


if __name__ == "__main__":
    main()
