# How the demo with ENGINE=vllm or sglang gets its model from Hugging Face, or does without it.
# shellcheck shell=bash

offline=false

# Applies the manifest of a model.
apply_model() {
  if [[ $offline == true ]]; then
    run "sed -f hack/demo/offline.sed $1 | kubectl -n ai-demo apply -f -"
  else
    run cat "$1"
    run kubectl -n ai-demo apply -f "$1"
  fi
}

# Prints the progress of the download for the model $1 until it ends. If it fails, so does this, and the log $2 has the cause.
follow_download() {
  local condition='.status.conditions[?(@.type=="WeightsReady")]' status reason message shown='' deadline=$((SECONDS + 1800))
  while ((SECONDS < deadline)); do
    read -r status reason message <<<"$(kubectl -n ai-demo get "$1" -o "jsonpath={$condition['status','reason','message']}")"
    echo "$reason: $message" >"$2"
    # The demo does without the hub, but must not hide a fault of its own.
    [[ $reason != Job* && $reason != Volume* ]] || fail "$message"
    [[ $status != False || $reason == Downloading ]] || return 1
    [[ $message == "$shown" ]] || echo "WeightsReady=$status $reason: $message"
    [[ $status != True ]] || return 0
    shown=$message
    sleep 2
  done
  return 1
}

# Reads HF_HUB_OFFLINE as the Hugging Face client does.
is_hub_offline() {
  local value=${HF_HUB_OFFLINE-}
  [[ ${value,,} =~ ^(1|on|true|yes)$ ]]
}

# Applies the manifest $2 of the model $1, and sets $offline if SmolLM2 cannot be had.
deploy_with_weights() {
  local log=.cluster/logs/weights.log
  if is_hub_offline; then
    echo "HF_HUB_OFFLINE is set" >$log
  else
    say "A Job downloads SmolLM2-135M-Instruct from Hugging Face (271 MB). The Pod starts afterward, so no GPU sits idle. This demo uses the CPU."
    run kubectl -n ai-demo apply -f hack/demo/claim.yaml
    apply_model "$2"
    if follow_download "$1" $log; then return; fi
    kubectl -n ai-demo delete "$1" --cascade=foreground >/dev/null
  fi
  offline=true
  say_generated_model $log
  apply_model "$2"
}

# Serves SmolLM2 with one command. If it cannot be had, this sets $offline, and $model to one that is generated.
deploy_with_serve() {
  local log=.cluster/logs/weights.log weights
  # It names a commit, because the demo checks the answer. The second model finds the weights on the claim.
  local serve="kubectl gangway serve HuggingFaceTB/SmolLM2-135M-Instruct --revision=12fd25f77366fa6b3b4b768ec3050bf629380bac \\
    -n ai-demo --cpu --tool-parser=hermes --claim=models --name=assistant --served-name=assistant --host=assistant.example.local --allow-unauthenticated --timeout=15m"
  if is_hub_offline; then
    echo "HF_HUB_OFFLINE is set" >$log
  else
    run kubectl -n ai-demo apply -f hack/demo/claim.yaml
    show "$serve"
    if eval "$serve" 2>&1 | tee $log; then return; fi
    # The demo does without the hub, but must not hide a fault of its own.
    weights=$(kubectl -n ai-demo get "$model" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="WeightsReady")].reason}')
    [[ $weights != Downloaded && $weights != Job* && $weights != Volume* ]] || fail "the model did not start"
    [[ -n $weights ]] || grep -qE '^error: .*HF_(ENDPOINT|TOKEN)' $log || fail "kubectl gangway serve failed"
    kubectl -n ai-demo delete "$model" --ignore-not-found --cascade=foreground >/dev/null
  fi
  offline=true model=vllmservice/assistant
  say_generated_model $log
  apply_model hack/demo/vllm.yaml
}
