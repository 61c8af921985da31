"""The folder of a model. It holds:

NAME/          a finished download: plain files, and nothing else. NAME begins with the commit
NAME.partial/  the whole files of an unfinished download. One rename publishes them
NAME.json      the manifest: path, size and checksum of each file that belongs in those two
.scratch/      all that the client library writes, such as parts of files
.lock          held by the one download that may write here
"""

from __future__ import annotations

import fcntl
import json
import os
import shutil
from contextlib import suppress
from pathlib import Path

from .request import COMMIT, File, stays_in_folder


class Lock:
    """The lock of a folder. It ends with the process, however that ends."""

    def __init__(self, folder: Path) -> None:
        self.path = folder / ".lock"
        self.descriptor: int | None = None

    def try_to_take(self) -> bool:
        self.path.parent.mkdir(parents=True, exist_ok=True)
        descriptor = os.open(self.path, os.O_CREAT | os.O_RDWR, 0o666)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            os.close(descriptor)
            return False
        self.descriptor = descriptor
        return True

    def release(self) -> None:
        if self.descriptor is not None:
            descriptor, self.descriptor = self.descriptor, None
            os.close(descriptor)


def has_file(folder: Path, file: File) -> bool:
    try:
        return (folder / file.path).stat().st_size == file.size
    except OSError:
        return False


def move(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    source.replace(target)


class Snapshot:
    """The place of one choice of files from one commit."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.partial = folder.with_suffix(".partial")
        self.manifest = folder.with_suffix(".json")

    def files(self) -> list[File]:
        try:
            files = [File(**entry) for entry in json.loads(self.manifest.read_bytes())]
        except (OSError, TypeError, ValueError):
            return []
        return [file for file in files if stays_in_folder(file.path)]

    def is_complete(self) -> bool:
        """Looks at each file, because people delete weights by hand."""
        files = self.files()
        return bool(files) and all(has_file(self.folder, file) for file in files)

    def missing_bytes(self) -> int:
        return sum(file.size for file in self.files() if not has_file(self.partial, file))

    def begin(self, files: list[File]) -> None:
        if self.files() != files:
            # Another version of this script may have chosen other files.
            shutil.rmtree(self.partial, ignore_errors=True)
            self.manifest.write_text(json.dumps([file._asdict() for file in files]))
        self.partial.mkdir(exist_ok=True)

    def publish(self) -> None:
        if not self.folder.exists() or not any(self.folder.iterdir()):
            self.partial.replace(self.folder)
            return
        # This is a repair. Running Pods may have mounted the folder, and would not see one that replaced it.
        for file in self.files():
            move(self.partial / file.path, self.folder / file.path)
        shutil.rmtree(self.partial)


class ModelFolder:
    """All snapshots of one model."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.scratch = path / ".scratch"
        self.lock = Lock(path)

    def snapshots(self) -> list[Snapshot]:
        return [Snapshot(path.with_suffix("")) for path in self.path.glob("*.json") if COMMIT.match(path.name)]

    def link_known_files(self, target: Snapshot) -> None:
        """Hard links share the bytes, and still let each snapshot be deleted alone."""
        known = {
            file.checksum: folder / file.path
            for snapshot in self.snapshots()
            for file in snapshot.files()
            for folder in (snapshot.partial, snapshot.folder)
            if file.checksum and has_file(folder, file)
        }
        for file in target.files():
            if file.checksum in known:
                link = target.partial / file.path
                link.parent.mkdir(parents=True, exist_ok=True)
                # Some volumes have no links, and Linux refuses one to another user's file. The file is fetched then.
                with suppress(OSError):
                    os.link(known[file.checksum], link)

    def unfinished(self) -> list[Snapshot]:
        return [snapshot for snapshot in self.snapshots() if snapshot.partial.exists()]

    def remove_unfinished(self, keep: Snapshot | None = None) -> None:
        for snapshot in self.snapshots():
            if keep is None or snapshot.folder != keep.folder:
                shutil.rmtree(snapshot.partial, ignore_errors=True)
                if not snapshot.folder.exists():
                    snapshot.manifest.unlink()

    def remove_scratch(self) -> None:
        if self.lock.descriptor is not None:
            shutil.rmtree(self.scratch, ignore_errors=True)

    def bytes_in_flight(self) -> int:
        total = 0
        for folder, _, names in os.walk(self.scratch / "files"):
            for name in names:
                # A file may have moved on. One that is written out of order is longer than its data.
                with suppress(OSError):
                    status = Path(folder, name).stat()
                    total += min(status.st_size, status.st_blocks * 512)
        return total
