"""Drives the program in ../wire, whose file commands.go describes the messages."""

import contextlib
import json
import random
import subprocess
from pathlib import Path
from typing import IO, cast

from replay.engine import Engine
from replay.gpus import CHUNK_TOKENS
from replay.programs import build
from replay.routers import Pace, Router
from replay.site import CONTROL_PLANE, PAGE_TOKENS, Site, Stats, events_port
from replay.trace import BLOCK_TOKENS
from replay.workload import Workload

MAX_LATE = 0.02
EVENTS_OF_A_CALL = 3


class SlippedError(Exception):
    """A larger share of the events than MAX_LATE was later than the pace tolerates."""


class WireError(Exception):
    """The program has ended early, and has said why."""


def install() -> Path:
    return build("./hack/routers/wire", "wire")


class Wire:
    """A simulation's Network."""

    def __init__(self, workload: Workload, engines: list[Engine], router: Router, site: Site, seed: int) -> None:
        self._workload, self._engines, self._router, self._site, self._seed = workload, engines, router, site, seed
        self.late = 0.0
        """The share of all events that has been late."""
        self._unplaced = len(workload.calls)
        self._chance = random.Random(seed)
        self._process = subprocess.Popen([install()], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self._input, self._output = cast(IO[str], self._process.stdin), cast(IO[str], self._process.stdout)

    def start(self, pace: Pace | None) -> None:
        """Returns when the router is ready."""
        router, site = self._router, self._site
        replicas = [router.replica(number, site, pace.speed if pace else 1) for number in range(site.layout.replicas)]
        self._write(
            program=str(router.install()),
            protocol=router.protocol,
            replicas=[{**vars(r), "checks": [check._asdict() for check in r.checks]} for r in replicas],
            awaits_scrapes=router.awaits_scrapes,
            short_prompts_first=router.short_prompts_first,
            pace=pace and pace._asdict(),
            control_plane=CONTROL_PLANE,
            seed=self._seed,
            engines={
                "ports": site.ports,
                "ranks": site.layout.ranks,
                "cached_tokens": site.layout.cached_tokens,
                "cache_labels": self._engines[0].cache_labels(site.layout.ranks),
                "page_tokens": PAGE_TOKENS,
                "pages": site.gpu.cache_tokens // PAGE_TOKENS,
                "chunk_tokens": CHUNK_TOKENS,
                "events": [f"tcp://127.0.0.1:{events_port(index)}" for index in range(len(self._engines))],
            },
        )
        json.loads(self._read_line())

    def send(self, now: float, call: int) -> list[int]:
        if self._router.protocol == "selector":
            for engine in self._engines:
                engine.flush_events()
        request, blocks = self._workload.calls[call], []
        for index, block in enumerate(request.blocks):
            tokens = min(BLOCK_TOKENS, request.prompt_tokens - index * BLOCK_TOKENS)
            blocks.append((block, tokens, round(tokens * self._workload.bytes_per_token[block])))
        replica = self._chance.randrange(self._site.layout.replicas)
        self._write(op="send", at=now, call=call, replica=replica, blocks=blocks)
        choice = json.loads(self._read_line())
        self.late = choice["late"] / (EVENTS_OF_A_CALL * len(self._workload.calls))
        if self.late > MAX_LATE:
            raise SlippedError
        self._unplaced -= bool(choice["engines"])
        return list(choice["engines"] or [])

    def released(self, now: float) -> list[tuple[int, list[int]]]:
        self._write(op="collect", at=now)
        releases = json.loads(self._read_line())
        self._unplaced -= len(releases)
        return [(release["call"], release["engines"]) for release in releases]

    def first_token(self, now: float, call: int) -> None:
        self._tell(now, op="first_token", call=call)

    def end(self, now: float, call: int, cached_tokens: int) -> None:
        request = self._workload.calls[call]
        usage = {"prompt": request.prompt_tokens, "cached": cached_tokens, "output": request.output_tokens}
        self._tell(now, op="end", call=call, usage=usage)

    def publish(self, now: float, stats: list[Stats]) -> None:
        self._tell(now, op="publish", stats=[vars(values) for values in stats])

    def close(self) -> None:
        with contextlib.suppress(BrokenPipeError):
            self._input.close()
        self._process.wait()

    def _tell(self, now: float, **command: object) -> None:
        if self._unplaced:  # After that, the router has nothing left to choose.
            self._write(at=now, **command)

    def _write(self, **message: object) -> None:
        try:
            print(json.dumps(message), file=self._input, flush=True)
        except BrokenPipeError:
            raise WireError from None

    def _read_line(self) -> str:
        line = self._output.readline()
        if not line:
            raise WireError
        return line
