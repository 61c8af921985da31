# The cluster on which hack/demo.sh and hack/tour.sh run.
# shellcheck shell=bash

# Starts the cluster unless it runs, and installs Gangway. If models can answer on this machine, this sets $serving to true,
# and $address to that of the Gateway ai-demo/llm. Otherwise $obstacle says why they cannot. $console is the console's URL.
start_cluster() {
  if [[ -n ${MODEL:-} ]]; then GATEWAY=1; fi
  if [[ ${GATEWAY:-} == 1 ]]; then bin/gateway-node --check --model "${MODEL:-}"; fi
  echo "Starting a local Kubernetes cluster (4 simulated nodes with 8 GPUs each) and installing Gangway. This takes about 30 seconds."
  export KUBECONFIG=$PWD/.cluster/kubeconfig PATH=$PWD/bin:$PWD/bin/assets:$PATH
  quietly bin/cluster up --without-volcano
  quietly bin/cluster install
  quietly reset
  quietly kubectl create namespace ai-demo --save-config

  serving=false
  if [[ ${GATEWAY:-} == 0 ]]; then
    obstacle="to include them, run without GATEWAY=0"
  elif obstacle=$(start_program gateway-node '^ready' --state-dir .cluster --model "${MODEL:-}"); then
    serving=true
  elif [[ ${GATEWAY:-} == 1 ]]; then
    fail "$obstacle"
  fi
  # All addresses from here on are on this machine, so they bypass the user's proxy. gateway-node has inherited the user's
  # setting for its Jobs, and start_volcano restores the setting for its build.
  users_no_proxy=${no_proxy:-}
  export no_proxy='*'
  if [[ $serving == true ]]; then start_gateway; fi
  start_console # Its plots begin now.
}

# Volcano starts only when a step needs it, because its first build takes minutes.
start_volcano() {
  no_proxy=$users_no_proxy make --silent need-volcano
  quietly bin/cluster status # If a program has exited meanwhile, the next command would start an empty cluster.
  quietly bin/cluster up
}

start_gateway() {
  quietly kubectl apply -k config/gateway
  quietly kubectl -n ai-demo apply -f config/samples/llama-cpp/gateway.yaml
  quietly kubectl -n ai-demo wait --for=condition=Programmed gateway/llm --timeout=120s
  address=$(kubectl -n ai-demo get gateway llm -o 'jsonpath={.status.addresses[0].value}')
}

# The console of an earlier run is kept, so that a tab that is open shows this run too.
start_console() {
  local why
  if ! runs kubectl-gangway; then
    why=$(start_program kubectl-gangway '^http://' console --no-browser) || fail "the console did not start: $why"
  fi
  console=$(grep '^http://' .cluster/logs/kubectl-gangway.log)
}

# Succeeds if the process that start_program has started for the program $1 still runs.
runs() { grep -qs "$1" "/proc/$(cat ".cluster/$1.pid" 2>/dev/null || echo none)/cmdline"; }

# Starts the program $1 of bin with the arguments from $3 on, and waits for a line of its output that matches $2. It runs
# until the cluster is stopped. If it does not start, this prints why and fails.
start_program() {
  local name=$1 ready=$2 log=.cluster/logs/$1.log pid deadline=$((SECONDS + 60))
  shift 2
  : >"$log"
  # The variable marks it as a process of this cluster, so `bin/cluster down` stops it.
  GANGWAY_CLUSTER=$PWD/.cluster setsid "bin/$name" "$@" >"$log" 2>&1 </dev/null &
  pid=$!
  echo "$pid" >".cluster/$name.pid"
  until grep -q "$ready" "$log"; do
    kill -0 "$pid" 2>/dev/null || { tail -n 1 "$log" | sed 's/^error: //'; return 1; }
    ((SECONDS < deadline)) || { echo "bin/$name is not ready after 60s; its log is $log"; return 1; }
    sleep 0.2
  done
}

# Stops the program $1 if start_program has started it, and waits for its end.
stop_program() {
  local deadline=$((SECONDS + 60))
  runs "$1" || return 0
  kill "$(<".cluster/$1.pid")"
  while runs "$1"; do
    ((SECONDS < deadline)) || { echo "bin/$1 has not stopped after 60s; its log is .cluster/logs/$1.log"; return 1; }
    sleep 0.2
  done
}

# Removes what an earlier run has left in the cluster.
reset() {
  kubectl delete modelserving sample too-big --ignore-not-found --wait &&
    # A namespace with Pods would take half of their longest grace period to go, which is minutes for data planes.
    kubectl -n ai-demo delete gateways,modelservings,vllmservices,deployments,replicasets,jobs --all &&
    kubectl -n ai-demo delete pods --all --now &&
    kubectl delete namespace ai-demo --ignore-not-found --wait &&
    kubectl delete persistentvolume qwen-model --ignore-not-found --wait &&
    stop_program gateway-node # It may serve another model.
}
