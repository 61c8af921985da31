apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: gateway}
spec:
  gatewayClassName: gangway
  allowedListeners: {namespaces: {from: Same}}
  listeners:
  - {name: http, port: 80, protocol: HTTP, filters: {requests: []}}
  - name: http-private
    port: 80
    protocol: HTTP
    hostname: private.example.com
    filters: {requests: [{type: ExternalAuth, externalAuth: {protocol: HTTP, http: {}, backendRef: {name: a, port: 80}}}]}
  - {name: https, port: 443, protocol: HTTPS, hostname: "*.example.com", tls: {certificateRefs: [{name: certificate}]}}
  - name: https-private
    port: 443
    protocol: HTTPS
    hostname: private.example.com
    tls: {certificateRefs: [{name: certificate}]}
    filters: {requests: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Filter, name: a}}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: ListenerSet
metadata: {namespace: demo, name: team}
spec:
  parentRef: {name: gateway}
  listeners:
  - {name: public, port: 80, protocol: HTTP, hostname: public.team.example.com}
  - name: private
    port: 80
    protocol: HTTP
    hostname: "*.team.example.com"
    filters: {requests: [{type: ExternalAuth, externalAuth: {protocol: HTTP, http: {}, backendRef: {name: a, port: 80}}}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: route}
spec:
  parentRefs: [{name: gateway}, {kind: ListenerSet, name: team}]
  hostnames: ["*.example.com", private.example.com, a.team.example.com]
  rules:
  - backendRefs: [{name: a, port: 80}]
