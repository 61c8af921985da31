#!/usr/bin/env bash
# Uses the demo as a newcomer does: reads it, opens the console, pastes its last commands into a new shell, goes on the
# tour, and stops it. The demo and the tour check their own steps.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
output=dist/test-logs/demo
mkdir -p $output
trap 'make demo-stop' EXIT

fail() {
  echo "error: $*" >&2
  exit 1
}

# Runs the indented commands at the end of the output $1 in a shell that has nothing of this one.
paste_into_new_shell() {
  local commands
  commands=$(sed -n '/Paste this/,$s/^  //p' "$1")
  [[ -n $commands ]] || fail "$1 ends with nothing to try"
  (cd / && env -i PATH=/usr/bin:/bin HOME="$HOME" bash -euo pipefail -c "$commands") || fail "the last commands of $1 do not work"
}

# Fails unless the console, at the URL in the output $1, shows the model $2.
open_console() {
  local url
  url=$(grep '^http://127' "$1") || fail "$1 has no URL of the console"
  [[ $(curl -sS --fail --noproxy '*' -m 60 "$url") == *"$2"* ]] || fail "the console does not show the model $2"
}

make demo GATEWAY=1 2>&1 | tee $output/demo.txt
lines=$(sed -n '/^Starting/,$p' $output/demo.txt | grep -vc '^building ') # A first run also has a line for each build.
((lines <= 90)) || fail "the demo has $lines lines; a newcomer reads at most 90"
if grep -E '\{"|^go: |^Warning|^note:' $output/demo.txt; then fail "the lines above do not belong in the demo"; fi
open_console $output/demo.txt deepseek
paste_into_new_shell $output/demo.txt

make tour GATEWAY=1 2>&1 | tee $output/tour.txt
open_console $output/demo.txt gemma # A tab that is open goes on.
open_console $output/tour.txt gemma
paste_into_new_shell $output/tour.txt

programs=$(cat .cluster/gateway-node.pid .cluster/kubectl-gangway.pid)
trap - EXIT
make demo-stop
for pid in $programs; do
  # A process that has ended has no command line, also while nobody has collected it.
  if grep -qs . "/proc/$pid/cmdline"; then fail "process $pid still runs after make demo-stop"; fi
done
