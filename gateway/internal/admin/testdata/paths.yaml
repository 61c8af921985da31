apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: llm}
spec:
  gatewayClassName: gangway
  listeners: [{name: http, port: 80, protocol: HTTP}]
---
apiVersion: v1
kind: Service
metadata: {namespace: demo, name: qwen, annotations: {gangway.dev/model-server: "true"}}
spec: {ports: [{port: 80}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {namespace: demo, name: qwen, labels: {kubernetes.io/service-name: qwen}}
addressType: IPv4
ports: [{port: 8000}]
endpoints: [{addresses: [10.0.9.1]}]
---
# That of a gatewayRef with paths: [/v1, /metrics].
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: demo
  name: qwen
  annotations: {gangway.dev/transfer-params: Remove}
  ownerReferences: [{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: qwen, uid: qwen, controller: true}]
spec:
  parentRefs: [{name: llm}]
  hostnames: [qwen]
  rules:
  - matches: [{path: {value: /v1}}, {path: {value: /metrics}}]
    backendRefs: [{name: qwen, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: own, annotations: {gangway.dev/operator-paths: "true"}}
spec:
  parentRefs: [{name: llm}]
  hostnames: [own]
  rules:
  - matches: [{path: {value: /qwen}}]
    filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]
    backendRefs: [{name: qwen, port: 80}]
  - backendRefs: [{name: qwen, port: 80}, {name: a, port: 80}]
