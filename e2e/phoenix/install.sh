#!/usr/bin/env bash
# Installs Phoenix once in the user's cache directory, and links it as bin/phoenix. Its virtual environment uses the Python that
# `make vllm` installs, but none of vLLM's packages.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
link=../../bin/phoenix
vllm=$(realpath ../../bin/vllm/env/bin)
key=$(cat install.sh requirements.txt - <<<"$vllm" | sha256sum)
dir=${XDG_CACHE_HOME:-$HOME/.cache}/gangway/tools/phoenix-${key:0:12}

exec 9>"$dir.lock"
flock 9
if [[ ! -d $dir ]]; then
  echo "installing Phoenix in $dir"
  rm -rf "$dir.new"
  "$vllm/uv" venv --quiet --relocatable --python "$vllm/python" "$dir.new"
  "$vllm/uv" pip install --quiet --no-deps --only-binary=:all: --python "$dir.new/bin/python" --requirement requirements.txt
  mv "$dir.new" "$dir"
fi
ln -sfn "$dir" "$link"
