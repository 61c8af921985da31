# A step of hack/tour.sh: two models share a host on the Gateway at $address.
# shellcheck shell=bash

api="curl -sS --fail-with-body -m 300 -w '\n' -H 'Host: models.example.local' http://$address/v1"

# Prints the value of the member $1 in the last answer.
answered() { sed -nE "2,\$s/.*\"$1\":\"?([^\",}]*).*/\1/p" .cluster/answer.txt; }

# Sends the messages $2 to the model $1.
chat() {
  run "$api/chat/completions -d '{\"model\": \"$1\", \"max_tokens\": 8, \"messages\": [$2]}'" | tee .cluster/answer.txt
  expect "Model that responded" "$(answered model)" "$1"
}

title "Serve two models from one OpenAI-compatible endpoint"
run kubectl -n ai-demo apply -f config/samples/one-url
run kubectl -n ai-demo wait --for=condition=Ready modelserving/gemma modelserving/qwen --timeout=300s
served models.example.local "$address" gemma
served models.example.local "$address" qwen
run "$api/models"
hello='{"role": "user", "content": "Hello"}'
chat gemma "$hello"
chat qwen "$hello"
rejected model_not_found "$api/chat/completions -d '{\"model\": \"llama\"}'"

title "Cache-aware routing: a follow-up message reuses the prefix cache"
say "gemma has two servers, and the Gateway has two proxy Pods. Both proxy Pods route a conversation to the same server."
first='{"role": "user", "content": "Summarize: A gangway is a narrow bridge from a quay to the deck of a ship. The crew'
first+=' lowers it when the ship is moored, and raises it before the ship leaves. It has rails on both sides, and a net'
first+=' below it. One end rests on wheels, so that it can follow the tide."}'
chat gemma "$first"
tokens=$(answered prompt_tokens)
chat gemma "$first"', {"role": "assistant", "content": "It is a bridge to a ship."}, {"role": "user", "content": "Why the wheels?"}'
if [[ -x bin/llama-server ]]; then
  cached=$(answered cached_tokens)
  ((cached > tokens / 2)) || fail "only $cached of the $tokens tokens of the first turn were in the cache"
  say "Prompt tokens served from the prefix cache: $cached of $(answered prompt_tokens)"
else
  say "The mock engine does not have a prefix cache."
fi

title "Scale to zero: a request starts an idle model"
run "kubectl -n ai-demo patch ms qwen --type=merge -p '{\"spec\": {\"gatewayRef\": {\"scaleToZero\": {\"idleSeconds\": 5}}}}'"
run kubectl -n ai-demo wait --for=condition=Asleep modelserving/qwen --timeout=120s
run kubectl -n ai-demo wait --for=delete pods -l modelserving.volcano.sh/name=qwen --timeout=120s
run kubectl -n ai-demo get ms gemma qwen
say "qwen has scaled to zero. The Gateway buffers this request until a new Pod is Ready:"
chat qwen "$hello"
run kubectl -n ai-demo get pods -l modelserving.volcano.sh/name=qwen
