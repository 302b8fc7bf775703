"""Counts the evaluations that Optuna's TPE needs until a configuration of a grid meets the limits.

usage: optuna_search.py ScenarioGrid.Bench.dll FILE [KEY=VALUE...]
The engine evaluates the configurations, and Optuna minimises the largest excess over a limit.
"""

import importlib
import json
import subprocess
import sys

SEEDS = 5
MAX_TRIALS = 1500


def main() -> None:
    # Only this benchmark needs Optuna, so the type checker must do without it.
    optuna = importlib.import_module("optuna")
    optuna.logging.set_verbosity(optuna.logging.ERROR)
    command = ["dotnet", sys.argv[1], "evaluate", *sys.argv[2:]]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as engine:
        assert engine.stdout is not None
        levels = json.loads(engine.stdout.readline())
        for seed in range(SEEDS):
            study = optuna.create_study(sampler=optuna.samplers.TPESampler(seed=seed))
            passes = False
            trials = 0
            while not passes and trials < MAX_TRIALS:
                trial = study.ask()
                cell = 0
                for axis, count in enumerate(levels):
                    cell = cell * count + trial.suggest_int(f"axis{axis}", 0, count - 1)
                print(cell, file=engine.stdin, flush=True)
                result = json.loads(engine.stdout.readline())
                study.tell(trial, result["excess"])
                passes = result["passes"]
                trials += 1
            print(f"seed {seed}: {'passes' if passes else 'finds nothing'} after {trials} evaluations", flush=True)


if __name__ == "__main__":
    main()
