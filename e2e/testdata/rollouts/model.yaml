apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: sample
spec:
  replicas: 2
  template:
    roles:
    - name: prefill
      replicas: 2
      workerReplicas: 1
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
      workerTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
    - name: decode
      replicas: 1
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
