#!/usr/bin/env bash
# Prints a directory with two copies of vLLM's installation, which stand for container images in the cold start benchmark:
#   source     Only Python's standard library has bytecode, as in the official images.
#   bytecode   All packages are precompiled.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
installation=$(realpath -e bin/vllm)
# A new installation gets new copies.
directory=$PWD/bin/vllm-images/$(stat -c %i-%Y "$installation/env")
if [[ ! -d $directory ]]; then
  rm -rf bin/vllm-images
  work=$directory.new
  mkdir -p "$work"
  # Hard links save 5 GB. They are safe, because Python replaces a bytecode file instead of writing to it.
  cp -al "$installation" "$work/source" 2>/dev/null || { rm -rf "$work/source" && cp -a "$installation" "$work/source"; }
  cp -al "$work/source" "$work/bytecode"
  find "$work"/source/env/lib/python3.??/site-packages -name __pycache__ -prune -exec rm -r {} +
  # Some packages contain templates that are not valid Python, and installers ignore those errors too.
  "$work/bytecode/env/bin/python3" -W ignore -m compileall -qq -j0 "$work"/bytecode/env/lib/python3.??/site-packages || true
  mv "$work" "$directory"
fi
echo "$directory"
