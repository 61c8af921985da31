#!/usr/bin/env bash
# Installs the S3 server SeaweedFS and the engines' streamer once in the user's cache directory, and links them as bin/bucket.
# The streamer is apart from vLLM's installation, which would import it at each start. It needs `make vllm`.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
source ../python/install.sh
link=../../bin/bucket
vllm=../../bin/vllm/env/bin
key=$(cat install.sh requirements.txt ../python/packages.txt | sha256sum)
dir=${XDG_CACHE_HOME:-$HOME/.cache}/gangway/tools/bucket-${key:0:12}

mkdir -p "${dir%/*}" "${link%/*}"
exec 9>"$dir.lock"
flock 9
if [[ ! -d $dir ]]; then
  command -v micromamba >/dev/null || unavailable "$link" "SeaweedFS needs micromamba (https://mamba.readthedocs.io), which installs it"
  echo "installing SeaweedFS and the streamer in $dir"
  rm -rf "$dir.new"
  quietly micromamba create --yes --override-channels --channel conda-forge --prefix "$dir.new/server" seaweedfs=4.18
  "$vllm/uv" pip install --quiet --no-deps --only-binary=:all: --python "$vllm/python" --target "$dir.new/streamer" --requirement requirements.txt
  mv "$dir.new" "$dir"
fi
ln -sfn "$dir" "$link"
