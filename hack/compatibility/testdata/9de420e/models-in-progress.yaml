# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T14:57:30Z"
  generation: 2
  name: drained
  namespace: e2e-gxwb6
  uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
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
  - lastTransitionTime: "2027-01-04T14:57:30Z"
    message: no ServingGroup is waiting for revision drained-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:57:31Z"
    message: '1 of 2 ServingGroups are available: ServingGroup "drained-0": role replica
      server-0 is being recreated after a failure'
    observedGeneration: 2
    reason: Recovering
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T14:57:31Z"
    message: 'ServingGroup "drained-0": role replica server-0 is being recreated after
      a failure'
    observedGeneration: 2
    reason: Recovering
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:57:31Z"
    message: the gang of ServingGroup "drained-0" is not scheduled yet
    observedGeneration: 2
    reason: GroupsCreating
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:57:31Z"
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
    - drained-0-server-0-1
    - drained-1-server-0-1
    time: "2027-01-04T14:57:31Z"
  evictions:
  - pod: drained-0-server-0-0
    time: "2027-01-04T14:57:31Z"
    uid: 3ad84dce-8aa4-458d-b4ad-79a1fcd2f2a5
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=drained,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: drained-846cd8d45d
  observedGeneration: 2
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: drained-0
    lastRecoveryTime: "2027-01-04T14:57:31Z"
    progressingSince: "2027-01-04T14:57:31Z"
    revision: drained-846cd8d45d
    roleID: server-0
  removals:
  - createdUntil: "2027-01-04T14:57:30Z"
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
  creationTimestamp: "2027-01-04T14:57:26Z"
  generation: 2
  name: in-place
  namespace: e2e-gxwb6
  uid: 0bff8736-3416-445f-8fa0-436e8edcfcb6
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
  - lastTransitionTime: "2027-01-04T14:57:26Z"
    message: the rollout is waiting for ServingGroup "in-place-0" to become available;
      1 of 1 ServingGroups are at revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:57:26Z"
    message: 0 of 1 ServingGroups are available
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T14:57:26Z"
    message: the rollout is waiting for ServingGroup "in-place-0" to become available;
      1 of 1 ServingGroups are at revision in-place-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:57:26Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:57:26Z"
    message: the rollout is waiting for ServingGroup "in-place-0" to become available;
      1 of 1 ServingGroups are at revision in-place-bfcbf9784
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
      time: "2027-01-04T14:57:26Z"
  inPlaceUpdates:
  - group: in-place-0
    revision: in-place-bfcbf9784
    roleIDs:
    - server-0
    time: "2027-01-04T14:57:26Z"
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
  creationTimestamp: "2027-01-04T14:57:16Z"
  generation: 2
  name: rolling
  namespace: e2e-gxwb6
  uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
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
  - lastTransitionTime: "2027-01-04T14:57:17Z"
    message: the rollout is waiting for ServingGroup "rolling-1" to become available;
      1 of 3 ServingGroups are at revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:57:17Z"
    message: 2 of 3 ServingGroups are available
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T14:57:17Z"
    message: the rollout is waiting for ServingGroup "rolling-1" to become available;
      1 of 3 ServingGroups are at revision rolling-bfcbf9784
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:57:18Z"
    message: the gang of ServingGroup "rolling-1" is not scheduled yet
    observedGeneration: 2
    reason: GroupsCreating
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:57:17Z"
    message: the rollout is waiting for ServingGroup "rolling-1" to become available;
      1 of 3 ServingGroups are at revision rolling-bfcbf9784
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
      time: "2027-01-04T14:57:17Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=rolling,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: rolling-bfcbf9784
  observedGeneration: 2
  pluginsRecorded: true
  removals:
  - createdUntil: "2027-01-04T14:57:17Z"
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
  creationTimestamp: "2027-01-04T14:57:15Z"
  generation: 1
  name: sleeping
  namespace: e2e-gxwb6
  uid: d65e4114-9b34-401a-be33-1f932df42c74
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
  - lastTransitionTime: "2027-01-04T14:57:15Z"
    message: no ServingGroup is waiting for revision sleeping-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:57:15Z"
    message: 'the model is scaled to zero: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: 'the model is scaled to zero: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:57:15Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:57:15Z"
    message: asks for host "sleeping.example.local" on listener "http" of Gateway
      e2e-gxwb6/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: 'the model is scaled to zero: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: 'the model is scaled to zero: '
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: sleeping-846cd8d45d
  host:
    admitted: true
    claim: e2e-gxwb6/gateway/http/sleeping.example.local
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
  creationTimestamp: "2027-01-04T14:57:21Z"
  generation: 2
  name: surge
  namespace: e2e-gxwb6
  uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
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
  - lastTransitionTime: "2027-01-04T14:57:22Z"
    message: the rollout is waiting for ServingGroup "surge-2" to become available;
      1 of 2 ServingGroups are at revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:57:22Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:57:22Z"
    message: the rollout is waiting for ServingGroup "surge-2" to become available;
      1 of 2 ServingGroups are at revision surge-74d457f9cd
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:57:22Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:57:22Z"
    message: the rollout is waiting for ServingGroup "surge-2" to become available;
      1 of 2 ServingGroups are at revision surge-74d457f9cd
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
  creationTimestamp: "2027-01-04T14:57:15Z"
  generation: 1
  name: sleeping-vllm
  namespace: e2e-gxwb6
  uid: 6d286d9b-6984-4ee4-992f-e86586a33d5f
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
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: 'the model is scaled to zero: '
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: 'Deployment "sleeping-vllm": 0 of 0 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: 'the model is scaled to zero: '
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:57:15Z"
    message: asks for host "vllm.example.local" on listener "http" of Gateway e2e-gxwb6/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    message: 'the model is scaled to zero: '
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  deploymentName: sleeping-vllm
  gatewayRefName: gateway
  gatewayRefNamespace: e2e-gxwb6
  host:
    admitted: true
    claim: e2e-gxwb6/gateway/http/vllm.example.local
    models:
    - '*'
  httpRouteName: sleeping-vllm
  labelSelector: gangway.dev/vllmservice=sleeping-vllm
  message: 'the model is scaled to zero: '
  observedGeneration: 1
  phase: Running
  podDefaults:
    version: 9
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
  creationTimestamp: "2027-01-04T14:57:30Z"
  labels:
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-846cd8d45d
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: dba6d22b-73ff-46af-ba02-9b07621c70fc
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
  creationTimestamp: "2027-01-04T14:57:26Z"
  labels:
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: 846cd8d45d
  name: in-place-846cd8d45d
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 0bff8736-3416-445f-8fa0-436e8edcfcb6
  uid: e531aa47-9479-4dfb-8ef7-771cd4063a95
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
  creationTimestamp: "2027-01-04T14:57:26Z"
  labels:
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
  name: in-place-bfcbf9784
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 0bff8736-3416-445f-8fa0-436e8edcfcb6
  uid: cf2fcfe9-730c-44a0-91d7-38242b369f79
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
  creationTimestamp: "2027-01-04T14:57:16Z"
  labels:
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
  name: rolling-846cd8d45d
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: c56c7645-e424-4abe-a301-c456e23e5a3d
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
  creationTimestamp: "2027-01-04T14:57:17Z"
  labels:
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
  name: rolling-bfcbf9784
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 22ceaa26-f4ae-42c1-9c24-0d02a5c52f3d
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
  creationTimestamp: "2027-01-04T14:57:15Z"
  labels:
    modelserving.volcano.sh/name: sleeping
    modelserving.volcano.sh/revision: 846cd8d45d
  name: sleeping-846cd8d45d
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: d65e4114-9b34-401a-be33-1f932df42c74
  uid: c136092f-65ff-415d-ac58-c41775e7e1c8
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
  creationTimestamp: "2027-01-04T14:57:22Z"
  labels:
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
  name: surge-74d457f9cd
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: fb6f050e-16ef-4678-8714-521cd8117b87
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
  creationTimestamp: "2027-01-04T14:57:21Z"
  labels:
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-846cd8d45d
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 4c1b9b46-4515-4ee4-bf1c-79483800467f
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained
  creationTimestamp: "2027-01-04T14:57:30Z"
  generation: 5
  labels:
    modelinfer.volcano.sh/name: drained-0
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: 714ac217-9a2f-4f8f-852f-f66dacb0e759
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
  - lastTransitionTime: "2027-01-04T14:57:31Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 26e9a76f-44a7-4f5c-9f60-ff637d407c0e
    type: Scheduled
  - lastTransitionTime: "2027-01-04T14:57:31Z"
    message: '2/2 tasks in gang unschedulable: pod group is not ready, 2 Releasing,
      2 minAvailable'
    reason: NotEnoughResources
    status: "True"
    transitionID: b0663da7-a080-4228-a74f-7db97af8ef87
    type: Unschedulable
  phase: Inqueue
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained
  creationTimestamp: "2027-01-04T14:57:30Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: drained-1
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/revision: 846cd8d45d
  name: drained-1
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: 61acd1e8-0aa7-464f-90b6-a3e7ba99050c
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
  - lastTransitionTime: "2027-01-04T14:57:31Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 26e9a76f-44a7-4f5c-9f60-ff637d407c0e
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: in-place
  creationTimestamp: "2027-01-04T14:57:26Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: in-place-0
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: bfcbf9784
  name: in-place-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 0bff8736-3416-445f-8fa0-436e8edcfcb6
  uid: d72d7cd9-5206-4000-9207-632641488782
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
  - lastTransitionTime: "2027-01-04T14:57:26Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 75d14383-866c-48f5-95e3-ea53a033f9e4
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling
  creationTimestamp: "2027-01-04T14:57:17Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: rolling-0
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: 846cd8d45d
  name: rolling-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 65385130-32c1-4bc9-b22a-fd9db771f340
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
  - lastTransitionTime: "2027-01-04T14:57:17Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 9f585e69-f6dc-475c-a57a-6f67ede407ac
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling
  creationTimestamp: "2027-01-04T14:57:17Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: rolling-2
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
  name: rolling-2
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 2460047b-c57d-4b2b-b33b-c1fbff8b329e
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
  - lastTransitionTime: "2027-01-04T14:57:18Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 9de2a6e2-2f54-445a-b69b-b8b542690377
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2027-01-04T14:57:21Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-0
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 49619223-1286-4892-8360-d4849fc8b613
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
  - lastTransitionTime: "2027-01-04T14:57:22Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 7806f987-c671-4698-8a80-3788e57a6f3d
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2027-01-04T14:57:21Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: surge-1
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
  name: surge-1
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 450ea2f9-342d-4a28-aa34-3dbabdb7851e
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
  - lastTransitionTime: "2027-01-04T14:57:22Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 7806f987-c671-4698-8a80-3788e57a6f3d
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge
  creationTimestamp: "2027-01-04T14:57:22Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: surge-2
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
  name: surge-2
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: f9746f8d-3750-4626-99e6-0e5120f6484e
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
  - lastTransitionTime: "2027-01-04T14:57:22Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 623f748a-741c-4c54-998e-0a8ca78c7d0a
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T14:57:30Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: drained-0
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: drained-0-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: f3c5dc5a-a815-420b-8ea7-18a99c3d7684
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
  creationTimestamp: "2027-01-04T14:57:30Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: drained-1
    modelserving.volcano.sh/name: drained
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: drained-1-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: 718f7ea2-f7f0-449a-a80b-d0fe1b39cee6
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
  creationTimestamp: "2027-01-04T14:57:26Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: in-place-0-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 0bff8736-3416-445f-8fa0-436e8edcfcb6
  uid: a9c4fd13-763e-45cd-b980-ef0707e509c0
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
  creationTimestamp: "2027-01-04T14:57:17Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-0
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-0-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 5f0918c9-1f38-4f16-866d-12c925bb01ad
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
  creationTimestamp: "2027-01-04T14:57:17Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-1
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-1-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 6127ea2f-2ed7-4ae1-8dba-0096b9af7996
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
  creationTimestamp: "2027-01-04T14:57:17Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: rolling-2-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 912b9da8-1bed-4488-be80-6dc538d455be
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
  creationTimestamp: "2027-01-04T14:57:15Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sleeping
  name: sleeping
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: d65e4114-9b34-401a-be33-1f932df42c74
  uid: 55a9327c-cc6c-4295-9f5d-0cd3f28d7ce6
spec:
  clusterIP: 10.96.239.105
  clusterIPs:
  - 10.96.239.105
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
  creationTimestamp: "2027-01-04T14:57:15Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: 6d286d9b-6984-4ee4-992f-e86586a33d5f
  uid: 23ea066a-6f90-42ea-abe8-c4324d95f8c5
spec:
  clusterIP: 10.96.124.198
  clusterIPs:
  - 10.96.124.198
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
  creationTimestamp: "2027-01-04T14:57:21Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-0-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 0fe49822-9cc3-4542-a0c3-50a0250d5c80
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
  creationTimestamp: "2027-01-04T14:57:21Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-1-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 000d33e6-03fa-479a-b778-b06e6f02aaa0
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
  creationTimestamp: "2027-01-04T14:57:22Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: surge-2-server-0-0
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 82f06cc5-ff2e-4b52-9a44-3bf2c24900ff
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
    gangway.dev/pod-defaults: "9"
  creationTimestamp: "2027-01-04T14:57:15Z"
  generation: 2
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: 6d286d9b-6984-4ee4-992f-e86586a33d5f
  uid: cd096062-0db4-4cdf-862e-e13dbdb9c3d6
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
          failureThreshold: 1800
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 1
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
  - lastTransitionTime: "2027-01-04T14:57:16Z"
    lastUpdateTime: "2027-01-04T14:57:16Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:57:15Z"
    lastUpdateTime: "2027-01-04T14:57:16Z"
    message: ReplicaSet "sleeping-vllm-6d5fcf47cb" has successfully progressed.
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
    gangway.dev/pod-defaults: "9"
  creationTimestamp: "2027-01-04T14:57:15Z"
  generation: 2
  labels:
    gangway.dev/vllmservice: sleeping-vllm
    pod-template-hash: 6d5fcf47cb
  name: sleeping-vllm-6d5fcf47cb
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: sleeping-vllm
    uid: cd096062-0db4-4cdf-862e-e13dbdb9c3d6
  uid: f32cea34-a546-4744-9620-e6f454a457cb
spec:
  replicas: 0
  selector:
    matchLabels:
      gangway.dev/vllmservice: sleeping-vllm
      pod-template-hash: 6d5fcf47cb
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: sleeping-vllm
        pod-template-hash: 6d5fcf47cb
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
          failureThreshold: 1800
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 1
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
  creationTimestamp: "2027-01-04T14:57:30Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-04T14:57:31Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: 3ad84dce-8aa4-458d-b4ad-79a1fcd2f2a5
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-0-server-0-0.e2e-gxwb6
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
      name: kube-api-access-tzch9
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
  - name: kube-api-access-tzch9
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
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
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
        startedAt: "2027-01-04T14:57:31Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.18
  podIPs:
  - ip: 10.244.0.18
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:31Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:30Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-04T14:57:31Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: a58b3c40-211f-4727-84e3-6964bd34e53d
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-0-server-0-0.e2e-gxwb6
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
      name: kube-api-access-swsvj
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
  - name: kube-api-access-swsvj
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
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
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
        startedAt: "2027-01-04T14:57:31Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.16
  podIPs:
  - ip: 10.244.0.16
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:31Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:30Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: 00c3ae95-32f8-4e54-b96a-b3551d7656cd
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-1-server-0-0.e2e-gxwb6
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
      name: kube-api-access-4mkh2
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
  - name: kube-api-access-4mkh2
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
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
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
        startedAt: "2027-01-04T14:57:31Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.17
  podIPs:
  - ip: 10.244.0.17
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:31Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: drained-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:30Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: drained
    uid: c2d5f47c-a4c5-4a1a-8de3-0a7bd719b968
  uid: df4ab4ae-814a-449a-b534-6c2da40552d3
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: drained-1-server-0-0.e2e-gxwb6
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
      name: kube-api-access-sw694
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
  - name: kube-api-access-sw694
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
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:31Z"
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
        startedAt: "2027-01-04T14:57:31Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.15
  podIPs:
  - ip: 10.244.0.15
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:31Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/in-place-update: '{"revision":"bfcbf9784","time":"2027-01-04T14:57:26Z","restarts":{"server":1}}'
    scheduling.k8s.io/group-name: in-place-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:26Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 0bff8736-3416-445f-8fa0-436e8edcfcb6
  uid: 0b797991-1ce5-4c33-a3c6-c4b2756e58a7
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: in-place-0-server-0-0.e2e-gxwb6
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
      name: kube-api-access-4cz6w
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
  - name: kube-api-access-4cz6w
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
    lastTransitionTime: "2027-01-04T14:57:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:26Z"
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
        startedAt: "2027-01-04T14:57:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.14
  podIPs:
  - ip: 10.244.0.14
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: in-place-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:26Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: in-place-0
    modelserving.volcano.sh/name: in-place
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: in-place-0-server-0-1
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: in-place
    uid: 0bff8736-3416-445f-8fa0-436e8edcfcb6
  uid: 22588059-ad9c-4464-bb20-2472d68a923a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: in-place-0-server-0-0.e2e-gxwb6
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
      name: kube-api-access-f8cn2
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
  - name: kube-api-access-f8cn2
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
    lastTransitionTime: "2027-01-04T14:57:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:26Z"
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
        startedAt: "2027-01-04T14:57:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:17Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: a8441ae0-459d-4c49-ba6a-bc9dd619a086
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-0-server-0-0.e2e-gxwb6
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
      name: kube-api-access-ndtch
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
  - name: kube-api-access-ndtch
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
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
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
        startedAt: "2027-01-04T14:57:17Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:17Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: b0f76e2f-e1b3-41bc-8950-d0655eed3135
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-0-server-0-0.e2e-gxwb6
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
      name: kube-api-access-qdtdl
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
  - name: kube-api-access-qdtdl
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
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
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
        startedAt: "2027-01-04T14:57:17Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:17Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-04T14:57:18Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 21e146db-ac3b-4535-953f-889b4eac9be5
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-1-server-0-0.e2e-gxwb6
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
      name: kube-api-access-qvbxs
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
  - name: kube-api-access-qvbxs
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
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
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
        startedAt: "2027-01-04T14:57:17Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:17Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-04T14:57:18Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 5e943ad3-5b2f-4549-b899-04ffa0e0060a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-1-server-0-0.e2e-gxwb6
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
      name: kube-api-access-5vkpl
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
  - name: kube-api-access-5vkpl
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
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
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
        startedAt: "2027-01-04T14:57:17Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-2
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:17Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 9301bb33-73c0-4d8d-816e-7cabf7640447
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-2-server-0-0.e2e-gxwb6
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
      name: kube-api-access-z8knd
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
  - name: kube-api-access-z8knd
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
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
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
        startedAt: "2027-01-04T14:57:17Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: rolling-2
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:17Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: rolling-2
    modelserving.volcano.sh/name: rolling
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: rolling-2-server-0-1
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: rolling
    uid: 7094b19e-5231-468d-afe9-6be1ff7fdbe3
  uid: 3fca8950-d66a-4b7f-97e8-b644d39cd1b4
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: rolling-2-server-0-0.e2e-gxwb6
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
      name: kube-api-access-v8hng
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
  - name: kube-api-access-v8hng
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
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:17Z"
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
        startedAt: "2027-01-04T14:57:17Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:21Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: a30f444f-14d0-4947-85e8-8e1b8428ec6f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-0-server-0-0.e2e-gxwb6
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
      name: kube-api-access-cc649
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
  - name: kube-api-access-cc649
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
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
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
        startedAt: "2027-01-04T14:57:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.13
  podIPs:
  - ip: 10.244.0.13
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:21Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-0
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-0-server-0-1
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: a1683e66-07c1-46a4-ad2f-ab60e435a16f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-0-server-0-0.e2e-gxwb6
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
      name: kube-api-access-9lksk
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
  - name: kube-api-access-9lksk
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
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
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
        startedAt: "2027-01-04T14:57:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:21Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 19fd9d79-6175-4497-a51e-8f24b6b45742
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-1-server-0-0.e2e-gxwb6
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
      name: kube-api-access-r9qm6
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
  - name: kube-api-access-r9qm6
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
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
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
        startedAt: "2027-01-04T14:57:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:21Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-1
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: surge-1-server-0-1
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 527400ca-c1fd-425a-ba07-d73c3a887a97
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-1-server-0-0.e2e-gxwb6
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
      name: kube-api-access-nf2md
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
  - name: kube-api-access-nf2md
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
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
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
        startedAt: "2027-01-04T14:57:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-2
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:22Z"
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
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: 67206e95-d77a-4834-8b04-601bdf7601eb
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-2-server-0-0.e2e-gxwb6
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
      name: kube-api-access-wngwd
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
  - name: kube-api-access-wngwd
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
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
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
        startedAt: "2027-01-04T14:57:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.12
  podIPs:
  - ip: 10.244.0.12
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: surge-2
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:57:22Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: surge-2
    modelserving.volcano.sh/name: surge
    modelserving.volcano.sh/revision: 74d457f9cd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5bfd79db
  name: surge-2-server-0-1
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: surge
    uid: 4bf0e21c-ce05-4579-8001-07da7ff4fa13
  uid: b9eba774-3c26-4832-ba0c-a30baaec303b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: surge-2-server-0-0.e2e-gxwb6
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
      name: kube-api-access-xqf2h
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
  - name: kube-api-access-xqf2h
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
    lastTransitionTime: "2027-01-04T14:57:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:57:22Z"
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
        startedAt: "2027-01-04T14:57:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2027-01-04T14:57:22Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2027-01-04T14:57:15Z"
  generation: 1
  name: gateway
  namespace: e2e-gxwb6
  uid: 81538d78-5c6a-4fea-960c-4e849ab3d536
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
  creationTimestamp: "2027-01-04T14:57:15Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sleeping
  name: sleeping
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sleeping
    uid: d65e4114-9b34-401a-be33-1f932df42c74
  uid: 97ffb0de-2b6c-4e5b-97b2-92c093b32be6
spec:
  hostnames:
  - sleeping.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-gxwb6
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
    - lastTransitionTime: "2027-01-04T14:57:16Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:16Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:16Z"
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
      namespace: e2e-gxwb6
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T14:57:16Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: sleeping-vllm
  name: sleeping-vllm
  namespace: e2e-gxwb6
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: sleeping-vllm
    uid: 6d286d9b-6984-4ee4-992f-e86586a33d5f
  uid: 18155142-19c0-4ded-8f09-b2ae16539da6
spec:
  hostnames:
  - vllm.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-gxwb6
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
    - lastTransitionTime: "2027-01-04T14:57:16Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:16Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:16Z"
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
      namespace: e2e-gxwb6
      sectionName: http
