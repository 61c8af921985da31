#!/usr/bin/env bash
# Runs pack.py with the oldest Python that the script supports, since a newer one may write syntax that this one lacks.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
python=../../../bin/hub-clients/oldest/bin/python3
libraries=$(mktemp -d)
trap 'rm -rf "$libraries"' EXIT
# Zopfli writes zlib's format, in 3% fewer bytes.
"$python" -m pip install --quiet --root-user-action=ignore --only-binary=:all: --target "$libraries" zopfli==0.2.3.post1
PYTHONPATH=$libraries "$python" -B pack.py
