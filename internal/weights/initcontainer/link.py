"""Fills a cache of Hugging Face's client with links to downloaded files. additional.go gives the arguments."""

import json
import os
import sys
from pathlib import Path

# The engine may have another user.
os.umask(0)
for repository in json.loads(sys.argv[2]):
    cached = Path(sys.argv[1], "models--" + repository["model"].replace("/", "--"))
    manifest = Path(repository["folder"] + ".json")
    if not manifest.exists():
        sys.exit(f"{repository['model']} is not on the volume. Annotate the model with gangway.dev/check-weights")
    for file in json.loads(manifest.read_bytes()):
        link = cached / "snapshots" / repository["commit"] / file["path"]
        link.parent.mkdir(parents=True, exist_ok=True)
        link.unlink(missing_ok=True)
        link.symlink_to(Path(repository["folder"], file["path"]))
    # An engine asks for main unless its flags name the revision too.
    for revision in ("main", repository["revision"]):
        ref = cached / "refs" / revision
        ref.parent.mkdir(parents=True, exist_ok=True)
        ref.write_text(repository["commit"])
