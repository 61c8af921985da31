"""Keeps the result of each job in a file of its own, so that an interrupted run continues."""

import json
import os
from pathlib import Path
from typing import NamedTuple


class Figures(NamedTuple):
    """Times are means in simulated seconds, unless named otherwise."""

    first_token: float
    first_token_p95: float
    first_token_p99: float
    later_token: float
    whole_answer: float
    hits: float
    """The share of the prompts' tokens that were in a cache."""


class Results:
    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def get(self, key: str) -> Figures | None:
        try:
            return Figures(**json.loads((self._folder / f"{key}.json").read_text())["figures"])
        except FileNotFoundError:
            return None

    def put(self, key: str, figures: Figures, notes: dict[str, object]) -> None:
        """The notes are for people who wonder about a result."""
        self._folder.mkdir(parents=True, exist_ok=True)
        partial = self._folder / f"{key}.{os.getpid()}"
        partial.write_text(json.dumps({"figures": figures._asdict(), **notes}) + "\n")
        partial.rename(self._folder / f"{key}.json")
