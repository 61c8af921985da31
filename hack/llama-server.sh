#!/usr/bin/env bash
# Links bin/llama-server to llama.cpp's server: the one on PATH, or else conda-forge's, which micromamba installs in the
# user's cache directory. If there is none, it says how to get it, and fails only in continuous integration.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
prefix=${XDG_CACHE_HOME:-$HOME/.cache}/gangway/llama.cpp
alternative="install micromamba and run this again"
mkdir -p bin

if ! program=$(command -v llama-server); then
  program=$prefix/bin/llama-server
  # An interrupted installation may have left a program without its libraries.
  if ! "$program" --version >/dev/null 2>&1 && command -v micromamba >/dev/null; then
    echo "installing llama.cpp in $prefix"
    rm -rf "$prefix"
    mkdir -p "${prefix%/*}"
    # The solver's error would look like a failure of the demo, which goes on without the program.
    if ! micromamba create --yes --prefix "$prefix" --override-channels --channel conda-forge 'llama.cpp=9222=cpu*' &>"$prefix.log"; then
      rm -rf "$prefix"
      alternative="see in $prefix.log why micromamba could not install it"
    fi
  fi
fi
if [[ -x $program ]]; then
  # A demo that runs may start a Pod at any time, so the link is replaced in one step.
  ln -sf "$(realpath "$program")" bin/llama-server
  exit
fi
rm -f bin/llama-server
advice="put it on PATH (https://github.com/ggml-org/llama.cpp/releases), or $alternative"
if [[ -n ${CI:-} ]]; then
  echo "error: llama-server is missing: $advice" >&2
  exit 1
fi
echo "a fake engine takes the place of llama-server; for the real one, $advice"
