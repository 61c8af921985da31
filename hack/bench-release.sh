#!/usr/bin/env bash
# Runs a benchmark of a release and the same benchmark of this checkout in turn, and prints the ratio of the median CPU
# times. The benchmark must do the same work on both sides.
# Usage: hack/bench-release.sh COMMIT PACKAGE BENCHMARK [ROUNDS]
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
release=$1 package=$2 benchmark=$3 rounds=${4:-7}
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT

git archive --prefix=source/ "$release" | tar -x -C "$dir"
go -C "$dir/source" test -vet=off -c -o "$dir/release" "$package"
go test -vet=off -c -o "$dir/checkout" "$package"
for ((round = 1; round <= rounds; round++)); do
  for side in release checkout; do
    result=$("$dir/$side" -test.run='^$' -test.bench="^$benchmark\$" | grep -o '[0-9.]* cpu-ms/op')
    echo "$side: $result"
    echo "${result% *}" >>"$dir/$side.times"
  done
done
median() { sort -n "$dir/$1.times" | sed -n "$(((rounds + 1) / 2))p"; }
awk -v name="$benchmark" -v release="$release" -v old="$(median release)" -v new="$(median checkout)" \
  'BEGIN { printf "%s takes %.1f ms of CPU time, %.2f times as much as in %s\n", name, new, new / old, release }'
