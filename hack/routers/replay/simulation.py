"""Keeps the simulated clock: it sends the calls, and lets the engines make their passes."""

import heapq
import math
import statistics
from dataclasses import dataclass
from typing import Protocol

from replay.engine import Engine, FirstToken
from replay.results import Figures
from replay.site import Stats
from replay.workload import Workload

STATS_INTERVAL = 0.05
"""The engines' metrics are this many seconds old at most. llm-d reads them that often, and no router more often."""
TICK = 0.05
"""While a router buffers calls, its timers get a chance to run at least this often, in seconds."""


class Network(Protocol):
    """The way through a router. Each method gets the simulated time."""

    def send(self, now: float, call: int) -> list[int]:
        """Returns the engines that may compute the call: all ranks of a port, if the router has named none.

        The list is empty if the router has buffered the call.
        """

    def released(self, now: float) -> list[tuple[int, list[int]]]:
        """Returns the buffered calls that have since reached a port, each with its engines."""

    def first_token(self, now: float, call: int) -> None: ...

    def end(self, now: float, call: int, cached_tokens: int) -> None: ...

    def publish(self, now: float, stats: list[Stats]) -> None: ...


@dataclass
class _Answer:
    first_token: float
    cached_tokens: int
    end: float = math.nan


class Simulation:
    def __init__(self, workload: Workload, engines: list[Engine], network: Network) -> None:
        self._workload, self._engines, self._network = workload, engines, network
        self._pass_ends: list[tuple[float, int]] = []
        self._answers: dict[int, _Answer] = {}
        self._buffered = 0
        self._next_tick = math.inf

    def run(self) -> Figures:
        published = -1.0
        for number, call in enumerate(self._workload.calls):
            reading = call.at // STATS_INTERVAL * STATS_INTERVAL
            if reading > published:
                self._run_until(reading)
                self._network.publish(reading, [engine.stats for engine in self._engines])
                published = reading
            self._run_until(call.at)
            if ranks := self._network.send(call.at, number):
                self._deliver(call.at, number, ranks)
            else:
                self._buffered += 1
            self._collect(call.at)
        self._run_until(math.inf)
        return self._figures()

    def _deliver(self, now: float, number: int, ranks: list[int]) -> None:
        index = self._choose_rank(ranks, turn=number)
        self._engines[index].accept(number, self._workload.calls[number])
        if not self._engines[index].is_busy:
            self._begin_pass(now, index)

    def _collect(self, now: float) -> None:
        """Delivers the calls that the router has released. Their wait counts toward their time to first token."""
        if self._buffered:
            for number, ranks in self._network.released(now):
                self._buffered -= 1
                self._deliver(now, number, ranks)
        self._next_tick = now + TICK if self._buffered else math.inf

    def _choose_rank(self, ranks: list[int], turn: int) -> int:
        """The rule of vLLM's API server, in DPLBAsyncMPClient.get_core_engine_for_request."""

        def score(index: int) -> float:
            engine = self._engines[index]
            return engine.open_requests + 6 * engine.stats.waiting * max(0, engine.stats.cache_usage - 0.5)

        first = turn % len(ranks)
        return min(ranks[first:] + ranks[:first], key=score)

    def _begin_pass(self, now: float, index: int) -> None:
        seconds = self._engines[index].begin_pass()
        if seconds is not None:
            heapq.heappush(self._pass_ends, (now + seconds, index))

    def _run_until(self, limit: float) -> None:
        while self._pass_ends or self._buffered:
            now = min(self._next_tick, self._pass_ends[0][0] if self._pass_ends else math.inf)
            if now > limit:
                return
            if now == self._next_tick:
                self._collect(now)
            else:
                self._end_pass(*heapq.heappop(self._pass_ends))

    def _end_pass(self, now: float, index: int) -> None:
        has_first_token = False
        for event in self._engines[index].end_pass():
            if not isinstance(event, FirstToken):
                self._answers[event.call].end = now
                self._network.end(now, event.call, self._answers[event.call].cached_tokens)
            elif event.call not in self._answers:  # After a preemption, a prompt is computed again.
                self._answers[event.call] = _Answer(now, event.cached_tokens)
                self._network.first_token(now, event.call)
                has_first_token = True
        # A real engine does not wait for the router's reaction, so a released call misses the next pass.
        self._begin_pass(now, index)
        if has_first_token:
            self._collect(now)

    def _figures(self) -> Figures:
        calls = self._workload.calls
        counted = [(calls[number], self._answers[number]) for number in range(self._workload.warm_up, len(calls))]
        waits = [answer.first_token - call.at for call, answer in counted]
        percentiles = statistics.quantiles(waits, n=100, method="inclusive")
        later_tokens = sum(call.output_tokens - 1 for call, _ in counted)
        return Figures(
            first_token=statistics.fmean(waits),
            first_token_p95=percentiles[94],
            first_token_p99=percentiles[98],
            later_token=sum(answer.end - answer.first_token for _, answer in counted) / max(1, later_tokens),
            whole_answer=statistics.fmean(answer.end - call.at for call, answer in counted),
            hits=sum(answer.cached_tokens for _, answer in counted) / sum(call.prompt_tokens for call, _ in counted),
        )
