#!/usr/bin/env bash
# Lists packages by what their tests do, so that no list has to name a new package.
# Usage: hack/test-packages.sh KIND
#   envtest     the tests start an API server
#   unit        the tests need neither an API server nor a cluster
#   concurrent  the packages of unit in which the race detector can find something
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
kind=$1

has_own_phase() { [[ $1 =~ ^\./(e2e(/audit|/download|/engines|/envoy|/gateway|/gateway/conformance)?|hack/behavior)$ ]]; }
starts_api_server() { grep -qE '\b(RunWith|Start)APIServer\(' "$1"/*_test.go; }
# The use of synctest is no sign of concurrency: a simulation in one goroutine takes its clock from there.
has_concurrency() { grep -qE '^[[:space:]]*go |"sync(/atomic)?"$|httptest|\.Go\(|\.Parallel\(|AfterFunc\(|<-' "$1"/*.go; }

is_wanted() {
  case $kind in
  envtest) starts_api_server "$1" ;;
  unit) ! starts_api_server "$1" ;;
  concurrent) ! starts_api_server "$1" && has_concurrency "$1" ;;
  *) echo "error: KIND is $kind; use envtest, unit or concurrent" >&2 && exit 1 ;;
  esac
}

go list -find -f '{{if or .TestGoFiles .XTestGoFiles}}.{{slice .ImportPath (len .Module.Path)}}{{end}}' ./... | while read -r package; do
  if ! has_own_phase "$package" && is_wanted "$package"; then echo "$package"; fi
done
