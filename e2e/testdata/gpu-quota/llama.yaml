apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: llama
spec:
  replicas: 2
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: engine
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}
