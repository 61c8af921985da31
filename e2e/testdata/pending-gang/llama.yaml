apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: llama
spec:
  template:
    roles:
    - name: engine
      workerReplicas: 2
      entryTemplate: &template {spec: {containers: [{name: server, image: "registry.example/llm:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}
      workerTemplate: *template
