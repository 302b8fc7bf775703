"""Tests that an edited campaign is served from the paths that were simulated before, with the same results."""

import json
import subprocess
from pathlib import Path

import pytest

import scenariogrid as sg
from scenariogrid._tool import find_command

FILE = Path(__file__).with_name("campaign.yaml")
EDIT = {"limits": "[feed.price.p10 > 950 USD]"}


@pytest.fixture(autouse=True)
def store(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("SCENARIOGRID_REUSE", "1")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    return tmp_path / "cache" / "scenariogrid" / "simulations"


def count_path_ticks(run):
    return sum(phase["pathTicks"] for phase in json.loads((run.folder / "manifest.json").read_text())["phases"])


@pytest.mark.parametrize("cluster", [None, "local"])
def test_a_changed_limit_simulates_nothing_and_has_the_result_of_a_first_run(cluster, monkeypatch):
    def call(*arguments):
        if cluster:
            subprocess.run([*find_command(None), "cluster", *arguments], capture_output=True, check=True)

    call("up", "--silos", "1")
    try:
        with sg.Campaign(FILE, cluster=cluster, progress=None) as campaign:
            start = campaign.submit if cluster else campaign.run
            first = start()
            again = start(settings=EDIT)
    finally:
        call("down")

    monkeypatch.setenv("SCENARIOGRID_REUSE", "0")
    with sg.Campaign(FILE, progress=None) as campaign:
        fresh = campaign.run(settings=EDIT, runs="fresh")

    assert count_path_ticks(first) > 0 == count_path_ticks(again)
    assert (again.folder / "decision.bin").read_bytes() == (fresh.folder / "decision.bin").read_bytes()


def test_a_repeated_what_if_stores_nothing_new_and_gives_the_same_table(store):
    def ask(size):
        with sg.Campaign(FILE, progress=None) as campaign:
            return campaign.what_if({"crash.size": size}), sum(file.stat().st_size for file in store.iterdir())

    first, stored = ask(-0.1)
    again, unchanged = ask(-0.1)
    other, grown = ask(-0.5)

    assert again.equals(first) and not other["value"].equals(first["value"])
    assert 0 < stored == unchanged < grown
