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
metadata: {namespace: demo, name: route}
spec:
  parentRefs: [{name: gateway}]
  rules:
  - backendRefs: [{name: llm-entry, port: 80}, {name: llm-entry, port: 81}, {group: aiinfra.example.com, kind: VLLMService, name: llm}]
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: llm}
---
apiVersion: v1
kind: Service
metadata:
  namespace: demo
  name: llm-entry
  ownerReferences: [{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: llm, uid: "1", controller: true}]
spec: {ports: [{port: 80, name: http}, {port: 81, name: other}]}
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: model, uid: uid}
spec:
  targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: llm}, {group: "", kind: Service, name: missing}]
  loadBalancing: {type: ConsistentHash, consistentHash: {keyType: Header, headerName: X-User}}
  sessionPersistence: {}
  queue: {requestsPerServer: 4, reservedPercent: 25}
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: port}
spec:
  targetRefs: [{group: "", kind: Service, name: llm-entry, sectionName: other}]
  loadBalancing: {type: RoundRobin, slowStart: {window: 1m}}
  circuitBreaker: {maxInflightRequests: 8}
  healthCheck: {path: /health, interval: 1s, timeout: 2s, healthyThreshold: 4, unhealthyThreshold: 5}
  outlierDetection: {consecutive5xx: 6, interval: 7s, baseEjectionTime: 8s, maxEjectionPercent: 0}
  timeouts: {firstToken: 10s, betweenTokens: 11s}
  queue: {requestsPerServer: 12, maxWaiting: 13, timeout: 14s, reservedPercent: 15, reservedForPriority: 0}
  connection: {connectTimeout: 3s, idleTimeout: 9s}
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: second}
spec:
  targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: llm}]
  loadBalancing: {type: Random}
