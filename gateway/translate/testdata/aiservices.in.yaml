apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: llm}
spec: {gatewayClassName: gangway, listeners: [{name: http, port: 80, protocol: HTTP}]}
---
# It gets no credential.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: web}
spec: {gatewayClassName: gangway, listeners: [{name: http, port: 80, protocol: HTTP}]}
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata: {namespace: demo, name: claude}
spec:
  {provider: anthropic, model: haiku, endpoint: "https://api.example.com", fallback: true, timeout: 1s, retry: {maxRetries: 2, backoff: 1ms}, auth: {secret: key, key: apiKey},
  promptCache: 1h, parameters: {drop: [top_p], set: [{name: thinking, value: {type: adaptive}}, {name: metadata.user_id, value: "1"}]}}
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata: {namespace: demo, name: unlabelled}
spec: {model: a, endpoint: "https://api.example.com", auth: {secret: certificate, key: tls.key}}
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata: {namespace: demo, name: unused}
spec: {model: a, endpoint: "https://api.example.com"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: demo, name: key, labels: {gangway.dev/ai-service: api.example.com}}
data: {apiKey: c2stMQo=}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: chat}
spec:
  parentRefs: [{name: llm}]
  rules:
  - backendRefs: [{group: gangway.dev, kind: AIService, name: claude}, {name: a, port: 80}]
  - backendRefs: [{name: deleted, port: 80}, {group: gangway.dev, kind: AIService, name: claude, weight: 0}]
  - backendRefs: [{group: gangway.dev, kind: AIService, name: claude}]
  - backendRefs: [{group: gangway.dev, kind: AIService, name: unlabelled}]
  - backendRefs: [{group: gangway.dev, kind: AIService, name: claude, namespace: other}]
  - backendRefs: [{name: a, port: 80}, {group: gangway.dev, kind: AIService, name: deleted, weight: 0}]
    filters: [{type: RequestMirror, requestMirror: {backendRef: {group: gangway.dev, kind: AIService, name: claude}}}]
