apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: llama}
spec:
  replicas: 4
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata: {name: llama}
spec:
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: llama}
  maxReplicas: 8
  targetRequests: 24
