apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: llama}
spec:
  replicas: 1
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
