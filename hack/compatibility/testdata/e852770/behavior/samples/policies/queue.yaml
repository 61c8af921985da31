# Lets requests for the ModelServing in config/samples/llama-cpp wait in the Gateway while its servers are full. The client
# batch goes last, and leaves a quarter of the slots to the others. The clients are those of tokenpolicy.yaml.
# A model has one BackendLBPolicy: this one takes the place of backendlbpolicy.yaml.
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  name: chat
spec:
  targetRefs:
  - {group: workload.serving.volcano.sh, kind: ModelServing, name: chat}
  queue: # Each server has as many slots as its engine runs at once.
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
