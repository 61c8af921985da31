# A step of hack/demo.sh with ENGINE=vllm or sglang: one request passes through two engines. It follows answer.sh.
# shellcheck shell=bash

split=modelserving.volcano.sh/name=split

# Prints the last line with the text $2 in the logs of the Pods with the labels $1. A line can come after the response.
logged() {
  local deadline=$((SECONDS + 60))
  until kubectl -n ai-demo logs -l "$1" --tail=-1 | grep -F "$2" | tail -n 1; do
    ((SECONDS < deadline)) || fail "no Pod with $1 has logged $2"
    sleep 0.2
  done
}

# Prints the field $2 of the Pod with the role $1.
pod_of() { kubectl -n ai-demo get pods -l "$split,modelserving.volcano.sh/role=$1" -o "jsonpath={.items[0].$2}"; }

show_transfer_of_vllm() {
  local role line prompt_tokens
  local -A present
  say "Each engine logs how much of the prompt it had to compute:"
  for role in prefill decode; do
    line=$(logged "$split,modelserving.volcano.sh/role=$role" ' present, ' | grep -oE '[0-9]+ prompt tokens.*')
    echo "$(pod_of $role metadata.name): $line"
    read -r prompt_tokens _ _ "present[$role]" _ <<<"$line"
  done
  # Both have just started, so their caches were empty. An engine always computes the last token of a prompt.
  expect "Tokens already in the prefill engine's KV cache" "${present[prefill]}" 0
  expect "${bold}Tokens whose KV cache NIXL transferred from prefill to decode$plain" "${present[decode]}" "$((prompt_tokens - 1))"
}

# Prints the sum of the metrics of the role $1 whose lines match $2.
metric_of() {
  curl -sSL --fail -m 30 "http://$(pod_of "$1" status.podIP):30000/metrics" | awk -v pattern="$2" '$0 ~ pattern { sum += $NF } END { print sum + 0 }'
}

show_transfer_of_sglang() {
  local role megabytes
  local -A computed
  say "Each engine counts the prompt tokens that it computed, including tokens for its probes:"
  for role in prefill decode; do
    computed[$role]=$(metric_of $role '^sglang:realtime_tokens_total.*prefill_compute')
    echo "$(pod_of $role metadata.name): ${computed[$role]}"
  done
  ((computed[prefill] > 0)) || fail "prefill did not compute any prompt tokens"
  expect "Prompt tokens that the decode engine computed" "${computed[decode]}" 0
  megabytes=$(metric_of prefill '^sglang:kv_transfer_total_mb_sum')
  [[ $megabytes != 0 ]] || fail "prefill did not transfer any data"
  say "${bold}Megabytes of KV cache that Mooncake transferred from prefill to decode$plain: $megabytes"
}

title "Prefill/decode disaggregation: two engines serve one request"
case $ENGINE in
vllm) transport=NIXL ;;
sglang) transport=Mooncake ;;
esac
say "This model uses the same weights. The Pod plugin connects its two engines with $transport, which uses TCP instead of RDMA in this demo."
apply_model "hack/demo/$ENGINE-split.yaml"
run kubectl -n ai-demo wait --for=condition=Ready modelserving/split --timeout=600s
run kubectl -n ai-demo get podgroup split-0 -o custom-columns=NAME:.metadata.name,MINMEMBER:.spec.minMember,PHASE:.status.phase
run "kubectl -n ai-demo get pods -l $split -o custom-columns='NAME:.metadata.name,IP:.status.podIP,SCHEDULER:.spec.schedulerName,GANG:.metadata.annotations.scheduling\.k8s\.io/group-name,NODE:.spec.nodeName'"
expect "Pods scheduled by Volcano" \
  "$(kubectl -n ai-demo get events --field-selector reason=Scheduled,source=volcano -o name | grep -c /split-0-)" 2

served split.example.local "$address" "" /v1/models
answer split.example.local
logged gateway.networking.k8s.io/gateway-name=llm '"prefillEndpoint"' >/dev/null
say "The Gateway's access log shows that the request went to both engines."
"show_transfer_of_$ENGINE"
