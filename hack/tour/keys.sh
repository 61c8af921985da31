# A step of hack/tour.sh: a TokenPolicy guards the model chat. It sets $ask_chat, a command that asks it a short question.
# shellcheck shell=bash

title "API keys, token rate limits, and usage tracking"
run kubectl -n ai-demo apply -f config/samples/llama-cpp/modelserving.yaml
run kubectl -n ai-demo wait --for=condition=Available modelserving/chat --timeout=300s
served chat.example.local "$address" chat
greeting='{"model": "chat", "max_tokens": 12, "messages": [{"role": "user", "content": "Hello"}]}'
ask_chat="curl -sS http://$address/v1/chat/completions -H 'Host: chat.example.local' -H 'Content-Type: application/json' -d '$greeting'"
request="$ask_chat -w '\nstatus %{http_code}\n'"
# With a limit of half an answer, the client must wait for about a minute, whatever the model.
limit=$(($(eval "$request" | sed -nE 's/.*"total_tokens":([0-9]+).*/\1/p') / 2))
run "KEY=\$(kubectl gangway key create alice -n ai-demo --secret=api-keys --expires=90d)"
run "sed 's/Minute: 1000/Minute: $limit/' hack/tour/tokenpolicy.yaml | kubectl -n ai-demo apply -f -"
in_a_row "the Gateway does not require an API key" "status 401" "$request"
say "The first request has no API key. The next two use the key, and the last one exceeds the rate limit:"
{ run "$request" && run "$request -H \"Authorization: Bearer \$KEY\" http://$address/v1/chat/completions"; } | grep . | tee .cluster/answer.txt
expect "Status codes" "$(sed -n 's/^status //p' .cluster/answer.txt | xargs)" "401 200 429"
run kubectl gangway usage -n ai-demo | tee .cluster/answer.txt
expect "Requests counted for alice" "$(awk '$1 == "alice" { print $2 }' .cluster/answer.txt)" 1
run kubectl -n ai-demo delete tokenpolicy clients
