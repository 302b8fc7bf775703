"""The small and the large inputs of latency.py. They depend only on fixed seeds."""

import datetime
import math
import random
import shutil
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
START = datetime.datetime(2001, 1, 1, tzinfo=datetime.UTC)

# The name, price, liquidation threshold and price factor of each asset. Only the last is borrowed.
ASSETS = [
    ("WETH", 2000, 0.83, "ETH"),
    ("wstETH", 2300, 0.8, "STETH"),
    ("WBTC", 60000, 0.78, "BTC"),
    ("USDC", 1, 0.78, "USD"),
]


def write_inputs(folder: Path) -> None:
    bridge = (ROOT / "docs/bridge.yaml").read_text()
    levels = ", ".join(f"{5000 + 150 * step}k USD" for step in range(100))
    (folder / "bridge.yaml").write_text(bridge)
    (folder / "uncertain.yaml").write_text(bridge + "uncertainties: {bridge.detectionTime: [1h]}\n")
    (folder / "wide.yaml").write_text(bridge.replace("6M USD, 12M USD, 18M USD", levels))
    shutil.copy(ROOT / "examples/model-checking/two-phase.yaml", folder)
    write_assets(folder / "assets.csv")
    for count in (2000, 50_000, 200_000):
        write_prices(folder / f"prices-{count}.csv", count)
    for count in (1000, 100_000):
        write_book(folder / f"book-{count}.csv", count)
    for count in (100, 5000):
        write_event(folder / f"event-{count}", count)


def write_lines(path: Path, lines: list[str]) -> None:
    path.write_text("".join(f"{line}\n" for line in lines))


def write_assets(path: Path) -> None:
    rows = [f"{name},{price},{threshold},0.05,{factor}" for name, price, threshold, factor in ASSETS]
    write_lines(path, ["asset,price,threshold,bonus,follows", *rows])


def write_prices(path: Path, hours: int) -> None:
    """Writes hourly prices with two regimes of volatility and with jumps."""
    draw = random.Random(1)
    price = 2000.0
    regime = 1
    lines = ["time,close"]
    for hour in range(hours):
        regime = 3 - regime if draw.random() < 0.01 else regime
        price *= math.exp(draw.gauss(0, 0.005 * regime) + (draw.gauss(0, 0.03) if draw.random() < 0.005 else 0))
        lines.append(f"{START + datetime.timedelta(hours=hour):%FT%TZ},{price:.6g}")
    write_lines(path, lines)


def write_book(path: Path, accounts: int) -> None:
    draw = random.Random(2)
    lines = ["account,asset,supplied,borrowed"]
    for account in range(accounts):
        asset, price, threshold, _ = draw.choice(ASSETS[:-1])
        value = draw.lognormvariate(9, 1.5)
        lines.append(f"a{account},{asset},{value / price:.6f},0")
        lines.append(f"a{account},USDC,0,{value * threshold / draw.uniform(1.1, 3):.2f}")
    write_lines(path, lines)


def write_event(folder: Path, accounts: int) -> None:
    """Writes an event for backtest, in which all collateral loses a third of its price in two hours."""
    folder.mkdir()
    write_assets(folder / "assets.csv")
    write_book(folder / "positions.csv", accounts)
    lines = ["time," + ",".join(factor for *_, factor in ASSETS[:-1])]
    for minute in range(121):
        prices = ",".join(f"{price * (1 - minute / 360):.6g}" for _, price, *_ in ASSETS[:-1])
        lines.append(f"{START + datetime.timedelta(minutes=minute):%FT%TZ},{prices}")
    write_lines(folder / "prices.csv", lines)
    (folder / "event.json").write_text('{"outcome": {"badDebt": 1000}, "template": "aave-v3"}\n')
