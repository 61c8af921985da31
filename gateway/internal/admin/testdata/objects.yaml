# Values that begin with s3cr3t must not be in an answer.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: llm}
spec:
  gatewayClassName: gangway
  listeners:
  - {name: http, port: 80, protocol: HTTP, hostname: "*.example.com", allowedRoutes: {namespaces: {from: All}}}
  - {name: internal, port: 80, protocol: HTTP, hostname: internal.example.com}
  - {name: https, port: 443, protocol: HTTPS, hostname: chat.example.com, tls: {certificateRefs: [{name: certificate}]}}
  - {name: broken, port: 443, protocol: HTTPS, hostname: broken.example.com, tls: {certificateRefs: [{name: missing}]}}
  - {name: tls, port: 443, protocol: TLS, hostname: db.example.com, tls: {mode: Passthrough}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: second}
spec:
  gatewayClassName: gangway
  listeners: [{name: http, port: 8080, protocol: HTTP}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: chat}
spec:
  parentRefs: [{name: llm}]
  hostnames: [chat.example.com]
  rules:
  - name: api
    matches: [{path: {value: /v1}}]
    timeouts: {request: 10m}
    filters:
    - {type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: X-Upstream, value: s3cr3t-set}]}}
    - {type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /api}}}
    backendRefs: [{name: a, port: 80}]
  - matches:
    - {path: {value: /v1}, headers: [{name: X-Canary, value: "true"}]}
    - {path: {value: /v1}, method: DELETE}
    - {path: {value: /v1}, queryParams: [{name: api_key, value: s3cr3t-query}]}
    - {path: {value: /v1}, headers: [{name: Authorization, value: s3cr3t-match}]}
    backendRefs: [{name: a, port: 80, weight: 3}, {name: missing, port: 80}]
  - matches: [{path: {type: Exact, value: /old}}]
    filters: [{type: RequestRedirect, requestRedirect: {scheme: https}}]
  - matches: [{path: {value: /missing}}]
    backendRefs: [{name: missing, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: other, name: all}
spec:
  parentRefs: [{namespace: demo, name: llm, sectionName: http}]
  rules: [{backendRefs: [{name: b, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: typo}
spec:
  parentRefs: [{name: llm, sectionName: htp}]
  hostnames: [typo.example.com]
  rules: [{backendRefs: [{name: a, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: TLSRoute
metadata: {namespace: demo, name: db}
spec:
  parentRefs: [{name: llm}]
  hostnames: [db.example.com]
  rules: [{backendRefs: [{name: a, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata: {namespace: demo, name: tls}
spec:
  targetRefs: [{group: "", kind: Service, name: a}]
  validation: {hostname: example.com, caCertificateRefs: [{group: "", kind: ConfigMap, name: ca}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata: {namespace: demo, name: younger}
spec:
  targetRefs: [{group: "", kind: Service, name: a}]
  validation: {hostname: example.com, caCertificateRefs: [{group: "", kind: ConfigMap, name: ca}]}
