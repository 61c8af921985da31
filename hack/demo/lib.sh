# How the steps of hack/demo.sh and hack/tour.sh print, run and check commands.
# shellcheck shell=bash

bold='' plain=''
if [[ -t 1 ]]; then bold=$'\e[1m' plain=$'\e[0m'; fi

title() { printf '\n%s== %s%s\n' "$bold" "$*" "$plain"; }
say() { printf '# %s\n' "$@"; }
say_generated_model() { say "SmolLM2 is not available (see $1), so the demo uses a tiny generated model that responds with random letters."; }
show() { printf '%s$ %s%s\n' "$bold" "$*" "$plain"; }

# Prints a command and runs it. If it fails, the demo ends.
run() {
  show "$@"
  eval "$@" 2>&1 || fail "this command failed: $*"
}

# Runs a command, and prints it and its output only if it fails. Then the demo ends.
quietly() {
  local out
  out=$("$@" 2>&1) || fail "this command failed: $*"$'\n'"$out"
}

# Prints a command and runs it, and ends the demo unless its output contains $1.
prints() {
  local want=$1 out
  shift
  show "$@"
  out=$(eval "$@" 2>&1) || fail "this command failed: $*"$'\n'"$out"
  printf '%s\n' "$out"
  [[ $out == *"$want"* ]] || fail "the output does not contain $want"
}

# Prints and runs a command that must fail with a message that contains $1.
rejected() {
  local want=$1 out
  shift
  show "$@"
  if out=$(eval "$@" 2>&1); then fail "this command should have been rejected: $*"; fi
  printf '%s\n' "$out"
  [[ $out == *"$want"* ]] || fail "the error message does not contain $want"
}

# Ends the demo if the value $2 differs from $3.
expect() {
  [[ $2 == "$3" ]] || fail "$1: $2, expected $3"
  say "$1: $2"
}

fail() {
  printf '\nerror: %s\n' "$*" >&2
  printf 'The cluster is still running. To find the cause, run bin/cluster status and check .cluster/logs.\n' >&2
  printf 'To stop the cluster: make demo-stop\n' >&2
  exit 1
}

# Waits until the output of the request $3 contains $2 in all data planes, or fails with the message $1. Connections go to
# each of them in turn.
in_a_row() {
  local answers=0 deadline=$((SECONDS + 60))
  while ((answers < 4)); do
    ((SECONDS < deadline)) || fail "$1 after 60s"
    if [[ $(eval "$3") == *"$2"* ]]; then answers=$((answers + 1)); else answers=0 && sleep 0.2; fi
  done
}

# Waits until the data planes at the address $2 have servers for the host $1, and its model $3 if there is one.
# $4 is a path to ask instead of /health.
served() {
  in_a_row "the Gateway at $2 does not serve $1" 200 "curl -s -m 5 -o /dev/null -w '%{http_code}' -H 'Host: $1' 'http://$2${4:-/health}${3:+?model=$3}'"
}
