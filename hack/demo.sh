#!/usr/bin/env bash
# The demo: one short story on the local cluster. It prints the commands that matter with their output, and checks each
# result. A second run uses the cluster of the first one if it still runs.
#   GATEWAY=1   fail if no model can answer on this machine; 0: do not try
#   MODEL=FILE  serve a GGUF file instead of SmolLM2; implies GATEWAY=1
#   ENGINE=NAME let vllm or sglang answer instead of llama.cpp, and show prefill and decode instead of the rest of the
#               story; implies GATEWAY=1
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source hack/demo/lib.sh
source hack/demo/cluster.sh

ENGINE=${ENGINE:-llama.cpp}
if [[ $ENGINE != llama.cpp ]]; then GATEWAY=1; fi
start_cluster
if [[ $ENGINE != llama.cpp ]]; then start_volcano; fi
# With a kubeconfig of its own, no command of the story has to name the namespace.
cp .cluster/kubeconfig .cluster/demo.kubeconfig
export KUBECONFIG=$PWD/.cluster/demo.kubeconfig
quietly kubectl config set-context --current --namespace=ai-demo

source hack/demo/answer.sh
if [[ $ENGINE == llama.cpp ]]; then source hack/demo/story.sh; else source hack/demo/prefill-decode.sh; fi

title "Try it yourself"
if [[ $serving == false ]]; then say "Skipped inference requests, traffic, and API keys; $obstacle."; fi
echo "To see these models in the web console, open this URL${API_KEY:+ (to chat, enter the API key below)}:"
echo "$bold$console$plain"
echo
echo "The cluster is still running. Paste this into a shell as the user $(id -un):"
printf '  cd %q\n' "$PWD"
# shellcheck disable=SC2016 # The reader's shell expands these.
echo '  export KUBECONFIG="$PWD/.cluster/demo.kubeconfig" PATH="$PWD/bin:$PWD/bin/assets:$PATH"'
if [[ -n ${API_KEY:-} ]]; then echo "  export API_KEY=$API_KEY"; fi
if [[ $serving == true ]]; then echo '  hack/demo/ask "Why is the sky blue?"'; fi
echo "  kubectl gangway status"
if [[ $ENGINE == llama.cpp ]]; then
  echo "Then delete llama to free its GPUs, and watch deepseek start:"
  echo "  kubectl delete ms llama && kubectl wait ms/deepseek --for=condition=Ready --timeout=5m"
fi
echo "To see more features, run make tour. To stop the cluster, run make demo-stop."
