"""The command behind make bench-routers. It runs the jobs that have no result yet, and reports all that have one."""

import argparse
import logging
import math
import re
import subprocess
import sys
from pathlib import Path

from replay import report
from replay.jobs import Job
from replay.results import Results
from replay.routers import NAMES, all_routers
from replay.scenarios import SCENARIOS
from replay.trace import BadTraceError


def _selection(names: list[str], pattern: str) -> list[str]:
    try:
        selected = [name for name in names if re.search(pattern, name)]
    except re.error as error:
        raise argparse.ArgumentTypeError(f"{pattern} is no regular expression: {error}") from error
    if not selected:
        raise argparse.ArgumentTypeError(f"{pattern} matches none of {', '.join(names)}")
    return selected


def _count(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text} is no whole number from 1 on")
    return int(text)


def _speed(text: str) -> float:
    if not re.fullmatch(r"\d+(\.\d+)?", text) or not 0 < float(text) < math.inf:
        raise argparse.ArgumentTypeError(f"{text} is no number above 0")
    return float(text)


def _traces(text: str) -> list[Path]:
    """Takes one file, whose name can have spaces, or several with spaces between them."""
    files = [Path(text)] if Path(text).is_file() else [Path(name) for name in text.split()]
    if len({file.name for file in files}) < len(files):
        raise argparse.ArgumentTypeError(f"{text} has two files of one name; the report needs a name for each")
    return files


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="make bench-routers", usage="see docs/performance.md#comparison-with-other-routers"
    )
    parser.add_argument("--trace", type=_traces, default="")
    parser.add_argument("--routers", type=lambda text: _selection(NAMES, text), default="")
    scenarios = list(dict.fromkeys(scenario.name for scenario in SCENARIOS))
    parser.add_argument("--scenarios", type=lambda text: _selection(scenarios, text), default="")
    parser.add_argument("--use", type=lambda text: _selection(["tuning", "held out"], text), default="")
    parser.add_argument("--seeds", type=_count, default=3)
    parser.add_argument("--speed", type=_speed)
    parser.add_argument("--clock", choices=["real", "simulated"], default="real")
    parser.add_argument("--jobs", type=_count, default=1)
    parser.add_argument("--results", type=Path, required=True)
    return parser.parse_args()


def main() -> int:
    arguments = _arguments()
    results, routers = Results(arguments.results), all_routers(simulated_clock=arguments.clock == "simulated")
    # One seed after the other, so that an interrupted run already has something for each row.
    jobs = [
        Job(scenario, router, seed, trace, arguments.speed)
        for seed in range(1, arguments.seeds + 1)
        for scenario in SCENARIOS
        if scenario.name in arguments.scenarios and scenario.use in arguments.use
        for trace in (arguments.trace if arguments.trace and scenario.traffic.kind == "chat" else [None])
        for router in routers
    ]
    missing = {
        job.key: job for job in reversed(jobs) if job.router.name in arguments.routers and not results.get(job.key)
    }
    failed = 0
    if missing:
        logging.disable(logging.WARNING)  # vLLM warns of all that it lacks to run a model.
        from replay import runner  # It imports vLLM, which a report does not need.

        failed = runner.run_all([job for job in jobs if missing.get(job.key) is job], results, arguments.jobs)

    runs: report.Runs = {report.Row(job.scenario, job.source): {} for job in jobs}
    for job in jobs:
        if figures := results.get(job.key):
            runs[report.Row(job.scenario, job.source)].setdefault(job.router.name, []).append(figures)
    print(report.render(runs, f"Gangway's clock is {arguments.clock}."))
    if failed:
        print(f"error: {failed} jobs have failed (above); the same command tries them again", file=sys.stderr)
    return int(failed > 0)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (BadTraceError, subprocess.CalledProcessError) as error:
        sys.exit(f"error: {error}")
    except KeyboardInterrupt:
        sys.exit("interrupted; the same command continues")
