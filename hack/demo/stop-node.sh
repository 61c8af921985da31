#!/usr/bin/env bash
# Stops the bin/gateway-node that the demo has left running. Only one program at a time can have the addresses of Pods.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
pid=$(cat .cluster/gateway-node.pid 2>/dev/null || echo none)
runs() { grep -qs gateway-node "/proc/$pid/cmdline"; }
runs || exit 0
echo "stopping the demo's model servers, which have the addresses of Pods; make demo starts them again"
kill "$pid"
while runs; do
  ((SECONDS < 60)) || { echo "error: bin/gateway-node (process $pid) does not stop; its log is .cluster/logs/gateway-node.log" >&2; exit 1; }
  sleep 0.2
done
