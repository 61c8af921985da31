#!/usr/bin/env bash
# Waits until a model can be applied in the cluster of the current kubeconfig: hack/wait_for_webhooks.sh NAMESPACE SECONDS
# Ready Pods are not enough: the API servers learn of their addresses and of the CA a moment later.
set -euo pipefail
namespace=$1 limit=$2

# The namespace of Gangway is exempt from the webhooks.
probed=default
[[ $namespace != default ]] || probed=kube-public

probe() {
  kubectl create --dry-run=server --validate=false --request-timeout=15s --namespace=$probed --filename=- 2>&1 <<END
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: install-probe-$RANDOM}
spec:
  template:
    roles:
    - {name: probe, workerReplicas: 0, entryTemplate: {spec: {containers: [{name: probe, image: "probe:1"}]}}}
END
}

# Several answers in a row, because each request may reach another API server.
answers=0 announced=
while ((answers < 5)); do
  if out=$(probe); then
    answers=$((answers + 1))
    continue
  fi
  answers=0
  if [[ $out == *"(Forbidden)"* || $out == *"denied "*request* ]]; then
    echo "warning: the webhooks are not checked, because the cluster refuses the dry run of a model in namespace $probed: $out" >&2
    exit 0
  fi
  if ((SECONDS >= limit)); then
    echo "error: Gangway is installed, but no model can be applied after ${limit}s: $out" >&2
    echo "The API servers must reach port 9443 of Gangway's Pods in namespace $namespace: check firewalls and NetworkPolicies, or change the values webhooks.port and webhooks.hostNetwork" >&2
    exit 1
  fi
  [[ -n $announced ]] || echo "Waiting for the webhooks"
  announced=1
  sleep 0.5
done
