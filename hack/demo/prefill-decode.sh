# A step of hack/demo.sh with ENGINE=vllm: one request passes through two engines. It needs $address and $question.
# shellcheck shell=bash

# Prints the last line with the text $2 in the logs of the Pods with the labels $1. A line can come after the response.
logged() {
  local deadline=$((SECONDS + 60))
  until kubectl -n ai-demo logs -l "$1" --tail=-1 | grep -F "$2" | tail -n 1; do
    ((SECONDS < deadline)) || fail "no Pod with $1 has logged $2"
    sleep 0.2
  done
}

title "One request passes through prefill and decode"
say "The sample gets this machine's vLLM and model. Its two engines use vLLM's NixlConnector, over TCP instead of RDMA."
run "sed -e 's|vllm-openai:.*|vllm-openai:v0.10.2|' -e 's|serve, .*]|serve, /models/random]|' config/samples/prefill-decode/modelserving.yaml | kubectl -n ai-demo apply -f -"
run kubectl -n ai-demo wait --for=condition=Ready modelserving/split --timeout=600s
split=modelserving.volcano.sh/name=split
run kubectl -n ai-demo get podgroup split-0 -o custom-columns=NAME:.metadata.name,MINMEMBER:.spec.minMember,PHASE:.status.phase
run "kubectl -n ai-demo get pods -l $split -o custom-columns='NAME:.metadata.name,IP:.status.podIP,SCHEDULER:.spec.schedulerName,GANG:.metadata.annotations.scheduling\.k8s\.io/group-name,NODE:.spec.nodeName'"
expect "Pods that Volcano has bound" \
  "$(kubectl -n ai-demo get events --field-selector reason=Scheduled,source=volcano -o name | grep -c /split-0-)" 2

served split.example.local "$address" "" /v1/models
run "curl -sS --fail-with-body -w '\n' http://$address/v1/chat/completions -H 'Host: split.example.local' -H 'Content-Type: application/json' -d '{${question/\"chat\"/\"qwen\"}}'"
say "The data plane has called both servers:"
entry=$(logged gateway.networking.k8s.io/gateway-name=llm '"prefillEndpoint"')
echo "$entry"
say "Each engine logs how much of the prompt it had to compute:"
declare -A pod present
for role in prefill decode; do
  pod[$role]=$(kubectl -n ai-demo get pods -l "$split,modelserving.volcano.sh/role=$role" -o 'jsonpath={.items[0].metadata.name}')
  line=$(logged "$split,modelserving.volcano.sh/role=$role" ' present, ' | grep -oE '[0-9]+ prompt tokens.*')
  echo "${pod[$role]}: $line"
  read -r prompt_tokens _ _ "present[$role]" _ <<<"$line"
done
# Both have just started, so their caches were empty. An engine always computes the last token of a prompt.
expect "Tokens that prefill had before" "${present[prefill]}" 0
expect "${bold}Tokens transferred from ${pod[prefill]} to ${pod[decode]}$plain" "${present[decode]}" "$((prompt_tokens - 1))"
