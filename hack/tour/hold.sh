# A step of hack/tour.sh: the rollout of a version that fails its requests stops, behind the Gateway at $address.
# shellcheck shell=bash

title "Gangway holds a rollout when the new version fails requests"
run kubectl -n ai-demo apply -f hack/tour/echo.yaml
run kubectl -n ai-demo wait --for=condition=Ready modelserving/echo --timeout=120s
served echo.example.local "$address" echo /v1/models
say "The next version of this mock engine passes its probes but returns status 500 for every chat request. A client keeps sending requests."
run "sed 's/value: \"0\"/value: \"1\"/' hack/tour/echo.yaml | kubectl -n ai-demo apply -f -"
asked=0 deadline=$((SECONDS + 120))
until kubectl -n ai-demo wait --for=condition=RolloutStalled modelserving/echo --timeout=0 &>/dev/null; do
  ((SECONDS < deadline)) || fail "the rollout is not held after 120s"
  asked=$((asked + 1))
  quietly curl -sS --fail-with-body -m 30 -H 'Host: echo.example.local' -H 'Content-Type: application/json' "http://$address/v1/chat/completions" \
    -d '{"model": "echo", "messages": [{"role": "user", "content": "Question '"$asked"'"}]}'
done
say "All $asked requests succeeded."
prints "rollout held" kubectl gangway why -n ai-demo ms/echo
run kubectl gangway undo -n ai-demo ms/echo
run kubectl -n ai-demo wait --for=condition=Ready modelserving/echo --timeout=120s
run kubectl -n ai-demo delete modelserving/echo
