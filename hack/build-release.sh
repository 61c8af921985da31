#!/usr/bin/env bash
# Prints a directory with a program (default: the manager) and the manifests of an earlier commit. All clones share it, as they do the tools.
# Usage: hack/build-release.sh GIT-REVISION [PROGRAM]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
if ! commit=$(git rev-parse --quiet --verify "$1^{commit}"); then
  echo "error: this checkout does not have the commit $1; get it with: git fetch --unshallow" >&2
  exit 1
fi
program=${2:-gangway}
# A benchmark must not get the slower program that a test has compiled without inlining.
settings=$(go env GOARCH GOFLAGS | cksum | cut -d' ' -f1)
directory=${XDG_CACHE_HOME:-$HOME/.cache}/gangway/tools/$program-$commit-$settings
if [[ ! -d $directory ]]; then
  mkdir -p "${directory%/*}"
  work=$(mktemp -d "$directory.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  git archive --prefix=source/ "$commit" | tar -x -C "$work"
  CGO_ENABLED=0 GOGC=400 go -C "$work/source" build -o "$work/built/" "./cmd/$program"
  mv "$work/source/config" "$work/built"
  # The directory is complete or missing, also if another clone is faster.
  mv -T "$work/built" "$directory" || [[ -d $directory ]]
fi
echo "$directory"
