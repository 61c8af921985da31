#!/usr/bin/env bash
# Prints the commit or the version of the last release: the first section of the changelog that names a commit.
# Usage: hack/last-release.sh commit|version
set -euo pipefail
if [[ $# != 1 || ! $1 =~ ^(commit|version)$ ]]; then
  echo "usage: hack/last-release.sh commit|version" >&2
  exit 2
fi
awk -F '[ `]+' -v wanted="$1" '
  /^## / { version = $2 }
  /^Commit `/ { commit = $2; exit }
  END {
    if (commit == "") { print "error: CHANGELOG.md names no commit of a release" > "/dev/stderr"; exit 1 }
    print (wanted == "commit" ? commit : version)
  }' "$(dirname "${BASH_SOURCE[0]}")/../CHANGELOG.md"
