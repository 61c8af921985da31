# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:31:17Z"
  generation: 2
  name: drained
  namespace: e2e-nd22z
  uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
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
  - lastTransitionTime: "2026-12-27T13:31:17Z"
    message: no ServingGroup waits for revision drained-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:31:23Z"
    message: '1 of 2 ServingGroups are available: ServingGroup "drained-0": role replica
      server-0 is being recreated after a failure'
    observedGeneration: 2
    reason: Recovering
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-27T13:31:23Z"
    message: 'ServingGroup "drained-0": role replica server-0 is being recreated after
      a failure'
    observedGeneration: 2
    reason: Recovering
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:31:23Z"
    message: the gang of ServingGroup "drained-0" is not scheduled yet
    observedGeneration: 2
    reason: GroupsCreating
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:31:23Z"
    message: 'ServingGroup "drained-0": role replica server-0 is being recreated after
      a failure'
    observedGeneration: 2
    reason: Recovering
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: drained-846cd8d45d
  drains:
  - node: node-2
    pods:
    - drained-0-server-0-0
    - drained-0-server-0-1
    time: "2026-12-27T13:31:22Z"
  evictions:
  - pod: drained-0-server-0-0
    time: "2026-12-27T13:31:22Z"
    uid: d1220f82-7b8f-4c86-b0b4-0adbf471e555
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=drained,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 2
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: drained-0
    lastRecoveryTime: "2026-12-27T13:31:23Z"
    progressingSince: "2026-12-27T13:31:23Z"
    revision: drained-846cd8d45d
    roleID: server-0
  removals:
  - createdUntil: "2026-12-27T13:31:18Z"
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
  creationTimestamp: "2026-12-27T13:31:06Z"
  generation: 2
  name: in-place
  namespace: e2e-nd22z
  uid: 68e6be44-353c-4114-b0e5-210cbdf6caec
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
  - lastTransitionTime: "2026-12-27T13:31:09Z"
    message: 1 of 1 ServingGroups have revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:31:09Z"
    message: 0 of 1 ServingGroups are available
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-27T13:31:09Z"
    message: 1 of 1 ServingGroups have revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:31:08Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:31:09Z"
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
      time: "2026-12-27T13:31:09Z"
  inPlaceUpdates:
  - group: in-place-0
    revision: in-place-bfcbf9784
    roleIDs:
    - server-0
    time: "2026-12-27T13:31:09Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=in-place,modelserving.volcano.sh/role-id=server-0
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
  creationTimestamp: "2026-12-27T13:30:36Z"
  generation: 2
  name: rolling
  namespace: e2e-nd22z
  uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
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
  - lastTransitionTime: "2026-12-27T13:30:42Z"
    message: 1 of 3 ServingGroups have revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:30:42Z"
    message: '2 of 3 ServingGroups are available: Pod "rolling-1-server-0-0" is stuck
      in Terminating: it still has the finalizers test.gangway.dev/hold; its replacement
      needs the same name'
    observedGeneration: 2
    reason: PodTerminating
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-27T13:30:42Z"
    message: 1 of 3 ServingGroups have revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:30:47Z"
    message: the gang of ServingGroup "rolling-1" is not scheduled yet
    observedGeneration: 2
    reason: GroupsCreating
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:30:42Z"
    message: 'Pod "rolling-1-server-0-0" is stuck in Terminating: it still has the
      finalizers test.gangway.dev/hold; its replacement needs the same name'
    observedGeneration: 2
    reason: PodTerminating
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
      time: "2026-12-27T13:30:46Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=rolling,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 2
  pluginsRecorded: true
  removals:
  - createdUntil: "2026-12-27T13:30:38Z"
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
  creationTimestamp: "2026-12-27T13:30:21Z"
  generation: 1
  name: sleeping
  namespace: e2e-nd22z
  uid: 866831c1-97bf-4d2d-9aa0-822dd92f3f37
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
  - lastTransitionTime: "2026-12-27T13:30:21Z"
    message: no ServingGroup waits for revision sleeping-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:30:27Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:30:36Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:30:25Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:30:29Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-27T13:30:21Z"
    message: asks for host "sleeping.example.local" on listener "http" of Gateway
      e2e-nd22z/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-27T13:30:36Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-27T13:30:29Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: sleeping-846cd8d45d
  host:
    admitted: true
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=sleeping,modelserving.volcano.sh/role-id=server-0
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
  creationTimestamp: "2026-12-27T13:30:53Z"
  generation: 2
  name: surge
  namespace: e2e-nd22z
  uid: 565b273f-217e-4a6c-9121-d529740673b9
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
  - lastTransitionTime: "2026-12-27T13:30:57Z"
    message: 1 of 2 ServingGroups have revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:30:56Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:30:57Z"
    message: 1 of 2 ServingGroups have revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:30:59Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:30:57Z"
    message: 1 of 2 ServingGroups have revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Ready
  currentReplicas: 2
  currentRevision: surge-846cd8d45d
  fallbackRevision: surge-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=surge,modelserving.volcano.sh/role-id=server-0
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
  creationTimestamp: "2026-12-27T13:30:21Z"
  generation: 1
  name: sleeping-vllm
  namespace: e2e-nd22z
  uid: ec1e7437-abe0-44cc-94d1-39140a97c89c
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
  - lastTransitionTime: "2026-12-27T13:30:30Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  - lastTransitionTime: "2026-12-27T13:30:34Z"
    message: 'Deployment "sleeping-vllm": 0 of 0 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2026-12-27T13:30:29Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:30:30Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-27T13:30:21Z"
    message: asks for host "vllm.example.local" on listener "http" of Gateway e2e-nd22z/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-27T13:30:34Z"
    message: 'the model sleeps: '
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  deploymentName: sleeping-vllm
  gatewayRefName: gateway
  gatewayRefNamespace: e2e-nd22z
  host:
    admitted: true
    models:
    - '*'
  httpRouteName: sleeping-vllm
  labelSelector: gangway.dev/vllmservice=sleeping-vllm
  message: 'the model sleeps: '
  observedGeneration: 1
  phase: Running
  podDefaults:
    version: 3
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
  creationTimestamp: "2026-12-27T13:31:17Z"
  labels:
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-846cd8d45d
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: 5b3860ec-f762-4d34-bb6f-61d41883a446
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
  creationTimestamp: "2026-12-27T13:31:07Z"
  labels:
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: 846cd8d45d
  name: in-place-846cd8d45d
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 68e6be44-353c-4114-b0e5-210cbdf6caec
  uid: b8c65e5b-8b15-4f3b-acb6-e166f0763fca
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
  creationTimestamp: "2026-12-27T13:31:10Z"
  labels:
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
  name: in-place-bfcbf9784
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 68e6be44-353c-4114-b0e5-210cbdf6caec
  uid: 0e6cc203-9e95-4e62-854c-76e2ed2e3497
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
  creationTimestamp: "2026-12-27T13:30:37Z"
  labels:
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
  name: rolling-846cd8d45d
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: 36243c66-3330-41ae-a3ef-4611bc8529e8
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
  creationTimestamp: "2026-12-27T13:30:42Z"
  labels:
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
  name: rolling-bfcbf9784
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: c25caaf3-926f-4b6e-b56e-aa4bf27d0e96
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
  creationTimestamp: "2026-12-27T13:30:21Z"
  labels:
    modelserving.volcano.sh/name: sleeping
    modelserving.volcano.sh/revision: 846cd8d45d
  name: sleeping-846cd8d45d
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 866831c1-97bf-4d2d-9aa0-822dd92f3f37
  uid: bca895bd-0319-4b84-a6cc-1ef4aa6bcaea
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
  creationTimestamp: "2026-12-27T13:30:58Z"
  labels:
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
  name: surge-74d457f9cd
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: fc8454f7-dfaa-4069-a798-a790a3777f9b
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
  creationTimestamp: "2026-12-27T13:30:54Z"
  labels:
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-846cd8d45d
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: b9bddb9d-6930-4927-bfba-b554a3496f94
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained
  creationTimestamp: "2026-12-27T13:31:17Z"
  generation: 7
  labels:
    modelinfer.volcano.sh/name: drained-0
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: 3b9983cf-b52d-4144-933c-17205640304f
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
  - lastTransitionTime: "2026-12-27T13:31:20Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: e69616c6-dbac-4836-b287-b2e312c8f669
    type: Scheduled
  - lastTransitionTime: "2026-12-27T13:31:25Z"
    message: '2/2 tasks in gang unschedulable: pod group is not ready, 2 Releasing,
      2 minAvailable'
    reason: NotEnoughResources
    status: "True"
    transitionID: b9f80c2d-4025-40ee-9e95-4ff5ee6650fe
    type: Unschedulable
  phase: Inqueue
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained
  creationTimestamp: "2026-12-27T13:31:17Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: drained-1
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-1
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: 51fec05e-5f01-4ee6-b496-7bef23a09f60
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
  - lastTransitionTime: "2026-12-27T13:31:20Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: e69616c6-dbac-4836-b287-b2e312c8f669
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: in-place
  creationTimestamp: "2026-12-27T13:31:07Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: in-place-0
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
  name: in-place-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 68e6be44-353c-4114-b0e5-210cbdf6caec
  uid: 0ba638fd-01c3-4232-ae10-1d32f2da4fc7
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
  - lastTransitionTime: "2026-12-27T13:31:08Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: ed71bf32-ac4d-4a5a-8567-66218adecdb3
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling
  creationTimestamp: "2026-12-27T13:30:37Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: rolling-0
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
  name: rolling-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: b59c048a-451b-4020-996c-3d2b9e03b17f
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
  - lastTransitionTime: "2026-12-27T13:30:39Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: c34a4967-1094-47fb-afff-322f1b45590b
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling
  creationTimestamp: "2026-12-27T13:30:44Z"
  generation: 5
  labels:
    modelinfer.volcano.sh/name: rolling-2
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
  name: rolling-2
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: c47e2cc0-9793-4773-8ecc-f644675a08d4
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
  - lastTransitionTime: "2026-12-27T13:30:44Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 4b273e1a-d042-4165-a187-f2b92e500452
    type: Unschedulable
  - lastTransitionTime: "2026-12-27T13:30:46Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 5ab0dfd2-c0c9-443b-a136-acaa473f990f
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2026-12-27T13:30:54Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-0
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: b8e99d68-dc9f-4610-9e3b-0dd32d4c3792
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
  - lastTransitionTime: "2026-12-27T13:30:56Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 7138381c-d543-4a2f-851f-86022b81c4cb
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2026-12-27T13:30:54Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-1
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-1
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: d97b99ab-417c-468a-a198-b75ac5a95ba8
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
  - lastTransitionTime: "2026-12-27T13:30:56Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 7138381c-d543-4a2f-851f-86022b81c4cb
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2026-12-27T13:30:58Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-2
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
  name: surge-2
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: b486cb05-2020-4ad7-b29e-17a19ebe0eb0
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
  - lastTransitionTime: "2026-12-27T13:31:00Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 7f61e115-7b2f-4d08-be2e-e214c1e458df
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:31:18Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: drained-0-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: b864b6c7-9909-4d95-8370-53cec26fe77e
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
  creationTimestamp: "2026-12-27T13:31:17Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: drained-1-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: ddd78c3b-3c5b-421f-85df-46b13092cad7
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
  creationTimestamp: "2026-12-27T13:31:07Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: in-place-0-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 68e6be44-353c-4114-b0e5-210cbdf6caec
  uid: 7ae4afc7-401c-4b3f-811d-677c6da88668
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
  creationTimestamp: "2026-12-27T13:30:37Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-0-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: 5786bfd2-925c-4882-ba84-006949b43038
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
  creationTimestamp: "2026-12-27T13:30:37Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-1
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-1-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: 46bcd546-8001-4a42-883e-75c7bf8c1a2f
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
  creationTimestamp: "2026-12-27T13:30:37Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-2-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: c48a7a44-bae3-4edc-a4c8-bdd9ff238fe0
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
  creationTimestamp: "2026-12-27T13:30:22Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sleeping
  name: sleeping
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 866831c1-97bf-4d2d-9aa0-822dd92f3f37
  uid: edaa055e-6d87-4b1b-83e4-9836fc254750
spec:
  clusterIP: 10.96.164.113
  clusterIPs:
  - 10.96.164.113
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
  creationTimestamp: "2026-12-27T13:30:23Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: ec1e7437-abe0-44cc-94d1-39140a97c89c
  uid: 160b9fff-9e35-4f26-8049-5521b3556bcb
spec:
  clusterIP: 10.96.201.165
  clusterIPs:
  - 10.96.201.165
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
  creationTimestamp: "2026-12-27T13:30:54Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-0-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: 7b4edff8-b26a-442d-8664-62aa4fc54e2d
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
  creationTimestamp: "2026-12-27T13:30:54Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-1-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: 0f5a26b7-2614-4f13-92f7-f918afb50c22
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
  creationTimestamp: "2026-12-27T13:30:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-2-server-0-0
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: bd5fa262-1880-48b9-af32-06e49fa26f8b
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
    gangway.dev/pod-defaults: "3"
  creationTimestamp: "2026-12-27T13:30:23Z"
  generation: 2
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: ec1e7437-abe0-44cc-94d1-39140a97c89c
  uid: 42f5e1fa-9418-4b68-b36f-3c5e3dfc3dc3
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
  - lastTransitionTime: "2026-12-27T13:30:25Z"
    lastUpdateTime: "2026-12-27T13:30:25Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:30:24Z"
    lastUpdateTime: "2026-12-27T13:30:28Z"
    message: ReplicaSet "sleeping-vllm-6b5b67dddd" has successfully progressed.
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
    gangway.dev/pod-defaults: "3"
  creationTimestamp: "2026-12-27T13:30:24Z"
  generation: 2
  labels:
    gangway.dev/vllmservice: sleeping-vllm
    pod-template-hash: 6b5b67dddd
  name: sleeping-vllm-6b5b67dddd
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: sleeping-vllm
    uid: 42f5e1fa-9418-4b68-b36f-3c5e3dfc3dc3
  uid: 683dc74e-5208-467c-8aa7-bd5882bc8c45
spec:
  replicas: 0
  selector:
    matchLabels:
      gangway.dev/vllmservice: sleeping-vllm
      pod-template-hash: 6b5b67dddd
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: sleeping-vllm
        pod-template-hash: 6b5b67dddd
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name
        - qwen
        - --port
        - "8000"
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
  creationTimestamp: "2026-12-27T13:31:18Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-27T13:31:23Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: d1220f82-7b8f-4c86-b0b4-0adbf471e555
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-0-server-0-0.e2e-nd22z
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
      name: kube-api-access-4vvsr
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
  - name: kube-api-access-4vvsr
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
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:23Z"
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
        startedAt: "2026-12-27T13:31:19Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.16
  podIPs:
  - ip: 10.244.0.16
  qosClass: BestEffort
  startTime: "2026-12-27T13:31:19Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:31:18Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-27T13:31:24Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: 77cac893-c939-4f81-b17e-0eb56454ea5b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-0-server-0-0.e2e-nd22z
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
      name: kube-api-access-8f9fc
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
  - name: kube-api-access-8f9fc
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
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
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
        startedAt: "2026-12-27T13:31:19Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.15
  podIPs:
  - ip: 10.244.0.15
  qosClass: BestEffort
  startTime: "2026-12-27T13:31:19Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:31:18Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: 30e1e2af-383c-4cbf-8cd2-090176640301
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-1-server-0-0.e2e-nd22z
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
      name: kube-api-access-gs97v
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
  - name: kube-api-access-gs97v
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
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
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
        startedAt: "2026-12-27T13:31:19Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.17
  podIPs:
  - ip: 10.244.0.17
  qosClass: BestEffort
  startTime: "2026-12-27T13:31:19Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:31:18Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: 3e15b592-c201-44a8-8fb2-8c32adcf400e
  uid: d5ed76ef-6fd8-4820-a208-1c0dcc167992
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-1-server-0-0.e2e-nd22z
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
      name: kube-api-access-tgdcx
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
  - name: kube-api-access-tgdcx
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
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:19Z"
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
        startedAt: "2026-12-27T13:31:19Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.18
  podIPs:
  - ip: 10.244.0.18
  qosClass: BestEffort
  startTime: "2026-12-27T13:31:19Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/in-place-update: '{"revision":"bfcbf9784","time":"2026-12-27T13:31:09Z","restarts":{"server":1}}'
    scheduling.k8s.io/group-name: in-place-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:31:07Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 68e6be44-353c-4114-b0e5-210cbdf6caec
  uid: 6425ed70-56ad-4ed4-95fe-3ff63008f827
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: in-place-0-server-0-0.e2e-nd22z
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
      name: kube-api-access-gqfkz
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
  - name: kube-api-access-gqfkz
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
    lastTransitionTime: "2026-12-27T13:31:08Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:08Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:08Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:07Z"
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
        startedAt: "2026-12-27T13:31:08Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.14
  podIPs:
  - ip: 10.244.0.14
  qosClass: BestEffort
  startTime: "2026-12-27T13:31:08Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: in-place-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:31:07Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: in-place-0-server-0-1
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 68e6be44-353c-4114-b0e5-210cbdf6caec
  uid: 03f64491-715b-4cf9-aa8e-78c0139f15cf
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: in-place-0-server-0-0.e2e-nd22z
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
      name: kube-api-access-nkmst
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
  - name: kube-api-access-nkmst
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
    lastTransitionTime: "2026-12-27T13:31:07Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:07Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:07Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:31:07Z"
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
        startedAt: "2026-12-27T13:31:07Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.13
  podIPs:
  - ip: 10.244.0.13
  qosClass: BestEffort
  startTime: "2026-12-27T13:31:07Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:37Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: 867da40c-8f8a-4738-a13c-b12d519deb8b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-0-server-0-0.e2e-nd22z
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
      name: kube-api-access-7kft5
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
  - name: kube-api-access-7kft5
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
    lastTransitionTime: "2026-12-27T13:30:38Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:38Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:38Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:38Z"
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
        startedAt: "2026-12-27T13:30:38Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:38Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:37Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: 8f0044ec-735d-4a75-9e2a-19c90d72fc79
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-0-server-0-0.e2e-nd22z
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
      name: kube-api-access-4kqw4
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
  - name: kube-api-access-4kqw4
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
    lastTransitionTime: "2026-12-27T13:30:38Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:38Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:38Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:38Z"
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
        startedAt: "2026-12-27T13:30:38Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:38Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:38Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-27T13:30:47Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: f0c38923-6ab1-4b6a-a494-6c8037501779
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-1-server-0-0.e2e-nd22z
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
      name: kube-api-access-jdhhg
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
  - name: kube-api-access-jdhhg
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
    lastTransitionTime: "2026-12-27T13:30:39Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:39Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:39Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:39Z"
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
        startedAt: "2026-12-27T13:30:39Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:39Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:38Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-27T13:30:48Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: 29305860-85a0-431a-b20a-2a3c0cf07afd
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-1-server-0-0.e2e-nd22z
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
      name: kube-api-access-wjlfn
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
  - name: kube-api-access-wjlfn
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
    lastTransitionTime: "2026-12-27T13:30:39Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:39Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:39Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:39Z"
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
        startedAt: "2026-12-27T13:30:39Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:39Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-2
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:44Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: 838a00f6-6ae7-48f5-9364-09a2eea2ac7f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-2-server-0-0.e2e-nd22z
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
      name: kube-api-access-cj8nw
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
  - name: kube-api-access-cj8nw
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
    lastTransitionTime: "2026-12-27T13:30:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:45Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:45Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:45Z"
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
        startedAt: "2026-12-27T13:30:45Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-2
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:44Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: rolling-2-server-0-1
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 0f2705c3-144c-470f-baa8-f4ce6fb37467
  uid: db08f8d0-74c2-44ca-81ca-9794c6e29506
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-2-server-0-0.e2e-nd22z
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
      name: kube-api-access-jshhl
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
  - name: kube-api-access-jshhl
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
    lastTransitionTime: "2026-12-27T13:30:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:45Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:45Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:45Z"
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
        startedAt: "2026-12-27T13:30:45Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:55Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: aacb0739-1a96-4cff-a6f2-e86aa622be44
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-0-server-0-0.e2e-nd22z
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
      name: kube-api-access-qv2vq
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
  - name: kube-api-access-qv2vq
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
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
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
        startedAt: "2026-12-27T13:30:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:55Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-0-server-0-1
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: f3c29cb1-ec7e-474f-b9ae-8cbbcade7403
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-0-server-0-0.e2e-nd22z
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
      name: kube-api-access-jpmd4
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
  - name: kube-api-access-jpmd4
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
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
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
        startedAt: "2026-12-27T13:30:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:55Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: 3858d546-f8d7-41bb-9e76-afc92a76ad90
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-1-server-0-0.e2e-nd22z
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
      name: kube-api-access-bg5kg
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
  - name: kube-api-access-bg5kg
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
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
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
        startedAt: "2026-12-27T13:30:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:54Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-1-server-0-1
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: b69d8b0e-a9a9-4aa2-bc26-a3ba045fd46f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-1-server-0-0.e2e-nd22z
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
      name: kube-api-access-g4gwk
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
  - name: kube-api-access-g4gwk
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
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:55Z"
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
        startedAt: "2026-12-27T13:30:55Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:55Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-2
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:58Z"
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
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: a84bfea6-755c-479a-84e4-44ac2609ee0f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-2-server-0-0.e2e-nd22z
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
      name: kube-api-access-mcdqh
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
  - name: kube-api-access-mcdqh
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
    lastTransitionTime: "2026-12-27T13:30:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:59Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:59Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:59Z"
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
        startedAt: "2026-12-27T13:30:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.12
  podIPs:
  - ip: 10.244.0.12
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-2
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:30:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5bfd79db
  name: surge-2-server-0-1
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 565b273f-217e-4a6c-9121-d529740673b9
  uid: 06a14a09-bec5-4da1-a7d0-fc31959d4ed5
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-2-server-0-0.e2e-nd22z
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
      name: kube-api-access-8k59k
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
  - name: kube-api-access-8k59k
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
    lastTransitionTime: "2026-12-27T13:30:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:59Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:59Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:30:59Z"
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
        startedAt: "2026-12-27T13:30:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  qosClass: BestEffort
  startTime: "2026-12-27T13:30:59Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-27T13:30:21Z"
  generation: 1
  name: gateway
  namespace: e2e-nd22z
  uid: e5a1b001-44de-4858-afad-766c1334f9a9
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
  creationTimestamp: "2026-12-27T13:30:22Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sleeping
  name: sleeping
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: 866831c1-97bf-4d2d-9aa0-822dd92f3f37
  uid: 418cfe34-b73b-471f-b540-b2a9316f77e5
spec:
  hostnames:
  - sleeping.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-nd22z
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
    - lastTransitionTime: "2026-12-27T13:30:29Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:30:29Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:30:29Z"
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
      namespace: e2e-nd22z
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-27T13:30:24Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-nd22z
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: ec1e7437-abe0-44cc-94d1-39140a97c89c
  uid: 36e94fe4-be02-460e-9116-057b3c438a92
spec:
  hostnames:
  - vllm.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-nd22z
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
    - lastTransitionTime: "2026-12-27T13:30:29Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:30:29Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:30:29Z"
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
      namespace: e2e-nd22z
      sectionName: http
