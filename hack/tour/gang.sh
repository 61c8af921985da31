# A step of hack/tour.sh: a model of many simulated Pods, from its start to its deletion.
# shellcheck shell=bash

# Names of the Pods of a ModelServing: all Pods, and those that run on a node.
pods() { kubectl get pods -l "modelserving.volcano.sh/name=$1" -o name; }
scheduled() {
  kubectl get pods -l "modelserving.volcano.sh/name=$1" \
    -o 'jsonpath={range .items[?(@.spec.nodeName)]}{.metadata.name}{"\n"}{end}'
}
count() { "$@" | grep -c . || true; }

# How often the API server has called Gangway's webhook for Pods.
injections() {
  kubectl get --raw /metrics |
    awk '/^apiserver_admission_webhook_request_total\{.*code="200".*name="pod.gangway.dev"/ { n += $2 } END { print n + 0 }'
}

title "Gang scheduling for a model with 16 Pods"
say "The model has 4 prefill and 4 decode replicas. Each replica has an entry Pod and a worker Pod." \
  "Volcano starts the Pods only if at least 2 prefill and 2 decode replicas (8 Pods) fit."
run "kubectl get nodes -o custom-columns='NAME:.metadata.name,CPU:.status.allocatable.cpu,GPU:.status.allocatable.nvidia\.com/gpu,VGPU:.status.allocatable.volcano\.sh/vgpu-number'"
before=$(injections)
run kubectl apply -f config/samples/modelserving-pd.yaml
run kubectl wait --for=condition=Ready modelserving/sample --timeout=120s
run kubectl get ms sample
run kubectl get podgroup sample-0 -o custom-columns=NAME:.metadata.name,MINMEMBER:.spec.minMember,PHASE:.status.phase,RUNNING:.status.running
say "Gangway's webhook added the scheduler name and the gang to each Pod, and Volcano scheduled the Pods:"
run "kubectl get pods -l modelserving.volcano.sh/name=sample -o custom-columns='NAME:.metadata.name,STATUS:.status.phase,SCHEDULER:.spec.schedulerName,GANG:.metadata.annotations.scheduling\.k8s\.io/group-name,NODE:.spec.nodeName'"
calls=$(($(injections) - before))
((calls >= 16)) || fail "the API server called the Pod webhook $calls times, expected 16"
say "Webhook calls from the API server: $calls"
expect "Scheduled Pods" "$(count scheduled sample)" 16
expect "minMember of the PodGroup" "$(kubectl get podgroup sample-0 -o 'jsonpath={.spec.minMember}')" 8
run kubectl get services -l modelserving.volcano.sh/name=sample
run kubectl get events --field-selector involvedObject.name=sample

title "A model that is too large for the cluster stays pending"
say "Each Pod requests 20 of a node's 32 CPUs. Only 4 Pods fit on the 4 nodes, but the gang needs 8," \
  "so Volcano does not start any of them."
run kubectl apply -f hack/tour/too-big.yaml
run kubectl wait "--for=jsonpath='{.status.conditions[?(@.type==\"Ready\")].reason}'=GangPending" modelserving/too-big --timeout=120s
run kubectl get ms too-big
run kubectl get pods -l modelserving.volcano.sh/name=too-big
expect "Scheduled Pods" "$(count scheduled too-big)" 0
run kubectl delete ms too-big

title "Scale a role from 4 to 6 replicas"
run "kubectl patch ms sample --type=json -p '[{\"op\": \"replace\", \"path\": \"/spec/template/roles/1/replicas\", \"value\": 6}]'"
run kubectl wait "--for=jsonpath='{.status.observedGeneration}'=$(kubectl get ms sample -o 'jsonpath={.metadata.generation}')" modelserving/sample --timeout=60s
run kubectl wait --for=condition=Ready modelserving/sample --timeout=120s
run kubectl get pods -l modelserving.volcano.sh/name=sample,modelserving.volcano.sh/role=decode
expect "Scheduled Pods" "$(count scheduled sample)" 20

title "Delete the model and all of its resources"
run kubectl delete ms sample
run kubectl wait --for=delete pods,services,podgroups,controllerrevisions -l modelserving.volcano.sh/name=sample --timeout=60s
run kubectl get pods,services,podgroups,controllerrevisions -l modelserving.volcano.sh/name=sample
expect "Remaining Pods" "$(count pods sample)" 0
