# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:33:44Z"
  generation: 3
  name: answering
  namespace: e2e-j9rld
  uid: c9716fd3-67fe-434e-8b80-42a55835fa95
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
  - lastTransitionTime: "2027-01-03T00:33:45Z"
    message: no ServingGroup waits for revision answering-846cd8d45d
    observedGeneration: 3
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:45Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:56Z"
    message: Pod "answering-1-server-0-0" is no longer needed and waits for the open
      requests of its ServingGroup
    observedGeneration: 3
    reason: PodTerminating
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:45Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 3
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:46Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:33:46Z"
    message: accepted by Gateway controller "example.com/gateway-controller"
    observedGeneration: 3
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:33:45Z"
    message: asks for host "llm.example.com" on listener "http" of Gateway e2e-j9rld/gateway
    observedGeneration: 3
    reason: Claimed
    status: "True"
    type: HostClaimed
  currentReplicas: 1
  currentRevision: answering-846cd8d45d
  host:
    admitted: true
    claim: e2e-j9rld/gateway/http/llm.example.com
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=answering,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: answering-846cd8d45d
  observedGeneration: 3
  openRequests:
  - count: 2
    deadline: "2027-01-03T00:43:56Z"
    group: answering-1
    pod: answering-1-server-0-0
  pluginsRecorded: true
  removals:
  - createdUntil: "2027-01-03T00:33:45Z"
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
  creationTimestamp: "2027-01-03T00:33:42Z"
  generation: 1
  name: exited
  namespace: e2e-j9rld
  uid: 721734d3-083d-43d6-8b89-9f91fd5554fc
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
  - lastTransitionTime: "2027-01-03T00:33:42Z"
    message: no ServingGroup waits for revision exited-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:43Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:43Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:43Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:43Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: exited-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=exited,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: exited-846cd8d45d
  observedGeneration: 1
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: exited-0
    lastExit: 'exit code 1: Error: ValueError: the model does not fit'
    lastRecoveryTime: "2027-01-03T00:33:43Z"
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
  creationTimestamp: "2027-01-03T00:33:43Z"
  generation: 2
  name: moving
  namespace: e2e-j9rld
  uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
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
  - lastTransitionTime: "2027-01-03T00:33:43Z"
    message: no ServingGroup waits for revision moving-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:44Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:44Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:44Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:44Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 2
  currentRevision: moving-846cd8d45d
  drains:
  - node: node-1
    pods:
    - moving-0-server-0-0
    refused:
    - moving-0-server-0-0
    time: "2027-01-03T00:33:44Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=moving,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: moving-846cd8d45d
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
    node: node-1
    position: 0
  updateRevision: moving-846cd8d45d
  updatedReplicas: 2
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:33:24Z"
  generation: 1
  name: stuck
  namespace: e2e-j9rld
  uid: 3389df11-2e3f-4d6d-b586-acd963d46927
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
  - lastTransitionTime: "2027-01-03T00:33:25Z"
    message: no ServingGroup waits for revision stuck-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:42Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:42Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:42Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:42Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:33:42Z"
    message: 'Pod "stuck-0-server-0-0" is stuck in Terminating: the kubelet of node
      "node-1" has not stopped it; replacements get other names'
    observedGeneration: 1
    reason: PodTerminating
    status: "True"
    type: PodsStuck
  currentReplicas: 1
  currentRevision: stuck-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=stuck,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: stuck-846cd8d45d
  observedGeneration: 1
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: stuck-1
    lastRecoveryTime: "2027-01-03T00:33:26Z"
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
  creationTimestamp: "2027-01-03T00:33:45Z"
  labels:
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
  name: answering-846cd8d45d
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: 6a2bbd94-17e5-4d71-b688-ae435019d779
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
  creationTimestamp: "2027-01-03T00:33:42Z"
  labels:
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/revision: 846cd8d45d
  name: exited-846cd8d45d
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 721734d3-083d-43d6-8b89-9f91fd5554fc
  uid: 4be25814-bc48-40e5-b70e-a6f360d2226c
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
  creationTimestamp: "2027-01-03T00:33:43Z"
  labels:
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moving-846cd8d45d
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: 702f0551-8bb0-40a3-93e7-2e4e6cdce399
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
  creationTimestamp: "2027-01-03T00:33:25Z"
  labels:
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/revision: 846cd8d45d
  name: stuck-846cd8d45d
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 3389df11-2e3f-4d6d-b586-acd963d46927
  uid: 524a318d-704a-4368-8746-77a450f11d6c
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: answering
  creationTimestamp: "2027-01-03T00:33:45Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: answering-0
    modelserving.volcano.sh/group-name: answering-0
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
  name: answering-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: d133249b-6b1f-4948-8724-0957a5d0c5b2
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
  - lastTransitionTime: "2027-01-03T00:33:45Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 44bc2cc5-859d-470b-a95e-7634670796b7
    type: Unschedulable
  - lastTransitionTime: "2027-01-03T00:33:45Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 44195ae0-4dd2-4ce3-984a-713f45b8427a
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: answering
  creationTimestamp: "2027-01-03T00:33:45Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: answering-1
    modelserving.volcano.sh/group-name: answering-1
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
  name: answering-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: af96e66e-54c4-4cec-bf80-29e23a720954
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
  - lastTransitionTime: "2027-01-03T00:33:45Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 44195ae0-4dd2-4ce3-984a-713f45b8427a
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: exited
  creationTimestamp: "2027-01-03T00:33:42Z"
  generation: 5
  labels:
    modelinfer.volcano.sh/name: exited-0
    modelserving.volcano.sh/group-name: exited-0
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/revision: 846cd8d45d
  name: exited-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 721734d3-083d-43d6-8b89-9f91fd5554fc
  uid: 0fa307ca-159c-4f3c-8187-b30881f479eb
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
  - lastTransitionTime: "2027-01-03T00:33:43Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 05a29f2f-cca4-401c-9213-8351c7765f79
    type: Scheduled
  - lastTransitionTime: "2027-01-03T00:33:43Z"
    message: '1/2 tasks in gang unschedulable: pod group is not ready, 1 Failed, 1
      Running, 2 minAvailable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 01e88cd5-d2c6-4d39-82be-e6744160c1dc
    type: Unschedulable
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving
  creationTimestamp: "2027-01-03T00:33:43Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: moving-0
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moving-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: 63a6a54d-4790-4ef2-9841-1c706754cb1a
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
  - lastTransitionTime: "2027-01-03T00:33:44Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 36709dc1-6429-4ce9-9bbd-df33ea1ff7e7
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving
  creationTimestamp: "2027-01-03T00:33:44Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: moving-1
    modelserving.volcano.sh/group-name: moving-1
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moving-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: 9638e931-e8b7-4e8e-9cad-221de86afaa5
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
  - lastTransitionTime: "2027-01-03T00:33:44Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 05d25382-1d12-4d32-9f4c-c3fae73e51d1
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: stuck
  creationTimestamp: "2027-01-03T00:33:42Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: stuck-1
    modelserving.volcano.sh/group-name: stuck-1
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/revision: 846cd8d45d
  name: stuck-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 3389df11-2e3f-4d6d-b586-acd963d46927
  uid: e4177406-a393-4acc-a43a-f99089e6b756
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
  - lastTransitionTime: "2027-01-03T00:33:42Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 868a1275-b1a2-4fbc-8e8d-d4ce55c65c6a
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:33:45Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: answering
  name: answering
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: 0f275ee9-c19d-47ea-b26e-5c3fc03d08c4
spec:
  clusterIP: 10.96.5.63
  clusterIPs:
  - 10.96.5.63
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
  creationTimestamp: "2027-01-03T00:33:45Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: answering-0
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: answering-0-server-0-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: c204669b-dfcc-4702-b046-d298b6353667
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
  creationTimestamp: "2027-01-03T00:33:45Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: answering-1
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: answering-1-server-0-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: 8fc7be94-02b0-4633-b7b6-a0975d535357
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
  creationTimestamp: "2027-01-03T00:33:42Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: exited-0
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: exited-0-server-0-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 721734d3-083d-43d6-8b89-9f91fd5554fc
  uid: 5ec81389-bea9-443d-9b55-dc4880255b3e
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
  creationTimestamp: "2027-01-03T00:33:43Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moving-0-server-0-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: 17a20a3a-5616-4410-8a44-b54f5542601a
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
  creationTimestamp: "2027-01-03T00:33:44Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moving-1
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moving-1-server-0-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: 5c73dcfc-7926-4219-926e-80b143d5f28a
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
  creationTimestamp: "2027-01-03T00:33:42Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: stuck-1
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: stuck-1-server-0-0
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 3389df11-2e3f-4d6d-b586-acd963d46927
  uid: 29b0e63f-6ebd-4967-abb1-54db4fa05885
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
  creationTimestamp: "2027-01-03T00:33:45Z"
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
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: c628d4c3-ad14-49f4-ba6c-c2097073895c
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: answering-0-server-0-0.e2e-j9rld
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
      name: kube-api-access-cw4g7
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
  - name: kube-api-access-cw4g7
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
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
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
        startedAt: "2027-01-03T00:33:45Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.48
  podIPs:
  - ip: 10.244.0.48
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: answering-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:45Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: answering-0
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: answering-0-server-0-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: 5ec4e4bc-fe3a-471a-b001-05f46e7c822a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: answering-0-server-0-0.e2e-j9rld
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
      name: kube-api-access-5ndmr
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
  - name: kube-api-access-5ndmr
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
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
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
        startedAt: "2027-01-03T00:33:45Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.53
  podIPs:
  - ip: 10.244.0.53
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/served-until: "2027-01-03T00:33:56Z"
    scheduling.k8s.io/group-name: answering-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:45Z"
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
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: 24d671b1-cee9-42dd-8fc4-bab00986cb24
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: answering-1-server-0-0.e2e-j9rld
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
      name: kube-api-access-r866s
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
  - name: kube-api-access-r866s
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
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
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
        startedAt: "2027-01-03T00:33:45Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: answering-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:45Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: answering-1
    modelserving.volcano.sh/name: answering
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: answering-1-server-0-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: db31c352-f2e6-4b1c-a85e-02e79593ee60
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: answering-1-server-0-0.e2e-j9rld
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
      name: kube-api-access-p6s9f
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
  - name: kube-api-access-p6s9f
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
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:45Z"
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
        startedAt: "2027-01-03T00:33:45Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.58
  podIPs:
  - ip: 10.244.0.58
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:45Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: exited-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:43Z"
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
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 721734d3-083d-43d6-8b89-9f91fd5554fc
  uid: 7f2b89eb-6cbd-4dfb-83d3-75d3802259de
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: exited-0-server-0-0.e2e-j9rld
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
      name: kube-api-access-498jh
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
  - name: kube-api-access-498jh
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
    lastTransitionTime: "2027-01-03T00:33:43Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:43Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:43Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:43Z"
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
        startedAt: "2027-01-03T00:33:43Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:43Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: exited-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:43Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: exited-0
    modelserving.volcano.sh/name: exited
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: exited-0-server-0-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: exited
    uid: 721734d3-083d-43d6-8b89-9f91fd5554fc
  uid: c4b5eb6b-9856-4266-b32c-b1b9c5ced174
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: exited-0-server-0-0.e2e-j9rld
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
      name: kube-api-access-gz5z5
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
  - name: kube-api-access-gz5z5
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
    lastTransitionTime: "2027-01-03T00:33:43Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:43Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:43Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:43Z"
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
        startedAt: "2027-01-03T00:33:43Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:43Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:43Z"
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
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: d2f905db-912a-4703-96bd-34bb5ddfa4e5
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-0-server-0-0.e2e-j9rld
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
      name: kube-api-access-zp2hq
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
  - name: kube-api-access-zp2hq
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
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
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
        startedAt: "2027-01-03T00:33:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.33
  podIPs:
  - ip: 10.244.0.33
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:43Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: moving-0
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moving-0-server-0-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: 8a42c6a5-152e-44ea-9933-073099eff84e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-0-server-0-0.e2e-j9rld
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
      name: kube-api-access-s48nr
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
  - name: kube-api-access-s48nr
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
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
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
        startedAt: "2027-01-03T00:33:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.39
  podIPs:
  - ip: 10.244.0.39
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:44Z"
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
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: 0269d745-3dfb-476a-9cd1-2be76eaabea3
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-1-server-0-0.e2e-j9rld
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
      name: kube-api-access-clbk5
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
  - name: kube-api-access-clbk5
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
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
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
        startedAt: "2027-01-03T00:33:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.20
  podIPs:
  - ip: 10.244.0.20
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moving-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:44Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: moving-1
    modelserving.volcano.sh/name: moving
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moving-1-server-0-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moving
    uid: 94815140-cb3b-47e3-b0f5-b26a0b1e0264
  uid: 7088aed7-4dc0-491e-9ab7-6d91a47167dc
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moving-1-server-0-0.e2e-j9rld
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
      name: kube-api-access-lbkz5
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
  - name: kube-api-access-lbkz5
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
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:44Z"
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
        startedAt: "2027-01-03T00:33:44Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.67
  podIPs:
  - ip: 10.244.0.67
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:44Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: stuck-0
    test.gangway.dev/stop-delay: 1h
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:25Z"
  deletionGracePeriodSeconds: 1
  deletionTimestamp: "2027-01-03T00:33:27Z"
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
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 3389df11-2e3f-4d6d-b586-acd963d46927
  uid: 1a43e19f-7bfb-48a1-9efe-36e3e611945e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: stuck-0-server-0-0.e2e-j9rld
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
      name: kube-api-access-v5fdn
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
  - name: kube-api-access-v5fdn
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
    lastTransitionTime: "2027-01-03T00:33:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:26Z"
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
        startedAt: "2027-01-03T00:33:26Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: stuck-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:42Z"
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
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 3389df11-2e3f-4d6d-b586-acd963d46927
  uid: 541f7f2a-b343-4e55-bd06-0a4c0596d186
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: stuck-1-server-0-0.e2e-j9rld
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
      name: kube-api-access-68psk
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
  - name: kube-api-access-68psk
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
    lastTransitionTime: "2027-01-03T00:33:42Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:42Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:42Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:42Z"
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
        startedAt: "2027-01-03T00:33:42Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.31
  podIPs:
  - ip: 10.244.0.31
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:42Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: stuck-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:42Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: stuck-1
    modelserving.volcano.sh/name: stuck
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: stuck-1-server-0-1
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stuck
    uid: 3389df11-2e3f-4d6d-b586-acd963d46927
  uid: eb14c00b-2884-4bdf-9577-60b171038187
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: stuck-1-server-0-0.e2e-j9rld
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
      name: kube-api-access-8n7bl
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
  - name: kube-api-access-8n7bl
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
    lastTransitionTime: "2027-01-03T00:33:42Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:42Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:42Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:42Z"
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
        startedAt: "2027-01-03T00:33:42Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.65
  podIPs:
  - ip: 10.244.0.65
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:42Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2027-01-03T00:33:45Z"
  generation: 1
  name: gateway
  namespace: e2e-j9rld
  uid: 7994769c-3816-4956-b836-f67684fcfd29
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
  creationTimestamp: "2027-01-03T00:33:46Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: answering
  name: answering
  namespace: e2e-j9rld
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: answering
    uid: c9716fd3-67fe-434e-8b80-42a55835fa95
  uid: 09d32acf-3f8e-4c12-b052-2ade69e8474c
spec:
  hostnames:
  - llm.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-j9rld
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
    - lastTransitionTime: "2027-01-03T00:33:56Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:33:56Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:33:56Z"
      message: '{"draining":{"answering-1-server-0-0/24d671b1-cee9-42dd-8fc4-bab00986cb24/2027-01-03T00:33:56Z":2},"time":"2027-01-03T00:33:56Z"}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: example.com/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: e2e-j9rld
      sectionName: http
