"""Writes transfers.csv to standard output: 180 days of invented withdrawals, with a mean of 1M USD a day.

Sizes are lognormal, and a few rushes of larger transfers last for hours. The busiest day is meant to lie between 12 and
23 mean days, as in the recorded flows of Ronin and Nomad (docs/validation.md).
"""
import datetime
import random

DAYS = 180
START = datetime.datetime(2030, 1, 1)
# The start in days, the duration in hours and the value in USD.
RUSHES = [(17.6, 2, 3e6), (41.4, 5, 7e6), (66.7, 1, 2.5e6), (93.5, 8, 5e6), (94.3, 10, 17e6), (95.4, 12, 6e6),
          (128.6, 3, 4e6), (157.5, 4, 10e6)]


def draw(times, spread, total):
    sizes = [random.lognormvariate(0, spread) for _ in times]
    scale = total / sum(sizes)
    return [(time, size * scale) for time, size in zip(times, sizes)]


random.seed(1)
calm_total = DAYS * 1e6 - sum(value for _, _, value in RUSHES)
rows = draw([random.uniform(0, DAYS) for _ in range(10 * DAYS)], 1.4, calm_total)
for day, hours, value in RUSHES:
    rows += draw([day + random.uniform(0, hours / 24) for _ in range(int(value / 300e3))], 1, value)

print("time,amount_usd")
for time, amount in sorted(rows):
    print(f"{START + datetime.timedelta(days=time):%Y-%m-%dT%H:%MZ},{amount:.0f}")
