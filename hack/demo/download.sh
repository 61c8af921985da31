#!/usr/bin/env bash
# Installs llama.cpp if it is the ENGINE of the demo, downloads SmolLM2, and converts it to bin/smollm2.gguf; the other
# engines get it from Gangway. Without the model the demo goes on, and bin/smollm2.log has the reason.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

[[ ${ENGINE:-llama.cpp} == llama.cpp ]] || exit 0
[[ $EUID == 0 && ${GATEWAY:-} != 0 ]] || exit 0 # Only root can run the model servers.
make --keep-going need-iproute need-curl llama-server || true # The demo says what it leaves out.
[[ -x bin/llama-server && -z ${MODEL:-} ]] || exit 0
go build -o bin/ ./e2e/internal/hubdownload/cmd/demo-model
bin/demo-model bin/smollm2.gguf 2>bin/smollm2.log || true
