spec:
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxSurge: 1
      maxUnavailable: 0
    type: ServingGroupRollingUpdate
  schedulerName: volcano
  template:
    gangPolicy:
      minRoleReplicas:
        decode: 2
        prefill: 2
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 60
    roles:
    - entryTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            ports:
            - containerPort: 8000
              protocol: TCP
      name: prefill
      replicas: 4
      workerReplicas: 1
      workerTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
    - entryTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            ports:
            - containerPort: 8000
              protocol: TCP
      name: decode
      replicas: 4
      workerReplicas: 1
      workerTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
