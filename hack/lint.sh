#!/usr/bin/env bash
# Runs golangci-lint on all Go modules that have Gangway's code, or only on the given packages of the main one.
# Usage: hack/lint.sh [PACKAGE...]
#
# Analyzing the dependencies takes most of ten minutes, so all clones share the linter's cache. That cache also has findings
# with absolute paths, to which nolint comments and rules by path would not apply in another clone. So the linter always reads
# a copy of the clone, at one path.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
linter=$PWD/bin/assets/golangci-lint
shared=${XDG_CACHE_HOME:-$HOME/.cache}/gangway/tools/lint
export GOLANGCI_LINT_CACHE=$shared/cache GOGC=200

mkdir -p "$shared"
# macOS has no flock, so only one clone at a time may run the linter there.
if command -v flock >/dev/null; then
  exec 9>"$shared/lock"
  flock --nonblock 9 || { echo "waiting for the linter of another clone"; flock 9; }
fi
rm -rf "$shared/source"
mkdir "$shared/source"
# Tests may write to the clone meanwhile, and tar fails if a folder changes while it reads it. So it gets the names of files alone.
git ls-files -z --cached --others --exclude-standard | while IFS= read -r -d '' file; do
  [[ ! -e $file ]] || printf '%s\0' "$file" # Git also lists a file whose deletion is not staged.
done | tar -c --null --files-from=- | tar -x -C "$shared/source"
cd "$shared/source"

# With --build-tags, each run would analyze all dependencies again.
GOFLAGS="${GOFLAGS-} -tags=inference,browser,rust,keycloak,kueue,installed" "$linter" run "$@"
(($# == 0)) || exit 0
GOFLAGS="${GOFLAGS-} -tags=kind" "$linter" run ./e2e/...
# The linter keeps a cache for each go.mod that it starts beside. From here, the other modules reuse what it knows of dependencies.
for module in programs chart image release compatibility; do
  export GOWORK=$shared/source/$module.work
  go work init "hack/$module"
  "$linter" run "./hack/$module/..."
done
