#!/usr/bin/env bash
# Makes sure that a program is there: hack/need.sh PROGRAM DEBIAN-PACKAGE...
# Installs the packages when it runs as root on Debian, else says what to do.
set -euo pipefail
program=$1
shift
command -v "$program" >/dev/null && exit 0
if [[ $EUID -eq 0 ]] && command -v apt-get >/dev/null; then
  # Phases of make test run at the same time, possibly in several clones, and a second apt-get would fail.
  exec 9</etc/apt
  flock 9
  echo "installing $* (for $program)"
  # Debian starts the services of the packages that it installs, unless this program forbids it.
  if [[ ! -e /usr/sbin/policy-rc.d ]]; then
    trap 'rm -f /usr/sbin/policy-rc.d' EXIT
    printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
    chmod +x /usr/sbin/policy-rc.d
  fi
  if apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null; then
    exit 0
  fi
  echo "error: apt-get could not install $* (above); install $program and run it again" >&2
  exit 1
fi
echo "error: $program is missing; install it (Debian: sudo apt-get install $*) and run it again" >&2
exit 1
