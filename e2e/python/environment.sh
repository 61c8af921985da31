# shellcheck shell=bash
# What the scripts run.sh of vLLM and SGLang share.

# activate FOLDER puts the engine of a folder in e2e on PATH, and sets $installation to its directory.
activate() {
  local name=${1##*/}
  installation=${GANGWAY_ENGINE_DIR:-${1%/e2e/*}/bin/$name}
  [[ -d $installation/env/bin ]] || { echo "error: $name is not installed; run make $name" >&2; exit 1; }
  export PATH=$installation/env/bin:$PATH PYTHONPATH=$1/site${PYTHONPATH:+:$PYTHONPATH} PYTHONNOUSERSITE=1
  # Many machines set this. Each process of each server would then compile thousands of modules again.
  unset PYTHONDONTWRITEBYTECODE
  # Nothing is downloaded or reported. Outside a Pod, the processes of a server talk on the loopback device.
  default HF_HUB_OFFLINE=1 HF_HUB_DISABLE_TELEMETRY=1 DO_NOT_TRACK=1 GLOO_SOCKET_IFNAME=lo
  # Several servers share a few cores.
  default OMP_NUM_THREADS=1 MKL_NUM_THREADS=1 TOKENIZERS_PARALLELISM=false TORCHDYNAMO_DISABLE=1
  # The title of a process would overwrite the variable by which the local cluster finds it.
  default SPT_NOENV=1
}

# default NAME=VALUE... exports each variable that is not set.
default() {
  local variable
  for variable; do
    [[ -v ${variable%%=*} ]] || export "${variable?}"
  done
}
