"""Fills the compile cache of a node with what other nodes have compiled. It only reads their folders.

The arguments are the folder of the model's caches and the name of the node. The kubelet expands variables in this
text, so it has no dollar sign.
"""

import os
import shutil
import sys
import tempfile
from contextlib import suppress
from fnmatch import fnmatch
from pathlib import Path

# Each node has taken what those before it had, so the latest few have nearly everything.
SOURCES = 4
# Larger files are binaries, which are never changed in place. Hard links keep them from filling the volume.
LARGE_BYTES = 1 << 20
NOT_COPIED = ("nodes", ".*", "tmp", "tmp.*", "*.tmp", "lock", "locks", "*.lock")


def entries(folder: Path) -> list[Path]:
    return [path for path in folder.iterdir() if not any(fnmatch(path.name, pattern) for pattern in NOT_COPIED)]


def state(path: Path) -> object:
    if path.is_dir():
        return {entry.name: state(entry) for entry in entries(path)}
    status = path.stat()
    return status.st_size, status.st_mtime_ns


class Seed:
    def __init__(self, source: Path, own: Path) -> None:
        self.old_prefix, self.new_prefix = bytes(source) + b"/", bytes(own) + b"/"
        self.own = own

    def add_missing(self, source: Path, target: Path) -> None:
        for entry in entries(source):
            # Its node may remove an entry meanwhile, and another Pod of this node may add it.
            with suppress(OSError):
                if not (target / entry.name).exists():
                    self.add(entry, target / entry.name)
                elif entry.is_dir():
                    self.add_missing(entry, target / entry.name)

    def add(self, source: Path, target: Path) -> None:
        """An engine must see all of a kernel or nothing, so this leaves out what changes while it is copied."""
        with tempfile.TemporaryDirectory(prefix=".", dir=self.own) as scratch:
            before = state(source)
            self.copy(source, Path(scratch, "copy"))
            if state(source) == before:
                Path(scratch, "copy").rename(target)

    def copy(self, source: Path, target: Path) -> None:
        if source.is_dir():
            target.mkdir()
            for entry in entries(source):
                self.copy(entry, target / entry.name)
        elif source.suffix in (".json", ".py"):
            # Triton and vLLM list their files with whole paths.
            target.write_bytes(source.read_bytes().replace(self.old_prefix, self.new_prefix))
        elif source.stat().st_size < LARGE_BYTES:
            shutil.copy(source, target)
        else:
            try:
                os.link(source, target)
            except OSError:
                shutil.copy(source, target)


def seeded_at(node: Path) -> float:
    try:
        return (node / ".seeded").stat().st_mtime
    except OSError:
        return 0


def main() -> None:
    caches = Path(sys.argv[1])
    own = caches / "nodes" / sys.argv[2]
    own.mkdir(parents=True, exist_ok=True)
    others = sorted((node for node in own.parent.iterdir() if node != own), key=seeded_at, reverse=True)
    # Pods of Gangway 0.4.0 compile to the folder of the model itself.
    for source in [*others[:SOURCES], caches]:
        with suppress(OSError):
            Seed(source, own).add_missing(source, own)
    (own / ".seeded").touch()


if __name__ == "__main__":
    main()
