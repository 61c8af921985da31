# Only the Gateway enforces API keys, rate limits and blocked paths. These policies prevent other Pods from calling the engines directly.
# Set the names and namespaces of your Gateway and Prometheus in both policies, and apply them in each namespace that has models:
#
#   kubectl apply -n NAMESPACE -f config/samples/network-policy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: modelserving-engines
spec:
  podSelector:
    matchExpressions: [{key: modelserving.volcano.sh/name, operator: Exists}]
  policyTypes: [Ingress]
  ingress:
  - from:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: default}
      podSelector:
        matchLabels: {gateway.networking.k8s.io/gateway-name: llm}
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}
      podSelector:
        matchLabels: {app.kubernetes.io/name: prometheus}
    # Entry and worker Pods, as well as prefill and decode Pods, connect to each other on ports that the engine chooses.
    - podSelector:
        matchExpressions: [{key: modelserving.volcano.sh/name, operator: Exists}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vllmservice-engines
spec:
  podSelector:
    matchExpressions: [{key: gangway.dev/vllmservice, operator: Exists}]
  policyTypes: [Ingress]
  ingress:
  - from:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: default}
      podSelector:
        matchLabels: {gateway.networking.k8s.io/gateway-name: llm}
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}
      podSelector:
        matchLabels: {app.kubernetes.io/name: prometheus}
