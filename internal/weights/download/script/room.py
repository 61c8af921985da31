"""The room on a volume that several downloads share.

Two downloads that each fit could fill the volume together, and then neither would end. So a download begins only if
there is room for it and for all that the running ones still need. Downloads decide that one at a time, under the lock
of the volume, and keep the lock of their model only if they begin. Whoever holds a model's lock is therefore running.
"""

from __future__ import annotations

import math
import shutil
import time
from contextlib import suppress

from .folders import Lock, ModelFolder, Snapshot
from .place import Place

# Gangway repeats a failed download at least once an hour. Files that have lain for this long belong to no model.
ABANDONED_SECONDS = 24 * 3600


def in_units(size: float) -> str:
    return f"{size / 2**30:.1f} GiB" if size >= 2**30 else f"{size / 2**20:.1f} MiB"


class Room:
    """What the volume has left for the downloads of one model."""

    def __init__(self, own: ModelFolder, place: Place) -> None:
        self.own = own
        self.place = place
        self.lock = Lock(own.path.parent)

    def free_bytes(self) -> float:
        usage = shutil.disk_usage(self.own.path)
        # Some network volumes report no size at all.
        return max(0, usage.free - usage.total * self.place.reserve) if usage.total > 0 else math.inf

    def require(self, needed: int) -> None:
        free = self.free_bytes()
        if needed > free:
            beside = f" beside the {self.place.reserve:.0%} that must stay free" if self.place.reserve else " free"
            raise self.place.full(
                f"The files need {in_units(needed)} more, and {self.place.name} has {in_units(free)}{beside}"
            )

    def may_be_in_use(self) -> bool:
        """Returns false only if no download of this model runs."""
        is_idle = self.lock.try_to_take() and self.own.lock.try_to_take()
        self.own.lock.release()
        self.lock.release()
        return not is_idle

    def make_for(self, target: Snapshot) -> list[str]:
        """Returns the models for which the target must wait. The caller holds both locks."""
        needed = target.missing_bytes()
        promised = self.visit_others(keep_seconds=ABANDONED_SECONDS)
        if needed + sum(promised.values()) <= self.free_bytes():
            return []
        self.own.remove_unfinished(keep=target)
        promised = self.visit_others(keep_seconds=-math.inf)
        self.require(needed)
        return sorted(promised) if needed + sum(promised.values()) > self.free_bytes() else []

    def visit_others(self, keep_seconds: float) -> dict[str, int]:
        """Frees what downloads that do not run have left. Returns the bytes that the running ones need, by model."""
        promised = {}
        for path in self.own.path.parent.iterdir():
            other = ModelFolder(path)
            # A folder may be deleted meanwhile, or belong to someone who lets no one else in.
            with suppress(OSError):
                unfinished = other.unfinished()
                if path == self.own.path or not unfinished:
                    continue
                if not other.lock.try_to_take():
                    missing = max(snapshot.missing_bytes() for snapshot in unfinished)
                    promised[path.name.replace("--", "/")] = max(0, missing - other.bytes_in_flight())
                    continue
                try:
                    other.remove_scratch()
                    if all(time.time() - snapshot.partial.stat().st_mtime > keep_seconds for snapshot in unfinished):
                        other.remove_unfinished()
                finally:
                    other.lock.release()
        return promised
