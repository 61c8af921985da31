# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:06:08Z"
  generation: 2
  name: drained
  namespace: e2e-k5lqv
  uid: e4f74726-2255-4cc2-bc02-150bce9389fc
spec:
  recoveryPolicy: RoleRecreate
  replicas: 2
  revisionHistoryLimit: 10
  rolloutStrategy:
    evictionStrategy:
      minAvailable: 1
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
  - lastTransitionTime: "2026-12-30T12:06:08Z"
    message: no ServingGroup waits for revision drained-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:06:10Z"
    message: '1 of 2 ServingGroups are available: ServingGroup "drained-0": role replica
      server-0 is being recreated after a failure'
    observedGeneration: 2
    reason: Recovering
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-30T12:06:10Z"
    message: 'ServingGroup "drained-0": role replica server-0 is being recreated after
      a failure'
    observedGeneration: 2
    reason: Recovering
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:06:10Z"
    message: the gang of ServingGroup "drained-0" is not scheduled yet
    observedGeneration: 2
    reason: GroupsCreating
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:06:10Z"
    message: 'ServingGroup "drained-0": role replica server-0 is being recreated after
      a failure'
    observedGeneration: 2
    reason: Recovering
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: drained-846cd8d45d
  drains:
  - node: node-3
    pods:
    - drained-0-server-0-0
    time: "2026-12-30T12:06:10Z"
  evictions:
  - pod: drained-0-server-0-0
    time: "2026-12-30T12:06:10Z"
    uid: 72e68c98-e983-4153-aeaa-b6d34527a3e8
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=drained,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: drained-846cd8d45d
  observedGeneration: 2
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: drained-0
    lastRecoveryTime: "2026-12-30T12:06:10Z"
    progressingSince: "2026-12-30T12:06:10Z"
    revision: drained-846cd8d45d
    roleID: server-0
  removals:
  - createdUntil: "2026-12-30T12:06:09Z"
    group: drained-0
    reason: Recovery
    roleID: server-0
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: drained-846cd8d45d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:06:02Z"
  generation: 2
  name: in-place
  namespace: e2e-k5lqv
  uid: e9d9f743-329d-441d-9380-d7b05b337d06
spec:
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxUnavailable: 1
    type: ServingGroupRollingUpdate
    updateMethod: InPlace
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
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2026-12-30T12:06:03Z"
    message: 1 of 1 ServingGroups have revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:06:03Z"
    message: 0 of 1 ServingGroups are available
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-30T12:06:03Z"
    message: 1 of 1 ServingGroups have revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:06:02Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:06:03Z"
    message: 1 of 1 ServingGroups have revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Ready
  currentReplicas: 0
  currentRevision: in-place-846cd8d45d
  fallbackRevision: in-place-846cd8d45d
  groups:
  - name: in-place-0
    replacement:
      revision: in-place-bfcbf9784
      scheduledReplicas:
        server: 1
      time: "2026-12-30T12:06:03Z"
  inPlaceUpdates:
  - group: in-place-0
    revision: in-place-bfcbf9784
    roleIDs:
    - server-0
    time: "2026-12-30T12:06:03Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=in-place,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: in-place-846cd8d45d
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  updateRevision: in-place-bfcbf9784
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:05:42Z"
  generation: 2
  name: rolling
  namespace: e2e-k5lqv
  uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
spec:
  recoveryPolicy: RoleRecreate
  replicas: 3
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
  - lastTransitionTime: "2026-12-30T12:05:47Z"
    message: 1 of 3 ServingGroups have revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:05:47Z"
    message: 2 of 3 ServingGroups are available
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-30T12:05:47Z"
    message: 1 of 3 ServingGroups have revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:05:49Z"
    message: the gang of ServingGroup "rolling-1" is not scheduled yet
    observedGeneration: 2
    reason: GroupsCreating
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:05:47Z"
    message: 1 of 3 ServingGroups have revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: rolling-846cd8d45d
  groups:
  - name: rolling-1
    replacement:
      revision: rolling-bfcbf9784
      scheduledReplicas:
        server: 1
      time: "2026-12-30T12:05:49Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=rolling,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: rolling-bfcbf9784
  observedGeneration: 2
  pluginsRecorded: true
  removals:
  - createdUntil: "2026-12-30T12:05:43Z"
    group: rolling-1
    reason: Rollout
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 1
  servingReplicas: 2
  updateRevision: rolling-bfcbf9784
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:05:36Z"
  generation: 1
  name: sleeping
  namespace: e2e-k5lqv
  uid: 3d55ff11-eb27-49bc-80f0-80d72f31f6b0
spec:
  gatewayRef:
    drainSeconds: 0
    host: sleeping.example.local
    name: gateway
    scaleToZero: {}
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 2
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
  address: http://sleeping.example.local
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:37Z"
    message: no ServingGroup waits for revision sleeping-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:05:38Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:05:42Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:05:38Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:05:39Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T12:05:36Z"
    message: asks for host "sleeping.example.local" on listener "http" of Gateway
      e2e-k5lqv/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T12:05:42Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T12:05:39Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: sleeping-846cd8d45d
  host:
    admitted: true
    claim: e2e-k5lqv/gateway/http/sleeping.example.local
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=sleeping,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: sleeping-846cd8d45d
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: sleeping-846cd8d45d
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:05:54Z"
  generation: 2
  name: surge
  namespace: e2e-k5lqv
  uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
spec:
  recoveryPolicy: RoleRecreate
  replicas: 2
  revisionHistoryLimit: 10
  rolloutStrategy:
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
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:2
            name: server
            resources: {}
      name: server
      replicas: 1
      workerReplicas: 1
      workerTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:2
            name: server
            resources: {}
status:
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:56Z"
    message: 1 of 2 ServingGroups have revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:05:55Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:05:56Z"
    message: 1 of 2 ServingGroups have revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:05:56Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:05:56Z"
    message: 1 of 2 ServingGroups have revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Ready
  currentReplicas: 2
  currentRevision: surge-846cd8d45d
  fallbackRevision: surge-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=surge,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: surge-846cd8d45d
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 3
  roles:
  - name: server
    readyReplicas: 2
    replicas: 3
    updatedReplicas: 1
  servingReplicas: 2
  surgeReplicas: 1
  updateRevision: surge-74d457f9cd
  updatedReplicas: 1
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  creationTimestamp: "2026-12-30T12:05:37Z"
  generation: 1
  name: sleeping-vllm
  namespace: e2e-k5lqv
  uid: b8f11f20-826c-477c-80eb-3f4156e95016
spec:
  engineArgs:
    dtype: auto
    maxModelLen: 4096
    maxNumSeqs: 8
  gatewayRef:
    host: vllm.example.local
    name: gateway
    scaleToZero: {}
    sectionName: http
  image: vllm/vllm-openai:v0.33.0
  modelName: qwen
  modelPath: Qwen/Qwen3-0.6B
  port: 8000
  replicas: 1
  resources: {}
status:
  address: http://vllm.example.local
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:40Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  - lastTransitionTime: "2026-12-30T12:05:41Z"
    message: 'Deployment "sleeping-vllm": 0 of 0 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2026-12-30T12:05:39Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:05:40Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T12:05:37Z"
    message: asks for host "vllm.example.local" on listener "http" of Gateway e2e-k5lqv/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T12:05:41Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  deploymentName: sleeping-vllm
  gatewayRefName: gateway
  gatewayRefNamespace: e2e-k5lqv
  host:
    admitted: true
    claim: e2e-k5lqv/gateway/http/vllm.example.local
    models:
    - '*'
  httpRouteName: sleeping-vllm
  labelSelector: gangway.dev/vllmservice=sleeping-vllm
  message: 'the model sleeps: '
  observedGeneration: 1
  phase: Running
  podDefaults:
    version: 5
  readyReplicas: 0
  replicas: 0
  serviceName: sleeping-vllm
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
  creationTimestamp: "2026-12-30T12:06:09Z"
  labels:
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-846cd8d45d
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: 99f4a2e3-93d7-43ac-b303-bb665b58ef2c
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
  creationTimestamp: "2026-12-30T12:06:02Z"
  labels:
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: 846cd8d45d
  name: in-place-846cd8d45d
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: e9d9f743-329d-441d-9380-d7b05b337d06
  uid: a75a73b9-3558-4b52-b4e0-ea1f0e001f0c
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
  creationTimestamp: "2026-12-30T12:06:03Z"
  labels:
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
  name: in-place-bfcbf9784
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: e9d9f743-329d-441d-9380-d7b05b337d06
  uid: 1c2044ee-4d00-4161-a98e-7555efb534c0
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
  creationTimestamp: "2026-12-30T12:05:42Z"
  labels:
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
  name: rolling-846cd8d45d
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: 99a717fd-ff15-45c1-966d-360d5d245b58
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
  creationTimestamp: "2026-12-30T12:05:47Z"
  labels:
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
  name: rolling-bfcbf9784
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: 85524b82-783a-4bee-b66e-ead320eb9e18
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
  creationTimestamp: "2026-12-30T12:05:37Z"
  labels:
    modelserving.volcano.sh/name: sleeping
    modelserving.volcano.sh/revision: 846cd8d45d
  name: sleeping-846cd8d45d
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 3d55ff11-eb27-49bc-80f0-80d72f31f6b0
  uid: 1b2cf6ec-4f53-4739-8b14-f55b58c7e4b0
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      metadata:
        annotations:
          test.gangway.dev/behavior: never-ready
      spec:
        containers:
        - image: registry.example/llm:2
          name: server
    name: server
    workerReplicas: 1
    workerTemplate:
      metadata:
        annotations:
          test.gangway.dev/behavior: never-ready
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
  creationTimestamp: "2026-12-30T12:05:56Z"
  labels:
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
  name: surge-74d457f9cd
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: c49a949d-6763-4bd4-943a-0b7cbdd90ca9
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
  creationTimestamp: "2026-12-30T12:05:54Z"
  labels:
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-846cd8d45d
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 5d2644fd-4276-4708-91f1-ad35fbd2c2b9
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained
  creationTimestamp: "2026-12-30T12:06:09Z"
  generation: 7
  labels:
    modelinfer.volcano.sh/name: drained-0
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: 539d8762-b4bb-4a49-8638-abc01fac6e0d
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: drained
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:06:10Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 1dc64278-caca-4972-9fe1-8b26661f38b2
    type: Scheduled
  - lastTransitionTime: "2026-12-30T12:06:11Z"
    message: '2/2 tasks in gang unschedulable: pod group is not ready, 2 Releasing,
      2 minAvailable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 88b6c753-2d4d-4fd5-9c1a-f47918ce1fc6
    type: Unschedulable
  phase: Inqueue
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained
  creationTimestamp: "2026-12-30T12:06:09Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: drained-1
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: f6ec0c83-78e6-4347-97f9-6af300d25442
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: drained
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:06:10Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 1dc64278-caca-4972-9fe1-8b26661f38b2
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: in-place
  creationTimestamp: "2026-12-30T12:06:02Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: in-place-0
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
  name: in-place-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: e9d9f743-329d-441d-9380-d7b05b337d06
  uid: 8e0f0418-b465-4778-ad1c-fcce668c4a48
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: in-place
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:06:03Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 7c86b922-2ba9-431a-8d10-403f6680eabd
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling
  creationTimestamp: "2026-12-30T12:05:42Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: rolling-0
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
  name: rolling-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: 6e5b1224-49e7-4706-b35f-faf89b539db1
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: rolling
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:45Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 06af0842-8b59-4dca-853d-f28423458f47
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling
  creationTimestamp: "2026-12-30T12:05:48Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: rolling-2
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
  name: rolling-2
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: 0c0829f8-2550-4822-bbc0-71f863bc63f4
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: rolling
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:50Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 3beef65e-c6b6-481f-b388-2e99d385de31
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2026-12-30T12:05:54Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-0
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: c4c23696-16c0-4b00-b5cf-2a8b2537ff81
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: surge
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:55Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: b00128d7-6b38-44db-9809-8a394348229e
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2026-12-30T12:05:54Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-1
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 703e204c-3728-4b35-89b2-62a6afd541d5
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: surge
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:55Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: b00128d7-6b38-44db-9809-8a394348229e
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2026-12-30T12:05:56Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-2
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
  name: surge-2
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 7bbfacd4-f5dc-41d5-9780-af846d90bfab
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: surge
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:57Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 02f2206d-1ca5-4832-8890-d8c04513e68f
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T12:06:09Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: drained-0-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: 2b7f9c7a-e935-4b07-8ca1-07f82e4cad78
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
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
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
  creationTimestamp: "2026-12-30T12:06:09Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: drained-1-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: ac5f61ee-133f-4da1-9186-d8028724697b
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
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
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
  creationTimestamp: "2026-12-30T12:06:02Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: in-place-0-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: e9d9f743-329d-441d-9380-d7b05b337d06
  uid: 27fa9da2-cc5b-458d-8851-597f65ad7808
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
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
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
  creationTimestamp: "2026-12-30T12:05:43Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-0-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: ad04f165-0afa-4915-8e60-cf89061eceb0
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
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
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
  creationTimestamp: "2026-12-30T12:05:42Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-1
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-1-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: 9dc55b3d-ae6d-4664-82c1-d6de73b24f58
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
    modelserving.volcano.sh/group-name: rolling-1
    modelserving.volcano.sh/name: rolling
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
  creationTimestamp: "2026-12-30T12:05:43Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-2-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: b97820a6-5aed-47c3-a79a-a7a70a6cf48f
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
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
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
  creationTimestamp: "2026-12-30T12:05:37Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sleeping
  name: sleeping
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 3d55ff11-eb27-49bc-80f0-80d72f31f6b0
  uid: b24d6513-06e5-4d6e-9c26-90e3ce9ff9d0
spec:
  clusterIP: 10.96.154.70
  clusterIPs:
  - 10.96.154.70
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
    modelserving.volcano.sh/name: sleeping
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T12:05:37Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: b8f11f20-826c-477c-80eb-3f4156e95016
  uid: 52869a1c-29ca-450d-81cd-18d1d9d7ff70
spec:
  clusterIP: 10.96.186.71
  clusterIPs:
  - 10.96.186.71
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
    gangway.dev/vllmservice: sleeping-vllm
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T12:05:54Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-0-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: d9f2757a-011d-4392-ae58-8859786b4c7b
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
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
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
  creationTimestamp: "2026-12-30T12:05:54Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-1-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 2eb9e4e7-d41e-4850-a740-176707342d2a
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
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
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
  creationTimestamp: "2026-12-30T12:05:56Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-2-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 5c8fd24b-3b99-4202-9458-df60c5c4a0fe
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
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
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
    gangway.dev/pod-defaults: "5"
  creationTimestamp: "2026-12-30T12:05:37Z"
  generation: 2
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: b8f11f20-826c-477c-80eb-3f4156e95016
  uid: 2e3c5be2-573a-4d33-8827-82c685abc0ad
spec:
  progressDeadlineSeconds: 2400
  replicas: 0
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: sleeping-vllm
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: sleeping-vllm
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name
        - qwen
        - --port
        - "8000"
        - --enable-prompt-tokens-details
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --max-num-seqs
        - "8"
        - --shutdown-timeout
        - "120"
        env:
        - name: XDG_CACHE_HOME
          value: /var/cache/vllm
        image: vllm/vllm-openai:v0.33.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 5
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
        resources: {}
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
        - mountPath: /dev/shm
          name: dshm
        - mountPath: /var/cache/vllm
          name: vllm-cache
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 135
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - emptyDir: {}
        name: vllm-cache
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:05:38Z"
    lastUpdateTime: "2026-12-30T12:05:38Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:05:37Z"
    lastUpdateTime: "2026-12-30T12:05:39Z"
    message: ReplicaSet "sleeping-vllm-5cf85b6c4" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: "True"
    type: Progressing
  observedGeneration: 2
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  annotations:
    deployment.kubernetes.io/desired-replicas: "0"
    deployment.kubernetes.io/max-replicas: "0"
    deployment.kubernetes.io/revision: "1"
    gangway.dev/pod-defaults: "5"
  creationTimestamp: "2026-12-30T12:05:37Z"
  generation: 2
  labels:
    gangway.dev/vllmservice: sleeping-vllm
    pod-template-hash: 5cf85b6c4
  name: sleeping-vllm-5cf85b6c4
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: sleeping-vllm
    uid: 2e3c5be2-573a-4d33-8827-82c685abc0ad
  uid: f52d5ffe-cce0-43c9-a5ce-bd220a8e1819
spec:
  replicas: 0
  selector:
    matchLabels:
      gangway.dev/vllmservice: sleeping-vllm
      pod-template-hash: 5cf85b6c4
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: sleeping-vllm
        pod-template-hash: 5cf85b6c4
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name
        - qwen
        - --port
        - "8000"
        - --enable-prompt-tokens-details
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --max-num-seqs
        - "8"
        - --shutdown-timeout
        - "120"
        env:
        - name: XDG_CACHE_HOME
          value: /var/cache/vllm
        image: vllm/vllm-openai:v0.33.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 5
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
        resources: {}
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
        - mountPath: /dev/shm
          name: dshm
        - mountPath: /var/cache/vllm
          name: vllm-cache
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 135
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - emptyDir: {}
        name: vllm-cache
status:
  observedGeneration: 2
  replicas: 0
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:06:09Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-30T12:06:11Z"
  finalizers:
  - test.gangway.dev/hold
  generation: 2
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: drained-0-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: 72e68c98-e983-4153-aeaa-b6d34527a3e8
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-0-server-0-0.e2e-k5lqv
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
      name: kube-api-access-vr6mk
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
  - name: kube-api-access-vr6mk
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
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:10Z"
    message: 'Eviction API: evicting'
    reason: EvictionByEvictionAPI
    status: "True"
    type: DisruptionTarget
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
        startedAt: "2026-12-30T12:06:09Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.15
  podIPs:
  - ip: 10.244.0.15
  qosClass: BestEffort
  startTime: "2026-12-30T12:06:09Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:06:09Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-30T12:06:11Z"
  finalizers:
  - test.gangway.dev/hold
  generation: 2
  labels:
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: drained-0-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: 6b9dd62f-b93a-4377-8db2-6eb4b832cf15
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-0-server-0-0.e2e-k5lqv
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
      name: kube-api-access-lqrrl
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
  - name: kube-api-access-lqrrl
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
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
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
        startedAt: "2026-12-30T12:06:09Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.18
  podIPs:
  - ip: 10.244.0.18
  qosClass: BestEffort
  startTime: "2026-12-30T12:06:09Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:06:09Z"
  finalizers:
  - test.gangway.dev/hold
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: drained-1-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: 013e28d9-8e2d-4d5d-aca7-e7b15587f0bb
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-1-server-0-0.e2e-k5lqv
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
      name: kube-api-access-xdlh5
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
  - name: kube-api-access-xdlh5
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
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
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
        startedAt: "2026-12-30T12:06:09Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.16
  podIPs:
  - ip: 10.244.0.16
  qosClass: BestEffort
  startTime: "2026-12-30T12:06:09Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:06:09Z"
  finalizers:
  - test.gangway.dev/hold
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: drained-1-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: e4f74726-2255-4cc2-bc02-150bce9389fc
  uid: 0e98629b-65dd-4c4a-88af-2bc08c265533
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-1-server-0-0.e2e-k5lqv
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
      name: kube-api-access-g75wp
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
  - name: kube-api-access-g75wp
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
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:09Z"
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
        startedAt: "2026-12-30T12:06:09Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.17
  podIPs:
  - ip: 10.244.0.17
  qosClass: BestEffort
  startTime: "2026-12-30T12:06:09Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/in-place-update: '{"revision":"bfcbf9784","time":"2026-12-30T12:06:03Z","restarts":{"server":1}}'
    scheduling.k8s.io/group-name: in-place-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:06:02Z"
  generation: 2
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: in-place-0-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: e9d9f743-329d-441d-9380-d7b05b337d06
  uid: 80f555d0-779e-47c4-a015-57d61a9b739b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: in-place-0-server-0-0.e2e-k5lqv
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
      name: kube-api-access-pl2r4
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
  - name: kube-api-access-pl2r4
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
    lastTransitionTime: "2026-12-30T12:06:02Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:02Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:02Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:02Z"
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
        startedAt: "2026-12-30T12:06:02Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.13
  podIPs:
  - ip: 10.244.0.13
  qosClass: BestEffort
  startTime: "2026-12-30T12:06:02Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: in-place-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:06:02Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: in-place-0-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: e9d9f743-329d-441d-9380-d7b05b337d06
  uid: 87a4b82d-1d5c-4898-9e15-8e50362977e7
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: in-place-0-server-0-0.e2e-k5lqv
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
      name: kube-api-access-c5vqd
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
  - name: kube-api-access-c5vqd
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
    lastTransitionTime: "2026-12-30T12:06:02Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:02Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:02Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:06:02Z"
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
        startedAt: "2026-12-30T12:06:02Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.14
  podIPs:
  - ip: 10.244.0.14
  qosClass: BestEffort
  startTime: "2026-12-30T12:06:02Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:43Z"
  finalizers:
  - test.gangway.dev/hold
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: rolling-0-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: ba2a56db-4cf4-4df5-a63d-713cf989c9a4
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-0-server-0-0.e2e-k5lqv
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
      name: kube-api-access-fr8nm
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
  - name: kube-api-access-fr8nm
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
    lastTransitionTime: "2026-12-30T12:05:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:44Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:44Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:44Z"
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
        startedAt: "2026-12-30T12:05:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:43Z"
  finalizers:
  - test.gangway.dev/hold
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: rolling-0-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: 58f82734-c034-46a9-852c-dd663664ad4d
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-0-server-0-0.e2e-k5lqv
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
      name: kube-api-access-h2f7f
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
  - name: kube-api-access-h2f7f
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
    lastTransitionTime: "2026-12-30T12:05:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:44Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:44Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:44Z"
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
        startedAt: "2026-12-30T12:05:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:43Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-30T12:05:50Z"
  finalizers:
  - test.gangway.dev/hold
  generation: 2
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: rolling-1
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: rolling-1-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: 0e1513c2-1062-413a-9441-8c967ac33b6b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-1-server-0-0.e2e-k5lqv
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
      name: kube-api-access-w6f6b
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
  - name: kube-api-access-w6f6b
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
    lastTransitionTime: "2026-12-30T12:05:43Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:43Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:43Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:43Z"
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
        startedAt: "2026-12-30T12:05:43Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.12
  podIPs:
  - ip: 10.244.0.12
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:43Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:43Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-30T12:05:50Z"
  finalizers:
  - test.gangway.dev/hold
  generation: 2
  labels:
    modelserving.volcano.sh/group-name: rolling-1
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: rolling-1-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: d30e875b-d000-49fc-a267-ee05dc4206dc
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-1-server-0-0.e2e-k5lqv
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
      name: kube-api-access-bhtpt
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
  - name: kube-api-access-bhtpt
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
    lastTransitionTime: "2026-12-30T12:05:43Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:43Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:43Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:43Z"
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
        startedAt: "2026-12-30T12:05:43Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:43Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-2
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:49Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: rolling-2-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: cd6c8717-ba11-4f69-9f5a-d22d13b93dbc
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-2-server-0-0.e2e-k5lqv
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
      name: kube-api-access-rkgq2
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
  - name: kube-api-access-rkgq2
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
    lastTransitionTime: "2026-12-30T12:05:49Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:49Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:49Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:49Z"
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
        startedAt: "2026-12-30T12:05:49Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:49Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-2
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:49Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: rolling-2-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0ea855bd-430c-4541-a76b-f40a2582b7ba
  uid: 31c33f6d-9b69-4b6d-a5b7-9b80c6424465
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-2-server-0-0.e2e-k5lqv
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
      name: kube-api-access-zfn85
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
  - name: kube-api-access-zfn85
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
    lastTransitionTime: "2026-12-30T12:05:49Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:49Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:49Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:49Z"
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
        startedAt: "2026-12-30T12:05:49Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:49Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:55Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-0-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 427f2a69-6b63-4443-8ada-82eb4b405969
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-0-server-0-0.e2e-k5lqv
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
      name: kube-api-access-x7kkd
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
  - name: kube-api-access-x7kkd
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
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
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
        startedAt: "2026-12-30T12:05:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:55Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-0-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: aa91ef95-ccc3-47b1-af88-38c8c70bd477
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-0-server-0-0.e2e-k5lqv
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
      name: kube-api-access-bzxlp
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
  - name: kube-api-access-bzxlp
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
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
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
        startedAt: "2026-12-30T12:05:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:55Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-1-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 2ef64918-53fd-44a5-8443-65b334d3576b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-1-server-0-0.e2e-k5lqv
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
      name: kube-api-access-jn4sq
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
  - name: kube-api-access-jn4sq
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
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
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
        startedAt: "2026-12-30T12:05:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:55Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-1-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: e6694f77-80af-40a2-96d7-5e25a9a4d1f4
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-1-server-0-0.e2e-k5lqv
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
      name: kube-api-access-qrnjt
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
  - name: kube-api-access-qrnjt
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
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:55Z"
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
        startedAt: "2026-12-30T12:05:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-2
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:56Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5bfd79db
  name: surge-2-server-0-0
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 3dd736b4-d99e-4171-a4c4-77136990a8b1
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-2-server-0-0.e2e-k5lqv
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
      name: kube-api-access-gg577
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
  - name: kube-api-access-gg577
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
    lastTransitionTime: "2026-12-30T12:05:56Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:56Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:56Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:56Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:2
    imageID: registry.example/llm:2
    lastState: {}
    name: server
    ready: false
    restartCount: 0
    started: false
    state:
      running:
        startedAt: "2026-12-30T12:05:56Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:56Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-2
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:05:56Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5bfd79db
  name: surge-2-server-0-1
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: a2abf0d2-82d9-4252-bff7-a3979ce05d88
  uid: 033de1b8-8171-4394-adea-e0dc2861b915
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-2-server-0-0.e2e-k5lqv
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
      name: kube-api-access-2r4tv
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
  - name: kube-api-access-2r4tv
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
    lastTransitionTime: "2026-12-30T12:05:56Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:56Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:56Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:05:56Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:2
    imageID: registry.example/llm:2
    lastState: {}
    name: server
    ready: false
    restartCount: 0
    started: false
    state:
      running:
        startedAt: "2026-12-30T12:05:56Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  qosClass: BestEffort
  startTime: "2026-12-30T12:05:56Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-30T12:05:36Z"
  generation: 1
  name: gateway
  namespace: e2e-k5lqv
  uid: f21eeff0-8b07-431a-8684-6e292bd9196f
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
  creationTimestamp: "2026-12-30T12:05:37Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sleeping
  name: sleeping
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 3d55ff11-eb27-49bc-80f0-80d72f31f6b0
  uid: 3a624c4c-d066-4b53-bdf0-cd3f2f908fd3
spec:
  hostnames:
  - sleeping.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-k5lqv
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: sleeping
      port: 8000
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T12:05:39Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T12:05:39Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T12:05:39Z"
      message: ""
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    controllerName: example.com/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: e2e-k5lqv
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T12:05:38Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-k5lqv
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: b8f11f20-826c-477c-80eb-3f4156e95016
  uid: 115f2997-8f1a-4a3e-a522-ccccafcead46
spec:
  hostnames:
  - vllm.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-k5lqv
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: sleeping-vllm
      port: 8000
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T12:05:39Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T12:05:39Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T12:05:39Z"
      message: ""
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    controllerName: example.com/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: e2e-k5lqv
      sectionName: http
