# The first step of hack/demo.sh: the model assistant starts, and answers through Gangway's own Gateway if $serving.
# shellcheck shell=bash
source hack/demo/weights.sh

unset API_KEY # The reader may have that of an earlier run.
export MAX_TOKENS=20
# Without the second sentence, the model is about as likely to go on after its answer as to stop, and engines could differ.
question="What is the capital of France? Answer in one sentence."
answer_of_smollm2="The capital of France is Paris."
# truth is the answer that the demo expects. Other weights than those of SmolLM2 can answer anything.
truth=

# Asks the question, at the host $1 if there is one, and checks the answer.
answer() {
  local text
  run "hack/demo/ask \"$question\"${1:+ $1}" | tee .cluster/answer.txt
  text=$(tail -n +2 .cluster/answer.txt)
  [[ -n $text ]] || fail "the response has no text"
  [[ -z $truth || $text == "$truth" ]] || fail "the model responded with \"$text\" instead of \"$truth\""
}

deploy_llama_cpp() {
  local weights=${MODEL:-.cluster/random.gguf} manifest
  manifest=$(<hack/demo/llama.cpp.yaml)
  if [[ $serving == false ]]; then
    say "A single ModelServing object describes a model. In this run, its Pod is simulated, so the model has no URL."
    manifest=$(grep -v gatewayRef <<<"$manifest")
  elif [[ ! -x bin/llama-server ]]; then
    say "llama.cpp is not installed, so a mock engine echoes the prompt${MODEL:+ instead of running $MODEL}. To use llama.cpp, add llama-server or micromamba to your PATH."
  elif [[ -n ${MODEL:-} ]]; then
    say "A single ModelServing object describes a model and its URL. This one runs $MODEL on the CPU with llama.cpp."
  elif [[ -e bin/smollm2.gguf ]]; then
    weights=bin/smollm2.gguf truth=$answer_of_smollm2
    say "A single ModelServing object describes a model and its URL. This one runs SmolLM2-135M-Instruct on the CPU with llama.cpp."
  else
    say_generated_model bin/smollm2.log
  fi
  ln -sfn "$(realpath "$weights")" .cluster/weights
  echo "${manifest/path: \"REPOSITORY/"path: \"$PWD"}" >.cluster/assistant.yaml
  run kubectl apply -f .cluster/assistant.yaml
}

if [[ $serving == true ]]; then title "Serve a model through an OpenAI-compatible API"; else title "Deploy a model"; fi
model=modelserving/assistant
case $ENGINE in
llama.cpp) deploy_llama_cpp ;;
vllm) deploy_with_serve ;;
sglang) deploy_with_weights "$model" hack/demo/sglang.yaml ;;
esac
if [[ $ENGINE != llama.cpp && $offline == false ]]; then truth=$answer_of_smollm2; fi
quietly kubectl wait --for=condition=Available "$model" --timeout=600s
[[ $serving == true ]] || return 0

served assistant.example.local "$address" "" /v1/models
say "The ask script uses curl to send a chat completion request to Gangway's inference gateway."
answer
