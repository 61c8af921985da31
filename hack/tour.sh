#!/usr/bin/env bash
# The tour: the features that the demo's story leaves out, on the same cluster. It prints each command and its output,
# and checks each result.
#   GATEWAY=1   fail if no model can answer on this machine; 0: do not try
#   MODEL=FILE  serve a GGUF file instead of the random models; implies GATEWAY=1
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source hack/demo/lib.sh
source hack/demo/cluster.sh

start_cluster
start_volcano

if [[ $serving == true ]]; then
  if [[ -x bin/llama-server && -z ${MODEL:-} ]]; then say "The tour uses tiny generated models. They are fast, but they respond with random letters."; fi
  source hack/tour/models.sh
  source hack/tour/hold.sh
  source hack/tour/keys.sh
  if [[ ! -x bin/llama-server ]]; then
    say "Skipped fair queuing and autoscaling, because the mock engine responds too quickly to become overloaded."
  elif [[ -n ${MODEL:-} ]]; then
    say "Skipped fair queuing and autoscaling, because a trained model on the CPU is too slow for the load test. To include them, unset MODEL."
  else
    source hack/tour/load.sh
  fi
fi
source hack/tour/gang.sh
source hack/tour/vllmservice.sh

title "Validation: Gangway rejects an invalid manifest and lists every error"
rejected spec.gatewayRef.host kubectl apply -f config/samples/invalid/modelserving.yaml
rejected spec.gatewayRef.host kubectl apply -f config/samples/invalid/vllmservice.yaml
rejected replicsa kubectl apply -f config/samples/invalid/unknown-field.yaml

title "Done"
if [[ $serving == false ]]; then say "Skipped the steps that send inference requests; $obstacle."; fi
cat <<END
To see the models in the web console, open this URL:
$console

The cluster is still running. Paste this into a shell as the user $(id -un):
  cd $(printf %q "$PWD")
  export KUBECONFIG="\$PWD/.cluster/kubeconfig" PATH="\$PWD/bin:\$PWD/bin/assets:\$PATH"
  kubectl gangway status -A
  kubectl explain modelserving.spec
  bin/cluster status
To stop the cluster, run make demo-stop.
END
