apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: gateway}
spec:
  gatewayClassName: gangway
  listeners:
  - {name: public, port: 80, protocol: HTTP}
  - {name: inner, port: 81, protocol: HTTP}
  - {name: raw, port: 82, protocol: TCP}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: one}
spec:
  parentRefs: [{name: gateway, sectionName: public}]
  rules:
  - {name: main, matches: [{path: {value: /one}}], backendRefs: [{name: a, port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: two}
spec:
  parentRefs: [{name: gateway, sectionName: inner}]
  rules:
  - {name: main, matches: [{path: {value: /two}}], backendRefs: [{name: b, port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: three}
spec:
  parentRefs: [{name: gateway, sectionName: inner}]
  rules:
  - {name: main, matches: [{path: {value: /three}}], backendRefs: [{name: a, port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: four}
spec:
  parentRefs: [{name: gateway, sectionName: inner}]
  rules:
  - {name: main, matches: [{path: {value: /four}}], backendRefs: [{name: a, port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: TCPRoute
metadata: {namespace: demo, name: five}
spec:
  parentRefs: [{name: gateway, sectionName: raw}]
  rules: [{backendRefs: [{name: a, port: 80}]}]
---
apiVersion: v1
kind: Service
metadata: {namespace: demo, name: b}
spec: {ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {namespace: demo, name: keys}
data: {alice: c2stYQo=}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: p1, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: "gateway.networking.k8s.io", kind: Gateway, name: gateway}]
  requestsPerMinute: 1000
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: p2, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: "gateway.networking.k8s.io", kind: Gateway, name: gateway, sectionName: public}]
  apiKeys: {secret: keys}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: p3, creationTimestamp: "2026-01-02T00:00:00Z"}
spec:
  targetRefs: [{group: "gateway.networking.k8s.io", kind: HTTPRoute, name: two}]
  tokensPerMinute: 100
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: p4, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: "gateway.networking.k8s.io", kind: HTTPRoute, name: two}]
  tokensPerMinute: 200
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: p5, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: "gateway.networking.k8s.io", kind: HTTPRoute, name: three}]
  tokensPerMinute: 300
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: p6, creationTimestamp: "2026-01-02T00:00:00Z"}
spec:
  targetRefs: [{group: "gateway.networking.k8s.io", kind: HTTPRoute, name: three}]
  apiKeys: {secret: keys}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: p7, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: "gateway.networking.k8s.io", kind: HTTPRoute, name: four, sectionName: old}]
  apiKeys: {secret: keys}
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: p8, creationTimestamp: "2026-01-01T00:00:00Z"}
spec:
  targetRefs: [{group: "", kind: Service, name: b}]
  loadBalancing: {type: RoundRobin}
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: p9, creationTimestamp: "2026-01-02T00:00:00Z"}
spec:
  targetRefs: [{group: "", kind: Service, name: b, sectionName: http}]
  loadBalancing: {type: Random}
