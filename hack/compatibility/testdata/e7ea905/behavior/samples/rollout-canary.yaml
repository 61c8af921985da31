# Four ServingGroups. A rollout updates only ordinals 2 and 3 until you lower the partition.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: rollout-canary
  namespace: default
spec:
  replicas: 4
  rolloutStrategy:
    type: ServingGroupRollingUpdate
    rollingUpdateConfiguration:
      maxUnavailable: 1
      partition: 2
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: server
            image: registry.example/llm:1
            ports:
            - containerPort: 8000
