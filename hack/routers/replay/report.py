"""Prints the means over the seeds, and Gangway's ratios. e2e/pictures reads the first table."""

import statistics
from collections.abc import Callable
from typing import NamedTuple

from replay.results import Figures
from replay.routers import GANGWAY, LAST_RELEASE, NAMES, PEERS
from replay.scenarios import CHAT, SMALL_CACHES, TWO_REPLICAS, Scenario


class Row(NamedTuple):
    scenario: Scenario
    source: str
    """The name of the trace, or that the calls are generated."""

    def cells(self) -> list[str]:
        return [self.scenario.name, self.scenario.use, self.source]


Runs = dict[Row, dict[str, list[Figures]]]
"""For each row and the name of each router, the figures of the seeds that have run."""
Means = dict[Row, dict[str, Figures]]


def render(runs: Runs, heading: str) -> str:
    means = {
        row: {name: Figures(*map(statistics.fmean, zip(*seeds, strict=True))) for name, seeds in routers.items()}
        for row, routers in runs.items()
    }
    tables = [_figures(runs, means), _ratios_to_peers(means), _ratios_to_itself(means)]
    return "\n\n".join([heading, *(_aligned(table) for table in tables if len(table) > 1)])


def _figures(runs: Runs, means: Means) -> list[list[str]]:
    titles = ["first token, s", "p95, s", "p99, s", "later token, ms", "whole answer, s", "hits"]
    table = [["scenario", "use", "traffic", "router", *titles, "first token of each seed, s"]]
    for row, routers in means.items():
        for name in (name for name in NAMES if name in routers):
            mean = routers[name]
            cells = [f"{mean.first_token:.3f}", f"{mean.first_token_p95:.2f}", f"{mean.first_token_p99:.2f}"]
            cells += [f"{1000 * mean.later_token:.1f}", f"{mean.whole_answer:.2f}", f"{mean.hits:.3f}"]
            seeds = " ".join(f"{seed.first_token:.3f}" for seed in runs[row][name])
            table.append([*row.cells(), name, *cells, seeds])
    return table


def _ratios_to_peers(means: Means) -> list[list[str]]:
    titles = ["first token", "that peer", "whole answer", "that peer", "peers"]
    table = [["Gangway ÷ the best peer", "use", "traffic", *titles]]
    ratios: dict[str, list[tuple[float, float]]] = {"tuning": [], "held out": [], "all": []}
    for row, routers in means.items():
        peers = {peer.name: routers[peer.name] for peer in PEERS if peer.name in routers}
        if GANGWAY not in routers or not peers:
            continue
        first, soonest = _to_best(routers[GANGWAY], peers, lambda figures: figures.first_token)
        whole, quickest = _to_best(routers[GANGWAY], peers, lambda figures: figures.whole_answer)
        cells = [f"{first:.2f}", soonest, f"{whole:.2f}", quickest, f"{len(peers)} of {len(PEERS)}"]
        table.append([*row.cells(), *cells])
        ratios[row.scenario.use].append((first, whole))
        ratios["all"].append((first, whole))
    for use, pairs in ratios.items():
        if pairs:
            first, whole = map(statistics.geometric_mean, zip(*pairs, strict=True))
            table.append(["geometric mean", use, "", f"{first:.2f}", "", f"{whole:.2f}", "", ""])
    return table


def _to_best(own: Figures, peers: dict[str, Figures], seconds: Callable[[Figures], float]) -> tuple[float, str]:
    best = min(peers, key=lambda name: seconds(peers[name]))
    return seconds(own) / seconds(peers[best]), best


def _ratios_to_itself(means: Means) -> list[list[str]]:
    table = [["first token", "traffic", "ratio"]]

    def add(title: str, source: str, figures: Figures | None, base: Figures | None) -> None:
        if figures and base:
            table.append([title, source, f"{figures.first_token / base.first_token:.2f}"])

    for source in dict.fromkeys(row.source for row in means):
        small, one, two = (means.get(Row(scenario, source), {}) for scenario in (SMALL_CACHES, CHAT, TWO_REPLICAS))
        add(f"Gangway ÷ {LAST_RELEASE}, with small caches", source, small.get(GANGWAY), small.get(LAST_RELEASE))
        for name in NAMES:
            add(f"{name} with two replicas ÷ with one", source, two.get(name), one.get(name))
    return table


def _aligned(table: list[list[str]]) -> str:
    widths = [max(map(len, column)) for column in zip(*table, strict=True)]
    return "\n".join("   ".join(map(str.ljust, row, widths)).rstrip() for row in table)
