apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: gateway}
spec:
  gatewayClassName: gangway
  listeners:
  - {name: http, port: 80, protocol: HTTP}
---
# The Service and the ModelServing have both roles, but not on another port.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: route}
spec:
  parentRefs: [{name: gateway}]
  rules:
  - backendRefs: [{name: llm, port: 8000}]
  - matches: [{path: {value: /other}}]
    backendRefs:
    - {group: workload.serving.volcano.sh, kind: ModelServing, name: llm}
    - {group: workload.serving.volcano.sh, kind: ModelServing, name: llm, port: 9090}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: demo, name: llm}
spec:
  gatewayRef: {name: gateway, sectionName: http, host: llm, prefillDecode: {protocol: vLLM, minPromptBytes: 1024}, scaleToZero: {}}
  template:
    roles:
    - {name: prefill, entryTemplate: {spec: {containers: [{name: server, ports: [{containerPort: 8100}]}]}}}
    - {name: decode, entryTemplate: {spec: {containers: [{name: server, ports: [{containerPort: 8000}, {containerPort: 9090}]}]}}}
---
apiVersion: v1
kind: Service
metadata:
  namespace: demo
  name: llm
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: llm, uid: "1", controller: true}]
spec: {ports: [{port: 8000, name: http}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {namespace: demo, name: llm-1, labels: {kubernetes.io/service-name: llm}}
addressType: IPv4
ports: [{port: 8000, name: http}]
endpoints: [{addresses: [10.0.0.2]}]
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: demo, name: model}
spec:
  targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: llm}]
  healthCheck: {path: /health}
---
apiVersion: v1
kind: Pod
metadata:
  namespace: demo
  name: llm-0-prefill-0-0
  labels:
    modelserving.volcano.sh/name: llm
    modelserving.volcano.sh/group-name: llm-0
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/entry: "true"
    gangway.dev/serving: prefill
status: {podIPs: [{ip: 10.0.0.1}], conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata:
  namespace: demo
  name: llm-0-decode-0-0
  labels:
    modelserving.volcano.sh/name: llm
    modelserving.volcano.sh/group-name: llm-0
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/entry: "true"
    gangway.dev/serving: "true"
status: {podIPs: [{ip: 10.0.0.2}], conditions: [{type: Ready, status: "True"}]}
