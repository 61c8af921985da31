#!/usr/bin/env bash
# Builds the given packages into bin/, and reports progress, because with an empty cache Go is silent for minutes.
set -euo pipefail
total=$(go list -deps "$@" | wc -l)
compiled=0
go build -v -o bin/ "$@" 2>&1 | while IFS= read -r line; do
  if [[ $line == *[[:space:]:]* ]]; then # Not the path of a package, so a message.
    echo "$line" >&2
  elif ((++compiled % 100 == 0)); then
    echo "  $compiled of at most $total packages"
  fi
done
