apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: gateway, uid: seed}
spec:
  gatewayClassName: gangway
  listeners:
  - {name: http, port: 80, protocol: HTTP}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: route, uid: uid}
spec:
  parentRefs: [{name: gateway}]
  hostnames: [http.example.com]
  rules:
  - backendRefs: [{name: a, port: 80}, {name: a, port: 80, weight: 0}]
    sessionPersistence: {absoluteTimeout: 1h, cookie: {lifetimeType: Permanent}}
  - backendRefs: [{name: a, port: 80}]
    sessionPersistence: {cookie: {name: "a; Domain=example.com"}}
  - backendRefs: [{name: a, port: 80}]
    sessionPersistence: {type: Header, header: {name: Content-Length}}
  - backendRefs: [{name: a, port: 80}]
    matches: [{path: {value: /chat}}]
    sessionPersistence: {cookie: {name: chat, path: /chat}}
  - backendRefs: [{name: a, port: 80}]
    matches: [{path: {value: /root}}]
    sessionPersistence: {cookie: {name: root, path: /}}
  - backendRefs: [{name: a, port: 80}]
    matches: [{path: {value: /invalid}}]
    sessionPersistence: {cookie: {path: "/; Domain=example.com"}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata: {namespace: demo, name: route, uid: other}
spec:
  parentRefs: [{name: gateway}]
  hostnames: [grpc.example.com]
  rules:
  - backendRefs: [{name: a, port: 80}]
    sessionPersistence: {type: Header, header: {name: X-Chat}}
