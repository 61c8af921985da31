# Volcano before 1.14 has minTaskMember instead of subGroupPolicy.
oldVolcano: true
modelServing:
  apiVersion: workload.serving.volcano.sh/v1alpha1
  kind: ModelServing
  metadata: {name: sample, namespace: default, uid: 1f0c}
  spec:
    schedulerName: volcano
    replicas: 1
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
