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
    - {group: workload.serving.volcano.sh, kind: ModelServing, name: stuck}
    - {group: workload.serving.volcano.sh, kind: ModelServing, name: loading}
    - {group: aiinfra.example.com, kind: VLLMService, name: stuck}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: demo, name: stuck}
spec:
  gatewayRef: {name: gateway, sectionName: http, host: stuck, scaleToZero: {}}
  template: {roles: [{name: server, entryTemplate: {spec: {containers: [{name: server, ports: [{containerPort: 8000}]}]}}}]}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: stuck-0-entry, labels: {modelserving.volcano.sh/name: stuck, modelserving.volcano.sh/group-name: stuck-0}}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: stuck-0-worker, labels: {modelserving.volcano.sh/name: stuck, modelserving.volcano.sh/group-name: stuck-0}}
status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: demo, name: loading}
spec:
  gatewayRef: {name: gateway, sectionName: http, host: loading, scaleToZero: {}}
  template: {roles: [{name: server, entryTemplate: {spec: {containers: [{name: server, ports: [{containerPort: 8000}]}]}}}]}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: loading-0, labels: {modelserving.volcano.sh/name: loading, modelserving.volcano.sh/group-name: loading-0}}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: loading-1, labels: {modelserving.volcano.sh/name: loading, modelserving.volcano.sh/group-name: loading-1}}
status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: stuck}
spec:
  gatewayRef: {name: gateway, sectionName: http, host: vllm, scaleToZero: {}}
---
apiVersion: v1
kind: Pod
metadata: {namespace: demo, name: stuck-a, labels: {gangway.dev/vllmservice: stuck}}
status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
