# The first step of hack/demo.sh: a model answers through Gangway's own Gateway. It sets $address, that of the Gateway, and
# $ask, a command that asks the model.
# shellcheck shell=bash
source hack/demo/weights.sh

# Without the second sentence, the model is about as likely to go on after its answer as to stop, and engines could differ.
prompt="What is the capital of France? Answer in one sentence."
question='"model": "assistant", "temperature": 0, "max_tokens": 20, "messages": [{"role": "user", "content": "'$prompt'"}]'
answer_of_smollm2="The capital of France is Paris."
# truth is the answer that the demo expects. Other weights than those of SmolLM2 can answer anything.
truth=

# Prints a command that posts to the model at the host $1.
curl_for() { echo "curl -sS http://$address/v1/chat/completions -H 'Host: $1' -H 'Content-Type: application/json'"; }

# Asks the question with the command $1, and checks the answer.
answer() {
  local text
  run "$1 -m 300 -d '{\"stream\": true, $question}' -o .cluster/answer.txt"
  run head -n 3 .cluster/answer.txt
  expect "End of the stream" "$(grep . .cluster/answer.txt | tail -n 1)" "data: [DONE]"
  text=$(sed -nE 's/^data: .*"content":"(([^"\\]|\\.)*)".*/\1/p' .cluster/answer.txt | tr -d '\n')
  [[ -n $text ]] || fail "the stream in .cluster/answer.txt has no text"
  [[ -z $truth || $text == "$truth" ]] || fail "the model answered \"$text\" instead of \"$truth\""
  say "${bold}The answer: $text$plain"
}

deploy_llama_cpp() {
  local weights=${MODEL:-.cluster/random.gguf}
  if [[ ! -x bin/llama-server ]]; then
    say "Left out: llama.cpp${MODEL:+ and $MODEL}, so a fake engine repeats the question. To get it, put llama-server or micromamba on PATH."
  elif [[ -n ${MODEL:-} ]]; then
    say "A Pod runs llama.cpp with $MODEL."
  elif [[ -e bin/smollm2.gguf ]]; then
    weights=bin/smollm2.gguf truth=$answer_of_smollm2
    say "A Pod runs llama.cpp on the CPU, with the model SmolLM2-135M-Instruct."
  else
    say_generated_model bin/smollm2.log
  fi
  ln -sfn "$(realpath "$weights")" .cluster/weights
  run "sed \"s|REPOSITORY|\$PWD|\" hack/demo/llama.cpp.yaml | kubectl -n ai-demo apply -f -"
}

title "A model answers"
model=modelserving/assistant
run "kubectl apply -k config/gateway >/dev/null    # Gangway's own Gateway"
run kubectl create namespace ai-demo --save-config
run kubectl -n ai-demo apply -f config/samples/llama-cpp/gateway.yaml
case $ENGINE in
llama.cpp) deploy_llama_cpp ;;
vllm) deploy_with_serve ;;
sglang) deploy_with_weights "$model" hack/demo/sglang.yaml ;;
esac
if [[ $ENGINE != llama.cpp && $offline == false ]]; then truth=$answer_of_smollm2; fi
run kubectl -n ai-demo wait --for=condition=Available "$model" --timeout=600s
run kubectl -n ai-demo wait --for=condition=Programmed gateway/llm --timeout=60s
address=$(kubectl -n ai-demo get gateway llm -o 'jsonpath={.status.addresses[0].value}')
served assistant.example.local "$address" "" /v1/models
run kubectl -n ai-demo get "$model" -o wide
ask=$(curl_for assistant.example.local)
answer "$ask"
