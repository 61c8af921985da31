# Volcano schedules one prefill and one decode replica together, and the other replicas when there is
# capacity. The PodGroup is in the queue "default".
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: gang-queue
  namespace: default
  annotations:
    scheduling.volcano.sh/queue-name: default
spec:
  replicas: 1
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    gangPolicy:
      minRoleReplicas:
        prefill: 1
        decode: 1
    roles:
    - name: prefill
      replicas: 2
      entryTemplate:
        spec:
          containers:
          - name: server
            image: registry.example/llm:1
            ports:
            - containerPort: 8000
            resources:
              requests: {cpu: "1", memory: 1Gi, nvidia.com/gpu: "1"}
              limits: {nvidia.com/gpu: "1"}
    - name: decode
      replicas: 2
      entryTemplate:
        spec:
          containers:
          - name: server
            image: registry.example/llm:1
            ports:
            - containerPort: 8000
            resources:
              requests: {cpu: "1", memory: 1Gi, nvidia.com/gpu: "1"}
              limits: {nvidia.com/gpu: "1"}
