"""Runs a download, and reports how far it is and how it has ended."""

from __future__ import annotations

import json
import linecache
import logging
import os
import queue
import signal
import sys
import threading
import time
from contextlib import suppress
from pathlib import Path
from typing import NoReturn

from .access import Access, RedactedLog
from .batch import Batch
from .request import DownloadError, print_report

REPORT_SECONDS = 5
# Generous, because a mirror may fetch a whole file before it sends the first byte.
STALL_SECONDS = 600
MAX_REPORT_BYTES = 4096


def supervise(batch: Batch) -> DownloadError | None:
    """Runs a batch and prints its progress, until it ends, stalls or is stopped."""
    outcomes: queue.SimpleQueue[DownloadError | None] = queue.SimpleQueue()

    def run() -> None:
        try:
            batch.run()
            outcomes.put(None)
        except DownloadError as failure:
            outcomes.put(failure)
        except Exception as error:
            logging.exception("The download failed")
            outcomes.put(batch.own.place.failure(error) or DownloadError("DownloadFailed", f"{error!r}. See the log"))

    # The first process of a container ignores a signal for which it has no handler.
    stopped = DownloadError("Interrupted", "The Pod was stopped. The next attempt keeps the finished files")
    signal.signal(signal.SIGTERM, lambda *_: outcomes.put(stopped))
    threading.Thread(target=run, daemon=True).start()

    # Not every call of the library has a timeout.
    previous = None
    while time.monotonic() - batch.last_activity() < STALL_SECONDS:
        with suppress(queue.Empty):
            return outcomes.get(timeout=REPORT_SECONDS)
        progress = batch.progress()
        print_report(progress)
        if progress != previous:
            batch.own.note_activity()
        previous = progress
    return DownloadError("Stalled", f"Nothing arrived for {STALL_SECONDS} s. Check the network and the volume")


def end(exit_code: int, report: dict[str, object]) -> NoReturn:
    # The kubelet would cut a longer message, which then is no JSON.
    while len(json.dumps(report)) > MAX_REPORT_BYTES:
        message = str(report["message"])
        report["message"] = message[: len(message) // 2] + "..."
    print_report(report)
    with suppress(OSError), Path(os.environ.get("TERMINATION_LOG", "/dev/termination-log")).open("r+") as stream:
        stream.write(json.dumps(report))
    # An orderly exit would wait for the threads that still fetch files.
    os._exit(exit_code)


def main(source: str) -> None:
    # No file has the source, so a traceback would show none of its lines.
    linecache.cache["download"] = (0, None, source.splitlines(), "")
    # Jobs of different users and groups share the folders. The claim decides who can reach them.
    os.umask(0)
    access = Access()
    logging.basicConfig(handlers=[RedactedLog(access)], force=True)
    logging.captureWarnings(True)

    batch = Batch(Path(sys.argv[1]), json.loads(sys.argv[2]), access)
    failure = supervise(batch)
    for download in batch.downloads:
        download.model_folder.remove_scratch()
    if failure is None:
        end(0, batch.result())
    report = batch.progress()
    report.update(reason=failure.reason, message=access.redact(str(failure)), retryAfterSeconds=failure.retry_after)
    end(failure.exit_code, report)
