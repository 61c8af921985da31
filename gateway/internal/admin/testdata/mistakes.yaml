apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: llm}
spec: {gatewayClassName: gangway, listeners: [{name: http, port: 80, protocol: HTTP}]}
---
# It has no route of the namespace with the policies.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: other, name: web}
spec: {gatewayClassName: gangway, listeners: [{name: http, port: 8080, protocol: HTTP}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: chat}
spec:
  parentRefs: [{name: llm}]
  rules:
  - filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: Authorization, value: "Bearer \"s3cr3t\"\n"}]}}]
    backendRefs: [{name: a, port: 80}]
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: typo}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: lm}]
  requestsPerMinute: 1
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: half}
spec:
  targetRefs:
  - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat}
  - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: deleted}
  requestsPerMinute: 1
---
# No Gateway lacks it.
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata: {namespace: demo, name: unused}
spec: {model: a, endpoint: "https://api.example.com"}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: expressions}
spec:
  parentRefs: [{name: llm}]
  rules:
  - matches: [{headers: [{name: Authorization, type: RegularExpression, value: 'Bearer "(s3cr3t'}]}]
  - matches: [{queryParams: [{name: key, type: RegularExpression, value: "[s3cr3t"}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: provider}
spec:
  parentRefs: [{name: llm}]
  rules:
  - backendRefs: [{group: gangway.dev, kind: AIService, name: path}]
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata: {namespace: demo, name: path}
spec: {model: a, endpoint: "https://api.example.com/s3cr3t/chat/completions"}
---
apiVersion: gangway.dev/v1alpha1
kind: WasmPlugin
metadata: {namespace: demo, name: logs}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: provider}]
  wasm: {configMap: {name: probe}}
  rootID: s3cr3t
