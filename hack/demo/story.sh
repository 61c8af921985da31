# The steps of hack/demo.sh after answer.sh. They leave a model that serves, one that waits, and a key in $API_KEY.
# shellcheck shell=bash

# Waits until the condition Ready of the ModelServing $1 has the reason $2.
await_reason() {
  quietly kubectl wait "ms/$1" --for="jsonpath={.status.conditions[?(@.type==\"Ready\")].reason}=$2" --timeout=120s
}

# Prints how many Pods of the ModelServing $1 have a node.
scheduled() { kubectl get pods -l "modelserving.volcano.sh/name=$1" -o 'jsonpath={.items[*].spec.nodeName}' | wc -w; }

gang() {
  title "Gang scheduling: the Pods of a multi-node model start together or not at all"
  start_volcano
  say "A simulated model, llama, uses three of the four nodes. deepseek also needs three, so Volcano keeps all of its Pods pending."
  quietly kubectl apply -f hack/demo/llama.yaml
  await_reason llama AllGroupsAvailable
  run kubectl apply -f hack/demo/deepseek.yaml
  await_reason deepseek GangPending
  (($(scheduled llama) == 3 && $(scheduled deepseek) == 0)) || fail "only the 3 Pods of llama should be scheduled"
  prints "ms/llama is using 24" kubectl gangway why ms/deepseek
}

refusal() {
  title "Validation: an invalid manifest is rejected, and the error explains the fix"
  quietly kubectl apply -f hack/demo/claim.yaml
  rejected "request 4" kubectl apply -f hack/demo/invalid/qwen.yaml
}

# Asks one question after the other until the file .cluster/stop exists, and prints a line for each.
ask_again_and_again() {
  until [[ -e .cluster/stop ]]; do
    if hack/demo/ask "$question" >/dev/null; then echo answered; else echo failed; fi
  done
}

# Waits until the clients have sent $1 more requests.
await_requests() {
  local want=$(($(wc -l <.cluster/requests.txt) + $1)) deadline=$((SECONDS + 300))
  until (($(wc -l <.cluster/requests.txt) >= want)); do
    ((SECONDS < deadline)) || fail "the model did not respond within 300s"
    sleep 0.2
  done
}

# Waits until assistant has only the Pod of its generation $1.
await_rollout() {
  quietly kubectl wait ms/assistant --for="jsonpath={.status.observedGeneration}=$1" --timeout=60s
  quietly kubectl wait ms/assistant --for=condition=UpdateInProgress=false --timeout=300s
  quietly kubectl wait ms/assistant --for=condition=Progressing=false --timeout=300s
}

change_context() {
  run "sed -i '/ctx-size/s/4096/8192/' .cluster/assistant.yaml && kubectl apply -f .cluster/assistant.yaml"
  await_rollout 2
}

rollout() {
  local clients=() failed
  if [[ $serving == false ]]; then
    title "Rolling update"
    say "This update doubles the context window of assistant. The new Pod starts before the old one stops."
    change_context
    return
  fi
  title "Rolling update without dropped requests"
  say "This update doubles the context window while two clients send requests. A new Pod starts, and the old Pod finishes its responses."
  rm -f .cluster/stop .cluster/requests.txt
  touch .cluster/requests.txt
  trap 'touch .cluster/stop' EXIT
  for _ in 1 2; do
    ask_again_and_again >>.cluster/requests.txt &
    clients+=($!)
  done
  await_requests 2
  change_context
  await_requests 4 # Two of them may have begun before the end of the rollout.
  touch .cluster/stop
  wait "${clients[@]}"
  trap - EXIT
  failed=$(grep -c failed .cluster/requests.txt || true)
  say "The clients sent $(wc -l <.cluster/requests.txt) requests without retries, and $failed failed."
  ((failed == 0)) || fail "the rolling update dropped requests"
}

why() {
  title "Troubleshooting: a typo in the image name stalls a rollout, and Gangway explains why"
  run "sed s/cpp:server/cpp:sevrer/ .cluster/assistant.yaml | kubectl apply -f -"
  in_a_row "Gangway does not report the typo" "correct the image" "kubectl gangway why ms/assistant"
  prints sevrer kubectl gangway why ms/assistant
  if [[ $serving == true ]]; then quietly hack/demo/ask "$question"; fi
  say "The old Pod is still serving. To roll back, apply the last working manifest:"
  run kubectl apply -f .cluster/assistant.yaml
  await_rollout 4
}

key() {
  local create="kubectl gangway key create alice" key
  title "API keys and usage tracking"
  # The Secret comes first, because a policy without it is reported as a fault.
  quietly kubectl create secret generic api-keys
  run kubectl apply -f hack/demo/tokenpolicy.yaml
  show "export API_KEY=\$($create)"
  key=$($create 2>.cluster/logs/key.log) || fail "$(<.cluster/logs/key.log)"
  in_a_row "the Gateway does not require an API key" "has no API key" "hack/demo/ask Hello 2>&1"
  rejected "has no API key" "API_KEY= hack/demo/ask Hello"
  export API_KEY=$key
  # This path is not counted, so the usage below is that of the one question.
  in_a_row "the Gateway does not accept the API key" 200 \
    "curl -s -m 5 -o /dev/null -w '%{http_code}' -H 'Host: assistant.example.local' -H 'Authorization: Bearer $API_KEY' http://$address/v1/models"
  answer
  in_a_row "the Gateway has not counted the request" alice "kubectl gangway usage 2>&1"
  show kubectl gangway usage
  # Its note on how to keep usage for good is for those who run a cluster.
  kubectl gangway usage 2>.cluster/logs/usage.log | tee .cluster/answer.txt
  [[ $(awk '$1 == "alice" { print $2 }' .cluster/answer.txt) == 1 ]] || fail "the usage should show 1 request from alice"
}

gang
refusal
rollout
why
if [[ $serving == true ]]; then key; fi
