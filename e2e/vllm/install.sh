#!/usr/bin/env bash
# Installs vLLM, NIXL and tiny models once in the user's cache directory, and links them as bin/vllm.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
source ../python/install.sh

finish() {
  local packages=("$1"/env/lib/python3.??/site-packages)
  # The wheels are built for CUDA. These parts cannot be loaded without it, and take most of the space.
  find "${packages[0]}/vllm" -name '*.so' -delete
  find "${packages[0]}/.nixl_cu13.mesonpy.libs/plugins" -type f ! -name libplugin_UCX.so -delete
  rm -r "${packages[0]}"/nixl_ep* "${packages[0]}/vllm/vllm-rs"
  write_models "$1"
  # Servers that start at the same time would each compile these modules, and run another Python to inspect the model's class.
  quietly ./run.sh python3 -c '
import sys, vllm.entrypoints.cli.serve, plaincpu.worker
vllm.config.ModelConfig(sys.argv[1])' "$1/models/random"
}

install_engine vLLM "2.6 GB on disk"
