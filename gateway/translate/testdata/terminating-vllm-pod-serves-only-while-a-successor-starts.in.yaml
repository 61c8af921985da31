apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: gateway}
spec:
  gatewayClassName: gangway
  listeners: [{name: http, port: 80, protocol: HTTP}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: route}
spec:
  parentRefs: [{name: gateway}]
  rules:
  - backendRefs:
    - {group: aiinfra.example.com, kind: VLLMService, name: loading}
    - {group: aiinfra.example.com, kind: VLLMService, name: stuck}
    - {group: aiinfra.example.com, kind: VLLMService, name: none}
    - {group: aiinfra.example.com, kind: VLLMService, name: sleeping} # Its Pod has no drain hook.
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: loading}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: loading-old, labels: {gangway.dev/vllmservice: loading}, deletionTimestamp: "2026-01-01T00:00:00Z"}
spec: {containers: [{name: vllm, env: [{name: GANGWAY_POD_IP}]}]}
status: {phase: Running, podIPs: [{ip: 10.0.0.1}], conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: loading-new, labels: {gangway.dev/vllmservice: loading}}
status: {phase: Running}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: stuck}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: stuck-old, labels: {gangway.dev/vllmservice: stuck}, deletionTimestamp: "2026-01-01T00:00:00Z"}
spec: {containers: [{name: vllm, env: [{name: GANGWAY_POD_IP}]}]}
status: {phase: Running, podIPs: [{ip: 10.0.0.2}], conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: stuck-new, labels: {gangway.dev/vllmservice: stuck}}
status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: none}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: none-old, labels: {gangway.dev/vllmservice: none}, deletionTimestamp: "2026-01-01T00:00:00Z"}
spec: {containers: [{name: vllm, env: [{name: GANGWAY_POD_IP}]}]}
status: {phase: Running, podIPs: [{ip: 10.0.0.3}], conditions: [{type: Ready, status: "True"}]}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: sleeping}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: sleeping-old, labels: {gangway.dev/vllmservice: sleeping}, deletionTimestamp: "2026-01-01T00:00:00Z"}
status: {phase: Running, podIPs: [{ip: 10.0.0.4}], conditions: [{type: Ready, status: "True"}]}
