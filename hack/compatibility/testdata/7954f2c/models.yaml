# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:32:02Z"
  generation: 1
  name: gang
  namespace: e2e-5vc78
  uid: b5fb5dba-1868-4923-896e-74c838384de7
spec:
  gatewayRef:
    host: gang.example.local
    name: gateway
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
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
            resources: {}
      name: prefill
      replicas: 2
      workerReplicas: 1
      workerTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
    - entryTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            ports:
            - containerPort: 8000
              protocol: TCP
            resources: {}
      name: decode
      replicas: 2
      workerReplicas: 1
      workerTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:04Z"
    message: no ServingGroup waits for revision gang-6d76d4547d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:32:19Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:32:19Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:32:15Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:32:04Z"
    message: no Gateway controller has reported a status for HTTPRoute "gang" yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2026-12-27T13:32:02Z"
    message: asks for host "gang.example.local" on listener "http" of Gateway e2e-5vc78/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-27T13:32:04Z"
    message: 'WaitingForGatewayController: no Gateway controller has reported a status
      for HTTPRoute "gang" yet'
    observedGeneration: 1
    reason: RouteNotReady
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: gang-6d76d4547d
  host:
    admitted: true
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=gang,modelserving.volcano.sh/role-id=prefill-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: prefill
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
  - name: decode
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
  servingReplicas: 1
  updateRevision: gang-6d76d4547d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:35:38Z"
  generation: 2
  name: moved
  namespace: e2e-5vc78
  uid: fef6f026-4bbe-493d-ad94-978425c306a3
spec:
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    evictionStrategy:
      minAvailable: 1
    rollingUpdateConfiguration:
      maxSurge: 1
      maxUnavailable: 0
    type: ServingGroupRollingUpdate
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:38Z"
    message: no ServingGroup waits for revision moved-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:35:40Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:35:48Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:35:44Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:35:40Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: moved-846cd8d45d
  drains:
  - node: node-2
    pods:
    - moved-0-server-0-0
    - moved-0-server-0-1
    refused:
    - moved-0-server-0-0
    time: "2026-12-27T13:35:42Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=moved,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  standIns:
  - group: moved-1
    position: 0
  updateRevision: moved-846cd8d45d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:35:49Z"
  generation: 2
  name: moved-role
  namespace: e2e-5vc78
  uid: 7be5cddf-bcd9-4cff-aba3-8e46941d4c75
spec:
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    evictionStrategy:
      minAvailable: 1
    type: RoleRollingUpdate
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
      maxSurge: 1
      maxUnavailable: 0
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:50Z"
    message: no ServingGroup waits for revision moved-role-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:35:52Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:35:52Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:35:52Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:35:52Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: moved-role-846cd8d45d
  drains:
  - node: node-2
    pods:
    - moved-role-0-server-0-0
    - moved-role-0-server-0-1
    refused:
    - moved-role-0-server-0-0
    time: "2026-12-27T13:35:54Z"
  labelSelector: gangway.dev/counted=true,modelserving.volcano.sh/name=moved-role
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 1
  roles:
  - currentRevision: moved-role-846cd8d45d
    name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  standIns:
  - group: moved-role-0
    position: 0
    roleID: server-1
  updateRevision: moved-role-846cd8d45d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:33:17Z"
  generation: 1
  name: pair
  namespace: e2e-5vc78
  uid: aae824d7-324e-4a7a-9778-d684239e1052
spec:
  gatewayRef:
    aliases:
    - chat
    cors:
      allowOrigins:
      - https://chat.example.local
    host: pair.example.local
    models:
    - qwen
    name: gateway
    paths:
    - /v1
    prefillDecode:
      protocol: vLLM
    sectionName: http
    transferParams: Remove
  minReadySeconds: 1
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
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
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: prefill
      replicas: 4
      workerReplicas: 1
      workerTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
    - entryTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            ports:
            - containerPort: 8000
              protocol: TCP
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: decode
      replicas: 4
      workerReplicas: 1
      workerTemplate:
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:33:18Z"
    message: no ServingGroup waits for revision pair-f94cc8cf8
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:33:29Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:33:29Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:33:25Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:33:18Z"
    message: no Gateway controller has reported a status for HTTPRoute "pair" yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2026-12-27T13:33:17Z"
    message: asks for host "pair.example.local" on listener "http" of Gateway e2e-5vc78/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-27T13:33:18Z"
    message: 'WaitingForGatewayController: no Gateway controller has reported a status
      for HTTPRoute "pair" yet'
    observedGeneration: 1
    reason: RouteNotReady
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: pair-f94cc8cf8
  host:
    admitted: true
    models:
    - qwen
    - chat
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=pair,modelserving.volcano.sh/role-id=prefill-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: prefill
    readyReplicas: 4
    replicas: 4
    updatedReplicas: 4
  - name: decode
    readyReplicas: 4
    replicas: 4
    updatedReplicas: 4
  servingReplicas: 1
  updateRevision: pair-f94cc8cf8
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:32:03Z"
  generation: 2
  name: partition
  namespace: e2e-5vc78
  uid: 7f83b52a-271b-41f0-9975-b68711c45278
spec:
  recoveryPolicy: RoleRecreate
  replicas: 2
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxUnavailable: 1
      partition: 1
    type: ServingGroupRollingUpdate
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:2
            name: server
            resources: {}
      name: server
      replicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:2
            name: server
            resources: {}
status:
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2026-12-27T13:33:14Z"
    message: no ServingGroup waits for revision partition-5c9557f447; the partition
      keeps 1 at an earlier revision
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:33:14Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:33:14Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:33:14Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:33:14Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: partition-5564598654
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=partition,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 1
  servingReplicas: 2
  updateRevision: partition-5c9557f447
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:32:04Z"
  generation: 2
  name: paused
  namespace: e2e-5vc78
  uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
spec:
  recoveryPolicy: RoleRecreate
  replicas: 2
  revisionHistoryLimit: 10
  rolloutStrategy:
    paused: true
    rollingUpdateConfiguration:
      maxUnavailable: 1
    type: ServingGroupRollingUpdate
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:2
            name: server
            resources: {}
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:2
            name: server
            resources: {}
status:
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2026-12-27T13:33:09Z"
    message: 0 of 2 ServingGroups have revision paused-bfcbf9784; the rollout is paused
    observedGeneration: 2
    reason: RolloutPaused
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:32:18Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:32:18Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:32:15Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:32:18Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 2
  currentRevision: paused-846cd8d45d
  fallbackRevision: paused-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=paused,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 0
  servingReplicas: 2
  updateRevision: paused-bfcbf9784
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:35:08Z"
  generation: 4
  name: paused-share
  namespace: e2e-5vc78
  uid: baee207b-2228-4167-bf21-d237f2daeeee
spec:
  recoveryPolicy: RoleRecreate
  replicas: 4
  revisionHistoryLimit: 10
  rolloutStrategy:
    paused: true
    rollingUpdateConfiguration:
      maxUnavailable: 1
      partition: 75%
    type: ServingGroupRollingUpdate
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:3
            name: server
            resources: {}
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:3
            name: server
            resources: {}
status:
  availableReplicas: 4
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:38Z"
    message: 1 of 4 ServingGroups have revision paused-share-5c98c49c9d; the rollout
      is paused
    observedGeneration: 4
    reason: RolloutPaused
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:35:36Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 4
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:35:36Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 4
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:35:35Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 4
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:35:36Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 4
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: paused-share-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=paused-share,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 4
  pluginsRecorded: true
  replicas: 4
  roles:
  - name: server
    readyReplicas: 4
    replicas: 4
    updatedReplicas: 1
  servingReplicas: 4
  updateRevision: paused-share-5c98c49c9d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:32:10Z"
  generation: 1
  name: pending
  namespace: e2e-5vc78
  uid: c8797f26-64fd-47a8-b1cb-53698b43b3a0
spec:
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources:
              limits:
                nvidia.com/gpu: 1k
              requests:
                nvidia.com/gpu: 1k
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources:
              limits:
                nvidia.com/gpu: 1k
              requests:
                nvidia.com/gpu: 1k
status:
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:13Z"
    message: no ServingGroup waits for revision pending-5dc5cdf6c4
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:32:13Z"
    message: '0 of 1 ServingGroups are available: ServingGroup "pending-0": 0 of the
      2 Pods that its gang requires are scheduled: 2/2 tasks in gang unschedulable:
      pod group is not ready, 2 Pending, 2 minAvailable; Pending: 2 Unschedulable'
    observedGeneration: 1
    reason: GangPending
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-27T13:32:13Z"
    message: 'ServingGroup "pending-0": 0 of the 2 Pods that its gang requires are
      scheduled: 2/2 tasks in gang unschedulable: pod group is not ready, 2 Pending,
      2 minAvailable; Pending: 2 Unschedulable'
    observedGeneration: 1
    reason: GangPending
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:32:13Z"
    message: 'ServingGroup "pending-0": 0 of the 2 Pods that its gang requires are
      scheduled: 2/2 tasks in gang unschedulable: pod group is not ready, 2 Pending,
      2 minAvailable; Pending: 2 Unschedulable'
    observedGeneration: 1
    reason: GangPending
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:32:13Z"
    message: 'ServingGroup "pending-0": 0 of the 2 Pods that its gang requires are
      scheduled: 2/2 tasks in gang unschedulable: pod group is not ready, 2 Pending,
      2 minAvailable; Pending: 2 Unschedulable'
    observedGeneration: 1
    reason: GangPending
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: pending-5dc5cdf6c4
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=pending,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  updateRevision: pending-5dc5cdf6c4
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:32:05Z"
  generation: 1
  name: plain
  namespace: e2e-5vc78
  uid: 58fb4142-0bc3-4907-bcaf-0fa17e7d4c7d
spec:
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: default-scheduler
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:09Z"
    message: no ServingGroup waits for revision plain-6499c777d9
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:32:09Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: plain-6499c777d9
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=plain,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: plain-6499c777d9
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  name: recovered
  namespace: e2e-5vc78
  uid: d5c8aa3d-2e17-4cbd-b0d5-b856a0f6c535
spec:
  recoveryPolicy: ServingGroupRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:12Z"
    message: no ServingGroup waits for revision recovered-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:33:16Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:33:16Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:33:16Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:33:16Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: recovered-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=recovered,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: recovered-0
    lastRecoveryTime: "2026-12-27T13:33:10Z"
    revision: recovered-846cd8d45d
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: recovered-846cd8d45d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:34:15Z"
  generation: 3
  name: role-share
  namespace: e2e-5vc78
  uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
spec:
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    type: RoleRollingUpdate
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:3
            name: server
            resources: {}
      name: server
      partition: 75%
      replicas: 4
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:3
            name: server
            resources: {}
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:03Z"
    message: no ServingGroup waits for revision role-share-5c98c49c9d; the partition
      keeps 1 at an earlier revision
    observedGeneration: 3
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:35:08Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:35:08Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:35:07Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 3
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:35:08Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 0
  currentRevision: role-share-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=role-share,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 3
  pluginsRecorded: true
  replicas: 1
  roles:
  - currentRevision: role-share-846cd8d45d
    name: server
    readyReplicas: 4
    replicas: 4
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: role-share-5c98c49c9d
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:33:32Z"
  generation: 3
  name: share
  namespace: e2e-5vc78
  uid: 2287843f-d289-42a9-a11b-11b1ff42d889
spec:
  recoveryPolicy: RoleRecreate
  replicas: 4
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxUnavailable: 1
      partition: 75%
    type: ServingGroupRollingUpdate
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:3
            name: server
            resources: {}
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata: {}
        spec:
          containers:
          - image: registry.example/llm:3
            name: server
            resources: {}
status:
  availableReplicas: 4
  conditions:
  - lastTransitionTime: "2026-12-27T13:34:14Z"
    message: no ServingGroup waits for revision share-5c98c49c9d; the partition keeps
      3 at an earlier revision
    observedGeneration: 3
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:34:14Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:34:14Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:34:13Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 3
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:34:14Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 3
  currentRevision: share-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=share,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 3
  pluginsRecorded: true
  replicas: 4
  roles:
  - name: server
    readyReplicas: 4
    replicas: 4
    updatedReplicas: 1
  servingReplicas: 4
  updateRevision: share-5c98c49c9d
  updatedReplicas: 1
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  creationTimestamp: "2026-12-27T13:32:11Z"
  generation: 1
  name: qwen-demo
  namespace: e2e-5vc78
  uid: b3cf1ce5-4616-45db-84ba-08e8602a88f9
spec:
  engineArgs:
    dtype: auto
    maxModelLen: 4096
    maxNumSeqs: 8
    omit:
    - maxNumSeqs
  gatewayRef:
    host: llm.example.local
    name: gateway
    namespace: e2e-5vc78
    paths:
    - /v1
    - /health
    sectionName: http
  image: vllm/vllm-openai:latest
  modelName: qwen2.5-1.5b-instruct
  modelPath: /data/models/Qwen2.5-1.5B-Instruct
  port: 8000
  replicas: 1
  resources:
    limits:
      cpu: "4"
      memory: 16Gi
      volcano.sh/vgpu-cores: "50"
      volcano.sh/vgpu-memory: "6144"
      volcano.sh/vgpu-number: "1"
    requests:
      cpu: "2"
      memory: 8Gi
      volcano.sh/vgpu-cores: "50"
      volcano.sh/vgpu-memory: "6144"
      volcano.sh/vgpu-number: "1"
  storage:
    mountPath: /data/models
    pvcName: models
    readOnly: true
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:24Z"
    message: 'Deployment "qwen-demo": 1 of 1 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    message: PersistentVolumeClaim "models" is bound
    observedGeneration: 1
    reason: PVCBound
    status: "True"
    type: StorageReady
  - lastTransitionTime: "2026-12-27T13:32:24Z"
    message: 1 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasReady
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    message: no Gateway controller has reported a status for HTTPRoute "qwen-demo"
      yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2026-12-27T13:32:11Z"
    message: asks for host "llm.example.local" on listener "http" of Gateway e2e-5vc78/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    message: no Gateway controller has reported a status for HTTPRoute "qwen-demo"
      yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: Ready
  deploymentName: qwen-demo
  gatewayRefName: gateway
  gatewayRefNamespace: e2e-5vc78
  host:
    admitted: true
    models:
    - '*'
  httpRouteName: qwen-demo
  labelSelector: gangway.dev/vllmservice=qwen-demo
  message: no Gateway controller has reported a status for HTTPRoute "qwen-demo" yet
  observedGeneration: 1
  phase: Running
  podDefaults:
    version: 3
  readyReplicas: 1
  replicas: 1
  serviceName: qwen-demo
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
          ports:
          - containerPort: 8000
    name: prefill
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
    name: decode
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"decode":2,"prefill":2}'
  creationTimestamp: "2026-12-27T13:32:04Z"
  labels:
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
  name: gang-6d76d4547d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 3aee6dde-c5c4-4782-bc4d-fe24fb42f887
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:35:38Z"
  labels:
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moved-846cd8d45d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: fef6f026-4bbe-493d-ad94-978425c306a3
  uid: 11ca11a8-50e5-4107-b835-7fd5db16a573
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:35:50Z"
  labels:
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moved-role-846cd8d45d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: 7be5cddf-bcd9-4cff-aba3-8e46941d4c75
  uid: efeae262-1132-4ab8-9946-37d652039973
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
          ports:
          - containerPort: 8000
          resources:
            limits:
              nvidia.com/gpu: "0"
    name: prefill
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
          resources:
            limits:
              nvidia.com/gpu: "0"
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
          ports:
          - containerPort: 8000
          resources:
            limits:
              nvidia.com/gpu: "0"
    name: decode
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
          resources:
            limits:
              nvidia.com/gpu: "0"
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"decode":4,"prefill":4}'
  creationTimestamp: "2026-12-27T13:33:18Z"
  labels:
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
  name: pair-f94cc8cf8
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 26455a30-414a-4ccf-9188-9b7208aea31f
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:32:04Z"
  labels:
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: "5564598654"
  name: partition-5564598654
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 7f83b52a-271b-41f0-9975-b68711c45278
  uid: 90ef4add-f5cd-41df-a5e6-71e2c6b90b46
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
    name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:33:09Z"
  labels:
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: 5c9557f447
  name: partition-5c9557f447
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 7f83b52a-271b-41f0-9975-b68711c45278
  uid: 03f135ff-1457-4738-a438-9307e2356402
revision: 2
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:32:05Z"
  labels:
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-846cd8d45d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: 390be4d2-4446-431a-bc72-f94487d45f65
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:33:09Z"
  labels:
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: bfcbf9784
  name: paused-bfcbf9784
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: e6f3bea7-577b-4aac-8569-c442ec251885
revision: 2
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:3
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:3
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:35:32Z"
  labels:
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: paused-share-5c98c49c9d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: f4cddeb3-cdbf-4f47-9411-874ad2c015b7
revision: 3
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:35:09Z"
  labels:
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-share-846cd8d45d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: f3c23fa2-71fc-4f07-ba73-3d61522e4272
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:35:17Z"
  labels:
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
  name: paused-share-bfcbf9784
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 96db81bf-85d4-4d3a-aa15-f4b5a09a806e
revision: 2
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
          resources:
            limits:
              nvidia.com/gpu: 1k
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
          resources:
            limits:
              nvidia.com/gpu: 1k
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:32:14Z"
  labels:
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/revision: 5dc5cdf6c4
  name: pending-5dc5cdf6c4
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: c8797f26-64fd-47a8-b1cb-53698b43b3a0
  uid: f4c72333-2bdb-47af-8af2-7b0aed47df2b
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:32:09Z"
  labels:
    modelserving.volcano.sh/name: plain
    modelserving.volcano.sh/revision: 6499c777d9
  name: plain-6499c777d9
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: plain
    uid: 58fb4142-0bc3-4907-bcaf-0fa17e7d4c7d
  uid: 14dcf4aa-51be-4458-9162-285c006c23e9
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:32:13Z"
  labels:
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/revision: 846cd8d45d
  name: recovered-846cd8d45d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: d5c8aa3d-2e17-4cbd-b0d5-b856a0f6c535
  uid: 6b7013f7-a57c-4567-94b5-056d66cd5665
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:3
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:3
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":4}'
  creationTimestamp: "2026-12-27T13:34:53Z"
  labels:
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: role-share-5c98c49c9d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 55357bf8-9e54-4964-8439-8d0f5c330c9e
revision: 3
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":4}'
  creationTimestamp: "2026-12-27T13:34:15Z"
  labels:
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: role-share-846cd8d45d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 530cc45e-e761-4ace-adc3-21a901eb788a
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":4}'
  creationTimestamp: "2026-12-27T13:34:24Z"
  labels:
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: bfcbf9784
  name: role-share-bfcbf9784
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 45fd82c4-6511-4ae8-8753-b4acec20f0be
revision: 2
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:3
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:3
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:34:01Z"
  labels:
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: share-5c98c49c9d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: e067c9be-13ed-45cb-930c-c6e1644f0fef
revision: 3
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:1
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:33:32Z"
  labels:
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: share-846cd8d45d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 573eaa0e-ded8-40da-acf0-cc8c29d508e3
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-27T13:33:44Z"
  labels:
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: bfcbf9784
  name: share-bfcbf9784
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: b8a65866-4605-472c-aca3-d3dba10d2251
revision: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang
  creationTimestamp: "2026-12-27T13:32:05Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: gang-0
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
  name: gang-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 842f4e9f-3ebf-4aea-ae0f-f25e6dbddda2
spec:
  minMember: 8
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: gang
        modelserving.volcano.sh/role: prefill
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 2
    name: prefill
    subGroupSize: 2
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: gang
        modelserving.volcano.sh/role: decode
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 2
    name: decode
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 3a45984d-9712-4d10-a05c-777e75d7e8ee
    type: Scheduled
  phase: Running
  running: 8
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved
  creationTimestamp: "2026-12-27T13:35:43Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: moved-1
    modelserving.volcano.sh/group-name: moved-1
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moved-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: fef6f026-4bbe-493d-ad94-978425c306a3
  uid: c2743071-86db-4c4a-8eb9-854bce2d3367
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: moved
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:45Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: d3dde83a-3aee-4e31-a902-2a4a83c52d71
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-role
  creationTimestamp: "2026-12-27T13:35:50Z"
  generation: 7
  labels:
    modelinfer.volcano.sh/name: moved-role-0
    modelserving.volcano.sh/group-name: moved-role-0
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moved-role-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: 7be5cddf-bcd9-4cff-aba3-8e46941d4c75
  uid: 0e140a6e-e03d-42d1-8d05-1a02bcad86d6
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: moved-role
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:36:02Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 8bad1d5e-b45a-4b76-912d-da8614974009
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair
  creationTimestamp: "2026-12-27T13:33:18Z"
  generation: 7
  labels:
    modelinfer.volcano.sh/name: pair-0
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
  name: pair-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 1f863aa6-dfd0-4084-87fa-089c12b2bf8a
spec:
  minMember: 8
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: pair
        modelserving.volcano.sh/role: prefill
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 2
    name: prefill
    subGroupSize: 2
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: pair
        modelserving.volcano.sh/role: decode
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 2
    name: decode
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:33:21Z"
    message: '8/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      8 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: d1a20350-eb97-42c1-b370-7c86e1965327
    type: Unschedulable
  - lastTransitionTime: "2026-12-27T13:33:29Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: e7126c92-c11e-4db5-9433-c00ea1339a80
    type: Scheduled
  phase: Running
  running: 16
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: partition
  creationTimestamp: "2026-12-27T13:32:05Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: partition-0
    modelserving.volcano.sh/group-name: partition-0
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: "5564598654"
  name: partition-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 7f83b52a-271b-41f0-9975-b68711c45278
  uid: 48e13485-a6e6-4e1b-98c6-1e2178764b9a
spec:
  minMember: 1
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: partition
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 3a45984d-9712-4d10-a05c-777e75d7e8ee
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: partition
  creationTimestamp: "2026-12-27T13:33:11Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: partition-1
    modelserving.volcano.sh/group-name: partition-1
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: 5c9557f447
  name: partition-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 7f83b52a-271b-41f0-9975-b68711c45278
  uid: 10d21108-b9e8-4bfb-8e9f-7fe7fbed8c14
spec:
  minMember: 1
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: partition
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:33:14Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 6f4cd246-5bb0-475c-9142-5f9e5216d0c5
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused
  creationTimestamp: "2026-12-27T13:32:06Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: paused-0
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: 6326c7a0-1493-4353-9b6e-d8fa9c798656
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: paused
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 3a45984d-9712-4d10-a05c-777e75d7e8ee
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused
  creationTimestamp: "2026-12-27T13:32:06Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: paused-1
    modelserving.volcano.sh/group-name: paused-1
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: d88f1689-ccef-44bd-b280-eb6c26893496
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: paused
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:16Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 3a45984d-9712-4d10-a05c-777e75d7e8ee
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share
  creationTimestamp: "2026-12-27T13:35:09Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: paused-share-0
    modelserving.volcano.sh/group-name: paused-share-0
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-share-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 2c94a583-f1fe-492d-bd7a-bc9deec4b799
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: paused-share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:14Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 6a4e5461-b55b-4fd3-a781-0e0032ef58a1
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share
  creationTimestamp: "2026-12-27T13:35:29Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: paused-share-1
    modelserving.volcano.sh/group-name: paused-share-1
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
  name: paused-share-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: c1b6f135-0005-49ce-b2cd-29d0cc2208ef
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: paused-share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:31Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: f270e1cb-8277-42a6-8840-625b4b6f6b45
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share
  creationTimestamp: "2026-12-27T13:35:24Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: paused-share-2
    modelserving.volcano.sh/group-name: paused-share-2
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
  name: paused-share-2
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 8b978cad-b374-49ed-aad7-29003f0b3124
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: paused-share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:27Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 8fbde94b-35ff-433d-86fe-8b198f806bca
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share
  creationTimestamp: "2026-12-27T13:35:34Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: paused-share-3
    modelserving.volcano.sh/group-name: paused-share-3
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: paused-share-3
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: d3a465da-a1d3-49d6-98f6-7e24df1c3ada
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: paused-share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:37Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 007d7b22-7fbe-472b-adca-27b97b34083b
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: pending
  creationTimestamp: "2026-12-27T13:32:15Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: pending-0
    modelserving.volcano.sh/group-name: pending-0
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/revision: 5dc5cdf6c4
  name: pending-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: c8797f26-64fd-47a8-b1cb-53698b43b3a0
  uid: 2a1063dd-51e9-4fe2-b652-32da8be51d04
spec:
  minMember: 2
  minResources:
    nvidia.com/gpu: 2k
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: pending
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:19Z"
    message: '2/2 tasks in gang unschedulable: pod group is not ready, 2 Pending,
      2 minAvailable; Pending: 2 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 9f8bc3b7-37fd-4dff-98a0-c55c4d31b122
    type: Unschedulable
  phase: Pending
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: recovered
  creationTimestamp: "2026-12-27T13:33:14Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: recovered-0
    modelserving.volcano.sh/group-name: recovered-0
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/revision: 846cd8d45d
  name: recovered-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: d5c8aa3d-2e17-4cbd-b0d5-b856a0f6c535
  uid: 79d39460-66c2-4f40-a2cd-837ab1f8a01c
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: recovered
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:33:17Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 7bcf28e1-cd04-42a1-9c29-4c826b5ffae2
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share
  creationTimestamp: "2026-12-27T13:34:16Z"
  generation: 33
  labels:
    modelinfer.volcano.sh/name: role-share-0
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: role-share-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 24500625-892b-4a41-a2e6-11063371b7bd
spec:
  minMember: 8
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: role-share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 4
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:35:06Z"
    message: '2/7 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      6 Running, 8 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: d768133b-406f-45a1-a4fb-356388995be5
    type: Unschedulable
  - lastTransitionTime: "2026-12-27T13:35:08Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 462d9590-e9cb-43cf-b546-79601da25c8b
    type: Scheduled
  phase: Running
  running: 8
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: share
  creationTimestamp: "2026-12-27T13:33:32Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: share-0
    modelserving.volcano.sh/group-name: share-0
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: share-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: dee72dc8-5c6e-4795-bbea-26ba1909dd25
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:33:39Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: ad66ec5a-1876-4244-b709-152762bb613f
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: share
  creationTimestamp: "2026-12-27T13:34:11Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: share-1
    modelserving.volcano.sh/group-name: share-1
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: share-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 52ba1039-0f45-43b8-875f-8f2332aea3fb
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:34:12Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 80ad771c-6bd3-4e26-ab84-c44a212d5933
    type: Unschedulable
  - lastTransitionTime: "2026-12-27T13:34:14Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: aafcc054-b5b3-411c-be02-83f957820888
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: share
  creationTimestamp: "2026-12-27T13:34:07Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: share-2
    modelserving.volcano.sh/group-name: share-2
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: share-2
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 25b2f882-da27-4586-b7cf-5bcccf6a0c15
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:34:09Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 54d8312f-6cc4-4b52-ba4b-5e2eeec53882
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: share
  creationTimestamp: "2026-12-27T13:34:03Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: share-3
    modelserving.volcano.sh/group-name: share-3
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: share-3
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 47f6951a-d4c9-41e7-99d1-fa1fe60ee329
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: share
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:34:05Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 52c38927-87ce-4957-b3b4-dab4d50359f1
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:05Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: gang
  name: gang
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 705c8a48-df1b-4ee2-83c7-371c6fb70dc2
spec:
  clusterIP: 10.96.164.86
  clusterIPs:
  - 10.96.164.86
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 8000
    protocol: TCP
    targetPort: 8000
  selector:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: prefill
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:06Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
  name: gang-0-decode-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: bb617475-975e-4161-a030-8e1548dd40d5
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:05Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
  name: gang-0-decode-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 9589f34a-0f44-4fe6-a6c5-eaf7adc9376d
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:05Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
  name: gang-0-prefill-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: d780b11c-ddaa-4fe5-aeee-7b755f3c7ac8
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:06Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
  name: gang-0-prefill-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: d65058c2-72cc-41ef-8c6f-5babf4757554
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:35:43Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moved-1
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moved-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: fef6f026-4bbe-493d-ad94-978425c306a3
  uid: 63720cd0-903b-4c36-849f-622474e4f9d1
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: moved-1
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:35:55Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moved-role-0
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  name: moved-role-0-server-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: 7be5cddf-bcd9-4cff-aba3-8e46941d4c75
  uid: 9d15e2b1-0630-46ac-bd12-a74870898940
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: moved-role-0
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:18Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: pair
  name: pair
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 89728727-cfdf-4aa2-823f-eab06c0b7998
spec:
  clusterIP: 10.96.156.8
  clusterIPs:
  - 10.96.156.8
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 8000
    protocol: TCP
    targetPort: 8000
  selector:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:19Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
  name: pair-0-decode-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 98613949-6b9b-4423-bb85-dea2cd5d6612
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:19Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
  name: pair-0-decode-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 58a3434e-e622-43cd-b3b1-58cdd3efc055
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:19Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-2
  name: pair-0-decode-2-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 3fa09fab-7cc2-4c4b-b031-5d513786e44e
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-2
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:19Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-3
  name: pair-0-decode-3-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 5ce5a551-76dc-4d4c-b811-355253bc8662
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-3
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:19Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
  name: pair-0-prefill-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: a2788dcc-a17f-4d59-b842-43a73a53d3d9
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:19Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
  name: pair-0-prefill-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 58986a1d-2651-40a7-9a21-031d2ec65443
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:18Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-2
  name: pair-0-prefill-2-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 190936e9-820e-492c-8322-ebf0ec16e00a
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-2
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:19Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-3
  name: pair-0-prefill-3-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: b38b9fd2-17f1-492e-a19d-dd75c543eb44
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-3
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:06Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: partition-0
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: partition-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 7f83b52a-271b-41f0-9975-b68711c45278
  uid: 2a4d456e-e80e-4883-8e0d-51ea4b311200
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: partition-0
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:05Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: partition-1
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: partition-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 7f83b52a-271b-41f0-9975-b68711c45278
  uid: 9eeaa061-7dd2-4d37-aa70-dfa999d35bc9
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: partition-1
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:07Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: 56bc64ee-1388-4725-9408-bfa050c5338f
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:07Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-1
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: 716cfa94-10fa-4629-bc5a-b0198c8c3eda
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-1
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:35:09Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-share-0
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-share-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 40a54117-1dce-4d9e-abbe-95d9064cb6a7
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-share-0
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:35:09Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-share-1
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-share-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: b0cb70e1-0cc4-45c5-9076-9c2df795f4a0
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-share-1
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:35:10Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-share-2
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-share-2-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 641dcd2b-52fe-489d-bcd4-066f4ddff189
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-share-2
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:35:09Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-share-3
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-share-3-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 8bd1ac73-d7d9-4e11-ab30-daacedecea6e
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-share-3
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:17Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pending-0
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: pending-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: c8797f26-64fd-47a8-b1cb-53698b43b3a0
  uid: 33b2e7c6-bf2f-4035-80ac-25ffbd3bea99
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pending-0
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:10Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: plain-0
    modelserving.volcano.sh/name: plain
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: plain-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: plain
    uid: 58fb4142-0bc3-4907-bcaf-0fa17e7d4c7d
  uid: 6282b983-bb26-47aa-b43d-ca96969935e0
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: plain-0
    modelserving.volcano.sh/name: plain
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:17Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: b3cf1ce5-4616-45db-84ba-08e8602a88f9
  uid: 8fc46aca-3208-495a-80b0-a911201970e3
spec:
  clusterIP: 10.96.72.143
  clusterIPs:
  - 10.96.72.143
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 8000
    protocol: TCP
    targetPort: 8000
  selector:
    gangway.dev/vllmservice: qwen-demo
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:32:15Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: recovered-0
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: recovered-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: d5c8aa3d-2e17-4cbd-b0d5-b856a0f6c535
  uid: 5565e86e-1614-409a-acf4-426a165bbca0
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: recovered-0
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:34:16Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: role-share-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: bf2174f1-cf3e-4815-9248-53a608aeaf71
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:34:16Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  name: role-share-0-server-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: e32f86d1-5d35-4717-92a1-e833ea12e72f
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:34:16Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-2
  name: role-share-0-server-2-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: fa59cac2-b658-4389-a830-0a3892391050
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-2
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:34:16Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-3
  name: role-share-0-server-3-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: ad7f91c1-9bca-4b6d-8c9f-82fb8777f795
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-3
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:33Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: share-0
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: share-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: d113c0a4-44cf-4c0b-a76a-2794feb48909
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: share-0
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:33Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: share-1
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: share-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 0093b477-692f-4039-86fa-fa189f0d3cd2
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: share-1
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:35Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: share-2
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: share-2-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: e9e16523-a503-4d11-bbae-a589f94b1744
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: share-2
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:33:33Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: share-3
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: share-3-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 534bb149-420c-458c-8f9d-1e1fc4059f5a
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: share-3
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "1"
    gangway.dev/pod-defaults: "3"
  creationTimestamp: "2026-12-27T13:32:16Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: b3cf1ce5-4616-45db-84ba-08e8602a88f9
  uid: 8a74a0f8-48fc-4147-ab07-12e5556760d4
spec:
  progressDeadlineSeconds: 2400
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: qwen-demo
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: qwen-demo
    spec:
      containers:
      - args:
        - /data/models/Qwen2.5-1.5B-Instruct
        - --served-model-name
        - qwen2.5-1.5b-instruct
        - --port
        - "8000"
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        image: vllm/vllm-openai:latest
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: vllm
        ports:
        - containerPort: 8000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "4"
            memory: 16Gi
            volcano.sh/vgpu-cores: "50"
            volcano.sh/vgpu-memory: "6144"
            volcano.sh/vgpu-number: "1"
          requests:
            cpu: "2"
            memory: 8Gi
            volcano.sh/vgpu-cores: "50"
            volcano.sh/vgpu-memory: "6144"
            volcano.sh/vgpu-number: "1"
        startupProbe:
          failureThreshold: 180
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /data/models
          name: model
          readOnly: true
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 60
      volumes:
      - name: model
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
        name: dshm
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:32:21Z"
    lastUpdateTime: "2026-12-27T13:32:21Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:32:18Z"
    lastUpdateTime: "2026-12-27T13:32:23Z"
    message: ReplicaSet "qwen-demo-7f79dbbf9d" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  annotations:
    deployment.kubernetes.io/desired-replicas: "1"
    deployment.kubernetes.io/max-replicas: "1"
    deployment.kubernetes.io/revision: "1"
    gangway.dev/pod-defaults: "3"
  creationTimestamp: "2026-12-27T13:32:18Z"
  generation: 1
  labels:
    gangway.dev/vllmservice: qwen-demo
    pod-template-hash: 7f79dbbf9d
  name: qwen-demo-7f79dbbf9d
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: qwen-demo
    uid: 8a74a0f8-48fc-4147-ab07-12e5556760d4
  uid: 1eb2ef1f-2063-4045-af78-d52d4c2f6b00
spec:
  replicas: 1
  selector:
    matchLabels:
      gangway.dev/vllmservice: qwen-demo
      pod-template-hash: 7f79dbbf9d
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: qwen-demo
        pod-template-hash: 7f79dbbf9d
    spec:
      containers:
      - args:
        - /data/models/Qwen2.5-1.5B-Instruct
        - --served-model-name
        - qwen2.5-1.5b-instruct
        - --port
        - "8000"
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        image: vllm/vllm-openai:latest
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: vllm
        ports:
        - containerPort: 8000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "4"
            memory: 16Gi
            volcano.sh/vgpu-cores: "50"
            volcano.sh/vgpu-memory: "6144"
            volcano.sh/vgpu-number: "1"
          requests:
            cpu: "2"
            memory: 8Gi
            volcano.sh/vgpu-cores: "50"
            volcano.sh/vgpu-memory: "6144"
            volcano.sh/vgpu-number: "1"
        startupProbe:
          failureThreshold: 180
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /data/models
          name: model
          readOnly: true
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 60
      volumes:
      - name: model
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
        name: dshm
status:
  availableReplicas: 1
  fullyLabeledReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:32:07Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-decode-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 1561a1fd-6c17-4652-bd14-d9227a05af26
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-decode-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ll86j
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-ll86j
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:11Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:11Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-decode-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 8cddb0d1-2b88-4ccd-941b-ff03e3994f44
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-decode-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-4gc5c
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-4gc5c
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:12Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:12Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:12Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:12Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:12Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-decode-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: f06f4854-a4b6-4bdb-b462-8de92b825661
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-decode-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-wdb76
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-wdb76
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:14Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:14Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-decode-1-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 317f3519-50ba-4feb-a535-ee0c4e6f3e4e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-decode-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-v4vdv
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-v4vdv
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-prefill-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 08820e1c-d4bd-4337-b78b-af5bf469931a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-prefill-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-crvxp
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-crvxp
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:10Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:11Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:11Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:32:09Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-prefill-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: ee02d75d-3c06-46b9-9151-88750c59b73d
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-prefill-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-9krll
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-9krll
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.15
  podIPs:
  - ip: 10.244.0.15
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-prefill-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 26cc6ba0-d663-47e7-81b8-3b862cf6d851
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-prefill-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-6r956
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-6r956
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:12Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:12Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:12Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:12Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:12Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-prefill-1-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: baa76a33-e09a-4aaa-b19d-697580593177
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-prefill-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-zrbbt
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-zrbbt
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.16
  podIPs:
  - ip: 10.244.0.16
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:43Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: moved-1
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moved-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: fef6f026-4bbe-493d-ad94-978425c306a3
  uid: ffa1cb99-da07-4792-a496-a6f9e3e03d03
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-sq7fr
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-sq7fr
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:44Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:44Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:44Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.64
  podIPs:
  - ip: 10.244.0.64
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:43Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: moved-1
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moved-1-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: fef6f026-4bbe-493d-ad94-978425c306a3
  uid: 8e108a8e-e096-4c59-a550-5b97e00352ad
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-xmmj5
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-xmmj5
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:44Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:44Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:44Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.65
  podIPs:
  - ip: 10.244.0.65
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-role-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:55Z"
  generation: 1
  labels:
    gangway.dev/counted: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: moved-role-0
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moved-role-0-server-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: 7be5cddf-bcd9-4cff-aba3-8e46941d4c75
  uid: 33a0cb05-3821-4299-a79f-dbe8a88f5660
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-role-0-server-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-cxz72
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-cxz72
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:56Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:56Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:56Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:56Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:56Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.66
  podIPs:
  - ip: 10.244.0.66
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:56Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-role-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:55Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: moved-role-0
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moved-role-0-server-1-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: 7be5cddf-bcd9-4cff-aba3-8e46941d4c75
  uid: 6d365609-c3bc-4801-b6de-e64fbb9b696b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-role-0-server-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-wrkgk
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-wrkgk
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:56Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:56Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:56Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:56Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:56Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.67
  podIPs:
  - ip: 10.244.0.67
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:56Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:33:21Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 06fa5024-71df-4fd9-8ffe-c743b9aae740
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-s5l6b
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-s5l6b
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.23
  podIPs:
  - ip: 10.244.0.23
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:33:21Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 9ad1aaf2-7bb2-4403-8ee9-532266f6a450
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-wt2zh
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-wt2zh
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:23Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.28
  podIPs:
  - ip: 10.244.0.28
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:23Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:33:20Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: d5b97d6f-1279-4c0a-bc04-06292ae058dd
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-j52pj
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-j52pj
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:23Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.25
  podIPs:
  - ip: 10.244.0.25
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:23Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:33:21Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-1-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 34d09c5c-918a-48fb-8302-704f08e389a3
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ptgbv
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-ptgbv
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:23Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.27
  podIPs:
  - ip: 10.244.0.27
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:23Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:33:22Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-2
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-2-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 0f3d3207-fcd5-48a0-8e5d-98d5fa2fc47e
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-2-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ct48d
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-ct48d
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:27Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:27Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:27Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:27Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.35
  podIPs:
  - ip: 10.244.0.35
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:27Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:33:22Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-2
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-2-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 70f2a7e3-e816-4a4c-8cae-bbef9f194a50
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-2-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-sk4wl
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-sk4wl
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.33
  podIPs:
  - ip: 10.244.0.33
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:33:22Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-3
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-3-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 72c59615-705d-45aa-ab47-547b88758d8f
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-3-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-8v8r9
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-8v8r9
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:25Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.30
  podIPs:
  - ip: 10.244.0.30
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-27T13:33:22Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-3
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-3-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 190ecb56-026d-4a32-bc6e-2b5a12cff512
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-3-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-zv9ls
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-zv9ls
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.31
  podIPs:
  - ip: 10.244.0.31
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:33:20Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 37095ad4-b33f-4900-a8f7-f9232b4e6b3f
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-wmnqq
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-wmnqq
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.22
  podIPs:
  - ip: 10.244.0.22
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:33:21Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: be35fedc-486b-43ad-9419-1036770ae969
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-75vhr
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-75vhr
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:23Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.26
  podIPs:
  - ip: 10.244.0.26
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:23Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:33:20Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: fa705418-8ba0-4baf-ae70-cf20ded42993
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fbfn2
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-fbfn2
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:23Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:23Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.24
  podIPs:
  - ip: 10.244.0.24
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:23Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:33:21Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-1-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: b6795e2c-f1b5-42dc-9736-b8e962c539ee
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-mtdxd
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-mtdxd
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:24Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:24Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:24Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:24Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.29
  podIPs:
  - ip: 10.244.0.29
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:24Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:33:22Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-2
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-2-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 43dfb26f-2943-4709-99ef-c0382830058e
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-2-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-nlrfq
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-nlrfq
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:28Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:28Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:28Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:28Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.37
  podIPs:
  - ip: 10.244.0.37
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:28Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:33:22Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-2
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-2-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 759dc170-d1d4-4315-a609-ed60a08d0724
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-2-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-pkmkl
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-pkmkl
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:27Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:27Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:27Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:27Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.34
  podIPs:
  - ip: 10.244.0.34
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:27Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:33:22Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-3
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-3-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 5d892cec-74c3-44fc-b913-3c70dcce3937
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-3-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ggst8
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-ggst8
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.32
  podIPs:
  - ip: 10.244.0.32
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-27T13:33:22Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-3
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-3-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: c39a5343-5fe1-464d-b278-bf1259717603
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-3-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: server
    resources:
      limits:
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-6kczx
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-6kczx
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:28Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:28Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:28Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:26Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:28Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.36
  podIPs:
  - ip: 10.244.0.36
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:28Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: partition-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:32:07Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: partition-0
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: "5564598654"
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 74984b6646
  name: partition-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 7f83b52a-271b-41f0-9975-b68711c45278
  uid: c318c4f6-72bb-4fed-9089-593dacdd7d16
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: partition-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-5kqgg
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-5kqgg
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:14Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:14Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: partition-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:33:12Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: partition-1
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: 5c9557f447
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 84ddd6ff4c
  name: partition-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 7f83b52a-271b-41f0-9975-b68711c45278
  uid: d5252353-cfb5-49d3-bd48-5b7be812502f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: partition-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:2
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-l68lt
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-l68lt
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:13Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:2
    imageID: registry.example/llm:2
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.17
  podIPs:
  - ip: 10.244.0.17
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: 4b4db82f-3d3c-4cba-9ff7-a9a851fc1460
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-pnfhq
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-pnfhq
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:14Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:14Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:14Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:32:09Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-0-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: f1dbab48-d01f-405d-9d44-5b19d6ae11aa
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-t9xfb
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-t9xfb
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:11Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:11Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:32:08Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-1
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: 7a0fb3a3-41d9-4ed4-93e1-479a4e26c89f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-w4lgd
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-w4lgd
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.12
  podIPs:
  - ip: 10.244.0.12
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:32:09Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-1
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-1-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: b4f2e4e8-259a-4ce3-953b-641870e09c5f
  uid: fb7c2ec5-bee0-4e67-a347-4a8b8806b3d2
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-tqsnw
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-tqsnw
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:11Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:11Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.18
  podIPs:
  - ip: 10.244.0.18
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:11Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:10Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-share-0
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-share-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 83a2c399-f8a6-485b-acd3-dfe355819e62
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-m6tt4
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-m6tt4
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:12Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.58
  podIPs:
  - ip: 10.244.0.58
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:10Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-share-0
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-share-0-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: c4dc03ca-8480-42ee-898a-0582652a87e2
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-rq8tz
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-rq8tz
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:12Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.60
  podIPs:
  - ip: 10.244.0.60
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:29Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-share-1
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: paused-share-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: ef892050-3686-47d1-a193-a7d5d87f71da
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:2
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-rcx7h
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-rcx7h
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:30Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:30Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:30Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:30Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:2
    imageID: registry.example/llm:2
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:30Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.61
  podIPs:
  - ip: 10.244.0.61
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:30Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:29Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-share-1
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: paused-share-1-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: c992ab19-c245-4f61-ba08-97708692063f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:2
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-j8x97
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-j8x97
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:30Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:30Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:30Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:30Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:2
    imageID: registry.example/llm:2
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:30Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.54
  podIPs:
  - ip: 10.244.0.54
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:30Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-2
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:25Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-share-2
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: paused-share-2-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 38c52794-7e6c-4eda-8d78-5fdb987d4804
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-2-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:2
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-m45qw
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-m45qw
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:26Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:2
    imageID: registry.example/llm:2
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.55
  podIPs:
  - ip: 10.244.0.55
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-2
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:25Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-share-2
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: paused-share-2-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 087a9fba-eb57-40c2-afe0-b496c1c938f3
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-2-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:2
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ct95l
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-ct95l
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:25Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:2
    imageID: registry.example/llm:2
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.56
  podIPs:
  - ip: 10.244.0.56
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-3
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:35Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-share-3
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: paused-share-3-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: 93d9dc49-b8d8-44ad-ac2b-f7d954a4cd17
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-3-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:3
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-l8rcd
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-l8rcd
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:35Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:35Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:35Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:35Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:3
    imageID: registry.example/llm:3
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:35Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.59
  podIPs:
  - ip: 10.244.0.59
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:35Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-3
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:35Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-share-3
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: paused-share-3-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: baee207b-2228-4167-bf21-d237f2daeeee
  uid: d8e10133-f7d1-4bfe-9547-a736534b04c4
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-3-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:3
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-xrkjw
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-xrkjw
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:35Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:35Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:35Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:35Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:3
    imageID: registry.example/llm:3
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:35Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.57
  podIPs:
  - ip: 10.244.0.57
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:35Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pending-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:32:19Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pending-0
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/revision: 5dc5cdf6c4
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f54b4b458
  name: pending-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: c8797f26-64fd-47a8-b1cb-53698b43b3a0
  uid: a2da1244-ff7a-4037-b07b-129f6c3332f3
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: pending-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources:
      limits:
        nvidia.com/gpu: 1k
      requests:
        nvidia.com/gpu: 1k
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fxs28
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-fxs28
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:20Z"
    message: 'pod group is not ready, 2 Pending, 2 minAvailable; Pending: 2 Unschedulable'
    reason: Unschedulable
    status: "False"
    type: PodScheduled
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pending-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:32:19Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pending-0
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/revision: 5dc5cdf6c4
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f54b4b458
  name: pending-0-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: c8797f26-64fd-47a8-b1cb-53698b43b3a0
  uid: 567f9dda-fde1-4622-b815-b37f2f461ec7
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: pending-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources:
      limits:
        nvidia.com/gpu: 1k
      requests:
        nvidia.com/gpu: 1k
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-whdd4
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-whdd4
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:20Z"
    message: 'pod group is not ready, 2 Pending, 2 minAvailable; Pending: 2 Unschedulable'
    reason: Unschedulable
    status: "False"
    type: PodScheduled
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-27T13:32:11Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: plain-0
    modelserving.volcano.sh/name: plain
    modelserving.volcano.sh/revision: 6499c777d9
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 55c4b7ffb9
  name: plain-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: plain
    uid: 58fb4142-0bc3-4907-bcaf-0fa17e7d4c7d
  uid: ac701ddf-b73d-4ea4-8df8-f4a3cb7e2775
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: plain-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-cx5sx
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-cx5sx
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:15Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:15Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:15Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:13Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:15Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:15Z"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-27T13:32:11Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: plain-0
    modelserving.volcano.sh/name: plain
    modelserving.volcano.sh/revision: 6499c777d9
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 55c4b7ffb9
  name: plain-0-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: plain
    uid: 58fb4142-0bc3-4907-bcaf-0fa17e7d4c7d
  uid: 9dc7a1ef-b20f-47da-9b85-2191aa75c32f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: plain-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-5l6ds
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-5l6ds
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:15Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:15Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:15Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:12Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:15Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  qosClass: BestEffort
  startTime: "2026-12-27T13:32:15Z"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-27T13:32:18Z"
  generateName: qwen-demo-7f79dbbf9d-
  generation: 1
  labels:
    gangway.dev/vllmservice: qwen-demo
    pod-template-hash: 7f79dbbf9d
  name: qwen-demo-7f79dbbf9d-2mtf7
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: qwen-demo-7f79dbbf9d
    uid: 1eb2ef1f-2063-4045-af78-d52d4c2f6b00
  uid: 93c4e856-ead4-4873-86c9-734ebb05f8c8
spec:
  containers:
  - args:
    - /data/models/Qwen2.5-1.5B-Instruct
    - --served-model-name
    - qwen2.5-1.5b-instruct
    - --port
    - "8000"
    - --dtype
    - auto
    - --max-model-len
    - "4096"
    image: vllm/vllm-openai:latest
    imagePullPolicy: Always
    lifecycle:
      preStop:
        sleep:
          seconds: 30
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: http
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        cpu: "4"
        memory: 16Gi
        volcano.sh/vgpu-cores: "50"
        volcano.sh/vgpu-memory: "6144"
        volcano.sh/vgpu-number: "1"
      requests:
        cpu: "2"
        memory: 8Gi
        volcano.sh/vgpu-cores: "50"
        volcano.sh/vgpu-memory: "6144"
        volcano.sh/vgpu-number: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: http
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /data/models
      name: model
      readOnly: true
    - mountPath: /dev/shm
      name: dshm
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-kztb9
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 60
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: model
    persistentVolumeClaim:
      claimName: models
      readOnly: true
  - emptyDir:
      medium: Memory
    name: dshm
  - name: kube-api-access-kztb9
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:19Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:19Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:19Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:32:19Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: vllm/vllm-openai:latest
    imageID: vllm/vllm-openai:latest
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:32:19Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.19
  podIPs:
  - ip: 10.244.0.19
  qosClass: Burstable
  startTime: "2026-12-27T13:32:19Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: recovered-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:33:15Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: recovered-0
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: recovered-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: d5c8aa3d-2e17-4cbd-b0d5-b856a0f6c535
  uid: 5dbaeeaa-25ea-429b-a94d-eb7fa2e542fb
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: recovered-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-svsbp
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-svsbp
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:15Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:15Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:15Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:15Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:15Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.21
  podIPs:
  - ip: 10.244.0.21
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:15Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: recovered-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:33:15Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: recovered-0
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: recovered-0-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: d5c8aa3d-2e17-4cbd-b0d5-b856a0f6c535
  uid: c7752706-da95-43aa-a897-9a502d77c2ce
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: recovered-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-wdfgm
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-wdfgm
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:16Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:16Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:16Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:15Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:16Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.20
  podIPs:
  - ip: 10.244.0.20
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:16Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:17Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: dadf4ca7-aa39-4a6d-8931-d5c2b0095b13
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-njmq9
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-njmq9
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:19Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:19Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:19Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:19Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:19Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.47
  podIPs:
  - ip: 10.244.0.47
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:19Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:17Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 38315594-490c-42a4-a46d-b46bb16e08bb
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-dx95s
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-dx95s
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:20Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:20Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:20Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:19Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:20Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.52
  podIPs:
  - ip: 10.244.0.52
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:20Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:06Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: role-share-0-server-1-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 71202969-1d19-4e91-bbe5-cf9becb4a184
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:3
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-d5nsv
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-d5nsv
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:07Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:07Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:07Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:06Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:3
    imageID: registry.example/llm:3
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:07Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.50
  podIPs:
  - ip: 10.244.0.50
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:07Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:05Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: role-share-0-server-1-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: ed316e08-bcf7-42bf-877e-5639364a09e8
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-1-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:3
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-k6zvt
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-k6zvt
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:07Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:07Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:07Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:06Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:3
    imageID: registry.example/llm:3
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:07Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.46
  podIPs:
  - ip: 10.244.0.46
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:07Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:01Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-2
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-2-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 98dbbb3c-4439-4b59-b5b8-13fc5efd4d8f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-2-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-djfll
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-djfll
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:01Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:01Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:01Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:01Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:01Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.48
  podIPs:
  - ip: 10.244.0.48
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:01Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:35:00Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-2
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-2-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 00cf66be-8be4-400a-a469-f56ffa4cb4bb
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-2-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-4h6v2
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-4h6v2
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:01Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:01Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:01Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:35:01Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:35:01Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.51
  podIPs:
  - ip: 10.244.0.51
  qosClass: BestEffort
  startTime: "2026-12-27T13:35:01Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:56Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-3
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-3-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 42090ddb-b5f4-4eff-b55b-c3013273acb8
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-3-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-dp9jn
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-dp9jn
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:57Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:57Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:57Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:57Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:57Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.49
  podIPs:
  - ip: 10.244.0.49
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:57Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:56Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-3
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-3-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: d1629ac6-ecdd-4eb0-8c82-8cc9a716cfee
  uid: 6e940a03-e4a4-4c2e-8a4d-08062f953823
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-3-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-bpt8w
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-bpt8w
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:57Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:57Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:57Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:57Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:57Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.53
  podIPs:
  - ip: 10.244.0.53
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:57Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:33:34Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: share-0
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-0-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 4fbe3fd1-9efa-4d9d-b71c-1e514d9b4156
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-l6t8x
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-l6t8x
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:36Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:36Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:36Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:35Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:36Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.40
  podIPs:
  - ip: 10.244.0.40
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:36Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:33:34Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: share-0
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-0-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 35304e43-2cd5-43ff-b48b-a6f017201ca7
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-0-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-9qmsf
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-9qmsf
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:36Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:36Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:36Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:33:35Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:33:36Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.41
  podIPs:
  - ip: 10.244.0.41
  qosClass: BestEffort
  startTime: "2026-12-27T13:33:36Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:12Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: share-1
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: share-1-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 328cd6a8-99b8-4b9c-bced-f51f017d512a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:3
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-zbcch
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-zbcch
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:13Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:3
    imageID: registry.example/llm:3
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.38
  podIPs:
  - ip: 10.244.0.38
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:12Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: share-1
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: share-1-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 7a90c66d-c473-4b0e-8e3c-271dfc746098
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-1-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:3
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-wp7jl
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-wp7jl
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:13Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:3
    imageID: registry.example/llm:3
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.39
  podIPs:
  - ip: 10.244.0.39
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-2
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:07Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: share-2
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-2-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 30d2bc5d-61cb-4e5a-80e6-ad256bfb9bba
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-2-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-hlr89
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-hlr89
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:08Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:08Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:08Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:08Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:08Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.42
  podIPs:
  - ip: 10.244.0.42
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:08Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-2
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:07Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: share-2
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-2-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 6f099fe9-f7d0-4be2-b3f6-6d4e6c6e7eab
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-2-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-z7gcp
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-z7gcp
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:08Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:08Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:08Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:08Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:08Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.45
  podIPs:
  - ip: 10.244.0.45
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:08Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-3
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:03Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: share-3
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-3-server-0-0
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: ba6a82ea-07cf-4316-8322-932da1d4e008
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-3-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fz2lm
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-fz2lm
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:04Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:04Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:04Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:04Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:04Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.44
  podIPs:
  - ip: 10.244.0.44
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:04Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-3
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:34:03Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: share-3
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-3-server-0-1
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 2287843f-d289-42a9-a11b-11b1ff42d889
  uid: 180e3ef1-1e52-4b6c-990f-4e19a105f981
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-3-server-0-0.e2e-5vc78
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: registry.example/llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-4kghd
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-4kghd
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:04Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:04Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:04Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:34:04Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-27T13:34:04Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.43
  podIPs:
  - ip: 10.244.0.43
  qosClass: BestEffort
  startTime: "2026-12-27T13:34:04Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-27T13:31:57Z"
  generation: 1
  name: gateway
  namespace: e2e-5vc78
  uid: a4e40ffb-009e-42f1-bebe-08cc975b3fb9
spec:
  gatewayClassName: demo
  listeners:
  - allowedRoutes:
      namespaces:
        from: Same
    name: http
    port: 80
    protocol: HTTP
status:
  conditions:
  - lastTransitionTime: "1970-01-01T00:00:00Z"
    message: Waiting for controller
    reason: Pending
    status: Unknown
    type: Accepted
  - lastTransitionTime: "1970-01-01T00:00:00Z"
    message: Waiting for controller
    reason: Pending
    status: Unknown
    type: Programmed
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-27T13:32:06Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: gang
  name: gang
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: b5fb5dba-1868-4923-896e-74c838384de7
  uid: 4ad93ae1-d3ea-4b9c-9b9f-60d55a0644fd
spec:
  hostnames:
  - gang.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-5vc78
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: gang
      port: 8000
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents: null
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    gangway.dev/model-aliases: '{"chat":"qwen"}'
    gangway.dev/transfer-params: Remove
  creationTimestamp: "2026-12-27T13:33:20Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: pair
  name: pair
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: aae824d7-324e-4a7a-9778-d684239e1052
  uid: 2dc0b905-999b-417a-b540-2967efaaf2f8
spec:
  hostnames:
  - pair.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-5vc78
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: pair
      port: 8000
      weight: 1
    filters:
    - cors:
        allowHeaders:
        - '*'
        allowMethods:
        - '*'
        allowOrigins:
        - https://chat.example.local
        exposeHeaders:
        - '*'
        maxAge: 5
      type: CORS
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: qwen
      path:
        type: PathPrefix
        value: /v1
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: chat
      path:
        type: PathPrefix
        value: /v1
status:
  parents: null
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-27T13:32:19Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: e2e-5vc78
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: b3cf1ce5-4616-45db-84ba-08e8602a88f9
  uid: 4c36c622-c47b-4822-be71-374c600b7b21
spec:
  hostnames:
  - llm.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-5vc78
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: qwen-demo
      port: 8000
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /v1
    - path:
        type: PathPrefix
        value: /health
status:
  parents: null
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: "yes"
  creationTimestamp: "2026-12-27T13:32:00Z"
  finalizers:
  - kubernetes.io/pvc-protection
  name: models
  namespace: e2e-5vc78
  uid: fec130f5-6943-45eb-9221-edbffc866051
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: 10Gi
  storageClassName: ""
  volumeMode: Filesystem
  volumeName: models-e2e-5vc78
status:
  accessModes:
  - ReadWriteMany
  capacity:
    storage: 10Gi
  phase: Bound
---
apiVersion: gangway.dev/v1alpha1
kind: RoleScalingAdapter
metadata:
  creationTimestamp: "2026-12-27T13:33:17Z"
  generation: 2
  name: decode
  namespace: e2e-5vc78
  uid: 3a09f763-2402-430d-a098-803546462ba5
spec:
  modelServing: gang
  replicas: 2
  role: decode
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:33:17Z"
    message: 'replicas of role "decode" in each ServingGroup: 2'
    observedGeneration: 2
    reason: Scaled
    status: "True"
    type: Ready
  observedGeneration: 2
  replicas: 2
  selector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=gang,modelserving.volcano.sh/role=decode
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata:
  creationTimestamp: "2026-12-27T13:33:18Z"
  generation: 1
  name: chat
  namespace: e2e-5vc78
  uid: 3db4fb73-bef7-4b95-b8e3-87529faf38ce
spec:
  maxReplicas: 2
  minReplicas: 1
  scaleDownDelay: 5m
  scaleTargetRef:
    apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: pair
  targetRequests: 6
status:
  conditions:
  - lastTransitionTime: "1970-01-01T00:00:00Z"
    message: waiting for the control plane of Gangway's own Gateway; check that it
      is installed
    reason: Pending
    status: Unknown
    type: Ready
  observedGeneration: -1
  requests: 0
  servingReplicas: 0
