# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:50:48Z"
  generation: 3
  name: answering
  namespace: e2e-fng4t
  uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
spec:
  gatewayRef:
    drainSeconds: 0
    host: llm.example.com
    maxDrainSeconds: 600
    name: gateway
    sectionName: http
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
  address: http://llm.example.com
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-27T13:50:49Z"
    message: no ServingGroup waits for revision answering-846cd8d45d
    observedGeneration: 3
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:50:50Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:50:52Z"
    message: Pod "answering-1-server-0-0" is no longer needed and waits for the open
      requests of its ServingGroup
    observedGeneration: 3
    reason: PodTerminating
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:50:50Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 3
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:50:51Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-27T13:50:51Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 3
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-27T13:50:51Z"
    message: asks for host "llm.example.com" on listener "http" of Gateway e2e-fng4t/gateway
    observedGeneration: 3
    reason: Claimed
    status: "True"
    type: HostClaimed
  currentReplicas: 1
  currentRevision: answering-846cd8d45d
  host:
    admitted: true
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=answering,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 3
  openRequests:
  - count: 2
    deadline: "2026-12-27T14:00:52Z"
    group: answering-1
    pod: answering-1-server-0-0
  pluginsRecorded: true
  removals:
  - createdUntil: "2026-12-27T13:50:49Z"
    group: answering-1
    reason: ScaleDown
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: answering-846cd8d45d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:50:41Z"
  generation: 1
  name: exited
  namespace: e2e-fng4t
  uid: 80a5543d-4ea8-4190-8a72-6f3ada664f1b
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
  - lastTransitionTime: "2026-12-27T13:50:41Z"
    message: no ServingGroup waits for revision exited-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:50:45Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:50:45Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:50:45Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:50:45Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: exited-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=exited,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: exited-0
    lastExit: 'exit code 1: Error: ValueError: the model does not fit'
    lastRecoveryTime: "2026-12-27T13:50:43Z"
    revision: exited-846cd8d45d
    roleID: server-0
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: exited-846cd8d45d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:50:45Z"
  generation: 2
  name: moving
  namespace: e2e-fng4t
  uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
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
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2026-12-27T13:50:45Z"
    message: no ServingGroup waits for revision moving-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:50:46Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:50:48Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:50:48Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:50:46Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 2
  currentRevision: moving-846cd8d45d
  drains:
  - node: node-3
    pods:
    - moving-0-server-0-0
    refused:
    - moving-0-server-0-0
    time: "2026-12-27T13:50:47Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=moving,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
  servingReplicas: 2
  standIns:
  - group: moving-1
    node: node-3
    position: 0
  updateRevision: moving-846cd8d45d
  updatedReplicas: 2
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-27T13:50:22Z"
  generation: 1
  name: stuck
  namespace: e2e-fng4t
  uid: 9078b987-4f47-414b-8c52-8a71376458ae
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
  - lastTransitionTime: "2026-12-27T13:50:22Z"
    message: no ServingGroup waits for revision stuck-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-27T13:50:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-27T13:50:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-27T13:50:40Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-27T13:50:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-27T13:50:40Z"
    message: 'Pod "stuck-0-server-0-0" is stuck in Terminating: the kubelet of node
      "node-0" has not stopped it; replacements get other names'
    observedGeneration: 1
    reason: PodTerminating
    status: "True"
    type: PodsStuck
  currentReplicas: 1
  currentRevision: stuck-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=stuck,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: stuck-1
    lastRecoveryTime: "2026-12-27T13:50:24Z"
    revision: stuck-846cd8d45d
    roleID: server-0
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  standIns:
  - group: stuck-1
    position: 0
  updateRevision: stuck-846cd8d45d
  updatedReplicas: 1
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
  creationTimestamp: "2026-12-27T13:50:49Z"
  labels:
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
  name: answering-846cd8d45d
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: eef92c69-6624-421e-8cda-bf8c7dc73a4c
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
  creationTimestamp: "2026-12-27T13:50:41Z"
  labels:
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/revision: 846cd8d45d
  name: exited-846cd8d45d
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 80a5543d-4ea8-4190-8a72-6f3ada664f1b
  uid: c8be283c-cde1-4c2d-bbc0-37463b442eeb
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
  creationTimestamp: "2026-12-27T13:50:46Z"
  labels:
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moving-846cd8d45d
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 6b0d7c20-5c69-4e54-b884-90743c945088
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
  creationTimestamp: "2026-12-27T13:50:22Z"
  labels:
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/revision: 846cd8d45d
  name: stuck-846cd8d45d
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 9078b987-4f47-414b-8c52-8a71376458ae
  uid: b6423fa5-1adf-4dc3-b7db-594890c2f6de
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: answering
  creationTimestamp: "2026-12-27T13:50:49Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: answering-0
    modelserving.volcano.sh/group-name: answering-0
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
  name: answering-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: 3258377a-51f6-4314-b0ac-352b12c4184f
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: answering
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:50:50Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: a8e981a2-64af-40f1-8b42-ba194a53942b
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: answering
  creationTimestamp: "2026-12-27T13:50:49Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: answering-1
    modelserving.volcano.sh/group-name: answering-1
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
  name: answering-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: 95fbbafe-f29a-4285-b986-65e33f2571fc
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: answering
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:50:49Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: dbaef713-6bc9-4186-a471-e70005c93910
    type: Unschedulable
  - lastTransitionTime: "2026-12-27T13:50:51Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: f59b07f6-0e05-4eeb-94cd-0d4d4e6d2d2a
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: exited
  creationTimestamp: "2026-12-27T13:50:41Z"
  generation: 8
  labels:
    modelinfer.volcano.sh/name: exited-0
    modelserving.volcano.sh/group-name: exited-0
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/revision: 846cd8d45d
  name: exited-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 80a5543d-4ea8-4190-8a72-6f3ada664f1b
  uid: bdfd4184-fae5-4a4e-b03e-fc85d36bd3f8
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: exited
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:50:45Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: ea8ce61c-9bed-4604-b57b-ca3b47022742
    type: Scheduled
  - lastTransitionTime: "2026-12-27T13:50:44Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: d5dbd375-6865-49ee-a244-7364b26fdbc0
    type: Unschedulable
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving
  creationTimestamp: "2026-12-27T13:50:46Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: moving-0
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moving-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 6a9b0a6d-9e74-482a-943b-25e620f7845b
spec:
  minMember: 2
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
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:50:46Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 319a247d-4c42-42d8-8936-347f0136438b
    type: Unschedulable
  - lastTransitionTime: "2026-12-27T13:50:47Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 3ac89630-faf3-4ee1-8f3f-a6141ce65a73
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving
  creationTimestamp: "2026-12-27T13:50:47Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: moving-1
    modelserving.volcano.sh/group-name: moving-1
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moving-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 83dffba5-0c31-4028-9280-e1b4e5c2cf40
spec:
  minMember: 2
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
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:50:48Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 3bf47dc7-0b43-4e54-ac33-ff84c2805530
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: stuck
  creationTimestamp: "2026-12-27T13:50:40Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: stuck-1
    modelserving.volcano.sh/group-name: stuck-1
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/revision: 846cd8d45d
  name: stuck-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 9078b987-4f47-414b-8c52-8a71376458ae
  uid: f1023fb7-fc3b-4e53-8d5a-31ff717ca57e
spec:
  minMember: 2
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: stuck
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:50:41Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 6387cd7e-1a12-46bf-9387-16c2c972490f
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:50:51Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: answering
  name: answering
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: 49d6b5a6-ac0d-49da-91d5-7f793511f1e5
spec:
  clusterIP: 10.96.129.147
  clusterIPs:
  - 10.96.129.147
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
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:50:49Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: answering-0
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: answering-0-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: f683bdfd-4166-4326-a03c-4704b613568a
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
    modelserving.volcano.sh/group-name: answering-0
    modelserving.volcano.sh/name: answering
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
  creationTimestamp: "2026-12-27T13:50:49Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: answering-1
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: answering-1-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: 55349388-0bfc-4713-ac0f-62ce8d0103dd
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
    modelserving.volcano.sh/group-name: answering-1
    modelserving.volcano.sh/name: answering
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
  creationTimestamp: "2026-12-27T13:50:42Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: exited-0
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: exited-0-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 80a5543d-4ea8-4190-8a72-6f3ada664f1b
  uid: 410f25e0-7ac9-4765-a1e6-b7bd0c3c4ae0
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
    modelserving.volcano.sh/group-name: exited-0
    modelserving.volcano.sh/name: exited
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
  creationTimestamp: "2026-12-27T13:50:46Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moving-0-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 6848f6d5-db06-4c97-b060-872367360682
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
  creationTimestamp: "2026-12-27T13:50:47Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moving-1
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moving-1-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 87a4e07c-ca53-4e7c-8322-7ef56a832f2b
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
    modelserving.volcano.sh/group-name: moving-1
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
  creationTimestamp: "2026-12-27T13:50:40Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: stuck-1
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: stuck-1-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 9078b987-4f47-414b-8c52-8a71376458ae
  uid: 842da453-87f9-4d26-b4e2-4bcc3646ae9c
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
    modelserving.volcano.sh/group-name: stuck-1
    modelserving.volcano.sh/name: stuck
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
    scheduling.k8s.io/group-name: answering-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:49Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: answering-0
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: answering-0-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: f8c913f8-05ab-4ce1-ac89-3477142470d7
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: answering-0-server-0-0.e2e-fng4t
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
      name: kube-api-access-49jw8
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
  - name: kube-api-access-49jw8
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
    lastTransitionTime: "2026-12-27T13:50:49Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:49Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:49Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:49Z"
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
        startedAt: "2026-12-27T13:50:49Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:49Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: answering-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:49Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: answering-0
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: answering-0-server-0-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: d65ef4c3-443c-4309-ad46-5e479a2dcf06
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: answering-0-server-0-0.e2e-fng4t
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
      name: kube-api-access-9mf5k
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
  - name: kube-api-access-9mf5k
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
    lastTransitionTime: "2026-12-27T13:50:49Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:49Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:49Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:49Z"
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
        startedAt: "2026-12-27T13:50:49Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:49Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/served-until: "2026-12-27T13:50:52Z"
    scheduling.k8s.io/group-name: answering-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:49Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: answering-1
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: answering-1-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: 79dba6ec-0b95-431e-9f74-3df0c2adcbbf
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: answering-1-server-0-0.e2e-fng4t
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
      name: kube-api-access-vqhzv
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
  - name: kube-api-access-vqhzv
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
    lastTransitionTime: "2026-12-27T13:50:50Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:50Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:50Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:50Z"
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
        startedAt: "2026-12-27T13:50:50Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.12
  podIPs:
  - ip: 10.244.0.12
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:50Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: answering-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:49Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: answering-1
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: answering-1-server-0-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: a8472633-95ed-4bce-9c23-e14a979e9549
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: answering-1-server-0-0.e2e-fng4t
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
      name: kube-api-access-6sb7f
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
  - name: kube-api-access-6sb7f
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
    lastTransitionTime: "2026-12-27T13:50:50Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:50Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:50Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:50Z"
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
        startedAt: "2026-12-27T13:50:50Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.13
  podIPs:
  - ip: 10.244.0.13
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:50Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: exited-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:44Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: exited-0
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: exited-0-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 80a5543d-4ea8-4190-8a72-6f3ada664f1b
  uid: 4c81b393-4dc5-484e-9218-beaf97f28bac
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: exited-0-server-0-0.e2e-fng4t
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
      name: kube-api-access-946lv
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
  - name: kube-api-access-946lv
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
    lastTransitionTime: "2026-12-27T13:50:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:45Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:45Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:45Z"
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
        startedAt: "2026-12-27T13:50:45Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: exited-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:44Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: exited-0
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: exited-0-server-0-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 80a5543d-4ea8-4190-8a72-6f3ada664f1b
  uid: a11a8dfb-59a2-4c53-8af9-e9d34803f344
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: exited-0-server-0-0.e2e-fng4t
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
      name: kube-api-access-xnpdj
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
  - name: kube-api-access-xnpdj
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
    lastTransitionTime: "2026-12-27T13:50:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:45Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:45Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:45Z"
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
        startedAt: "2026-12-27T13:50:45Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:46Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moving-0-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 43961332-77cc-48a7-a66f-1742f901b3d0
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-0-server-0-0.e2e-fng4t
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
      name: kube-api-access-cq9s4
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
  - name: kube-api-access-cq9s4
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
    lastTransitionTime: "2026-12-27T13:50:46Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:46Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:46Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:46Z"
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
        startedAt: "2026-12-27T13:50:46Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:46Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:46Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moving-0-server-0-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 415c63f4-6a76-4be1-80be-ae5795a5e17d
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-0-server-0-0.e2e-fng4t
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
      name: kube-api-access-679m4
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
  - name: kube-api-access-679m4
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
    lastTransitionTime: "2026-12-27T13:50:46Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:46Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:46Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:46Z"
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
        startedAt: "2026-12-27T13:50:46Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:46Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:48Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: moving-1
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moving-1-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 46aa0a81-43d5-447b-b573-c3a0aa1f1038
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-1-server-0-0.e2e-fng4t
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
      name: kube-api-access-vb9vz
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
  - name: kube-api-access-vb9vz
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
    lastTransitionTime: "2026-12-27T13:50:48Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:48Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:48Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:48Z"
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
        startedAt: "2026-12-27T13:50:48Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:48Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:48Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: moving-1
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moving-1-server-0-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 0355b826-6ab7-494a-9d5d-dc1d75cc1f10
  uid: 2dbef9b3-3c9f-440d-90fc-39c127fc055e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-1-server-0-0.e2e-fng4t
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
      name: kube-api-access-wrcwp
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
  - name: kube-api-access-wrcwp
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
    lastTransitionTime: "2026-12-27T13:50:48Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:48Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:48Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:48Z"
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
        startedAt: "2026-12-27T13:50:48Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:48Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: stuck-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:23Z"
  deletionGracePeriodSeconds: 1
  deletionTimestamp: "2026-12-27T13:50:25Z"
  generation: 2
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: stuck-0
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: stuck-0-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 9078b987-4f47-414b-8c52-8a71376458ae
  uid: d3e03a10-c0e6-4cda-8376-18edaf1a25c3
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: stuck-0-server-0-0.e2e-fng4t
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
      name: kube-api-access-x27gz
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
  - name: kube-api-access-x27gz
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
    lastTransitionTime: "2026-12-27T13:50:23Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:23Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:23Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:23Z"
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
        startedAt: "2026-12-27T13:50:23Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:23Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: stuck-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: stuck-1
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: stuck-1-server-0-0
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 9078b987-4f47-414b-8c52-8a71376458ae
  uid: fc50e47f-cd2d-42e3-a668-f9e785826956
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: stuck-1-server-0-0.e2e-fng4t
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
      name: kube-api-access-hqqhb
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
  - name: kube-api-access-hqqhb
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
    lastTransitionTime: "2026-12-27T13:50:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:40Z"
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
        startedAt: "2026-12-27T13:50:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: stuck-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-27T13:50:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: stuck-1
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: stuck-1-server-0-1
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 9078b987-4f47-414b-8c52-8a71376458ae
  uid: f5a1a06b-8774-49da-981d-ac52ef69324c
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: stuck-1-server-0-0.e2e-fng4t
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
      name: kube-api-access-frd68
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
  - name: kube-api-access-frd68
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
    lastTransitionTime: "2026-12-27T13:50:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-27T13:50:40Z"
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
        startedAt: "2026-12-27T13:50:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2026-12-27T13:50:40Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-27T13:50:51Z"
  generation: 1
  name: gateway
  namespace: e2e-fng4t
  uid: b0ac83d0-7a93-4329-acc9-c8299413ea71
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
  creationTimestamp: "2026-12-27T13:50:51Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: answering
  name: answering
  namespace: e2e-fng4t
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: 011ef780-9fa2-46ac-a68b-94d1654131ee
  uid: 85c00fb2-d345-41f6-a741-1c6910f8af78
spec:
  hostnames:
  - llm.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-fng4t
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: answering
      port: 8000
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-27T13:50:52Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:50:52Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:50:52Z"
      message: '{"draining":{"answering-1-server-0-0/79dba6ec-0b95-431e-9f74-3df0c2adcbbf/2026-12-27T13:50:52Z":2},"time":"2026-12-27T13:50:52Z"}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: example.com/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: e2e-fng4t
      sectionName: http
