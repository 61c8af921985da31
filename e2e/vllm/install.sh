#!/usr/bin/env bash
# Installs vLLM and tiny models once in the user's cache directory, and links them as bin/vllm.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
package=vllm=0.10.2=cuda129_py311h8746ef1_1
link=../../bin/vllm

unavailable() {
  rm -f "$link"
  echo "error: cannot run here: vLLM needs $1" >&2 # make test lists the phase with this line.
  exit 1
}

# install_in DIR. The result works in any place.
install_in() {
  local from=(--quiet --override-channels --channel conda-forge)
  export MAMBA_PYC=false # Few of the modules are used, and Python keeps the bytecode of those.
  micromamba create --yes "${from[@]}" --prefix "$1/env" --file packages.txt
  # The only build is for CUDA. An explicit list bypasses the solver, which would ask for CUDA's libraries.
  micromamba search "${from[@]}" --json "$package" | "$1/env/bin/python" -c '
import json, sys
print("@EXPLICIT\n{url}#{md5}".format(**json.load(sys.stdin)["result"]["pkgs"][0]))' >"$1/explicit.txt"
  micromamba install --yes --quiet --prefix "$1/env" --file "$1/explicit.txt"
  find "$1"/env/lib/python3.11/site-packages/vllm -name '*.so' -delete # 1.3 GB of CUDA kernels.
  sed -i -e '1s|.*|#!/usr/bin/env python3|' -e "/^'''exec'/d" "$1/env/bin/vllm" # These lines name the directory.
  "$1/env/bin/python" -I write_models.py "$1/models"
  # Servers that start at the same time would each compile these modules.
  PYTHONPATH=site "$1/env/bin/python" -s -c 'import vllm.entrypoints.cli.serve, plaincpu.worker' >/dev/null
}

[[ $(uname -sm) == "Linux x86_64" ]] || unavailable "Linux on x86-64"
key=$(cat install.sh packages.txt write_models.py | sha256sum)
dir=${XDG_CACHE_HOME:-$HOME/.cache}/gangway/tools/vllm-${key:0:12}
if [[ ! -d $dir ]]; then
  command -v micromamba >/dev/null || unavailable "micromamba (https://mamba.readthedocs.io), which installs it"
  mkdir -p "${dir%/*}"
  exec 9>"$dir.lock"
  flock 9
  if [[ ! -d $dir ]]; then
    echo "installing vLLM in $dir (665 MB to download, 2 GB on disk)"
    rm -rf "$dir.new"
    install_in "$dir.new"
    mv "$dir.new" "$dir" # An installation gets this name only when it is complete.
  fi
fi
mkdir -p "${link%/*}"
[[ $(readlink "$link") == "$dir" ]] || ln -sfn "$dir" "$link"
