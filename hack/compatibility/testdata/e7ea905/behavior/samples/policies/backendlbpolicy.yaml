# Sends each user's requests to the same server of the ModelServing in config/samples/llama-cpp, and avoids servers that
# fail their health check.
# A model can have only one BackendLBPolicy, so use this one instead of the others here.
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  name: chat
spec:
  targetRefs:
  - {group: workload.serving.volcano.sh, kind: ModelServing, name: chat}
  loadBalancing:
    type: ConsistentHash
    consistentHash: {keyType: Header, headerName: X-User}
  circuitBreaker: {maxInflightRequests: 256}
  healthCheck: {path: /health, interval: 5s}
  outlierDetection: {consecutive5xx: 5, baseEjectionTime: 10s}
  timeouts: {firstToken: 2m, betweenTokens: 30s}
  connection: {connectTimeout: 2s}
