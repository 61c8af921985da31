"""The steps of the download of one repository."""

from __future__ import annotations

import hashlib
import os
import time
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import suppress
from functools import cached_property
from pathlib import Path

from .access import Access
from .choice import choose, has_consolidated, is_enough, mistral_copy, wants_mistral
from .folders import ModelFolder, Snapshot, has_file, move
from .hub import Hub
from .place import PLACES
from .request import COMMIT, DownloadError, File, Request, check_names
from .room import Room

PARALLEL_FILES = 4


class Download:
    """The steps run in a thread, and the main thread reads how far they are."""

    def __init__(self, volume: Path, request: Request, access: Access) -> None:
        self.caches = volume / request.cache_folder
        self.model_folder = ModelFolder(volume / request.model_folder)
        self.place = PLACES[request.task]
        self.room = Room(self.model_folder, self.place)
        self.request = request
        self.access = access
        self.commit = ""
        self.is_mistral = False
        self.is_finished = False
        self.files: list[File] = []
        self.waits_for: list[str] = []
        self.last_activity = time.monotonic()

    @property
    def snapshot(self) -> Snapshot:
        return self.snapshot_of(self.is_mistral)

    def snapshot_of(self, is_mistral: bool) -> Snapshot:
        suffix = self.request.mistral_suffix if is_mistral else self.request.folder_suffix
        return Snapshot(self.model_folder.path / (self.commit + suffix))

    @cached_property
    def hub(self) -> Hub:
        """Files that are on the volume need no hub, and no client for it."""
        return Hub(self.access, self.request, self.model_folder.scratch)

    def prepare(self) -> bool:
        """Finds the commit and its files. Returns true if nothing is left to download."""
        check_names(self.request)
        if self.request.task == "Resolve":
            self.commit = self.hub.resolve()
            self.choose_files()
            self.hub.check_access(self.commit, max(self.files, key=lambda file: file.size))
            return True
        self.caches.mkdir(exist_ok=True)
        # The root file system may be read-only.
        os.environ["TMPDIR"] = str(self.caches)
        if COMMIT.fullmatch(self.request.revision):
            self.commit = self.request.revision
            if self.find_finished() or self.wait_for_same_files():
                return True
        self.commit = self.hub.resolve()
        if self.find_finished():
            return True
        self.choose_files()
        return False

    def download(self) -> None:
        # The download for which this one waits may want the same files.
        while not self.snapshot.is_complete():
            if self.try_to_begin():
                self.fetch_all()
                self.snapshot.publish()
                self.model_folder.remove_unfinished(keep=self.snapshot)
                break
            self.pause()
        self.is_finished, self.waits_for = True, []
        # Two batches that kept their locks could each wait for a repository of the other.
        self.model_folder.remove_scratch()
        self.model_folder.lock.release()

    def pause(self) -> None:
        self.note_activity()
        time.sleep(0.5)

    def wait_for_same_files(self) -> bool:
        """The Pods of a node start together. Only the first needs the hub, which limits its callers."""
        self.is_mistral = self.request.format == "Mistral" and not self.request.include
        while self.snapshot.partial.exists() and self.room.may_be_in_use():
            self.files = self.snapshot.files()
            self.pause()
        return self.find_finished()

    def find_finished(self) -> bool:
        """Looks for a download of the commit whose files show that they are the ones for the engine."""
        usual, mistral = self.snapshot_of(is_mistral=False), self.snapshot_of(is_mistral=True)
        if usual.is_complete() and (has_consolidated(usual.files()) or not wants_mistral(usual.files(), self.request)):
            self.is_mistral, self.files = False, usual.files()
        elif mistral.is_complete() and wants_mistral(mistral.files(), self.request):
            self.is_mistral, self.files = True, mistral.files()
        else:
            return False
        self.is_finished = is_enough(self.files, self.request)
        return self.is_finished

    def choose_files(self) -> None:
        files = self.hub.list_files(self.commit)
        mistral = mistral_copy(files, self.request)
        self.is_mistral, self.files = bool(mistral), mistral or choose(files, self.request)

    def try_to_begin(self) -> bool:
        """Takes the lock of the model and the room for its files, or neither."""
        if not self.room.lock.try_to_take():
            return False
        has_begun = False
        try:
            if self.model_folder.lock.try_to_take() and not self.snapshot.is_complete():
                self.model_folder.remove_scratch()
                self.snapshot.begin(self.files)
                self.model_folder.link_known_files(self.snapshot)
                self.waits_for = self.room.make_for(self.snapshot)
                has_begun = not self.waits_for
        finally:
            if not has_begun:
                self.model_folder.lock.release()
            self.room.lock.release()
        return has_begun

    def fetch_all(self) -> None:
        pool = ThreadPoolExecutor(PARALLEL_FILES)
        try:
            for task in as_completed([pool.submit(self.fetch, file) for file in self.files]):
                task.result()
        finally:
            # After a failure, the files that are on their way are finished for the next attempt.
            pool.shutdown(cancel_futures=True)

    def fetch(self, file: File) -> None:
        target = self.snapshot.partial / file.path
        if target.exists() and self.is_intact(target, file):
            return
        target.unlink(missing_ok=True)
        if self.place.reserve:
            # Other namespaces and the kubelet write to this disk too.
            self.room.require(file.size)
        fetched = self.hub.fetch(self.commit, file)
        if not self.is_intact(fetched, file):
            raise DownloadError(
                "ChecksumMismatch",
                f"{file.path} arrived with another size or checksum than the hub lists. "
                "If this repeats, check the mirror or the proxy",
            )
        # Without this, a crash of the node could leave a published file without its data.
        with fetched.open("r+b") as stream:
            os.fsync(stream.fileno())
        # Some volumes have fixed modes.
        with suppress(OSError):
            fetched.chmod(0o644)
        move(fetched, target)

    def is_intact(self, path: Path, file: File) -> bool:
        if path.stat().st_size != file.size:
            return False
        if not file.checksum:
            return True
        is_git_blob = len(file.checksum) == 40
        digest = hashlib.sha1(b"blob %d\0" % file.size, usedforsecurity=False) if is_git_blob else hashlib.sha256()
        with path.open("rb") as stream:
            while block := stream.read(1 << 20):
                digest.update(block)
                self.note_activity()
        return digest.hexdigest() == file.checksum

    def note_activity(self) -> None:
        self.last_activity = time.monotonic()

    def total_bytes(self) -> int:
        return sum(file.size for file in self.files)

    def done_bytes(self) -> int:
        if self.is_finished:
            return self.total_bytes()
        whole = sum(file.size for file in self.files if has_file(self.snapshot.partial, file))
        return min(self.total_bytes(), whole + self.model_folder.bytes_in_flight())
