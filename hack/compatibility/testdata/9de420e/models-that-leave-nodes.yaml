# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T14:56:46Z"
  generation: 1
  name: failing
  namespace: e2e-jhwtz
  uid: caed4829-f23b-493f-9c24-2452a2380a1d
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
  - lastTransitionTime: "2027-01-04T14:56:46Z"
    message: no ServingGroup is waiting for revision failing-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:56:48Z"
    message: '0 of 1 ServingGroups are available: Pod "failing-0-server-0-0", container
      "server": exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T14:56:48Z"
    message: 'Pod "failing-0-server-0-0", container "server": exit code 1: RuntimeError:
      CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: CrashLooping
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:56:46Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:56:48Z"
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
      countedUntil: "2027-01-04T14:56:52Z"
      node: node-1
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
  creationTimestamp: "2027-01-04T14:56:26Z"
  generation: 1
  name: moved
  namespace: e2e-jhwtz
  uid: 242d6cb2-7fd1-4b8f-9a8f-6ab2219edac3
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
  - error: 'exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    node: node-0
    time: "2027-01-04T14:56:35Z"
  conditions:
  - lastTransitionTime: "2027-01-04T14:56:26Z"
    message: no ServingGroup is waiting for revision moved-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:56:37Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:56:37Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:56:35Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:56:37Z"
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
    lastRecoveryTime: "2027-01-04T14:56:35Z"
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
  creationTimestamp: "2027-01-04T14:56:37Z"
  generation: 1
  name: moving
  namespace: e2e-jhwtz
  uid: 4ac55094-ae70-4c84-9666-464785bd1090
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
  - lastTransitionTime: "2027-01-04T14:56:37Z"
    message: no ServingGroup is waiting for revision moving-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:56:39Z"
    message: '0 of 1 ServingGroups are available: ServingGroup "moving-0": role replica
      server-0 is being recreated after a failure: exit code 1: RuntimeError: CUDA
      error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T14:56:39Z"
    message: 'ServingGroup "moving-0": role replica server-0 is being recreated after
      a failure: exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:56:46Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:56:39Z"
    message: 'ServingGroup "moving-0": role replica server-0 is being recreated after
      a failure: exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:56:46Z"
    message: 'role replica moving-0/server-0 failed to start on node node-1, so its
      new Pods prefer other nodes: exit code 1: RuntimeError: CUDA error: uncorrectable
      ECC error encountered'
    observedGeneration: 1
    reason: Moving
    status: "True"
    type: StartsFailing
  currentReplicas: 1
  currentRevision: moving-69fdf58955
  failedStarts:
  - group: moving-0
    moves:
    - error: 'exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
      node: node-1
      time: "2027-01-04T14:56:46Z"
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
    lastRecoveryTime: "2027-01-04T14:56:46Z"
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
  creationTimestamp: "2027-01-04T14:56:52Z"
  generation: 1
  name: replaced
  namespace: e2e-jhwtz
  uid: 0660a04a-7c8f-41f3-a85d-faba1ee63843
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
  - lastTransitionTime: "2027-01-04T14:56:52Z"
    message: no ServingGroup is waiting for revision replaced-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:56:54Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:56:54Z"
    message: 'Pod "replaced-1-server-0-0": its containers are not Ready yet'
    observedGeneration: 1
    reason: PodsNotReady
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:56:54Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:56:54Z"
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
  creationTimestamp: "2027-01-04T14:56:46Z"
  labels:
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/revision: 69fdf58955
  name: failing-69fdf58955
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: caed4829-f23b-493f-9c24-2452a2380a1d
  uid: 94d1bc8d-57b1-41ff-8f78-1e49f2f717e5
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
  creationTimestamp: "2027-01-04T14:56:26Z"
  labels:
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 69fdf58955
  name: moved-69fdf58955
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 242d6cb2-7fd1-4b8f-9a8f-6ab2219edac3
  uid: d301eb75-e305-437b-bebb-b64f2c93a8a7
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
  creationTimestamp: "2027-01-04T14:56:37Z"
  labels:
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 69fdf58955
  name: moving-69fdf58955
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 4ac55094-ae70-4c84-9666-464785bd1090
  uid: 3af3d641-7534-4eac-961a-b08de8e625a5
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
  creationTimestamp: "2027-01-04T14:56:52Z"
  labels:
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-69fdf58955
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 0660a04a-7c8f-41f3-a85d-faba1ee63843
  uid: dabb6976-865c-4f4e-9ced-bd974e07a194
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: failing
  creationTimestamp: "2027-01-04T14:56:46Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: failing-0
    modelserving.volcano.sh/group-name: failing-0
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/revision: 69fdf58955
  name: failing-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: caed4829-f23b-493f-9c24-2452a2380a1d
  uid: 6e0f531e-7d93-4967-a270-3681637ddbdb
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
  - lastTransitionTime: "2027-01-04T14:56:47Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 39456307-cc26-40f4-9350-fd36123c8c32
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved
  creationTimestamp: "2027-01-04T14:56:26Z"
  generation: 6
  labels:
    modelinfer.volcano.sh/name: moved-0
    modelserving.volcano.sh/group-name: moved-0
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 69fdf58955
  name: moved-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 242d6cb2-7fd1-4b8f-9a8f-6ab2219edac3
  uid: a6c25bab-9bdd-4c72-8d7c-a3ee35888a7c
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
  - lastTransitionTime: "2027-01-04T14:56:36Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 7da35e28-66ed-40b7-aaf3-cfb846b31533
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving
  creationTimestamp: "2027-01-04T14:56:37Z"
  generation: 5
  labels:
    modelinfer.volcano.sh/name: moving-0
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 69fdf58955
  name: moving-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 4ac55094-ae70-4c84-9666-464785bd1090
  uid: b70c3b72-5f21-43a9-8d45-00b1df6f1ce1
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
  - lastTransitionTime: "2027-01-04T14:56:46Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: e6fd8c64-e6ef-4847-b031-803d7d060dd8
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced
  creationTimestamp: "2027-01-04T14:56:52Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: replaced-0
    modelserving.volcano.sh/group-name: replaced-0
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 0660a04a-7c8f-41f3-a85d-faba1ee63843
  uid: 33041276-ca73-4090-ba56-96218eb73d18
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
  - lastTransitionTime: "2027-01-04T14:56:52Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 40dd5cb7-dc32-4733-9bac-edc79bb8f753
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: replaced-1
    modelserving.volcano.sh/group-name: replaced-1
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-1
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 0660a04a-7c8f-41f3-a85d-faba1ee63843
  uid: 917ea401-0b86-40d3-93d0-47725f532f5e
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
  - lastTransitionTime: "2027-01-04T14:56:54Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 2dbdd2e6-3333-4373-968b-fcb92e55226e
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T14:56:46Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: failing-0
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: failing-0-server-0-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: caed4829-f23b-493f-9c24-2452a2380a1d
  uid: 221f809b-109f-4f9d-9382-09ea2feb4bcc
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
  creationTimestamp: "2027-01-04T14:56:26Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moved-0
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moved-0-server-0-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 242d6cb2-7fd1-4b8f-9a8f-6ab2219edac3
  uid: c7985415-d117-4084-9c1d-07613a0e576a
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
  creationTimestamp: "2027-01-04T14:56:37Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moving-0-server-0-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 4ac55094-ae70-4c84-9666-464785bd1090
  uid: db6152ae-ce9b-4111-bfee-b8048da0f9e4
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
  creationTimestamp: "2027-01-04T14:56:52Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: replaced-0
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: replaced-0-server-0-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 0660a04a-7c8f-41f3-a85d-faba1ee63843
  uid: c30226da-8105-4653-9102-b676ddd6ca91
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
  creationTimestamp: "2027-01-04T14:56:54Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: replaced-1
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: replaced-1-server-0-0
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 0660a04a-7c8f-41f3-a85d-faba1ee63843
  uid: 06fe6d8b-9f06-409c-a9a3-8c959219c0ef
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
  creationTimestamp: "2027-01-04T14:56:46Z"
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
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: caed4829-f23b-493f-9c24-2452a2380a1d
  uid: c6c2c866-c510-4e14-b4dd-f354efb70098
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: failing-0-server-0-0.e2e-jhwtz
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
      name: kube-api-access-gphj4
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
  - name: kube-api-access-gphj4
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
    lastTransitionTime: "2027-01-04T14:56:46Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:48Z"
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:48Z"
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:46Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState:
      terminated:
        exitCode: 1
        finishedAt: "2027-01-04T14:56:52Z"
        message: 'RuntimeError: CUDA error: uncorrectable ECC error encountered'
        startedAt: "2027-01-04T14:56:50Z"
    name: server
    ready: false
    restartCount: 3
    started: false
    state:
      running:
        startedAt: "2027-01-04T14:56:52Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2027-01-04T14:56:46Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/avoided-nodes: node-0
    scheduling.k8s.io/group-name: moved-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:56:35Z"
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
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 242d6cb2-7fd1-4b8f-9a8f-6ab2219edac3
  uid: 10a163c9-336a-4b04-93da-d231c22a5040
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
      value: moved-0-server-0-0.e2e-jhwtz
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
      name: kube-api-access-58mg4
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
  - name: kube-api-access-58mg4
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
    lastTransitionTime: "2027-01-04T14:56:35Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:37Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:37Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:35Z"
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
        startedAt: "2027-01-04T14:56:35Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2027-01-04T14:56:35Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/avoided-nodes: node-1
    scheduling.k8s.io/group-name: moving-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:56:46Z"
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
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 4ac55094-ae70-4c84-9666-464785bd1090
  uid: 971f9f57-b461-4e2c-82bc-08b7bddaf30c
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
      value: moving-0-server-0-0.e2e-jhwtz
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
      name: kube-api-access-z5tjs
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
  - name: kube-api-access-z5tjs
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
    lastTransitionTime: "2027-01-04T14:56:46Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:46Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:46Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:46Z"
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
        startedAt: "2027-01-04T14:56:46Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2027-01-04T14:56:46Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:56:52Z"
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
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 0660a04a-7c8f-41f3-a85d-faba1ee63843
  uid: 02d00609-9f10-4f27-816a-f8a5b40a89a1
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: replaced-0-server-0-0.e2e-jhwtz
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
      name: kube-api-access-rrltp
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
  - name: kube-api-access-rrltp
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
    lastTransitionTime: "2027-01-04T14:56:52Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:54Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:54Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:52Z"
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
        startedAt: "2027-01-04T14:56:52Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2027-01-04T14:56:52Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced-1
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-04T14:56:54Z"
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
  namespace: e2e-jhwtz
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: 0660a04a-7c8f-41f3-a85d-faba1ee63843
  uid: 5b2e9b7f-2245-4a1f-834a-de42d7f6222e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: replaced-1-server-0-0.e2e-jhwtz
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
      name: kube-api-access-czll9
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
  - name: kube-api-access-czll9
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
    lastTransitionTime: "2027-01-04T14:56:54Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:54Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:54Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-04T14:56:54Z"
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
        startedAt: "2027-01-04T14:56:54Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2027-01-04T14:56:54Z"
