"""Tests that an edited campaign is served from the paths that were simulated before, with the same results."""

import http.client
import json
import subprocess
import time
import urllib.parse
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


@pytest.fixture(scope="module")
def fresh(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch, sg.Campaign(FILE, progress=None) as campaign:
        patch.setenv("SCENARIOGRID_REUSE", "0")
        return campaign.run(settings=EDIT, runs=tmp_path_factory.mktemp("fresh")).folder


def count_path_ticks(run):
    return sum(phase["pathTicks"] for phase in json.loads((run.folder / "manifest.json").read_text())["phases"])


@pytest.mark.parametrize("cluster", [None, "local"])
def test_a_changed_limit_simulates_nothing_and_has_the_result_of_a_first_run(cluster, fresh):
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

    assert count_path_ticks(first) > 0 == count_path_ticks(again)
    assert (again.folder / "decision.bin").read_bytes() == (fresh / "decision.bin").read_bytes()


def test_a_repeated_what_if_stores_nothing_new_and_gives_the_same_table(store):
    def ask(size):
        with sg.Campaign(FILE, progress=None) as campaign:
            return campaign.what_if({"crash.size": size}), sum(file.stat().st_size for file in store.iterdir())

    first, stored = ask(-0.1)
    again, unchanged = ask(-0.1)
    other, grown = ask(-0.5)

    assert again.equals(first) and not other["value"].equals(first["value"])
    assert 0 < stored == unchanged < grown


def test_run_all_checks_in_the_pages_uses_the_paths_of_a_run(fresh):
    edited = (fresh / "campaign.yaml").read_text()
    with sg.Campaign(FILE, progress=None) as campaign:
        first = campaign.run()

    with subprocess.Popen([*find_command(None), "ui", "--port", "0"], stdout=subprocess.PIPE, text=True) as ui:
        try:
            url = urllib.parse.urlsplit(ui.stdout.readline().strip())
            login = http.client.HTTPConnection(url.netloc)
            login.request("GET", f"{url.path}?{url.query}")
            cookie = login.getresponse().getheader("Set-Cookie").split(";")[0]
            headers = {"Cookie": cookie, "Content-Type": "application/x-www-form-urlencoded"}
            page = http.client.HTTPConnection(url.netloc)
            page.request("POST", "/what-if", urllib.parse.urlencode({"text": edited}), headers)
            folder = first.folder.with_name(page.getresponse().getheader("Location").split("/")[-1])
            deadline = time.monotonic() + 240
            while not (folder / "report.json").exists() and time.monotonic() < deadline:
                time.sleep(0.05)
        finally:
            ui.terminate()

    phases = json.loads((folder / "manifest.json").read_text())["phases"]
    assert sum(phase["pathTicks"] for phase in phases if phase["name"] != "map") == 0
    assert (folder / "decision.bin").read_bytes() == (fresh / "decision.bin").read_bytes()
