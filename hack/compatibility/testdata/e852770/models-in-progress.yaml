# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:32:08Z"
  generation: 2
  name: drained
  namespace: e2e-r85jj
  uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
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
  - lastTransitionTime: "2027-01-03T00:32:08Z"
    message: no ServingGroup waits for revision drained-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:09Z"
    message: '1 of 2 ServingGroups are available: ServingGroup "drained-0": role replica
      server-0 is being recreated after a failure'
    observedGeneration: 2
    reason: Recovering
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:09Z"
    message: 'ServingGroup "drained-0": role replica server-0 is being recreated after
      a failure'
    observedGeneration: 2
    reason: Recovering
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:09Z"
    message: the gang of ServingGroup "drained-0" is not scheduled yet
    observedGeneration: 2
    reason: GroupsCreating
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:09Z"
    message: 'ServingGroup "drained-0": role replica server-0 is being recreated after
      a failure'
    observedGeneration: 2
    reason: Recovering
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: drained-846cd8d45d
  drains:
  - node: node-0
    pods:
    - drained-0-server-0-0
    - drained-1-server-0-1
    time: "2027-01-03T00:32:08Z"
  evictions:
  - pod: drained-0-server-0-0
    time: "2027-01-03T00:32:08Z"
    uid: 7585ae2f-778d-4773-b7b9-213731c850b6
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=drained,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: drained-846cd8d45d
  observedGeneration: 2
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: drained-0
    lastRecoveryTime: "2027-01-03T00:32:09Z"
    progressingSince: "2027-01-03T00:32:09Z"
    revision: drained-846cd8d45d
    roleID: server-0
  removals:
  - createdUntil: "2027-01-03T00:32:08Z"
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
  creationTimestamp: "2027-01-03T00:32:03Z"
  generation: 2
  name: in-place
  namespace: e2e-r85jj
  uid: db0f8c98-0fa6-422c-997a-5424a7ed96da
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
  - lastTransitionTime: "2027-01-03T00:32:04Z"
    message: the rollout waits for ServingGroup "in-place-0" to become available;
      1 of 1 ServingGroups have revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:04Z"
    message: 0 of 1 ServingGroups are available
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:04Z"
    message: the rollout waits for ServingGroup "in-place-0" to become available;
      1 of 1 ServingGroups have revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:04Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:04Z"
    message: the rollout waits for ServingGroup "in-place-0" to become available;
      1 of 1 ServingGroups have revision in-place-bfcbf9784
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
      time: "2027-01-03T00:32:04Z"
  inPlaceUpdates:
  - group: in-place-0
    revision: in-place-bfcbf9784
    roleIDs:
    - server-0
    time: "2027-01-03T00:32:04Z"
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
  creationTimestamp: "2027-01-03T00:31:53Z"
  generation: 2
  name: rolling
  namespace: e2e-r85jj
  uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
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
  - lastTransitionTime: "2027-01-03T00:31:54Z"
    message: the rollout waits for ServingGroup "rolling-1" to become available; 1
      of 3 ServingGroups have revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:31:54Z"
    message: 2 of 3 ServingGroups are available
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:54Z"
    message: the rollout waits for ServingGroup "rolling-1" to become available; 1
      of 3 ServingGroups have revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:31:55Z"
    message: the gang of ServingGroup "rolling-1" is not scheduled yet
    observedGeneration: 2
    reason: GroupsCreating
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:31:54Z"
    message: the rollout waits for ServingGroup "rolling-1" to become available; 1
      of 3 ServingGroups have revision rolling-bfcbf9784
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
      time: "2027-01-03T00:31:55Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=rolling,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: rolling-bfcbf9784
  observedGeneration: 2
  pluginsRecorded: true
  removals:
  - createdUntil: "2027-01-03T00:31:53Z"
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
  creationTimestamp: "2027-01-03T00:31:51Z"
  generation: 1
  name: sleeping
  namespace: e2e-r85jj
  uid: 22315e5d-a3af-4ac4-9d9b-b3a668523a53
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
  - lastTransitionTime: "2027-01-03T00:31:52Z"
    message: no ServingGroup waits for revision sleeping-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:31:52Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:53Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:31:52Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:31:53Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:31:51Z"
    message: asks for host "sleeping.example.local" on listener "http" of Gateway
      e2e-r85jj/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:31:53Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:31:53Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: sleeping-846cd8d45d
  host:
    admitted: true
    claim: e2e-r85jj/gateway/http/sleeping.example.local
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
  creationTimestamp: "2027-01-03T00:31:59Z"
  generation: 2
  name: surge
  namespace: e2e-r85jj
  uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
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
  - lastTransitionTime: "2027-01-03T00:31:59Z"
    message: the rollout waits for ServingGroup "surge-2" to become available; 1 of
      2 ServingGroups have revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:31:59Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:59Z"
    message: the rollout waits for ServingGroup "surge-2" to become available; 1 of
      2 ServingGroups have revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:00Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:31:59Z"
    message: the rollout waits for ServingGroup "surge-2" to become available; 1 of
      2 ServingGroups have revision surge-74d457f9cd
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
  creationTimestamp: "2027-01-03T00:31:52Z"
  generation: 1
  name: sleeping-vllm
  namespace: e2e-r85jj
  uid: 03d08854-2e32-40b0-95c0-0940328ae241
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
  - lastTransitionTime: "2027-01-03T00:31:53Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  - lastTransitionTime: "2027-01-03T00:31:53Z"
    message: 'Deployment "sleeping-vllm": 0 of 0 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2027-01-03T00:31:52Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:53Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:31:52Z"
    message: asks for host "vllm.example.local" on listener "http" of Gateway e2e-r85jj/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:31:53Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  deploymentName: sleeping-vllm
  gatewayRefName: gateway
  gatewayRefNamespace: e2e-r85jj
  host:
    admitted: true
    claim: e2e-r85jj/gateway/http/vllm.example.local
    models:
    - '*'
  httpRouteName: sleeping-vllm
  labelSelector: gangway.dev/vllmservice=sleeping-vllm
  message: 'the model sleeps: '
  observedGeneration: 1
  phase: Running
  podDefaults:
    version: 7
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
  creationTimestamp: "2027-01-03T00:32:08Z"
  labels:
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-846cd8d45d
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: 3b48e2aa-6fca-4951-ba6f-1db6816090ad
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
  creationTimestamp: "2027-01-03T00:32:04Z"
  labels:
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: 846cd8d45d
  name: in-place-846cd8d45d
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: db0f8c98-0fa6-422c-997a-5424a7ed96da
  uid: 5dc9b88f-027a-49ab-ad6b-829c5852efe3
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
    gangway.dev/rollout: '{"":{"currentRevision":"in-place-846cd8d45d","lastServedRevision":"in-place-846cd8d45d"}}'
  creationTimestamp: "2027-01-03T00:32:04Z"
  labels:
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
  name: in-place-bfcbf9784
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: db0f8c98-0fa6-422c-997a-5424a7ed96da
  uid: 35b66b70-e984-4d8f-931c-13a24602dddd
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
  creationTimestamp: "2027-01-03T00:31:53Z"
  labels:
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
  name: rolling-846cd8d45d
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: baffaf97-bde4-45a2-9fd1-7581f01f51c4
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
    gangway.dev/rollout: '{"":{"currentRevision":"rolling-846cd8d45d","lastServedRevision":"rolling-bfcbf9784"}}'
  creationTimestamp: "2027-01-03T00:31:54Z"
  labels:
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
  name: rolling-bfcbf9784
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: b6fd1969-7eca-4b3a-8f50-1bd3f7a81500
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
  creationTimestamp: "2027-01-03T00:31:52Z"
  labels:
    modelserving.volcano.sh/name: sleeping
    modelserving.volcano.sh/revision: 846cd8d45d
  name: sleeping-846cd8d45d
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 22315e5d-a3af-4ac4-9d9b-b3a668523a53
  uid: 2aea1383-5747-4cae-9b51-91702ecc9036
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
    gangway.dev/rollout: '{"":{"currentRevision":"surge-846cd8d45d","lastServedRevision":"surge-846cd8d45d"}}'
  creationTimestamp: "2027-01-03T00:32:00Z"
  labels:
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
  name: surge-74d457f9cd
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: b271533f-ffd3-4591-b1d0-c4912681d9cc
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
  creationTimestamp: "2027-01-03T00:31:59Z"
  labels:
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-846cd8d45d
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: b6a3e6a1-49ef-46ca-b706-8eb0c673b7b0
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained
  creationTimestamp: "2027-01-03T00:32:08Z"
  generation: 5
  labels:
    modelinfer.volcano.sh/name: drained-0
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: 95672bfb-ca6f-44c3-b5e7-fe1dc8863947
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
  - lastTransitionTime: "2027-01-03T00:32:08Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 113d4a3c-582b-492a-8f5d-ce0eed7ddff8
    type: Scheduled
  - lastTransitionTime: "2027-01-03T00:32:09Z"
    message: '2/2 tasks in gang unschedulable: pod group is not ready, 2 Releasing,
      2 minAvailable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 26a9d39f-5805-4ec3-936b-068851a83a37
    type: Unschedulable
  phase: Inqueue
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained
  creationTimestamp: "2027-01-03T00:32:08Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: drained-1
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-1
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: 68a739a9-0bff-42ff-a33e-185e5bd1d785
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
  - lastTransitionTime: "2027-01-03T00:32:08Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 113d4a3c-582b-492a-8f5d-ce0eed7ddff8
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: in-place
  creationTimestamp: "2027-01-03T00:32:04Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: in-place-0
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
  name: in-place-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: db0f8c98-0fa6-422c-997a-5424a7ed96da
  uid: 86c6b46e-6cd1-4fd1-8eed-5c7a87dc4bb7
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
  - lastTransitionTime: "2027-01-03T00:32:04Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: a48b2527-399d-4b04-8192-746050e16e70
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling
  creationTimestamp: "2027-01-03T00:31:53Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: rolling-0
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
  name: rolling-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: e9b743f8-cb9f-47e5-8843-9e771c5e22cf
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
  - lastTransitionTime: "2027-01-03T00:31:54Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 16665c92-323f-41a4-a90a-a22afa8a48fd
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling
  creationTimestamp: "2027-01-03T00:31:55Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: rolling-2
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
  name: rolling-2
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: d65d83b0-9a95-41fa-8061-88919f990264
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
  - lastTransitionTime: "2027-01-03T00:31:55Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: f982372b-f695-45d2-89e6-49f0e90ae397
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2027-01-03T00:31:59Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-0
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: 96fd0a8b-c36f-497a-b23b-92ae8398c94a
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
  - lastTransitionTime: "2027-01-03T00:31:59Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: dc07ec2e-3b3f-4239-a501-4e85f1623845
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2027-01-03T00:31:59Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-1
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-1
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: c29d4143-5da7-41d0-a8b2-4416f4bb5325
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
  - lastTransitionTime: "2027-01-03T00:31:59Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: dc07ec2e-3b3f-4239-a501-4e85f1623845
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2027-01-03T00:32:00Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-2
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
  name: surge-2
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: b221d3f2-f327-4fab-8c92-4dd580cb1aee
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
  - lastTransitionTime: "2027-01-03T00:32:00Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 451f0304-662f-49ee-9ea0-9125f9ce6d82
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:32:08Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: drained-0-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: 77c86863-acae-415d-a321-93531eb5d0a2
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
  creationTimestamp: "2027-01-03T00:32:08Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: drained-1-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: ec8bcdac-6f24-41fc-aff3-be0db5c55ec1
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
  creationTimestamp: "2027-01-03T00:32:04Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: in-place-0-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: db0f8c98-0fa6-422c-997a-5424a7ed96da
  uid: d40c2928-4b39-4a66-affc-e7bb6803b514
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
  creationTimestamp: "2027-01-03T00:31:53Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-0-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: 7d6b357b-9ebf-4c1a-9d7b-0426cb1a1d86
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
  creationTimestamp: "2027-01-03T00:31:53Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-1
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-1-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: 291daa8d-26a0-4e1b-9c36-4be713fedde2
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
  creationTimestamp: "2027-01-03T00:31:53Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-2-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: 0b5147d2-f82b-4712-9292-43131e9cbb52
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
  creationTimestamp: "2027-01-03T00:31:52Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sleeping
  name: sleeping
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 22315e5d-a3af-4ac4-9d9b-b3a668523a53
  uid: 576a69e2-b3a3-4d61-bea5-df2e02abd660
spec:
  clusterIP: 10.96.189.209
  clusterIPs:
  - 10.96.189.209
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
  creationTimestamp: "2027-01-03T00:31:52Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: 03d08854-2e32-40b0-95c0-0940328ae241
  uid: 75a6ad3a-93b4-48c6-8bcc-fe61a5a2a2e2
spec:
  clusterIP: 10.96.41.58
  clusterIPs:
  - 10.96.41.58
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
  creationTimestamp: "2027-01-03T00:31:59Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-0-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: bb9f9073-12c2-410b-bfb2-7209068c7f3b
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
  creationTimestamp: "2027-01-03T00:31:59Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-1-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: 00f35f0e-4256-4c4e-9b58-e009cc1203a6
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
  creationTimestamp: "2027-01-03T00:32:00Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-2-server-0-0
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: a41ab514-d545-48b0-8652-0b3d53a874ed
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
    gangway.dev/pod-defaults: "7"
  creationTimestamp: "2027-01-03T00:31:52Z"
  generation: 2
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: 03d08854-2e32-40b0-95c0-0940328ae241
  uid: 9768cecb-685f-44cb-b6db-b72b633a3331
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
  - lastTransitionTime: "2027-01-03T00:31:52Z"
    lastUpdateTime: "2027-01-03T00:31:52Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:52Z"
    lastUpdateTime: "2027-01-03T00:31:52Z"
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
    gangway.dev/pod-defaults: "7"
  creationTimestamp: "2027-01-03T00:31:52Z"
  generation: 2
  labels:
    gangway.dev/vllmservice: sleeping-vllm
    pod-template-hash: 5cf85b6c4
  name: sleeping-vllm-5cf85b6c4
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: sleeping-vllm
    uid: 9768cecb-685f-44cb-b6db-b72b633a3331
  uid: 2a657a5a-a08a-4a5c-a977-233ff38a6a58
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
  creationTimestamp: "2027-01-03T00:32:08Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-03T00:32:09Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: 7585ae2f-778d-4773-b7b9-213731c850b6
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-0-server-0-0.e2e-r85jj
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
      name: kube-api-access-xd8w5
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
  - name: kube-api-access-xd8w5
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
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:09Z"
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
        startedAt: "2027-01-03T00:32:08Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.17
  podIPs:
  - ip: 10.244.0.17
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:08Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:08Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-03T00:32:09Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: 8d1583e0-1f98-4c65-ba5c-72c9619a6af8
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-0-server-0-0.e2e-r85jj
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
      name: kube-api-access-l72fx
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
  - name: kube-api-access-l72fx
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
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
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
        startedAt: "2027-01-03T00:32:08Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.18
  podIPs:
  - ip: 10.244.0.18
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:08Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:08Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: bd028977-37ca-4555-9576-660b73df527e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-1-server-0-0.e2e-r85jj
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
      name: kube-api-access-9kvvz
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
  - name: kube-api-access-9kvvz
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
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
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
        startedAt: "2027-01-03T00:32:08Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.16
  podIPs:
  - ip: 10.244.0.16
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:08Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:08Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: a14aa8d6-f80a-4c48-9d2f-9ccaa0d77dfc
  uid: adcb7a0c-a33d-4f55-818b-d2fdfe7cd9c8
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-1-server-0-0.e2e-r85jj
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
      name: kube-api-access-cxgh2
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
  - name: kube-api-access-cxgh2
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
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:08Z"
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
        startedAt: "2027-01-03T00:32:08Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.15
  podIPs:
  - ip: 10.244.0.15
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:08Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/in-place-update: '{"revision":"bfcbf9784","time":"2027-01-03T00:32:04Z","restarts":{"server":1}}'
    scheduling.k8s.io/group-name: in-place-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:04Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: db0f8c98-0fa6-422c-997a-5424a7ed96da
  uid: 0bfc12f8-cc9a-462c-91e0-dc0f834d85ab
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: in-place-0-server-0-0.e2e-r85jj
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
      name: kube-api-access-cvl2g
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
  - name: kube-api-access-cvl2g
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
    lastTransitionTime: "2027-01-03T00:32:04Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:04Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:04Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:04Z"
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
        startedAt: "2027-01-03T00:32:04Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.12
  podIPs:
  - ip: 10.244.0.12
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:04Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: in-place-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:04Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: in-place-0-server-0-1
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: db0f8c98-0fa6-422c-997a-5424a7ed96da
  uid: bb2faa9b-37da-4bae-a3f6-ae31bd5d8bad
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: in-place-0-server-0-0.e2e-r85jj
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
      name: kube-api-access-tr5vk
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
  - name: kube-api-access-tr5vk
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
    lastTransitionTime: "2027-01-03T00:32:04Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:04Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:04Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:04Z"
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
        startedAt: "2027-01-03T00:32:04Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.14
  podIPs:
  - ip: 10.244.0.14
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:04Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:53Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: d605fd69-4679-4388-98c9-0d37bbf5936a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-0-server-0-0.e2e-r85jj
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
      name: kube-api-access-9c6xc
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
  - name: kube-api-access-9c6xc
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
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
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
        startedAt: "2027-01-03T00:31:54Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:54Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:53Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: 545680ee-7f90-4601-807b-4da440a718dd
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-0-server-0-0.e2e-r85jj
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
      name: kube-api-access-rqzlf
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
  - name: kube-api-access-rqzlf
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
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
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
        startedAt: "2027-01-03T00:31:54Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:54Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:53Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-03T00:31:55Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: 9acd29b0-8c8e-4823-aedb-1a5fc300dfb2
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-1-server-0-0.e2e-r85jj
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
      name: kube-api-access-f2bts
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
  - name: kube-api-access-f2bts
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
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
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
        startedAt: "2027-01-03T00:31:54Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:54Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:53Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-03T00:31:55Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: df4f2516-d504-4540-83d5-0d91c1e43482
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-1-server-0-0.e2e-r85jj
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
      name: kube-api-access-v9cf9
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
  - name: kube-api-access-v9cf9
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
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:54Z"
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
        startedAt: "2027-01-03T00:31:54Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:54Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-2
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:55Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: 4047d291-55b8-4910-8c84-c1ff4536eb02
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-2-server-0-0.e2e-r85jj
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
      name: kube-api-access-6gn7q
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
  - name: kube-api-access-6gn7q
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
    lastTransitionTime: "2027-01-03T00:31:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:55Z"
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
        startedAt: "2027-01-03T00:31:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-2
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:55Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: rolling-2-server-0-1
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: bdf4a744-3a52-43fd-9da9-a6ec4584be78
  uid: 7c33e27f-ba85-4016-8df3-63e6b0f454ee
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-2-server-0-0.e2e-r85jj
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
      name: kube-api-access-bc7s9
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
  - name: kube-api-access-bc7s9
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
    lastTransitionTime: "2027-01-03T00:31:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:55Z"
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
        startedAt: "2027-01-03T00:31:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:59Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: c6d0905b-dc01-426f-9ab6-aa0d7c05e1cd
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-0-server-0-0.e2e-r85jj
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
      name: kube-api-access-4wv64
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
  - name: kube-api-access-4wv64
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
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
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
        startedAt: "2027-01-03T00:31:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:59Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-0-server-0-1
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: c65182ff-98c4-455b-9c32-6b38c037109a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-0-server-0-0.e2e-r85jj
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
      name: kube-api-access-9lbjc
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
  - name: kube-api-access-9lbjc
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
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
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
        startedAt: "2027-01-03T00:31:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:59Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: d9df39e3-febf-45fd-b1ca-0171d84bdbdd
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-1-server-0-0.e2e-r85jj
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
      name: kube-api-access-9x6p6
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
  - name: kube-api-access-9x6p6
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
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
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
        startedAt: "2027-01-03T00:31:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.13
  podIPs:
  - ip: 10.244.0.13
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:59Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-1-server-0-1
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: e12c8eb1-c8e2-4750-b0c8-12a242335cba
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-1-server-0-0.e2e-r85jj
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
      name: kube-api-access-9skkd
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
  - name: kube-api-access-9skkd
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
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:59Z"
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
        startedAt: "2027-01-03T00:31:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-2
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:00Z"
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
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: 86efcb60-4a95-4985-951b-969a5afac14f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-2-server-0-0.e2e-r85jj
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
      name: kube-api-access-h9ndt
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
  - name: kube-api-access-h9ndt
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
    lastTransitionTime: "2027-01-03T00:32:00Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:00Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:00Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:00Z"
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
        startedAt: "2027-01-03T00:32:00Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:00Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-2
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:00Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5bfd79db
  name: surge-2-server-0-1
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: eaf73ab8-c4ee-400d-8914-e4f2b8145f11
  uid: 7fbf71e2-effc-4836-8253-e85351f59ead
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-2-server-0-0.e2e-r85jj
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
      name: kube-api-access-chvsx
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
  - name: kube-api-access-chvsx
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
    lastTransitionTime: "2027-01-03T00:32:00Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:00Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:00Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:00Z"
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
        startedAt: "2027-01-03T00:32:00Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:00Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2027-01-03T00:31:51Z"
  generation: 1
  name: gateway
  namespace: e2e-r85jj
  uid: bbb3b90b-b964-412a-a491-79a9c6d4539f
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
  creationTimestamp: "2027-01-03T00:31:52Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sleeping
  name: sleeping
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 22315e5d-a3af-4ac4-9d9b-b3a668523a53
  uid: 23ff1f24-fcfe-41aa-a2bc-e81be3bf766d
spec:
  hostnames:
  - sleeping.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-r85jj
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
    - lastTransitionTime: "2027-01-03T00:31:53Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:31:53Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:31:53Z"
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
      namespace: e2e-r85jj
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-03T00:31:52Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-r85jj
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: 03d08854-2e32-40b0-95c0-0940328ae241
  uid: c884a3ed-3bd2-4a28-b496-723105f8d18a
spec:
  hostnames:
  - vllm.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-r85jj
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
    - lastTransitionTime: "2027-01-03T00:31:53Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:31:53Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:31:53Z"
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
      namespace: e2e-r85jj
      sectionName: http
