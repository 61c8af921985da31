#!/usr/bin/env bash
# Starts Docker if none runs, and stops what it started:
#   hack/kind/docker.sh start
#   hack/kind/docker.sh stop
# On Debian it installs Docker if necessary. Both need root.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
state=$(dirname "$(dirname "$here")")/.docker # The daemon that this script started: its process id and log.

running() { docker version >/dev/null 2>&1; }

start() {
  ! running || exit 0
  if [[ $EUID -ne 0 ]]; then
    echo "error: cannot run here: Docker does not run, or you may not use it; see https://docs.docker.com/engine/install, or run this as root on Debian" >&2
    exit 1
  fi
  "$here/../need.sh" dockerd docker.io
  if [[ -d /run/systemd/system ]]; then
    systemctl start docker
    exit 0
  fi
  mkdir -p "$state"
  options=(--pidfile="$state/pid")
  # --privileged, which kind uses, requires all capabilities. Bit 24 is CAP_SYS_RESOURCE.
  capabilities=$(awk '/^CapBnd/ {print $2}' /proc/self/status)
  if ((!(0x$capabilities >> 24 & 1))); then
    "$here/../need.sh" jq jq
    options+=(--add-runtime="no-sys-resource=$here/runc-no-sys-resource" --default-runtime=no-sys-resource)
  fi
  echo "starting Docker, log: ${state#"$PWD/"}/log"
  setsid dockerd "${options[@]}" >"$state/log" 2>&1 </dev/null &
  until running; do
    kill -0 $! 2>/dev/null || { tail -n 3 "$state/log" >&2; echo "error: cannot run here: dockerd has exited; its log is $state/log" >&2; exit 1; }
    sleep 0.2
  done
}

stop() {
  [[ -e $state/pid ]] || exit 0
  pid=$(<"$state/pid")
  # After a restart of the machine, another program can have the process id.
  if [[ $(cat "/proc/$pid/comm" 2>/dev/null) == dockerd ]]; then
    echo "stopping Docker"
    kill "$pid"
    tail --pid="$pid" -f /dev/null
  fi
  rm -rf "$state"
}

case ${1-} in
start | stop) "$1" ;;
*) echo "usage: hack/kind/docker.sh start|stop" >&2; exit 2 ;;
esac
