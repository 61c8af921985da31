#!/usr/bin/env bash
# Installs the ENGINE of the demo, and downloads SmolLM2 as bin/smollm2, or as bin/smollm2.gguf for llama.cpp. Without the
# model the demo goes on, and shows the reason from bin/smollm2-error.txt.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

if [[ ${ENGINE:-llama.cpp} != llama.cpp ]]; then
  make need-root need-iproute need-curl "$ENGINE"
  target=bin/smollm2
else
  [[ $EUID == 0 && ${GATEWAY:-} != 0 ]] || exit 0 # Only root can run the model servers.
  make --keep-going need-iproute need-curl llama-server || true # The demo says what it leaves out.
  [[ -x bin/llama-server && -z ${MODEL:-} ]] || exit 0
  target=bin/smollm2.gguf
fi
go build -o bin/ ./e2e/internal/hub/cmd/demo-model
bin/demo-model $target 2>bin/smollm2-error.txt || true
