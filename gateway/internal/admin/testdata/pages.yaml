apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: llm}
spec:
  gatewayClassName: gangway
  listeners: [{name: http, port: 80, protocol: HTTP}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: model}
spec:
  parentRefs: [{name: llm}]
  rules:
  - matches: [{path: {type: PathPrefix, value: /v1}, headers: [{name: X-Gateway-Model-Name, value: qwen}]}]
    filters: [{type: CORS, cors: {allowOrigins: ["https://mine", "https://both"], allowHeaders: [Authorization]}}]
    backendRefs: [{name: a, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: default}
spec:
  parentRefs: [{name: llm}]
  rules:
  - matches: [{path: {type: PathPrefix, value: /default}}]
    filters: [{type: CORS, cors: {allowOrigins: ["https://default"]}}]
    backendRefs: [{name: a, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: with-cookies}
spec:
  parentRefs: [{name: llm}]
  rules:
  - matches: [{path: {type: PathPrefix, value: /v1}, headers: [{name: X-Gateway-Model-Name, value: yi}]}]
    filters: [{type: CORS, cors: {allowOrigins: ["https://both"], allowCredentials: true}}]
    backendRefs: [{name: a, port: 80}]
