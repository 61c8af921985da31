#!/usr/bin/env bash
# Lists the packages whose tests need no API server: hack/unit-packages.sh all|concurrent|sequential EXCLUDED...
# The race detector makes tests several times slower, and finds nothing in a package without concurrency.
# The use of synctest is no sign of concurrency: a simulation in one goroutine takes its clock from there.
set -euo pipefail
wanted=$1
shift
excluded=$(go list -find -f '{{.Dir}}' "$@")
go list -find -f '{{if or .TestGoFiles .XTestGoFiles}}{{.Dir}}{{end}}' ./... | grep -vxF "$excluded" | while read -r dir; do
  kind=sequential
  if grep -qE '^[[:space:]]*go |"sync(/atomic)?"$|httptest|\.Go\(|\.Parallel\(|AfterFunc\(|<-' "$dir"/*.go; then
    kind=concurrent
  fi
  if [[ $wanted == all || $wanted == "$kind" ]]; then
    echo "$dir"
  fi
done
