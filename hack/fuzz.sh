#!/usr/bin/env bash
# Runs each fuzz target of all modules below the current directory: hack/fuzz.sh DURATION
set -euo pipefail
duration=${1:?usage: hack/fuzz.sh DURATION}

# Searching the source is much faster than linking the tests of every package to list them.
# The folders that are left out hold no package of Gangway.
targets=$(find . \( -name '.?*' -o -name testdata -o -name node_modules -o -path ./bin \) -prune -o \
  -name '*_test.go' -exec grep -HoE '^func Fuzz[[:alnum:]_]*\([[:alnum:]_]+ \*testing\.F\)' {} + | sort) || true
if [[ -z $targets ]]; then
  echo "error: found no fuzz target below $PWD; run this in the root of the checkout" >&2
  exit 1
fi

while IFS=': (' read -r -u 3 file _ target _; do
  package=$(dirname "$file")
  echo "fuzzing $target in $package"
  # go test passes without fuzzing if a build constraint hides the target.
  if ! listed=$(go -C "$package" test -vet=off -list="^$target\$" .) || ! grep -qx "$target" <<<"$listed"; then
    echo "error: go test does not find $target of $file; the file must compile without build tags" >&2
    exit 1
  fi
  go -C "$package" test -vet=off -run='^$' -fuzz="^$target\$" -fuzztime="$duration" -fuzzminimizetime=10x -parallel="$(nproc)" .
done 3<<<"$targets"
