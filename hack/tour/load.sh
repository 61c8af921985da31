# A step of hack/tour.sh: one client floods the model of keys.sh. Another is answered at once, and the model grows.
# shellcheck shell=bash

title "Fair queuing and autoscaling under load"
run kubectl -n ai-demo create secret generic two-keys --from-literal=alice=sk-alice --from-literal=batch=sk-batch
run "sed 's/secret: api-keys/secret: two-keys/; /PerMinute/d' config/samples/policies/tokenpolicy.yaml | kubectl -n ai-demo apply -f -"
run kubectl -n ai-demo apply -f config/samples/policies/queue.yaml
timed="$ask_chat -m 10 -o /dev/null -w 'status %{http_code} after %{time_total} s\n'"
in_a_row "the Gateway does not require an API key" "status 401" "$timed"
in_a_row "the Gateway does not accept the new API keys" "status 200" "$timed -H 'Authorization: Bearer sk-alice'"

say "A client named batch keeps 60 long requests open. The two servers process 8 at a time, and the Gateway queues the rest."
curl -s --parallel --parallel-immediate --parallel-max 60 "http://$address/v1/chat/completions?[1-1000000]" \
  -H 'Host: chat.example.local' -H 'Content-Type: application/json' -H 'Authorization: Bearer sk-batch' \
  -d '{"model": "chat", "max_tokens": 300, "ignore_eos": true, "messages": [{"role": "user", "content": "Tell a story."}]}' >/dev/null 2>&1 &
flood=$!
trap 'kill "$flood"' EXIT
run kubectl -n ai-demo apply -f config/samples/autoscaling
run "kubectl -n ai-demo wait --for=jsonpath='{.status.desiredReplicas}'=2 modelautoscaler/chat --timeout=60s"
say "Neither the queue nor the autoscaler specifies a concurrency limit. Gangway reads it from the engines:"
run "kubectl -n ai-demo get modelautoscaler chat -o jsonpath='{.status.targetRequests} requests: {.status.targetRequestsSource}{\"\n\"}'"
say "alice and batch each send the same short request, with a 10-second timeout:"
{ run "$timed -H 'Authorization: Bearer sk-alice'" && run "$timed -H 'Authorization: Bearer sk-batch' || true"; } | tee .cluster/answer.txt
expect "Client with the faster response" \
  "$(awk '/^status/ { code[++n] = $2; time[n] = $4 } END { print (code[1] == 200 && time[1] < time[2]) ? "alice" : "not alice" }' .cluster/answer.txt)" alice
say "Meanwhile, the autoscaler scales up the model:"
run "kubectl -n ai-demo wait --for=jsonpath='{.status.servingReplicas}'=2 modelautoscaler/chat --timeout=300s"
run kubectl -n ai-demo get modelautoscaler chat
run kubectl -n ai-demo get pods -l modelserving.volcano.sh/name=chat
kill "$flood"
trap - EXIT
run kubectl -n ai-demo delete tokenpolicies,backendlbpolicies --all
say "The autoscaler removes the second ServingGroup after 5 minutes of low load."
