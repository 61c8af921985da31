"""Reads traces in the format of Mooncake, plain or compressed with xz."""

import json
import lzma
import math
import random
import statistics
from dataclasses import dataclass, replace
from itertools import pairwise
from pathlib import Path

BLOCK_TOKENS = 512
MAX_TOKENS = 262_144
MIN_REQUESTS = 12


@dataclass(frozen=True)
class Call:
    """A request. Two prompts have the same block if they are equal up to its end. The last block may be partial."""

    at: float
    """Seconds from any start."""
    blocks: tuple[int, ...]
    prompt_tokens: int
    output_tokens: int


class BadTraceError(Exception):
    """The file is no trace that can be replayed."""


def read(file: Path) -> list[Call]:
    """Returns the calls in the order of their times."""
    try:
        data = lzma.decompress(file.read_bytes()) if file.suffix == ".xz" else file.read_bytes()
        lines = data.decode("utf-8-sig").splitlines()
    except (OSError, UnicodeDecodeError, lzma.LZMAError) as error:
        raise BadTraceError(f"cannot read the trace {file} as text: {error}") from error
    calls: list[Call] = []
    numbers: dict[tuple[int, str], int] = {}
    for number, line in enumerate(lines, 1):
        try:
            if line.strip():
                calls.append(_parse(line, numbers))
        except (KeyError, TypeError, ValueError, OverflowError) as error:
            needs = "a JSON object with timestamp, output_length, hash_ids and optionally input_length"
            raise BadTraceError(f"{file}:{number}: {error!r}; each line must be {needs}") from error
    if len(calls) < MIN_REQUESTS or len({call.at for call in calls}) == 1:
        raise BadTraceError(f"{file} has {len(calls)} requests; it needs {MIN_REQUESTS} or more, at different times")
    return sorted(calls, key=lambda call: call.at)


def _parse(line: str, numbers: dict[tuple[int, str], int]) -> Call:
    """Numbers each block by its name and its predecessor, so the trace's names need not stand for whole prefixes."""
    row = json.loads(line)
    names, at = row["hash_ids"], float(row["timestamp"]) / 1000
    if not isinstance(names, list) or not names or not math.isfinite(at):
        raise ValueError("hash_ids must be a list that is not empty, and timestamp a number")
    prompt, output = int(row.get("input_length", len(names) * BLOCK_TOKENS)), max(1, int(row["output_length"]))
    needed = math.ceil(prompt / BLOCK_TOKENS)
    if not 0 < needed <= len(names) <= needed + 1:
        raise ValueError(f"input_length is {prompt}, which is not {len(names)} blocks of {BLOCK_TOKENS} tokens")
    if prompt + output > MAX_TOKENS:
        raise ValueError(f"the request has {prompt + output} tokens, and the engines take {MAX_TOKENS}")
    blocks = [-1]
    for name in names[:needed]:
        blocks.append(numbers.setdefault((blocks[-1], str(name)), len(numbers)))
    return Call(at, tuple(blocks[1:]), prompt, output)


def spread_over_ticks(calls: list[Call], seed: int) -> list[Call]:
    """Delays each call by a random part of a tick, and keeps their order.

    A tick is the usual step between two times of the trace. The clock of Mooncake's chats ticks every 3 s, so they
    would otherwise arrive in bursts that never happened. A trace with exact times is shifted a little, so seeds differ.
    """
    ticks = sorted({call.at for call in calls})
    tick = statistics.median([later - earlier for earlier, later in pairwise(ticks)] or [1])
    chance = random.Random(seed)
    times = sorted(call.at + tick * chance.random() for call in calls)
    return [replace(call, at=at) for call, at in zip(calls, times, strict=True)]
