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
    sessionPersistence: {absoluteTimeout: 1h, cookieConfig: {lifetimeType: Permanent}}
  - backendRefs: [{name: a, port: 80}]
    sessionPersistence: {sessionName: "a; Domain=example.com"}
  - backendRefs: [{name: a, port: 80}]
    sessionPersistence: {type: Header, sessionName: Content-Length}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata: {namespace: demo, name: route, uid: other}
spec:
  parentRefs: [{name: gateway}]
  hostnames: [grpc.example.com]
  rules:
  - backendRefs: [{name: a, port: 80}]
    sessionPersistence: {type: Header, sessionName: X-Chat}
