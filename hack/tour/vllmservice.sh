# A step of hack/tour.sh: a VLLMService, and requests to it if $serving.
# shellcheck shell=bash

title "Serve a model with a VLLMService"
run kubectl apply -k config/samples/prerequisites
run kubectl apply -f config/samples/vllmservice.yaml
run kubectl -n ai-demo wait --for=condition=Available vllmservice/qwen-demo --timeout=120s
run kubectl -n ai-demo get vllmservice,deployment,service,httproute qwen-demo
prints qwen-demo kubectl gangway gpus
say "No controller handles this Gateway's class, and the status conditions report the problem:"
run "kubectl -n ai-demo get vllmservice qwen-demo -o jsonpath='{range .status.conditions[*]}{.type}={.status} {.reason}: {.message}{\"\\n\"}{end}'"
[[ $serving == true ]] || return 0

say "The next command switches the Gateway to the gangway class. The model's Pod runs a vLLM mock that echoes the prompt."
run "kubectl -n ai-demo patch gateway llm-gateway --type=merge -p '{\"spec\": {\"gatewayClassName\": \"gangway\"}}'"
run kubectl -n ai-demo wait --for=condition=Programmed gateway/llm-gateway --timeout=60s
run kubectl -n ai-demo get deployment,service -l gateway.networking.k8s.io/gateway-name=llm-gateway
run kubectl -n ai-demo wait --for=condition=Ready vllmservice/qwen-demo --timeout=60s
run kubectl -n ai-demo wait "--for=jsonpath='{.status.address}'=http://llm.example.local" vllmservice/qwen-demo --timeout=60s
run kubectl -n ai-demo get vllmservice qwen-demo -o wide
second_address=$(kubectl -n ai-demo get gateway llm-gateway -o 'jsonpath={.status.addresses[0].value}')
served llm.example.local "$second_address"
run "curl -sS --fail-with-body -w '\n' http://$second_address/v1/chat/completions -H 'Host: llm.example.local' -d '{\"model\": \"qwen2.5-1.5b-instruct\", \"messages\": [{\"role\": \"user\", \"content\": \"hello\"}]}'"
say "The Gateway rejects requests for any other host:"
rejected 404 "curl -sS --fail http://$second_address/v1/models -H 'Host: other.example.local'"
