apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: llm}
spec:
  gatewayClassName: gangway
  listeners: [{name: http, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}}]
---
apiVersion: v1
kind: Service
metadata: {namespace: demo, name: empty}
spec: {ports: [{port: 80}]}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: canary, uid: canary}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: demo
  name: canary
  annotations: {gangway.dev/model-aliases: '{"chat": "canary"}', gangway.dev/alias-weight: "10", gangway.dev/fallback: foreign}
  ownerReferences: [{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: canary, uid: canary, controller: true}]
spec:
  parentRefs: [{namespace: demo, name: llm}]
  rules:
  - matches:
    - {path: {value: /v1}, headers: [{name: X-Gateway-Model-Name, value: canary}]}
    - {path: {value: /v1}, headers: [{name: X-Gateway-Model-Name, value: chat}]}
    backendRefs: [{name: a, port: 80}]
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: down, uid: down}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: demo
  name: down
  annotations: {gangway.dev/model-aliases: '{"chat": "down"}', gangway.dev/alias-weight: "60", gangway.dev/fallback: chat}
  ownerReferences: [{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: down, uid: down, controller: true}]
spec:
  parentRefs: [{namespace: demo, name: llm}]
  rules:
  - matches:
    - {path: {value: /}, headers: [{name: X-Gateway-Model-Name, value: down}]}
    - {path: {value: /}, headers: [{name: X-Gateway-Model-Name, value: chat}]}
    backendRefs: [{name: empty, port: 80}]
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: stable, uid: stable}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: demo
  name: stable
  annotations: {gangway.dev/model-aliases: '{"chat": "stable"}', gangway.dev/alias-weight: "30"}
  ownerReferences: [{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: stable, uid: stable, controller: true}]
spec:
  parentRefs: [{namespace: demo, name: llm}]
  rules:
  - matches:
    - {path: {value: /}, headers: [{name: X-Gateway-Model-Name, value: stable}]}
    - {path: {value: /}, headers: [{name: X-Gateway-Model-Name, value: chat}]}
    backendRefs: [{name: a, port: 80}]
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: other, name: foreign, uid: foreign}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: other
  name: foreign
  annotations: {gangway.dev/model-aliases: '{"chat": "foreign"}', gangway.dev/alias-weight: "100"}
  ownerReferences: [{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: foreign, uid: foreign, controller: true}]
spec:
  parentRefs: [{namespace: demo, name: llm}]
  rules:
  - matches:
    - {path: {value: /}, headers: [{name: X-Gateway-Model-Name, value: foreign}]}
    - {path: {value: /}, headers: [{name: X-Gateway-Model-Name, value: chat}]}
    backendRefs: [{name: b, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: written}
spec:
  parentRefs: [{name: llm}]
  rules:
  - matches: [{headers: [{name: X-Gateway-Model-Name, value: stable}]}]
    backendRefs: [{name: a, port: 80, weight: 9}, {name: empty, port: 80, weight: 1}]
