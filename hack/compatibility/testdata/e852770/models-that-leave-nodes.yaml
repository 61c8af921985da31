# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:31:22Z"
  generation: 1
  name: failing
  namespace: e2e-5526x
  uid: 363c9a2b-144a-43ab-9a50-bdc23ca8bae3
spec:
  recoveryPolicy: None
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    leaveFailingNodes: true
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
      name: server
      replicas: 1
      workerTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:23Z"
    message: no ServingGroup waits for revision failing-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:31:25Z"
    message: '0 of 1 ServingGroups are available: Pod "failing-0-server-0-0", container
      "server": exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:25Z"
    message: 'Pod "failing-0-server-0-0", container "server": exit code 1: RuntimeError:
      CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: CrashLooping
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:31:23Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:31:25Z"
    message: 'Pod "failing-0-server-0-0", container "server": exit code 1: RuntimeError:
      CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: failing-69fdf58955
  failedStarts:
  - group: failing-0
    nodes:
    - count: 2
      countedUntil: "2027-01-03T00:31:29Z"
      node: node-0
    revision: failing-69fdf58955
    roleID: server-0
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=failing,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: failing-69fdf58955
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  updateRevision: failing-69fdf58955
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:31:04Z"
  generation: 1
  name: moved
  namespace: e2e-5526x
  uid: 413f6407-039a-4a1a-8cd5-89009335887c
spec:
  recoveryPolicy: None
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    leaveFailingNodes: true
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
      name: server
      replicas: 1
      workerTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 1
  avoidedNodes:
  - node: node-0
    time: "2027-01-03T00:31:12Z"
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:04Z"
    message: no ServingGroup waits for revision moved-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:31:14Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:14Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:31:12Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:31:14Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: moved-69fdf58955
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=moved,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: moved-69fdf58955
  observedGeneration: 1
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: moved-0
    lastExit: 'exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    lastRecoveryTime: "2027-01-03T00:31:12Z"
    revision: moved-69fdf58955
    roleID: server-0
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: moved-69fdf58955
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:31:14Z"
  generation: 1
  name: moving
  namespace: e2e-5526x
  uid: e9c85363-a0ff-4def-a024-df0658251acb
spec:
  recoveryPolicy: None
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    leaveFailingNodes: true
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
      name: server
      replicas: 1
      workerTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:14Z"
    message: no ServingGroup waits for revision moving-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:31:16Z"
    message: '0 of 1 ServingGroups are available: ServingGroup "moving-0": role replica
      server-0 is being recreated after a failure: exit code 1: RuntimeError: CUDA
      error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:16Z"
    message: 'ServingGroup "moving-0": role replica server-0 is being recreated after
      a failure: exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:31:22Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:31:16Z"
    message: 'ServingGroup "moving-0": role replica server-0 is being recreated after
      a failure: exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:31:22Z"
    message: role replica moving-0/server-0 has failed to start on node node-1, so
      its new Pods prefer other nodes
    observedGeneration: 1
    reason: Moving
    status: "True"
    type: StartsFailing
  currentReplicas: 1
  currentRevision: moving-69fdf58955
  failedStarts:
  - group: moving-0
    moves:
    - node: node-1
      time: "2027-01-03T00:31:22Z"
    revision: moving-69fdf58955
    roleID: server-0
    state: Moving
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=moving,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: moving-69fdf58955
  observedGeneration: 1
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: moving-0
    lastExit: 'exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    lastRecoveryTime: "2027-01-03T00:31:22Z"
    revision: moving-69fdf58955
    roleID: server-0
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  updateRevision: moving-69fdf58955
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:31:29Z"
  generation: 1
  name: replaced
  namespace: e2e-5526x
  uid: 521d8fd3-00ed-4a8f-aa4a-74d0f9db453b
spec:
  recoveryPolicy: None
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxSurge: 1
      maxUnavailable: 0
    type: ServingGroupRollingUpdate
  schedulerName: volcano
  template:
    leaveFailingNodes: true
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
      name: server
      replicas: 1
      workerTemplate:
        metadata:
          annotations:
            test.gangway.dev/behavior: never-ready
        spec:
          containers:
          - image: registry.example/llm:1
            name: server
            resources: {}
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:29Z"
    message: no ServingGroup waits for revision replaced-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:31:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:31:31Z"
    message: 'Pod "replaced-1-server-0-0": its containers are not Ready yet'
    observedGeneration: 1
    reason: PodsNotReady
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:31:31Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:31:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 2
  currentRevision: replaced-69fdf58955
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=replaced,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: replaced-69fdf58955
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 1
    replicas: 2
    updatedReplicas: 2
  servingReplicas: 1
  standIns:
  - group: replaced-1
    node: node-3
    position: 0
  updateRevision: replaced-69fdf58955
  updatedReplicas: 2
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
        - image: registry.example/llm:1
          name: server
    name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:31:23Z"
  labels:
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/revision: 69fdf58955
  name: failing-69fdf58955
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: 363c9a2b-144a-43ab-9a50-bdc23ca8bae3
  uid: 5a861773-70e2-4ba2-aa2d-5e2cd152339c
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
        - image: registry.example/llm:1
          name: server
    name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:31:04Z"
  labels:
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 69fdf58955
  name: moved-69fdf58955
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 413f6407-039a-4a1a-8cd5-89009335887c
  uid: 025f730c-a7f2-445c-b588-abebade4a21d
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
        - image: registry.example/llm:1
          name: server
    name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:31:14Z"
  labels:
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 69fdf58955
  name: moving-69fdf58955
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: e9c85363-a0ff-4def-a024-df0658251acb
  uid: acbb736c-44f4-4f32-87f5-15a56f6395d5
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
        - image: registry.example/llm:1
          name: server
    name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:31:29Z"
  labels:
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-69fdf58955
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 521d8fd3-00ed-4a8f-aa4a-74d0f9db453b
  uid: afc78db6-8a31-400d-8078-0d3926d0bdc4
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: failing
  creationTimestamp: "2027-01-03T00:31:23Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: failing-0
    modelserving.volcano.sh/group-name: failing-0
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/revision: 69fdf58955
  name: failing-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: 363c9a2b-144a-43ab-9a50-bdc23ca8bae3
  uid: 27cb8aed-be08-42ab-ace7-cb034c473580
spec:
  minMember: 1
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: failing
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:23Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 9ab7757e-398e-474a-bb35-83d11d5cdadd
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved
  creationTimestamp: "2027-01-03T00:31:04Z"
  generation: 6
  labels:
    modelinfer.volcano.sh/name: moved-0
    modelserving.volcano.sh/group-name: moved-0
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 69fdf58955
  name: moved-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 413f6407-039a-4a1a-8cd5-89009335887c
  uid: 0079bf53-7288-44b0-b866-604a6c5ee187
spec:
  minMember: 1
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
    subGroupSize: 1
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:12Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: d1369ce7-2abf-4de3-9d27-ac3dec86a562
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving
  creationTimestamp: "2027-01-03T00:31:14Z"
  generation: 6
  labels:
    modelinfer.volcano.sh/name: moving-0
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 69fdf58955
  name: moving-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: e9c85363-a0ff-4def-a024-df0658251acb
  uid: 824816e5-e53d-47f8-9d4c-729624cbd982
spec:
  minMember: 1
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: moving
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:23Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: c533aea3-5ca5-4481-b4e5-09ce3537cdbf
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced
  creationTimestamp: "2027-01-03T00:31:29Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: replaced-0
    modelserving.volcano.sh/group-name: replaced-0
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 521d8fd3-00ed-4a8f-aa4a-74d0f9db453b
  uid: f37409e9-f54f-4389-bb6a-a71174b6903d
spec:
  minMember: 1
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: replaced
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:29Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: d9e37952-3d2c-4a01-b81f-51355ef5f3b4
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced
  creationTimestamp: "2027-01-03T00:31:31Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: replaced-1
    modelserving.volcano.sh/group-name: replaced-1
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-1
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 521d8fd3-00ed-4a8f-aa4a-74d0f9db453b
  uid: a4923e34-206f-497f-a03f-c44bf510d129
spec:
  minMember: 1
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: replaced
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:31:31Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 0ceabe65-40a4-48b8-b7ec-53f2b4e707e7
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:31:23Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: failing-0
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: failing-0-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: 363c9a2b-144a-43ab-9a50-bdc23ca8bae3
  uid: 5766a846-bbe3-4168-af93-7ea12fa90507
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
    modelserving.volcano.sh/group-name: failing-0
    modelserving.volcano.sh/name: failing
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
  creationTimestamp: "2027-01-03T00:31:04Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moved-0
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moved-0-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 413f6407-039a-4a1a-8cd5-89009335887c
  uid: c43a4774-977f-4054-8de0-dc9248eb7d78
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
    modelserving.volcano.sh/group-name: moved-0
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
  creationTimestamp: "2027-01-03T00:31:14Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moving-0-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: e9c85363-a0ff-4def-a024-df0658251acb
  uid: f57f2772-4a5e-4771-a07c-70e6d494aed1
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
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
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
  creationTimestamp: "2027-01-03T00:31:29Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: replaced-0
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: replaced-0-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 521d8fd3-00ed-4a8f-aa4a-74d0f9db453b
  uid: eaea3539-fc9c-4411-af3a-1d5154b187ec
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
    modelserving.volcano.sh/group-name: replaced-0
    modelserving.volcano.sh/name: replaced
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
  creationTimestamp: "2027-01-03T00:31:31Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: replaced-1
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: replaced-1-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 521d8fd3-00ed-4a8f-aa4a-74d0f9db453b
  uid: 94891ea2-aa15-4538-a0d2-d3eb581d8dda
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
    modelserving.volcano.sh/group-name: replaced-1
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: failing-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:23Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: failing-0
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/revision: 69fdf58955
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7578d47795
  name: failing-0-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: 363c9a2b-144a-43ab-9a50-bdc23ca8bae3
  uid: 01bfd178-7b9f-4ec0-ae42-8ab93095e69b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: failing-0-server-0-0.e2e-5526x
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
      name: kube-api-access-st9g5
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
  - name: kube-api-access-st9g5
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
    lastTransitionTime: "2027-01-03T00:31:23Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:25Z"
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:25Z"
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:23Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState:
      terminated:
        exitCode: 1
        finishedAt: "2027-01-03T00:31:29Z"
        message: 'RuntimeError: CUDA error: uncorrectable ECC error encountered'
        startedAt: "2027-01-03T00:31:27Z"
    name: server
    ready: false
    restartCount: 3
    started: false
    state:
      running:
        startedAt: "2027-01-03T00:31:29Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:23Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/avoided-nodes: node-0
    scheduling.k8s.io/group-name: moved-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:12Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: moved-0
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 69fdf58955
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7578d47795
  name: moved-0-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 413f6407-039a-4a1a-8cd5-89009335887c
  uid: 2370f6d4-bf1f-48fe-a2b7-9993cbf4d35d
spec:
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-0
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-0
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-0
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-0
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-0
        weight: 100
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-0-server-0-0.e2e-5526x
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
      name: kube-api-access-m72jf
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
  - name: kube-api-access-m72jf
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
    lastTransitionTime: "2027-01-03T00:31:12Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:14Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:14Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:12Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: false
    state:
      running:
        startedAt: "2027-01-03T00:31:12Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:12Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/avoided-nodes: node-1
    scheduling.k8s.io/group-name: moving-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:22Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 69fdf58955
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7578d47795
  name: moving-0-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: e9c85363-a0ff-4def-a024-df0658251acb
  uid: d2a7a363-d145-4be5-833e-944c711af2fe
spec:
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-1
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-1
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-1
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-1
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-1
        weight: 100
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-0-server-0-0.e2e-5526x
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
      name: kube-api-access-mcnwz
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
  - name: kube-api-access-mcnwz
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
    lastTransitionTime: "2027-01-03T00:31:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:22Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:22Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:22Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: false
    restartCount: 0
    started: false
    state:
      running:
        startedAt: "2027-01-03T00:31:22Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:29Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: replaced-0
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7578d47795
  name: replaced-0-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 521d8fd3-00ed-4a8f-aa4a-74d0f9db453b
  uid: 9cf5fdb0-a6b1-4770-b322-06c1a8859e2c
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: replaced-0-server-0-0.e2e-5526x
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
      name: kube-api-access-bldts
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
  - name: kube-api-access-bldts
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
    lastTransitionTime: "2027-01-03T00:31:29Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:31Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:31Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:29Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: true
    restartCount: 0
    started: false
    state:
      running:
        startedAt: "2027-01-03T00:31:29Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:29Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced-1
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:31:31Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: replaced-1
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7578d47795
  name: replaced-1-server-0-0
  namespace: e2e-5526x
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 521d8fd3-00ed-4a8f-aa4a-74d0f9db453b
  uid: 74c10506-994e-4dd9-ade0-b39efa9f93ad
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: replaced-1-server-0-0.e2e-5526x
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
      name: kube-api-access-4trtj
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
  - name: kube-api-access-4trtj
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
    lastTransitionTime: "2027-01-03T00:31:31Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:31Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:31Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:31:31Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState: {}
    name: server
    ready: false
    restartCount: 0
    started: false
    state:
      running:
        startedAt: "2027-01-03T00:31:31Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2027-01-03T00:31:31Z"
