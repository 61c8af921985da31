#!/usr/bin/env bash
# Links bin/llama-server to llama.cpp's server: the one on PATH, or else conda-forge's, which micromamba installs in the
# user's cache directory. If there is none, it says how to get it, and fails only in continuous integration.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
prefix=${XDG_CACHE_HOME:-$HOME/.cache}/gangway/llama.cpp
mkdir -p bin
rm -f bin/llama-server

if ! program=$(command -v llama-server); then
  program=$prefix/bin/llama-server
  # An interrupted installation may have left a program without its libraries.
  if ! "$program" --version >/dev/null 2>&1 && command -v micromamba >/dev/null; then
    echo "installing llama.cpp in $prefix"
    rm -rf "$prefix"
    micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge 'llama.cpp=9222=cpu*' || rm -rf "$prefix"
  fi
fi
if [[ -x $program ]]; then
  ln -s "$(realpath "$program")" bin/llama-server
else
  echo "llama-server is missing: put it on PATH (https://github.com/ggml-org/llama.cpp/releases), or install micromamba and run this again" >&2
  [[ -z ${CI:-} ]]
fi
