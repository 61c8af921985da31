# The first step of hack/demo.sh: a model answers through Gangway's own Gateway. It sets $address, that of the Gateway, and
# $ask, a command that asks the model.
# shellcheck shell=bash

# Without the second sentence, the model is about as likely to go on after its answer as to stop, and engines could differ.
prompt="What is the capital of France? Answer in one sentence."
question='"model": "assistant", "temperature": 0, "max_tokens": 20, "messages": [{"role": "user", "content": "'$prompt'"}]'
# truth is what SmolLM2 answers. Other weights can answer anything.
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

title "A model answers"
case $ENGINE in
llama.cpp) engine=llama.cpp model=modelserving/assistant trained=bin/smollm2.gguf random=.cluster/random.gguf ;;
vllm) engine=vLLM model=vllmservice/assistant trained=bin/smollm2 random=bin/vllm/models/random ;;
sglang) engine=SGLang model=modelserving/assistant trained=bin/smollm2 random=bin/sglang/models/random ;;
esac
weights=${MODEL:-$random}
if [[ $ENGINE == llama.cpp && ! -x bin/llama-server ]]; then
  say "Left out: llama.cpp${MODEL:+ and $MODEL}, so a stand-in repeats the question. To get it, put llama-server or micromamba on PATH."
elif [[ -n ${MODEL:-} ]]; then
  say "A Pod runs llama.cpp with $MODEL."
elif [[ -e $trained ]]; then
  weights=$trained truth="The capital of France is Paris."
  say "A Pod runs $engine on the CPU, with the model SmolLM2-135M-Instruct."
else
  reason=$(head -n 1 bin/smollm2-error.txt 2>/dev/null) || true
  say "SmolLM2 was not downloaded (${reason:-make demo does that}), so $engine runs a tiny generated model, which answers with random letters."
fi
ln -sfn "$(realpath "$weights")" .cluster/weights

run "kubectl apply -k config/gateway >/dev/null    # Gangway's own Gateway"
run kubectl create namespace ai-demo --save-config
run kubectl -n ai-demo apply -f config/samples/llama-cpp/gateway.yaml
run "sed \"s|REPOSITORY|\$PWD|\" hack/demo/$ENGINE.yaml | kubectl -n ai-demo apply -f -"
run kubectl -n ai-demo wait --for=condition=Available "$model" --timeout=600s
run kubectl -n ai-demo wait --for=condition=Programmed gateway/llm --timeout=60s
address=$(kubectl -n ai-demo get gateway llm -o 'jsonpath={.status.addresses[0].value}')
served assistant.example.local "$address" "" /v1/models
run kubectl -n ai-demo get "$model" -o wide
ask=$(curl_for assistant.example.local)
answer "$ask"
