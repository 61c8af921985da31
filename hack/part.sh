#!/usr/bin/env bash
# Prints the arguments of go test for a part of a phase: its main scenarios, the rest, or all of it if PART is empty.
# Usage: hack/part.sh PHASE PART SKIP PACKAGE...
# SKIP is a regular expression for the tests that belong to another phase, or empty.
set -euo pipefail
phase=$1 part=$2 skip=$3
shift 3
section= tests= packages=
while read -r first test _; do
  if [[ $first == \[* ]]; then
    section=$first
  elif [[ $first == ./* && $section == "[$phase]" ]]; then
    tests+="|$test"
    [[ "$packages " == *" $first "* ]] || packages+=" $first"
  fi
done <"$(dirname "${BASH_SOURCE[0]}")/main-scenarios.txt"
main="^(${tests#|})\$"

case $part in
main) echo "$packages -run=$main" ;;
rest) echo "$* -skip=$main${skip:+|$skip}" ;;
"") echo "$* ${skip:+-skip=$skip}" ;;
*) echo "error: PART is $part; use main or rest, or leave it out" >&2; exit 1 ;;
esac
