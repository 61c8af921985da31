"""Runs each job in a process and a network of its own. They are forked, since vLLM takes as long to import as a job."""

import contextlib
import fcntl
import gc
import os
import socket
import struct
import sys
import time
import traceback

from replay import engine, site, wire
from replay.engine import Engine
from replay.jobs import Job
from replay.results import Figures, Results
from replay.routers import Pace
from replay.simulation import Simulation

TRIES = 3


class RefusedError(Exception):
    """A job has no result that can be trusted."""


def run_all(jobs: list[Job], results: Results, at_once: int) -> int:
    """Returns how many have failed."""
    wire.install()
    for job in jobs:
        job.router.install()
    engine.model_config()
    gc.freeze()
    running = failed = 0
    for number, job in enumerate(jobs, 1):
        if running == at_once:
            running, failed = running - 1, failed + bool(os.wait()[1])
        running += 1
        if os.fork() == 0:
            _run_and_exit(job, results, f"{number}/{len(jobs)} {job}")
    return failed + sum(bool(os.wait()[1]) for _ in range(running))


def _run_and_exit(job: Job, results: Results, title: str) -> None:
    status = 1
    try:
        _isolate()
        began = time.monotonic()
        figures, pace, late = _replay_in_time(job, title)
        seconds, cpu = time.monotonic() - began, sum(os.times()[:4])
        results.put(job.key, figures, {"job": str(job), "pace": pace, "late": late, "seconds": seconds, "cpu": cpu})
        _say(f"{title}: first token {figures.first_token:.3f} s; took {seconds:.0f} s, and {cpu:.0f} s of CPU time")
        status = 0
    except RefusedError as error:
        _say(f"{title}: error: {error}")
    except wire.WireError:
        _say(f"{title}: error: the replay has ended early (above)")
    except Exception:
        traceback.print_exc()
    finally:
        os._exit(status)


def _replay_in_time(job: Job, title: str) -> tuple[Figures, Pace | None, float]:
    pace = job.pace
    for _ in range(TRIES):
        try:
            figures, late = _replay(job, pace)
            return figures, pace, late
        except wire.SlippedError:
            assert pace
            _say(f"{title}: too many events were late at {pace.speed:.1f} times the speed of life")
            pace = pace._replace(speed=pace.speed / 2)
    raise RefusedError("the machine is too busy; stop other programs, lower JOBS or SPEED, or set CLOCK=simulated")


def _replay(job: Job, pace: Pace | None) -> tuple[Figures, float]:
    gc.disable()  # A collection would stop the replay for longer than a pace tolerates.
    publishes = job.router.protocol == "selector"
    addresses = [f"tcp://*:{site.events_port(i)}" if publishes else None for i in range(job.site.engines)]
    engines = [Engine(job.site.gpu, address) for address in addresses]
    with contextlib.closing(wire.Wire(job.workload, engines, job.router, job.site, job.seed)) as network:
        network.start(pace)
        return Simulation(job.workload, engines, network).run(), network.late


def _isolate() -> None:
    """Leaves only a loopback device. Some routers listen on all addresses, and jobs use the same ports."""
    is_root = os.geteuid() == 0
    try:
        os.unshare(os.CLONE_NEWNET if is_root else os.CLONE_NEWNET | os.CLONE_NEWUSER)
        with socket.socket() as any_socket:
            set_interface_flags, up = 0x8914, 1
            fcntl.ioctl(any_socket, set_interface_flags, struct.pack("16sH22x", b"lo", up))
    except OSError as error:
        raise RefusedError(
            f"cannot make a network namespace ({error}); run as root, or allow user namespaces"
        ) from error


def _say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)
