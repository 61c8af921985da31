# The first step of hack/demo.sh: a model answers through Gangway's own Gateway. It sets $address, that of the Gateway,
# and $ask, a command that asks the model.
# shellcheck shell=bash

title "A model answers"
model=modelserving/chat manifests="-f config/samples/llama-cpp"
if [[ ${ENGINE:-} == vllm ]]; then
  model=vllmservice/chat manifests="-f config/samples/llama-cpp/gateway.yaml -f hack/demo/vllm.yaml"
  say "A Pod runs vLLM 0.10.2 on the CPU with a tiny generated model, so its answers are random letters." \
    "That model is in the image, which admission cannot see, so it warns."
elif [[ ! -x bin/llama-server ]]; then
  say "Left out: llama.cpp${MODEL:+ and $MODEL}, so a stand-in repeats the question. To get it, put llama-server or micromamba on PATH."
elif [[ -n ${MODEL:-} ]]; then
  say "Two Pods run llama.cpp with $MODEL."
else
  say "Two Pods run llama.cpp with a tiny generated model, so its answers are random letters." \
    "To serve a real model: make demo MODEL=file.gguf"
fi
run "kubectl apply -k config/gateway >/dev/null    # Gangway's own Gateway"
run kubectl create namespace ai-demo --save-config
run kubectl -n ai-demo apply "$manifests"
run kubectl -n ai-demo wait --for=condition=Available "$model" --timeout=300s
run kubectl -n ai-demo wait --for=condition=Programmed gateway/llm --timeout=60s
address=$(kubectl -n ai-demo get gateway llm -o 'jsonpath={.status.addresses[0].value}')
served chat.example.local "$address"
run kubectl -n ai-demo get "$model" -o wide
if [[ ${ENGINE:-} == vllm ]]; then run "kubectl -n ai-demo logs deployment/chat | grep 'API server'"; fi
ask="curl -sS http://$address/v1/chat/completions -H 'Host: chat.example.local' -H 'Content-Type: application/json'"
question='"model": "chat", "max_tokens": 12, "messages": [{"role": "user", "content": "What is a gangway?"}]'
run "$ask -d '{\"stream\": true, $question}' -o .cluster/answer.txt"
run head -n 3 .cluster/answer.txt
expect "End of the stream" "$(grep . .cluster/answer.txt | tail -n 1)" "data: [DONE]"
answer=$(sed -nE 's/^data: .*"content":"(([^"\\]|\\.)*)".*/\1/p' .cluster/answer.txt | tr -d '\n')
[[ -n $answer ]] || fail "the stream in .cluster/answer.txt has no text"
say "${bold}The answer: $answer$plain"
