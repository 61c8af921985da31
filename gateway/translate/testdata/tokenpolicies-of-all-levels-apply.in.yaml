apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: gateway}
spec:
  gatewayClassName: gangway
  listeners:
  - {name: http, port: 80, protocol: HTTP}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: chat}
spec:
  parentRefs: [{name: gateway}]
  rules:
  - {name: rule, matches: [{path: {value: /chat}}], backendRefs: [{name: a, port: 80}]}
  - {name: open, matches: [{path: {value: /open}}], backendRefs: [{name: a, port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {namespace: demo, name: keys}
data: {alice: c2stYQo=}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: keys, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: gateway}]
  apiKeys: {secret: keys}
  priority: 0
  clients: [{name: alice, priority: -1, maxOpenRequests: 2}, {name: typo, priority: 1}]
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: listener, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: gateway, sectionName: http}]
  requestsPerMinute: 10
  burst: 1.5
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: route, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat}]
  tokensPerMinute: 100
  scope: model
  onLimit: queue
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: rule, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat, sectionName: rule}]
  tokensPerHour: 100
  scope: user
  onLimit: warn
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: open, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat, sectionName: open}]
  maxOpenRequests: 4
