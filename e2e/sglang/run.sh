#!/usr/bin/env bash
# Runs a command in the environment of SGLang, which `make sglang` installs. Variables that are set have priority.
#   e2e/sglang/run.sh sglang serve bin/sglang/models/random
# site/plaincpu.py adds the flags for the CPU. Whatever --host says, PyTorch's rendezvous and Mooncake listen on all
# addresses. A network namespace keeps them private.
set -euo pipefail
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
source "$here/../python/environment.sh"
activate "$here"
default SGLANG_USE_CPU_ENGINE=1 SGLANG_HOST_IP=127.0.0.1
# In a Pod it is empty. SGLang would then find its address by connecting a socket to a public DNS server.
[[ -n $SGLANG_HOST_IP ]] || SGLANG_HOST_IP=$(hostname --ip-address)
# Without a list of cores, SGLang wants a NUMA node for each rank. It binds no threads, because that needs its compiled kernels.
default "SGLANG_CPU_OMP_THREADS_BIND=0|0"

# Importing the other architectures would take a fifth of the start.
unused=
for module in "$installation"/env/lib/python3.??/site-packages/sglang/srt/models/*.py; do
  module=${module##*/}
  [[ $module == llama.py || $module == qwen2.py ]] || unused+=${unused:+,}${module%.py}
done
default SGLANG_DISABLED_MODEL_ARCHS="$unused"
exec "$@"
