"""The downloads of a model and of its additional repositories, which succeed or fail as one."""

from __future__ import annotations

import json
import re
from contextlib import suppress
from pathlib import Path
from typing import Any

from .access import Access
from .request import Request, listing, print_report
from .steps import Download


class Batch:
    """The first download is the model's own."""

    def __init__(self, volume: Path, arguments: dict[str, Any], access: Access) -> None:
        additional = arguments.pop("additional", [])
        request = Request(is_additional=False, **arguments)
        requests = [request] + [request._replace(is_additional=True, format="", **entry) for entry in additional]
        self.downloads = [Download(volume, request, access) for request in requests]
        self.own = self.downloads[0]

    def run(self) -> None:
        missing = [download for download in self.downloads if not download.prepare()]
        if missing:
            print_report(self.progress())
        # The model comes last. So a gated draft fails at once, and a Pod that has waited for the model finds the rest.
        for download in reversed(missing):
            download.download()

    def last_activity(self) -> float:
        return max(download.last_activity for download in self.downloads)

    def progress(self) -> dict[str, object]:
        done = sum(download.done_bytes() for download in self.downloads)
        report: dict[str, object] = {"commit": self.own.commit, "bytes": done, "total": self.total_bytes()}
        waits_for = [model for download in self.downloads for model in download.waits_for]
        if waits_for:
            report["message"] = f"it waits, because it does not fit beside the download of {listing(waits_for)}"
        return report

    def total_bytes(self) -> int:
        return sum(download.total_bytes() for download in self.downloads)

    def result(self) -> dict[str, object]:
        return {
            "commit": self.own.commit,
            "additional": [download.commit for download in self.downloads[1:]] or None,
            "format": "Mistral" if self.own.is_mistral else "",
            "bytes": self.total_bytes(),
            "total": self.total_bytes(),
            "complete": True,
            "message": self.remote_code_warning(),
        }

    def remote_code_warning(self) -> str:
        """An auto_map can name code as "org/repository--module.Class". Engines that know the model never load it."""
        repositories = set()
        for path in self.own.snapshot.folder.glob("*config.json"):
            with suppress(AttributeError, OSError, ValueError):
                auto_map = json.loads(path.read_bytes()).get("auto_map")
                repositories.update(re.findall(r'"([\w.-]+/[\w.-]+)--', json.dumps(auto_map)))
        repositories -= {download.request.model for download in self.downloads[1:]}
        if not repositories:
            return ""
        return (
            f"The model names code in {listing(sorted(repositories))}, which is not on the volume. "
            "If the engine needs that code, set HF_HUB_OFFLINE=0 in its container, or use weights.additional"
        )
