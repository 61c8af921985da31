#!/usr/bin/env bash
# Runs a command in the environment of vLLM, which `make vllm` installs. Variables that are set have priority.
#   e2e/vllm/run.sh vllm serve bin/vllm/models/random --host 127.0.0.1
set -euo pipefail
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
programs=${here%/e2e/vllm}/bin/vllm/env/bin
[[ -d $programs ]] || { echo "error: vLLM is not installed; run make vllm" >&2; exit 1; }
export PATH=$programs:$PATH PYTHONPATH=$here/site${PYTHONPATH:+:$PYTHONPATH} PYTHONNOUSERSITE=1

defaults=(
  # Nothing is downloaded or reported, and the processes of a server talk on the loopback device.
  HF_HUB_OFFLINE=1 HF_HUB_DISABLE_TELEMETRY=1 VLLM_NO_USAGE_STATS=1 DO_NOT_TRACK=1
  VLLM_HOST_IP=127.0.0.1 VLLM_LOOPBACK_IP=127.0.0.1 GLOO_SOCKET_IFNAME=lo
  # Several servers share a few cores.
  OMP_NUM_THREADS=1 MKL_NUM_THREADS=1 TOKENIZERS_PARALLELISM=false VLLM_SLEEP_WHEN_IDLE=1 TORCHDYNAMO_DISABLE=1
  # The title of a process would overwrite the variable by which the local cluster finds it.
  SPT_NOENV=1
)
for default in "${defaults[@]}"; do
  [[ -v ${default%%=*} ]] || export "${default?}"
done
exec "$@"
