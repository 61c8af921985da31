# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:39:44Z"
  generation: 1
  name: failing
  namespace: e2e-dvwdt
  uid: c67a6d88-e4ab-4b40-a17e-90fb95052c7b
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
  - lastTransitionTime: "2027-01-10T03:39:44Z"
    message: no ServingGroup is waiting for revision failing-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:39:47Z"
    message: '0 of 1 ServingGroups are available: Pod "failing-0-server-0-0", container
      "server": exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-10T03:39:47Z"
    message: 'Pod "failing-0-server-0-0", container "server": exit code 1: RuntimeError:
      CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: CrashLooping
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:39:45Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:39:47Z"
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
      countedUntil: "2027-01-10T03:39:51Z"
      node: node-2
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
  creationTimestamp: "2027-01-10T03:39:24Z"
  generation: 1
  name: moved
  namespace: e2e-dvwdt
  uid: e88eb9c9-8482-484c-9fa2-fc28c2145b35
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
    node: node-2
    time: "2027-01-10T03:39:33Z"
  conditions:
  - lastTransitionTime: "2027-01-10T03:39:24Z"
    message: no ServingGroup is waiting for revision moved-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:39:35Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:39:35Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:39:33Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:39:35Z"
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
    lastRecoveryTime: "2027-01-10T03:39:33Z"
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
  creationTimestamp: "2027-01-10T03:39:35Z"
  generation: 1
  name: moving
  namespace: e2e-dvwdt
  uid: 83212832-3ac9-4283-8b29-42a8994a3ed2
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
  - lastTransitionTime: "2027-01-10T03:39:35Z"
    message: no ServingGroup is waiting for revision moving-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:39:37Z"
    message: '0 of 1 ServingGroups are available: ServingGroup "moving-0": role replica
      server-0 is being recreated after a failure: exit code 1: RuntimeError: CUDA
      error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-10T03:39:37Z"
    message: 'ServingGroup "moving-0": role replica server-0 is being recreated after
      a failure: exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:39:44Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:39:37Z"
    message: 'ServingGroup "moving-0": role replica server-0 is being recreated after
      a failure: exit code 1: RuntimeError: CUDA error: uncorrectable ECC error encountered'
    observedGeneration: 1
    reason: Recovering
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:39:44Z"
    message: 'role replica moving-0/server-0 failed to start on node node-0, so its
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
      node: node-0
      time: "2027-01-10T03:39:44Z"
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
    lastRecoveryTime: "2027-01-10T03:39:44Z"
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
  creationTimestamp: "2027-01-10T03:39:51Z"
  generation: 1
  name: replaced
  namespace: e2e-dvwdt
  uid: da6fd8b2-a953-46d3-a566-8e188b21b1fd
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
  - lastTransitionTime: "2027-01-10T03:39:51Z"
    message: no ServingGroup is waiting for revision replaced-69fdf58955
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:39:53Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:39:53Z"
    message: 'Pod "replaced-1-server-0-0": its containers are not Ready yet'
    observedGeneration: 1
    reason: PodsNotReady
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:39:53Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:39:53Z"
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
    gangway.dev/settings: '{"spec":{"schedulerName":"volcano","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"leaveFailingNodes":true,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:39:44Z"
  labels:
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/revision: 69fdf58955
  name: failing-69fdf58955
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: c67a6d88-e4ab-4b40-a17e-90fb95052c7b
  uid: 1abcea7b-1fec-489c-a51a-8a95bfbd649a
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
    gangway.dev/settings: '{"spec":{"schedulerName":"volcano","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"leaveFailingNodes":true,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:39:24Z"
  labels:
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 69fdf58955
  name: moved-69fdf58955
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: e88eb9c9-8482-484c-9fa2-fc28c2145b35
  uid: f22f8007-2d1a-4e53-906b-0e3ae2e405ea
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
    gangway.dev/settings: '{"spec":{"schedulerName":"volcano","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"leaveFailingNodes":true,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:39:35Z"
  labels:
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 69fdf58955
  name: moving-69fdf58955
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 83212832-3ac9-4283-8b29-42a8994a3ed2
  uid: 6cb70d93-2c96-4ba0-9388-d4ccd56d64ae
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
    gangway.dev/settings: '{"spec":{"schedulerName":"volcano","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"leaveFailingNodes":true,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","rolloutStrategy":{"type":"ServingGroupRollingUpdate","rollingUpdateConfiguration":{"maxUnavailable":0,"maxSurge":1}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:39:51Z"
  labels:
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-69fdf58955
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: da6fd8b2-a953-46d3-a566-8e188b21b1fd
  uid: 857611b1-29d9-45bc-94a7-468c060d9428
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: failing
  creationTimestamp: "2027-01-10T03:39:44Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: failing-0
    modelserving.volcano.sh/group-name: failing-0
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/revision: 69fdf58955
  name: failing-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: c67a6d88-e4ab-4b40-a17e-90fb95052c7b
  uid: cfb789cb-bbe9-4988-ab41-13c50a656f32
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
  - lastTransitionTime: "2027-01-10T03:39:45Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: eb66cda5-411d-4d42-a725-40724f958077
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved
  creationTimestamp: "2027-01-10T03:39:24Z"
  generation: 6
  labels:
    modelinfer.volcano.sh/name: moved-0
    modelserving.volcano.sh/group-name: moved-0
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 69fdf58955
  name: moved-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: e88eb9c9-8482-484c-9fa2-fc28c2145b35
  uid: a60cfafe-a9d2-443d-965a-ede8c6dbaea8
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
  - lastTransitionTime: "2027-01-10T03:39:34Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 1fe14af2-a978-4d4d-a0f4-f0dbd280fc30
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving
  creationTimestamp: "2027-01-10T03:39:35Z"
  generation: 5
  labels:
    modelinfer.volcano.sh/name: moving-0
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 69fdf58955
  name: moving-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 83212832-3ac9-4283-8b29-42a8994a3ed2
  uid: 34ed0fa7-5bd3-4457-87ed-9a2a5fb2f165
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
  - lastTransitionTime: "2027-01-10T03:39:44Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 6aba7df9-b250-4b04-9d90-710e46b232f7
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced
  creationTimestamp: "2027-01-10T03:39:51Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: replaced-0
    modelserving.volcano.sh/group-name: replaced-0
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: da6fd8b2-a953-46d3-a566-8e188b21b1fd
  uid: 51330afb-2aed-4390-8f26-5cc52240fb94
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
  - lastTransitionTime: "2027-01-10T03:39:51Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: da0092d1-da20-43de-8910-1795fa2fe173
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced
  creationTimestamp: "2027-01-10T03:39:53Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: replaced-1
    modelserving.volcano.sh/group-name: replaced-1
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/revision: 69fdf58955
  name: replaced-1
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: da6fd8b2-a953-46d3-a566-8e188b21b1fd
  uid: 44a2808d-2863-482a-b59f-0fe86d8ff0a4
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
  - lastTransitionTime: "2027-01-10T03:39:53Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 61eb32bd-11c7-42bd-baf9-3f60957f4b04
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:39:44Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: failing-0
    modelserving.volcano.sh/name: failing
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: failing-0-server-0-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: c67a6d88-e4ab-4b40-a17e-90fb95052c7b
  uid: bc3524bc-a739-47a2-998f-e21a3a398044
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
  creationTimestamp: "2027-01-10T03:39:24Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moved-0
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moved-0-server-0-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: e88eb9c9-8482-484c-9fa2-fc28c2145b35
  uid: c93099ab-0a48-46f9-a06b-351505e78797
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
  creationTimestamp: "2027-01-10T03:39:35Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moving-0-server-0-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 83212832-3ac9-4283-8b29-42a8994a3ed2
  uid: b423fa11-015c-466d-a77f-7e6a7dc6a5cb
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
  creationTimestamp: "2027-01-10T03:39:51Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: replaced-0
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: replaced-0-server-0-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: da6fd8b2-a953-46d3-a566-8e188b21b1fd
  uid: 3ac1d3e7-d2cc-461f-8410-39c33e1f4dc8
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
  creationTimestamp: "2027-01-10T03:39:53Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: replaced-1
    modelserving.volcano.sh/name: replaced
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: replaced-1-server-0-0
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: da6fd8b2-a953-46d3-a566-8e188b21b1fd
  uid: 180cc317-7e71-43c8-8ff8-df3d62026f00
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
  creationTimestamp: "2027-01-10T03:39:44Z"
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
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: failing
    uid: c67a6d88-e4ab-4b40-a17e-90fb95052c7b
  uid: 21970dcb-6338-46ac-8cad-0e6397887d98
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: failing-0-server-0-0.e2e-dvwdt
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
      name: kube-api-access-pchrl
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
  - name: kube-api-access-pchrl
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
    lastTransitionTime: "2027-01-10T03:39:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:47Z"
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:47Z"
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:44Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: registry.example/llm:1
    imageID: registry.example/llm:1
    lastState:
      terminated:
        exitCode: 1
        finishedAt: "2027-01-10T03:39:51Z"
        message: 'RuntimeError: CUDA error: uncorrectable ECC error encountered'
        startedAt: "2027-01-10T03:39:49Z"
    name: server
    ready: false
    restartCount: 3
    started: false
    state:
      running:
        startedAt: "2027-01-10T03:39:51Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2027-01-10T03:39:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/avoided-nodes: node-2
    scheduling.k8s.io/group-name: moved-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-10T03:39:33Z"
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
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: e88eb9c9-8482-484c-9fa2-fc28c2145b35
  uid: 0bbc8c50-6b85-4694-b77c-c39256b6079c
spec:
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-2
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-2
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-2
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-2
        weight: 100
      - preference:
          matchFields:
          - key: metadata.name
            operator: NotIn
            values:
            - node-2
        weight: 100
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-0-server-0-0.e2e-dvwdt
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
      name: kube-api-access-ld427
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
  - name: kube-api-access-ld427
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
    lastTransitionTime: "2027-01-10T03:39:33Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:35Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:35Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:33Z"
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
        startedAt: "2027-01-10T03:39:33Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2027-01-10T03:39:33Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/avoided-nodes: node-0
    scheduling.k8s.io/group-name: moving-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-10T03:39:44Z"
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
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 83212832-3ac9-4283-8b29-42a8994a3ed2
  uid: ef561d30-26f3-485b-ac2c-eeebb0705b26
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
      value: moving-0-server-0-0.e2e-dvwdt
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
      name: kube-api-access-k6flm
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
  - name: kube-api-access-k6flm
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
    lastTransitionTime: "2027-01-10T03:39:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:44Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:44Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:44Z"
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
        startedAt: "2027-01-10T03:39:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2027-01-10T03:39:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced-0
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-10T03:39:51Z"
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
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: da6fd8b2-a953-46d3-a566-8e188b21b1fd
  uid: 343cafdc-9b8f-4dc3-a88c-517fda850e00
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: replaced-0-server-0-0.e2e-dvwdt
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
      name: kube-api-access-nm2vt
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
  - name: kube-api-access-nm2vt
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
    lastTransitionTime: "2027-01-10T03:39:51Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:53Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:53Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:51Z"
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
        startedAt: "2027-01-10T03:39:51Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2027-01-10T03:39:51Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: replaced-1
    test.gangway.dev/behavior: never-ready
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-10T03:39:53Z"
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
  namespace: e2e-dvwdt
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: replaced
    uid: da6fd8b2-a953-46d3-a566-8e188b21b1fd
  uid: 52d7046b-6759-43c1-b253-35c055e73769
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: replaced-1-server-0-0.e2e-dvwdt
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
      name: kube-api-access-6q62t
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
  - name: kube-api-access-6q62t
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
    lastTransitionTime: "2027-01-10T03:39:53Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:53Z"
    reason: ContainersNotReady
    status: "False"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:53Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-10T03:39:53Z"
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
        startedAt: "2027-01-10T03:39:53Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2027-01-10T03:39:53Z"
