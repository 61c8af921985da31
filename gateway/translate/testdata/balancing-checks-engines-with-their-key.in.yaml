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
  - backendRefs:
    - {group: aiinfra.example.com, kind: VLLMService, name: a}
    - {group: aiinfra.example.com, kind: VLLMService, name: b}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: a}
spec: {gatewayRef: {name: gateway, sectionName: http, host: a.example.com}}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: b}
---
apiVersion: v1
kind: Secret
metadata: {namespace: demo, name: allowed, labels: {gangway.dev/health-check: "true"}}
data: {apiKey: a2V5Cg==}
---
apiVersion: v1
kind: Secret
metadata: {namespace: demo, name: other}
data: {apiKey: a2V5Cg==}
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: a}
spec:
  targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: a}]
  healthCheck: {generate: true, model: qwen, apiKeySecret: allowed, replaceAfter: 5m}
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: b}
spec:
  targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: b}]
  healthCheck: {generate: true, apiKeySecret: other, replaceAfter: 5m}
