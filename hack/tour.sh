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
  if [[ -x bin/llama-server && -z ${MODEL:-} ]]; then say "The tour's models are tiny and generated, so they are fast, and answer with random letters."; fi
  source hack/tour/models.sh
  source hack/tour/hold.sh
  source hack/tour/keys.sh
  if [[ ! -x bin/llama-server ]]; then
    say "Left out: a full model, since the fake engine answers at once."
  elif [[ -n ${MODEL:-} ]]; then
    say "Left out: a full model, since a trained model on the CPU is too slow for a flood of requests. To see it, leave out MODEL."
  else
    source hack/tour/load.sh
  fi
fi
source hack/tour/gang.sh
source hack/tour/vllmservice.sh

title "Invalid manifests are rejected with all their errors"
rejected spec.gatewayRef.host kubectl apply -f config/samples/invalid/modelserving.yaml
rejected spec.gatewayRef.host kubectl apply -f config/samples/invalid/vllmservice.yaml
rejected replicsa kubectl apply -f config/samples/invalid/unknown-field.yaml

title "Done"
if [[ $serving == false ]]; then say "Left out: models that answer requests; $obstacle."; fi
cat <<END
Open the console in a browser:
$console

The cluster continues to run. Paste this into a shell of the user $(id -un):
  cd $(printf %q "$PWD")
  export KUBECONFIG="\$PWD/.cluster/kubeconfig" PATH="\$PWD/bin:\$PWD/bin/assets:\$PATH"
  kubectl gangway status -A
  kubectl explain modelserving.spec
  bin/cluster status
make demo-stop ends everything.
END
