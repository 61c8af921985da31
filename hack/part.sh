#!/usr/bin/env bash
# Prints the arguments of go test for a part of a phase: its main scenarios, the rest, or all of it if PART is empty.
# Usage: hack/part.sh PART SKIP PACKAGE...
# SKIP is a regular expression for the tests that belong to another phase, or empty.
set -euo pipefail
part=$1 skip=$2
shift 2
tests= packages=
while read -r package test _; do
  # The package may also be listed as PACKAGE/...
  if [[ $package == ./* && (" $* " == *" $package "* || " $* " == *" $package/... "*) ]]; then
    tests+="|$test"
    [[ $packages == *" $package" ]] || packages+=" $package"
  fi
done <"$(dirname "${BASH_SOURCE[0]}")/main-scenarios.txt"
main="^(${tests#|})\$"

case $part in
main) echo "$packages -run=$main" ;;
rest) echo "$* -skip=$main${skip:+|$skip}" ;;
"") echo "$* ${skip:+-skip=$skip}" ;;
*) echo "error: PART is $part; use main or rest, or leave it out" >&2; exit 1 ;;
esac
