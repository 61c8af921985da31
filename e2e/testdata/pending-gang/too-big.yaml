apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: llama
spec:
  replicas: 1
  template:
    roles:
    - name: prefill
      replicas: 2
      workerReplicas: 1
      entryTemplate: &template {spec: {containers: [{name: server, image: "registry.example/llm:1", resources: {requests: {cpu: "20"}}}]}}
      workerTemplate: *template
    - name: decode
      replicas: 2
      entryTemplate: *template
