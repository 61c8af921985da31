# A step of hack/demo.sh: a TokenPolicy guards the model of answer.sh.
# shellcheck shell=bash

title "API keys and a limit of tokens"
request="$ask -w '\nstatus %{http_code}\n' -d '{$question}'"
# With a limit of half an answer, the client must wait for about a minute, whatever the model.
limit=$(($(eval "$request" | sed -nE 's/.*"total_tokens":([0-9]+).*/\1/p') / 2))
run kubectl -n ai-demo create secret generic api-keys --from-literal=alice=sk-demo
run "sed 's/tokensPerMinute:.*/tokensPerMinute: $limit/' config/samples/policies/tokenpolicy.yaml | kubectl -n ai-demo apply -f -"
refusals=0 deadline=$((SECONDS + 60))
while ((refusals < 4)); do
  ((SECONDS < deadline)) || fail "the Gateway requires no key after 60s"
  if [[ $(eval "$request") == *"status 401" ]]; then refusals=$((refusals + 1)); else refusals=0 && sleep 0.2; fi
done
say "Without a key, and then twice with it:"
{ run "$request" && run "$request -H 'Authorization: Bearer sk-demo' http://$address/v1/chat/completions"; } | grep . | tee .cluster/answer.txt
expect "Status codes" "$(sed -n 's/^status //p' .cluster/answer.txt | xargs)" "401 200 429"
run kubectl -n ai-demo delete tokenpolicy clients
