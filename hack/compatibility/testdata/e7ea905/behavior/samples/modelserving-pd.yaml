apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: sample
  namespace: default
spec:
  schedulerName: volcano
  replicas: 1
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    restartGracePeriodSeconds: 60
    gangPolicy:
      minRoleReplicas:
        prefill: 2
        decode: 2
    roles:
    - name: prefill
      replicas: 4
      workerReplicas: 1
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1", ports: [{containerPort: 8000}]}]}}
      workerTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
    - name: decode
      replicas: 4
      workerReplicas: 1
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1", ports: [{containerPort: 8000}]}]}}
      workerTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
