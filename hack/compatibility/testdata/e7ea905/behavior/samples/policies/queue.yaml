# Queues requests for the ModelServing in config/samples/llama-cpp in the Gateway while its servers are at capacity. The client
# batch has the lowest priority, and a quarter of the slots are reserved for other clients. tokenpolicy.yaml defines the clients.
# A model can have only one BackendLBPolicy, so use this one instead of backendlbpolicy.yaml.
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  name: chat
spec:
  targetRefs:
  - {group: workload.serving.volcano.sh, kind: ModelServing, name: chat}
  queue: # Each server has one slot for each request that its engine can run concurrently.
    reservedPercent: 25
    reservedForPriority: 0
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  name: chat-priorities
spec:
  targetRefs:
  - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat}
  clients:
  - {name: batch, priority: -1, maxOpenRequests: 200}
