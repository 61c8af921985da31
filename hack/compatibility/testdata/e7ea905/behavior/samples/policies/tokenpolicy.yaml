# API keys and per-client rate limits for the Gateway in ../llama-cpp. After you apply this file, create a key:
#
#   kubectl gangway key create alice
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  name: clients
spec:
  targetRefs:
  - {group: gateway.networking.k8s.io, kind: Gateway, name: llm}
  apiKeys: {secret: api-keys}
  tokensPerMinute: 100000
  requestsPerMinute: 600
