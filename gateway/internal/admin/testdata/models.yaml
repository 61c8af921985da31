apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: llm}
spec:
  gatewayClassName: gangway
  listeners: [{name: http, port: 80, protocol: HTTP}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: models, annotations: {gangway.dev/model-aliases: '{"chat": "qwen"}'}}
spec:
  parentRefs: [{name: llm}]
  rules:
  - name: qwen
    matches: [{headers: [{name: X-Gateway-Model-Name, value: qwen}]}, {headers: [{name: X-Gateway-Model-Name, value: chat}]}]
    backendRefs: [{name: a, port: 80}]
  - name: llama
    matches: [{headers: [{name: X-Gateway-Model-Name, value: llama}]}]
    backendRefs: [{name: a, port: 80}]
  - name: down
    matches: [{headers: [{name: X-Gateway-Model-Name, value: down}]}]
    backendRefs: [{name: empty, port: 80}, {group: gangway.dev, kind: AIService, name: provider}]
---
apiVersion: v1
kind: Service
metadata: {namespace: demo, name: empty}
spec: {ports: [{port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {namespace: demo, name: keys, labels: {gangway.dev/ai-service: "true"}}
data: {key: czNjcjN0LTAxMjM0NTY3ODlhYmNkZWY=}
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata: {namespace: demo, name: provider}
spec:
  provider: openai
  model: large
  endpoint: https://provider.example.com/s3cr3t/v1?key=s3cr3t
  fallback: true
  auth: {type: Bearer, secret: keys, key: key}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: keys}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}]
  apiKeys: {secret: keys}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: broken}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: models, sectionName: llama}]
  apiKeys: {secret: missing}
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: balancing}
spec:
  targetRefs: [{group: "", kind: Service, name: a}]
  loadBalancing: {type: RoundRobin}
  queue: {requestsPerServer: 8}
