"""Tests against the real tool, which SCENARIOGRID_TOOL names."""

import json
import math
import os
import select
import subprocess
import sys
from pathlib import Path

import nbclient
import nbformat
import pytest

import scenariogrid as sg
from scenariogrid._tool import find_command

FILE = Path(__file__).with_name("campaign.yaml")
PACKAGE = Path(__file__).parent.parent
os.environ["SCENARIOGRID_REUSE"] = "0"


@pytest.fixture(scope="module")
def campaign():
    with sg.Campaign(FILE, progress=None) as opened:
        yield opened


def is_running(pid):
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True


def test_a_what_if_has_a_row_for_each_combination_and_figure(campaign):
    table = campaign.what_if({"crash.size": [-0.1, "-50 %"], "feed.deviation": 0.01})

    assert list(table["crash.size"]) == [-0.1, -0.1, "-50 %", "-50 %"]
    assert list(table["measure"]) == 2 * ["feed.price.p10", "feed.price.mean"]
    assert list(table["value"][1::2]) == pytest.approx([900, 500], rel=0.1)
    assert (table["low"] <= table["value"]).all() and (table["value"] <= table["high"]).all()


def test_a_what_if_equals_the_run_and_a_failing_verdict_is_a_result(campaign, tmp_path):
    run = campaign.run(runs=tmp_path)

    assert run.status == "fail"
    assert (run.folder / "report.html").exists()
    assert sg.Run.open(run.folder) == sg.Run.open(run.folder.name, runs=tmp_path) == run
    assert run.configurations["price"][0] == campaign.what_if([{}], measures=["feed.price.mean"])["value"][0]


def test_a_number_is_in_base_units(campaign):
    measures = ["bridge.quorumLoss", "feed.price.mean"]
    numbers = {"bridge.tvl": 5e6, "bridge.threshold": 7.0, "crash.fall": 1800, "eth.volatility": 0.5}
    texts = {"bridge.tvl": "5M USD", "bridge.threshold": "7", "crash.fall": "30m", "eth.volatility": "50 %/yr"}

    table = campaign.what_if([numbers, texts], measures=measures)

    assert table["value"][0] == 5e6
    assert list(table["value"][:2]) == list(table["value"][2:])


@pytest.mark.parametrize("method", ["run", "balance"])
def test_a_recommendation_can_be_given_back(tmp_path, method):
    file = tmp_path / "bridge.yaml"
    file.write_text("""
version: 1
campaign: bridge
paths: 16
scenario:
  horizon: 1h
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 200 USD/s, immutable: true}
sweep: {bridge.bucketCapacity: [5M USD, 7M USD, 20M USD], bridge.detectionTime: [10m, 6h]}
objectives: {loss: minimise bridge.quorumLoss}
limits: [bridge.quorumLoss < 8M USD, bridge.annualLoss < 2M USD]
""")
    with sg.Campaign(file, progress=None) as campaign:
        run = getattr(campaign, method)(runs=tmp_path)
        table = campaign.what_if([run.recommendation], measures="bridge.quorumLoss")
        proposed = campaign.run(run.recommendation, settings={"sweep": "{}", "scenario.horizon": 7200}, runs=tmp_path)

    assert run.recommendation == {"bridge.bucketCapacity": 5e6, "bridge.detectionTime": 600}
    assert run.title in repr(run)
    assert table["value"][0] == proposed.limits["value"]["bridge.quorumLoss"] == pytest.approx(5.48e6)


def test_an_unbounded_figure_is_infinite(tmp_path):
    file = tmp_path / "cap.yaml"
    file.write_text("""
version: 1
campaign: cap
paths: 16
scenario:
  horizon: 1h
  tick: 1h
  instances:
    eth: {kind: gbm-market}
    pool: {kind: constant-product-venue, market: eth}
    feed: {kind: push-feed, market: eth}
    lender: {kind: cdp-lending, oracle: feed, router: pool}
sweep: {lender.borrowCap: [1B USD, none]}
measures: {idle: 3 % * lender.borrowCap, income: 1M USD - 3 % * lender.borrowCap}
objectives: {idle: {report: idle.mean}, income: {report: income.mean}}
""")
    with sg.Campaign(file, progress=None) as campaign:
        caps = campaign.run(runs=tmp_path).configurations["lender.borrowCap"]
        table = campaign.what_if({"lender.borrowCap": caps})

    assert list(caps) == [1e9, "none"]
    assert list(table["value"]) == pytest.approx([30e6, -29e6, math.inf, -math.inf])


def test_the_example_of_the_readme_works_outside_a_clone(tmp_path):
    example = (PACKAGE / "README.md").read_text().split("```python")[1].split("```")[0]
    subprocess.run([*find_command(None), "init", "cap-increase"], cwd=tmp_path, check=True)

    output = subprocess.check_output(
        [sys.executable, "-c", example], cwd=tmp_path, env={**os.environ, "PYTHONPATH": str(PACKAGE)}, text=True)

    assert "60000" in output


def test_a_run_without_a_report_has_its_status_and_names_what_is_missing(campaign, tmp_path):
    folder = campaign.run(runs=tmp_path).folder
    manifest = folder / "manifest.json"
    manifest.write_text(manifest.read_text().replace('"engine": "', '"engine": "9'))
    (folder / "report.json").unlink()

    run = sg.Run.open(folder)

    assert run.status == "fail"
    for table in ["limits", "findings", "configurations", "missing_limits"]:
        with pytest.raises(sg.ScenarioGridError, match="no intact report"):
            getattr(run, table)


def test_a_sweep_of_several_settings_has_its_region(tmp_path):
    file = tmp_path / "grid.yaml"
    file.write_text("""
version: 1
campaign: grid
paths: 8
scenario:
  horizon: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 500M USD, immutable: true, limit: token-bucket, bucketRate: 1 USD/s}
sweep:
  bridge.bucketCapacity: [10M USD, 20M USD, 30M USD]
  bridge.keyRotation: [1 /yr, 2 /yr]
limits: [bridge.quorumLoss < 25M USD, bridge.annualLoss < 1B USD]
""")

    run = sg.Campaign(file, progress=None).run(runs=tmp_path)

    assert run.region["matters"].to_dict() == {"bridge.bucketCapacity": True, "bridge.keyRotation": False}
    assert run.region["to"]["bridge.bucketCapacity"] == 20e6
    assert list(run.losses.columns) == ["cell", "instance", "type", "case", "mean", "es99", "share"]


def test_a_proposal_is_judged_and_progress_is_reported(tmp_path):
    updates = []

    run = sg.Campaign(FILE, progress=updates.append).run({"feed.deviation": 0.02}, runs=tmp_path)

    assert list(run.configurations.query("name == 'proposal'")["feed.deviation"]) == [0.02]
    assert 1 in [update.fraction for update in updates]


def test_the_exposure_compares_a_change(campaign):
    routes = campaign.exposure({"bridge.tvl": "50M USD"}, table="routes")

    assert routes.groupby("configuration")["takes"].max().to_dict() == {"current": 100e6, "proposed": 50e6}


def test_errors_have_the_message_of_the_tool(campaign, tmp_path):
    with pytest.raises(sg.ScenarioGridError, match=r"cases\[0\] crash.size.*RANGE"):
        campaign.what_if({"crash.size": -7})
    with pytest.raises(sg.ScenarioGridError, match="did you mean 'deviation'"):
        campaign.run(settings={"feed.deviaton": 0.01}, runs=tmp_path)
    with pytest.raises(sg.ScenarioGridError, match="there is no program"):
        sg.Campaign(FILE, tool=tmp_path / "missing")


def test_an_interrupted_what_if_leaves_the_campaign_usable():
    def interrupt(_):
        raise KeyboardInterrupt

    with sg.Campaign(FILE, progress=interrupt) as campaign:
        with pytest.raises(KeyboardInterrupt):
            campaign.what_if({"crash.size": [-0.1, -0.2]})
        campaign._progress = None
        assert len(campaign.what_if([{}])) == 2
        pid = campaign._server._process.pid

    assert not is_running(pid)


@pytest.mark.parametrize("ending", ["pass", "os.kill(os.getpid(), 9)"])
def test_no_process_outlives_python(ending):
    script = f"""
import os
import scenariogrid as sg
campaign = sg.Campaign({str(FILE)!r})
campaign.what_if([{{}}])
print(campaign._server._process.pid, flush=True)
input()
{ending}
"""
    with subprocess.Popen(
        [sys.executable, "-c", script], cwd=PACKAGE, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as owner:
        # The supervisor ends only after the tool.
        supervisor = os.pidfd_open(int(owner.stdout.readline()))
        owner.communicate("\n")

    has_ended, _, _ = select.select([supervisor], [], [], 120)
    os.close(supervisor)
    assert has_ended


def test_a_cluster_gives_the_same_results_and_keeps_no_what_if(campaign, tmp_path, monkeypatch):
    def call(*arguments):
        return subprocess.run([*find_command(None), *arguments], capture_output=True, check=True).stdout

    cases = {"crash.size": [-0.1, -0.5]}
    monkeypatch.chdir(tmp_path)
    call("cluster", "up", "--silos", "1")
    try:
        with sg.Campaign(FILE, cluster="local", progress=None) as remote:
            assert remote.what_if(cases).equals(campaign.what_if(cases))
            run = remote.submit()
        listed = json.dumps(json.loads(call("list", "--cluster", "local", "--output", "json")))
    finally:
        call("cluster", "down")

    assert run.status == "fail"
    assert run.folder.name in listed and "what-if" not in listed


def test_the_notebook_runs():
    notebook = nbformat.read(PACKAGE / "what-if.ipynb", as_version=4)

    nbclient.NotebookClient(notebook, timeout=None, resources={"metadata": {"path": PACKAGE}}).execute()

    assert "100000" in notebook.cells[3].outputs[-1]["data"]["text/plain"]
    assert "image/png" in notebook.cells[-1].outputs[-1]["data"]
