# A model with two Pods that must restart together. A failure recreates both Pods, unless the failed Pod
# is Ready again within 30 seconds.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: recovery-group
  namespace: default
spec:
  replicas: 1
  recoveryPolicy: ServingGroupRecreate
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    restartGracePeriodSeconds: 30
    roles:
    - name: server
      workerReplicas: 1
      entryTemplate:
        spec:
          containers:
          - name: server
            image: registry.example/llm:1
            ports:
            - containerPort: 8000
      workerTemplate:
        spec:
          containers:
          - name: server
            image: registry.example/llm:1
