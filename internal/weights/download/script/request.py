"""What a download is asked for, how it can fail, and how it reports."""

from __future__ import annotations

import json
import os
import re
import sys
from collections.abc import Iterable
from typing import NamedTuple

COMMIT = re.compile(r"[0-9a-f]{40}")


class Request(NamedTuple):
    """Request in download.go explains the fields."""

    model: str
    revision: str
    include: list[str]
    task: str
    format: str
    model_folder: str
    folder_suffix: str
    mistral_suffix: str
    cache_folder: str
    is_additional: bool

    @property
    def field(self) -> str:
        """Where the user has named the repository."""
        return "weights.additional[]" if self.is_additional else "weights"


class File(NamedTuple):
    path: str
    size: int
    # The SHA-256 of a large file, Git's SHA-1 of a small one, or empty if the hub gives neither.
    checksum: str


class DownloadError(Exception):
    """A failure that a later attempt may not have."""

    exit_code = 1

    def __init__(self, reason: str, message: str, retry_after: int = 0) -> None:
        super().__init__(message)
        self.reason = reason
        self.retry_after = retry_after


class NeedsUserError(DownloadError):
    """A failure that lasts until someone corrects a name, a token or the volume."""

    exit_code = 3


def check_names(request: Request) -> None:
    """Admission checks these too, but it can be turned off. Command in download.go gives a wrong name no folder."""
    if not request.model_folder:
        raise NeedsUserError(
            "InvalidName", f"{request.field}.model must be a name like Qwen/Qwen3-8B, not {request.model!r}"
        )
    if not stays_in_folder(request.revision):
        raise NeedsUserError(
            "InvalidName", f"{request.field}.revision must be a branch, a tag or a commit, not {request.revision!r}"
        )


def stays_in_folder(path: str) -> bool:
    return "\0" not in path and all(part not in ("", ".", "..") for part in path.split("/"))


def listing(names: Iterable[str], limit: int = 10) -> str:
    names = list(names)
    rest = f" and {len(names) - limit} more" if len(names) > limit else ""
    return (", ".join(names[:limit]) or "nothing") + rest


def print_report(report: dict[str, object]) -> None:
    # One write, so that no other thread can print in the middle of the line.
    os.write(sys.stdout.fileno(), (json.dumps(report) + "\n").encode())
