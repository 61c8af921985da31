"""Builds the programs of this repository, once in a run."""

import functools
import hashlib
import json
import os
import subprocess
from pathlib import Path
from typing import Literal

from replay.site import ROOT

_FOLDER = ROOT / "bin/bench-routers"


@functools.cache
def output(*command: str | Path) -> str:
    # PYTHONPATH has a sitecustomize for vLLM's Python, which fails in the Python of the routers.
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
    done = subprocess.run(command, cwd=ROOT, env=environment, check=True, stdout=subprocess.PIPE, text=True)
    return done.stdout.strip()


def last_release(part: Literal["commit", "version"]) -> str:
    return output("hack/last-release.sh", part)


@functools.cache
def digest(program: Path) -> str:
    return hashlib.sha256(program.read_bytes()).hexdigest()


def build(package: str, name: str, source: Path = ROOT, *flags: str) -> Path:
    # Without the commit in it, a program and its results stay the same as long as its source does.
    output("go", "-C", source, "build", "-buildvcs=false", *flags, "-o", _FOLDER / name, package)
    return _FOLDER / name


@functools.cache
def data_plane(release: str | None, simulated_clock: bool) -> Path:
    """Returns gangway-proxy of a release, or of this checkout."""
    package = "./cmd/gangway-proxy"
    if not simulated_clock:
        if release:
            return Path(output("hack/build-release.sh", release, "gangway-proxy")) / "gangway-proxy"
        return build(package, "gangway-proxy")
    source = _source_of(release) if release else ROOT
    added = {str(source / package / f"simulated_{f.name}"): str(f) for f in (ROOT / "hack/routers/_clock").iterdir()}
    overlay = _FOLDER / f"overlay-{release or 'checkout'}.json"
    overlay.parent.mkdir(parents=True, exist_ok=True)
    overlay.write_text(json.dumps({"Replace": added}))
    flags = [f"-overlay={overlay}", "-ldflags=-w -checklinkname=0"]
    return build(package, f"gangway-proxy-simulated-{release or 'checkout'}", source, *flags)


def _source_of(release: str) -> Path:
    source = _FOLDER / f"_{release}"  # Go's patterns leave out a folder with such a name.
    if not source.exists():
        partial = source.with_suffix(".new")
        partial.mkdir(parents=True, exist_ok=True)
        archive = subprocess.run(["git", "archive", release], cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout
        subprocess.run(["tar", "--extract"], cwd=partial, check=True, input=archive)
        partial.rename(source)
    return source
