"""A job replays one workload through one router."""

import functools
import hashlib
from dataclasses import dataclass
from pathlib import Path

from replay import workload
from replay.routers import Pace, Router
from replay.scenarios import Scenario
from replay.site import Site
from replay.workload import Traffic, Workload

GENERATED = "generated"


@dataclass(frozen=True)
class Job:
    scenario: Scenario
    router: Router
    seed: int
    trace: Path | None
    speed: float | None
    """It replaces the router's own, unless that runs in lockstep."""

    def __str__(self) -> str:
        return f"{self.scenario.name}, {self.scenario.use}, {self.source}, {self.router.name}, seed {self.seed}"

    @property
    def source(self) -> str:
        """Says where the calls come from."""
        return self.trace.name if self.trace else GENERATED

    @property
    def workload(self) -> Workload:
        return workload.prepare(self.scenario.traffic, self.trace, self.seed)

    @property
    def site(self) -> Site:
        traffic = self.scenario.traffic
        return Site(traffic.gpu, self.router.layout(self.scenario.layout), traffic.engines)

    @property
    def pace(self) -> Pace | None:
        pace = self.router.pace(self.workload.mean_gap)
        return pace._replace(speed=self.speed) if pace and self.speed else pace

    @functools.cached_property
    def key(self) -> str:
        """Names the result. Two scenarios share it if they are the same for this router."""
        site, replica = self.site, self.router.replica(0, self.site, speed=1)
        router = (self.router.name, self.router.version(), replica.arguments, replica.environment)
        calls = _digest_of_workload(self.scenario.traffic, self.trace, self.seed)
        return _digest((router, calls, site.gpu.name, site.layout, self.seed, self.pace and self.speed))


@functools.cache
def _digest_of_workload(traffic: Traffic, trace: Path | None, seed: int) -> str:
    return _digest(workload.prepare(traffic, trace, seed))


def _digest(value: object) -> str:
    return hashlib.sha256(repr(value).encode()).hexdigest()[:20]
