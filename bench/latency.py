#!/usr/bin/env python3
"""Times every feature through every interface, on a small and a large input, beside another build.

usage: latency.py CHECKOUT [BASELINE_CHECKOUT] [--only REGEX] [--repeat N] [--work FOLDER]

Each checkout is packed and installed, because users run the installed tool. The builds take turns, and each row has
the least CPU time and the least elapsed time of its repeats. Single times vary by a fifth, so judge a change with
--repeat 3. With --work, the installed builds, inputs and logs are kept for the next call. The script needs Linux, and
pandas for the rows of Python.
"""

import argparse
import http.client
import json
import math
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.parse
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from latency_inputs import write_inputs


@dataclass(frozen=True)
class Row:
    """A command, the row whose files it needs, and the folder that it writes."""

    name: str
    command: str
    needs: str | None = None
    writes: str | None = None


@dataclass(frozen=True)
class Seconds:
    cpu: float
    elapsed: float


FAILED = Seconds(math.nan, math.nan)  # Work that fails is fast, and must not count.
BOOK = "--assets assets.csv --change WETH.threshold=80%"
STARTER = f"init aave-v3 {BOOK} --oracle STETH=market"
PYTHON = "python -c \"import scenariogrid as sg; campaign = sg.Campaign('{}'); campaign.{}; campaign.close()\""


def list_local_rows() -> Iterator[Row]:
    yield Row("help", "--help")
    yield Row("version", "version")
    yield Row("completion script", "completion bash")
    yield Row("completion tab", '[suggest:15] "scenariogrid sh"')
    yield Row("explain kind", "explain twap-oracle")
    yield Row("explain term", "explain health factor")
    yield Row("init template", "init bridge --dir out", writes="out")
    for command in ("validate", "plan", "exposure"):
        yield Row(f"{command} bridge", f"{command} bridge.yaml")
    yield Row("run bridge", "run bridge.yaml --id bridge", writes="runs/bridge")
    yield Row("list 1", "list", "run bridge")
    yield Row("list 300", "list --runs many", "run bridge")
    yield Row("show bridge", "show bridge", "run bridge")
    yield Row("compare bridge", "compare bridge:0 bridge:1", "run bridge")
    yield Row("report bridge", "report bridge --out out.html", "run bridge")
    yield Row("export bridge", "export bridge --out out.csv", "run bridge")
    yield Row("trace bridge", "trace bridge --cell 1", "run bridge")
    yield Row("verify bridge", "verify bridge", "run bridge")
    yield Row("reverse-stress bridge", "reverse-stress uncertain.yaml --cell 1")
    yield Row("balance bridge 3", "balance bridge.yaml --runs out", writes="out")
    yield Row("balance bridge 100", "balance wide.yaml --runs out", writes="out")
    yield Row("model-check 3", "model-check two-phase.yaml --workers 1")
    yield Row("model-check 8", "model-check two-phase.yaml --workers 1 --set n=8")
    yield Row("series 2k", "series prices-2000.csv")
    yield Row("series 200k", "series prices-200000.csv")
    yield Row("calibrate 2k", "calibrate prices-2000.csv")
    yield Row("calibrate 50k", "calibrate prices-50000.csv")
    for accounts in (100, 5000):
        yield Row(f"backtest {accounts}", f"backtest event-{accounts} --paths 64 --runs out", writes="out")
    for name in ("balance", "aave-v3", "perps"):
        yield Row(f"init {name}", f"init {name} --dir {name}", writes=name)
        yield Row(f"run {name}", f"run {name}/campaign.yaml --runs out", f"init {name}", "out")
    for size, accounts in (("1k", 1000), ("100k", 100_000)):
        yield from list_book_rows(size, accounts)
    yield Row("reverse-stress book 1k", "reverse-stress 1k/campaign.yaml --paths 64", "init book 1k")
    yield Row("python what-if bridge", PYTHON.format("bridge.yaml", "what_if([{}])"))
    yield Row("python run bridge", PYTHON.format("bridge.yaml", "run()"))
    yield Row("python exposure book 100k", PYTHON.format("100k/campaign.yaml", "exposure()"), "init book 100k")


def list_book_rows(size: str, accounts: int) -> Iterator[Row]:
    init = f"init book {size}"
    run = f"run book {size}"
    yield Row(f"exposure positions {size}", f"exposure book-{accounts}.csv {BOOK}")
    yield Row(init, f"{STARTER} --positions book-{accounts}.csv --dir {size}", writes=size)
    for command in ("validate", "plan", "exposure"):
        yield Row(f"{command} book {size}", f"{command} {size}/campaign.yaml", init)
    yield Row(run, f"run {size}/campaign.yaml --paths 64 --id b{size}", init, f"runs/b{size}")
    yield Row(f"show book {size}", f"show b{size}", run)
    yield Row(f"compare book {size}", f"compare b{size}:current b{size}:proposal", run)
    yield Row(f"report book {size}", f"report b{size} --out out.html", run)
    yield Row(f"trace book {size}", f"trace b{size} --cell proposal", run)
    yield Row(f"verify book {size}", f"verify b{size}", run)


ROWS = {row.name: row for row in list_local_rows()}

# These run in order on one new cluster. Their CPU time is the client's, so read the elapsed time.
CLUSTER_ROWS = [
    Row("up", "cluster up --silos 1"),
    Row("submit bridge, first", "submit bridge.yaml --runs fetched --id first"),
    Row("submit bridge, again", "submit bridge.yaml --runs fetched --id again --seed 2"),
    Row("submit bridge 100", "submit wide.yaml --runs fetched --id wide"),
    Row("GridClient", "client {address}"),
    Row("instance push", "instance push bridge bridge.yaml --instance bridge --time now"),
    Row("status", "cluster status"),
    Row("down", "cluster down"),
]


class Build:
    """An installed build, with a folder of inputs and a cache of its own."""

    def __init__(self, checkout: Path, home: Path) -> None:
        self.folder = home / "inputs"
        self.tool = home / "tool/scenariogrid"
        self.programs = {"python": [sys.executable], "client": ["dotnet", str(home / "client/ClusterClient.dll")]}
        self.environment = os.environ | {
            "XDG_CACHE_HOME": str(home / "cache"),
            "PYTHONPATH": str(checkout / "python"),
            "SCENARIOGRID_REUSE": "0",
            "SCENARIOGRID_TOOL": str(self.tool),
        }
        if not self.tool.exists():
            install(checkout, home)
        if not self.folder.exists():
            self.folder.mkdir()
            write_inputs(self.folder)

    def require(self, name: str | None) -> None:
        if name and not (self.folder / str(ROWS[name].writes)).exists():
            self.time_command(ROWS[name])

    def time_command(self, row: Row, address: str = "") -> Seconds:
        self.require(row.needs)
        if row.writes:
            shutil.rmtree(self.folder / row.writes, ignore_errors=True)
        if row.name == "list 300" and not (self.folder / "many").exists():
            for index in range(300):
                shutil.copytree(self.folder / "runs/bridge", self.folder / f"many/run-{index}", copy_function=os.link)
        first, *rest = shlex.split(row.command.replace("{address}", address))
        command = [*self.programs.get(first, [str(self.tool), first]), *rest]
        with open(self.folder / f"{row.name}.log", "w") as log:
            started = time.perf_counter()
            process = subprocess.Popen(
                command, cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
            _, status, usage = os.wait4(process.pid, 0)
        seconds = Seconds(usage.ru_utime + usage.ru_stime, time.perf_counter() - started)
        return seconds if os.waitstatus_to_exitcode(status) in (0, 98, 99) else FAILED

    def time_cluster(self) -> dict[str, Seconds]:
        for name in (".scenariogrid", "fetched"):
            shutil.rmtree(self.folder / name, ignore_errors=True)
        up, *others = CLUSTER_ROWS
        times = {up.name: self.time_command(up)}
        address = json.loads((self.folder / ".scenariogrid/cluster.json").read_text())["silos"][0]["http"]
        return times | {row.name: self.time_command(row, address) for row in others}

    def time_pages(self, run: str, campaign: Path) -> dict[str, Seconds]:
        """Times the server of ui for its start, and for a first and a repeated request of each page."""
        text = (self.folder / campaign).read_text()
        requests = [
            ("list", "", None),
            ("report", f"runs/{run}/report", None),
            ("replay", f"runs/{run}/replay", None),
            ("what-if page", f"what-if?source=run/{run}", None),
            ("completions", "what-if/completions.json", None),
            ("editor check", "what-if/check", text),
            ("editor estimate", "what-if/time", text),
            ("what-if", "api/v1/what-if", json.dumps({"campaign": text, "cases": [{}]})),
        ]
        with self.start_pages(campaign.parent) as pages:
            times = {"start": pages.start}
            for name, path, body in requests:
                for turn in ("first", "again"):
                    times[f"{name}, {turn}"] = pages.time_request(path, body)
            return times

    @contextmanager
    def start_pages(self, data: Path) -> Iterator["Pages"]:
        command = [str(self.tool), "ui", "--port", "0", "--data", str(data)]
        with subprocess.Popen(
            command, cwd=self.folder, env=self.environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        ) as server:
            try:
                yield Pages(server)
            finally:
                server.terminate()


class Pages:
    """A session with a server of ui that has just been started."""

    def __init__(self, server: "subprocess.Popen[str]") -> None:
        assert server.stdout is not None
        started = time.perf_counter()
        url = urllib.parse.urlsplit(server.stdout.readline().strip())
        self.process_id = server.pid
        self.host = url.netloc
        self.headers = {"Origin": f"http://{self.host}"}
        login = self.send(f"{url.path}?{url.query}", None)
        self.headers["Cookie"] = login.getheader("Set-Cookie", "").split(";")[0]
        self.root = login.getheader("Location", "/")
        self.start = Seconds(self.read_cpu(), time.perf_counter() - started)

    def read_cpu(self) -> float:
        fields = Path(f"/proc/{self.process_id}/stat").read_text().rsplit(")")[-1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def send(self, path: str, body: str | None) -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection(self.host)
        headers = self.headers | {"Content-Type": "application/json" if "/api/" in path else "text/plain"}
        connection.request("POST" if body else "GET", path, body and body.encode(), headers)
        return connection.getresponse()

    def time_request(self, path: str, body: str | None) -> Seconds:
        cpu = self.read_cpu()
        started = time.perf_counter()
        response = self.send(self.root + path, body)
        works = b"event: problem" not in response.read() and response.status == 200
        return Seconds(self.read_cpu() - cpu, time.perf_counter() - started) if works else FAILED


def install(checkout: Path, home: Path) -> None:
    """Installs the tool of a checkout, and builds its sample of a C# client."""
    version = f"0.0.0-latency.{time.time_ns()}"  # NuGet never refreshes a cached version.
    feed = home / "feed"
    libraries = ("Kernel", "Models", "Engine", "Analysis", "Runs", "Client")
    pack = ["-c", "Release", "-o", str(feed), f"-p:PackageVersion={version}"]
    commands = [
        ["pack", "src/ScenarioGrid.Cli", *pack],
        *(["pack", f"src/ScenarioGrid.{library}", *pack] for library in libraries),
        ["build", "samples/ClusterClient", "-c", "Release", "-o", str(home / "client"),
         f"-p:ScenarioGridVersion={version}", f"-p:RestoreAdditionalProjectSources={feed}"],
        ["tool", "install", "ScenarioGrid.Cli", "--version", version, "--source", str(feed),
         "--tool-path", str(home / "tool")],
    ]
    for arguments in commands:
        subprocess.run(["dotnet", *arguments], cwd=checkout, check=True, stdout=sys.stderr)


def find_least(samples: list[float]) -> float:
    return math.nan if any(map(math.isnan, samples)) else min(samples)


def print_row(name: str, repeats: list[list[Seconds]]) -> bool:
    """Prints the times of each build, and the ratios of the first to the second. Returns whether the first worked."""
    by_build = list(zip(*repeats, strict=True))
    line = f"{name:40}"
    cpu = [find_least([sample.cpu for sample in samples]) for samples in by_build]
    elapsed = [find_least([sample.elapsed for sample in samples]) for samples in by_build]
    for new, *baselines in (cpu, elapsed):
        line += f"{new:9.2f}" + "".join(f"{base:7.2f}{new / max(base, 0.01):7.2f}" for base in baselines)
    print(line, flush=True)
    return not math.isnan(cpu[0])


def measure(builds: list[Build], only: str, repeat: int) -> Iterator[tuple[str, list[list[Seconds]]]]:
    for name, row in ROWS.items():
        if re.search(only, name):
            yield name, [[build.time_command(row) for build in builds] for _ in range(repeat)]
    for name, run, campaign in (("bridge", "bridge", "bridge.yaml"), ("book 100k", "b100k", "100k/campaign.yaml")):
        if re.search(only, f"ui {name}"):
            for build in builds:
                build.require(f"run {name}")
            repeats = [[build.time_pages(run, Path(campaign)) for build in builds] for _ in range(repeat)]
            yield from split_steps(f"ui {name}", repeats)
    if re.search(only, "cluster"):
        yield from split_steps("cluster", [[build.time_cluster() for build in builds] for _ in range(repeat)])


def split_steps(name: str, repeats: list[list[dict[str, Seconds]]]) -> Iterator[tuple[str, list[list[Seconds]]]]:
    for step in repeats[0][0]:
        yield f"{name}: {step}", [[times[step] for times in builds] for builds in repeats]


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("checkouts", nargs="+", type=Path)
    parser.add_argument("--only", default="")
    parser.add_argument("--repeat", type=int, default=1)
    parser.add_argument("--work")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        work = Path(options.work or temporary).absolute()
        builds = [Build(checkout.absolute(), work / str(index)) for index, checkout in enumerate(options.checkouts)]
        comparison = f"{'base':>7}{'ratio':>7}" * (len(builds) - 1)
        print(f"{'':40}{'CPU-s':>9}{comparison}{'elapsed':>9}{comparison}")
        rows = measure(builds, options.only, options.repeat)
        failed = [name for name, repeats in rows if not print_row(name, repeats)]
    sys.exit(f"failed: {'; '.join(failed)}" if failed else 0)


main()
