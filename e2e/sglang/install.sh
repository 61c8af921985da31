#!/usr/bin/env bash
# Installs SGLang, Mooncake and tiny models once in the user's cache directory, and links them as bin/sglang.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
source ../python/install.sh

finish() {
  write_models "$1"
  # Servers that start at the same time would each compile these modules.
  quietly ./run.sh python3 -c 'import sglang.cli.serve, sglang.srt.entrypoints.http_server, sglang.srt.models.registry'
}

# Mooncake links to rdma-core, also for TCP. SGLang asks for PyTorch 2.15.0, and works with that of packages.txt.
install_engine SGLang "2.5 GB on disk" numpy==2.5.4 rdma-core==65.0
