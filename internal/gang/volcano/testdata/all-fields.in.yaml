# Queue, network topology, priority class, and requests as the scheduler counts them. Without
# minRoleReplicas all role replicas are required. A role with 0 replicas has no subgroup.
group: 3
hash: 5d8f7c
modelServing:
  metadata: {name: m, namespace: ai-demo, uid: 2a, annotations: {scheduling.volcano.sh/queue-name: gold}}
  spec:
    schedulerName: volcano
    template:
      networkTopology:
        groupPolicy: {mode: soft, highestTierAllowed: 2}
        rolePolicy: {highestTierName: rack}
      roles:
      - name: router
        replicas: 0
        entryTemplate: {spec: {containers: [{name: c, image: "registry.example/router:1", resources: {requests: {cpu: "64"}}}]}}
      - name: prefill
        replicas: 2
        workerReplicas: 3
        entryTemplate:
          spec:
            priorityClassName: high
            overhead: {cpu: 100m}
            initContainers:
            - {name: fetch, image: "registry.example/fetch:1", resources: {requests: {memory: 8Gi, cpu: 100m}}}
            - {name: sidecar, image: "registry.example/sidecar:1", restartPolicy: Always, resources: {requests: {cpu: 200m, memory: 1Gi}}}
            containers:
            - {name: server, image: "registry.example/llm:1", resources: {requests: {cpu: "1", memory: 4Gi}, limits: {nvidia.com/gpu: "8", cpu: "2"}}}
        workerTemplate:
          spec:
            containers:
            - {name: server, image: "registry.example/llm:1", resources: {requests: {cpu: "0"}, limits: {nvidia.com/gpu: "8"}}}
      - name: decode
        entryTemplate:
          spec:
            priorityClassName: low
            resources: {limits: {cpu: "4", memory: 2Gi}}
            containers:
            - {name: server, image: "registry.example/llm:1", resources: {requests: {cpu: 500m}}}
