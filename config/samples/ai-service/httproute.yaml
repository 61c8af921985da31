# Exposes the AIService as the model claude on the same host as the ModelServing.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: claude
spec:
  parentRefs: [{name: llm}]
  hostnames: [chat.example.local]
  rules:
  - matches: [{headers: [{name: X-Gateway-Model-Name, value: claude}]}]
    backendRefs:
    - {group: gangway.dev, kind: AIService, name: claude}
