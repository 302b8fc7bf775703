"""The sleeping sweeps of workers.mjs on Dask, with four worker processes on loopback. See README.md.

Usage: python bench/dask_sweep.py WORKERS CASE...   where CASE is equal or mixed. It needs the package distributed.
"""
import sys
import time

import distributed

PROCESSES = 4
DURATIONS = {"equal": [8], "mixed": [4.5, 8, 2, 6, 3, 7, 4, 5.5]}


def main(workers: int, cases: list[str]) -> None:
    cluster = distributed.LocalCluster(
        n_workers=PROCESSES, threads_per_worker=workers // PROCESSES, host="127.0.0.1", dashboard_address=None
    )
    with cluster, distributed.Client(cluster) as client:
        for case in cases:
            tasks = DURATIONS[case] * workers
            start = time.monotonic()
            client.gather(client.map(time.sleep, tasks, pure=False))
            seconds = time.monotonic() - start
            print(f"{case}, {workers} workers, Dask {distributed.__version__}: {seconds:.1f} s, {len(tasks)} tasks")


if __name__ == "__main__":
    if len(sys.argv) < 3 or not sys.argv[1].isdigit() or not set(sys.argv[2:]) <= DURATIONS.keys():
        sys.exit(__doc__)
    main(int(sys.argv[1]), sys.argv[2:])
