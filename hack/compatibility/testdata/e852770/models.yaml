# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:32:39Z"
  generation: 1
  name: gang
  namespace: e2e-jv95v
  uid: 901138bf-7786-4718-9d0a-69b6631d3d00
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
  - lastTransitionTime: "2027-01-03T00:32:39Z"
    message: no ServingGroup waits for revision gang-6d76d4547d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:40Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:40Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:40Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:39Z"
    message: no Gateway controller has reported a status for HTTPRoute "gang" yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:32:39Z"
    message: asks for host "gang.example.local" on listener "http" of Gateway e2e-jv95v/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:32:39Z"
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
    claim: e2e-jv95v/gateway/http/gang.example.local
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=gang,modelserving.volcano.sh/role-id=prefill-0
  lastServedRevision: gang-6d76d4547d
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
  creationTimestamp: "2027-01-03T00:33:15Z"
  generation: 2
  name: moved
  namespace: e2e-jv95v
  uid: 524f493e-13bb-46ac-8e71-70da78cba0d2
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
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    message: no ServingGroup waits for revision moved-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:16Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:16Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: moved-846cd8d45d
  drains:
  - admitted:
    - pod: moved-0-server-0-0
      time: "2027-01-03T00:33:16Z"
    node: node-0
    pods:
    - moved-0-server-0-0
    - moved-0-server-0-1
    refused:
    - moved-0-server-0-0
    time: "2027-01-03T00:33:15Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=moved,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: moved-846cd8d45d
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
  creationTimestamp: "2027-01-03T00:33:16Z"
  generation: 2
  name: moved-role
  namespace: e2e-jv95v
  uid: fec3269c-93e8-427d-b188-9a523d00e17b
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
  - lastTransitionTime: "2027-01-03T00:33:16Z"
    message: no ServingGroup waits for revision moved-role-846cd8d45d
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:17Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:17Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:17Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:17Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: moved-role-846cd8d45d
  drains:
  - admitted:
    - pod: moved-role-0-server-0-0
      time: "2027-01-03T00:33:18Z"
    node: node-1
    pods:
    - moved-role-0-server-0-0
    refused:
    - moved-role-0-server-0-0
    time: "2027-01-03T00:33:17Z"
  labelSelector: gangway.dev/counted=true,modelserving.volcano.sh/name=moved-role
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 1
  roles:
  - currentRevision: moved-role-846cd8d45d
    lastServedRevision: moved-role-846cd8d45d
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  name: pair
  namespace: e2e-jv95v
  uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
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
  - lastTransitionTime: "2027-01-03T00:32:58Z"
    message: no ServingGroup waits for revision pair-f94cc8cf8
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:59Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:58Z"
    message: no Gateway controller has reported a status for HTTPRoute "pair" yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:32:58Z"
    message: asks for host "pair.example.local" on listener "http" of Gateway e2e-jv95v/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:32:58Z"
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
    claim: e2e-jv95v/gateway/http/pair.example.local
    models:
    - qwen
    - chat
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=pair,modelserving.volcano.sh/role-id=prefill-0
  lastServedRevision: pair-f94cc8cf8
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  generation: 2
  name: partition
  namespace: e2e-jv95v
  uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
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
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: no ServingGroup waits for revision partition-5c9557f447; the partition
      keeps 1 at an earlier revision
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: partition-5564598654
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=partition,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: partition-5c9557f447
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  generation: 2
  name: paused
  namespace: e2e-jv95v
  uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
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
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: the rollout is paused; 0 of 2 ServingGroups have revision paused-bfcbf9784
    observedGeneration: 2
    reason: RolloutPaused
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 2
  currentRevision: paused-846cd8d45d
  fallbackRevision: paused-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=paused,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: paused-846cd8d45d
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
  creationTimestamp: "2027-01-03T00:33:11Z"
  generation: 4
  name: paused-share
  namespace: e2e-jv95v
  uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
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
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    message: the rollout is paused; 1 of 4 ServingGroups have revision paused-share-5c98c49c9d
    observedGeneration: 4
    reason: RolloutPaused
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 4
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 4
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 4
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 4
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: paused-share-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=paused-share,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: paused-share-5c98c49c9d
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  name: pending
  namespace: e2e-jv95v
  uid: 45c123b3-5437-4567-8fa0-032b73eb2766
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
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: no ServingGroup waits for revision pending-5dc5cdf6c4
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: '0 of 1 ServingGroups are available: ServingGroup "pending-0": 0 of the
      2 Pods that its gang requires are scheduled: it needs 2 Pods with 1000 nvidia.com/gpu
      each; Volcano finds too little room in the cluster or in the queue'
    observedGeneration: 1
    reason: GangPending
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 'ServingGroup "pending-0": 0 of the 2 Pods that its gang requires are
      scheduled: it needs 2 Pods with 1000 nvidia.com/gpu each; Volcano finds too
      little room in the cluster or in the queue'
    observedGeneration: 1
    reason: GangPending
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 'ServingGroup "pending-0": 0 of the 2 Pods that its gang requires are
      scheduled: it needs 2 Pods with 1000 nvidia.com/gpu each; Volcano finds too
      little room in the cluster or in the queue'
    observedGeneration: 1
    reason: GangPending
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 'ServingGroup "pending-0": 0 of the 2 Pods that its gang requires are
      scheduled: it needs 2 Pods with 1000 nvidia.com/gpu each; Volcano finds too
      little room in the cluster or in the queue'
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  generation: 1
  name: plain
  namespace: e2e-jv95v
  uid: 9e9c3276-bc3c-43d0-87b6-d8ea3027b5e2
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
  - lastTransitionTime: "2027-01-03T00:32:40Z"
    message: no ServingGroup waits for revision plain-6499c777d9
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:40Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: plain-6499c777d9
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=plain,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: plain-6499c777d9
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  name: recovered
  namespace: e2e-jv95v
  uid: 53672a1e-3d52-4b88-8db6-b94cdf6a9bc1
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
  - lastTransitionTime: "2027-01-03T00:32:40Z"
    message: no ServingGroup waits for revision recovered-846cd8d45d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:32:57Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: recovered-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=recovered,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: recovered-846cd8d45d
  observedGeneration: 1
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: recovered-0
    lastRecoveryTime: "2027-01-03T00:32:57Z"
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
  creationTimestamp: "2027-01-03T00:33:06Z"
  generation: 3
  name: role-share
  namespace: e2e-jv95v
  uid: 67c530c9-cc04-420c-ac12-fa365f517f23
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
  - lastTransitionTime: "2027-01-03T00:33:10Z"
    message: no ServingGroup waits for revision role-share-5c98c49c9d; the partition
      keeps 1 at an earlier revision
    observedGeneration: 3
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:11Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:11Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:11Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 3
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:11Z"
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
    lastServedRevision: role-share-5c98c49c9d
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
  creationTimestamp: "2027-01-03T00:32:59Z"
  generation: 3
  name: share
  namespace: e2e-jv95v
  uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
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
  - lastTransitionTime: "2027-01-03T00:33:06Z"
    message: no ServingGroup waits for revision share-5c98c49c9d; the partition keeps
      3 at an earlier revision
    observedGeneration: 3
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:33:06Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:33:06Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:33:06Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 3
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:33:06Z"
    message: 4 of 4 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 3
  currentRevision: share-846cd8d45d
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=share,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: share-5c98c49c9d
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
  creationTimestamp: "2027-01-03T00:32:41Z"
  generation: 1
  name: qwen-demo
  namespace: e2e-jv95v
  uid: 295872f3-ee38-4ef0-bdc1-851deff9e70a
spec:
  engineArgs:
    dtype: auto
    maxModelLen: 4096
    maxNumSeqs: 8
    omit:
    - maxNumSeqs
  extraArgs:
  - --enable-auto-tool-choice
  - --tool-call-parser=hermes
  gatewayRef:
    host: llm.example.local
    name: gateway
    namespace: e2e-jv95v
    paths:
    - /v1
    - /health
    sectionName: http
  image: vllm/vllm-openai:v0.36.0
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
  - lastTransitionTime: "2027-01-03T00:32:42Z"
    message: 'Deployment "qwen-demo": 1 of 1 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: PersistentVolumeClaim "models" is bound
    observedGeneration: 1
    reason: PVCBound
    status: "True"
    type: StorageReady
  - lastTransitionTime: "2027-01-03T00:32:42Z"
    message: 1 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasReady
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: no Gateway controller has reported a status for HTTPRoute "qwen-demo"
      yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: asks for host "llm.example.local" on listener "http" of Gateway e2e-jv95v/gateway
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    message: no Gateway controller has reported a status for HTTPRoute "qwen-demo"
      yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: Ready
  deploymentName: qwen-demo
  gatewayRefName: gateway
  gatewayRefNamespace: e2e-jv95v
  host:
    admitted: true
    claim: e2e-jv95v/gateway/http/llm.example.local
    models:
    - '*'
  httpRouteName: qwen-demo
  labelSelector: gangway.dev/vllmservice=qwen-demo
  message: no Gateway controller has reported a status for HTTPRoute "qwen-demo" yet
  observedGeneration: 1
  phase: Running
  podDefaults:
    version: 7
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  labels:
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
  name: gang-6d76d4547d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 8a25308a-a9aa-4c61-854b-5159bd237601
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
  creationTimestamp: "2027-01-03T00:33:15Z"
  labels:
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moved-846cd8d45d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 524f493e-13bb-46ac-8e71-70da78cba0d2
  uid: e9e26377-8e9a-4e54-9f59-61b28efeba68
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
  creationTimestamp: "2027-01-03T00:33:16Z"
  labels:
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moved-role-846cd8d45d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: fec3269c-93e8-427d-b188-9a523d00e17b
  uid: 644426f9-13c5-4683-9198-8d98bd8e267d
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
  name: pair-f94cc8cf8
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 8a1b2882-6ada-4513-92dc-28e800e03b1a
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  labels:
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: "5564598654"
  name: partition-5564598654
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
  uid: 17f0c798-de8f-4152-bc66-31d7316d157e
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
    gangway.dev/rollout: '{"":{"currentRevision":"partition-5564598654","lastServedRevision":"partition-5c9557f447"}}'
  creationTimestamp: "2027-01-03T00:32:57Z"
  labels:
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: 5c9557f447
  name: partition-5c9557f447
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
  uid: 647a5ebe-a872-4eff-bf58-14b1ddc05583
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  labels:
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-846cd8d45d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: 29c87186-ff3b-4a78-ac59-95932c94264e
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
    gangway.dev/rollout: '{"":{"currentRevision":"paused-846cd8d45d","lastServedRevision":"paused-846cd8d45d"}}'
  creationTimestamp: "2027-01-03T00:32:57Z"
  labels:
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: bfcbf9784
  name: paused-bfcbf9784
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: b93d41f9-74e0-4f4e-b302-bc4d8d56ccaf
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
    gangway.dev/rollout: '{"":{"currentRevision":"paused-share-846cd8d45d","lastServedRevision":"paused-share-5c98c49c9d"}}'
  creationTimestamp: "2027-01-03T00:33:14Z"
  labels:
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: paused-share-5c98c49c9d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 1f3d5bfd-3eac-4a23-96ed-9acd49a975ef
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
  creationTimestamp: "2027-01-03T00:33:11Z"
  labels:
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-share-846cd8d45d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: de1ff304-fbea-43d0-b304-20fd83af06ac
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
    gangway.dev/rollout: '{"":{"currentRevision":"paused-share-846cd8d45d","lastServedRevision":"paused-share-bfcbf9784"}}'
  creationTimestamp: "2027-01-03T00:33:12Z"
  labels:
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
  name: paused-share-bfcbf9784
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 6216747a-d78e-49f0-800e-bca8c09485d8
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
  creationTimestamp: "2027-01-03T00:32:41Z"
  labels:
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/revision: 5dc5cdf6c4
  name: pending-5dc5cdf6c4
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: 45c123b3-5437-4567-8fa0-032b73eb2766
  uid: d65bf97e-319c-4426-9b44-cc8294f1b710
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  labels:
    modelserving.volcano.sh/name: plain
    modelserving.volcano.sh/revision: 6499c777d9
  name: plain-6499c777d9
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: plain
    uid: 9e9c3276-bc3c-43d0-87b6-d8ea3027b5e2
  uid: 7690f3fb-412f-4cca-bd71-80d13a22adc2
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  labels:
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/revision: 846cd8d45d
  name: recovered-846cd8d45d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: 53672a1e-3d52-4b88-8db6-b94cdf6a9bc1
  uid: a6345ba4-75ba-4a7c-9624-33ff6fb5504c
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
    gangway.dev/rollout: '{"":{"currentRevision":"role-share-846cd8d45d"},"server":{"currentRevision":"role-share-846cd8d45d","lastServedRevision":"role-share-5c98c49c9d"}}'
  creationTimestamp: "2027-01-03T00:33:09Z"
  labels:
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: role-share-5c98c49c9d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: b44622a6-6ccb-4b88-928d-f04e70131a03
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
  creationTimestamp: "2027-01-03T00:33:06Z"
  labels:
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: role-share-846cd8d45d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 74cda1f0-ddcf-4002-bfad-f0b724d72afd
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
    gangway.dev/rollout: '{"":{"currentRevision":"role-share-846cd8d45d"},"server":{"currentRevision":"role-share-846cd8d45d","lastServedRevision":"role-share-bfcbf9784"}}'
  creationTimestamp: "2027-01-03T00:33:07Z"
  labels:
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: bfcbf9784
  name: role-share-bfcbf9784
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 4cec694a-7ab8-4778-b9b0-1c5c5ac707b8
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
    gangway.dev/rollout: '{"":{"currentRevision":"share-846cd8d45d","lastServedRevision":"share-5c98c49c9d"}}'
  creationTimestamp: "2027-01-03T00:33:04Z"
  labels:
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: share-5c98c49c9d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: c34a9f85-8d6f-4786-8479-504b6b0217ff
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
  creationTimestamp: "2027-01-03T00:32:59Z"
  labels:
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: share-846cd8d45d
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 9f9424c6-c6cd-4b20-8e29-f119754f9dea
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
    gangway.dev/rollout: '{"":{"currentRevision":"share-846cd8d45d","lastServedRevision":"share-bfcbf9784"}}'
  creationTimestamp: "2027-01-03T00:33:02Z"
  labels:
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: bfcbf9784
  name: share-bfcbf9784
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 1f8a46fd-40b0-4b6e-8817-cbadd4ca8e33
revision: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang
  creationTimestamp: "2027-01-03T00:32:39Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: gang-0
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
  name: gang-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: b30f21ad-8824-4075-ba86-b5ee60f248f3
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
  - lastTransitionTime: "2027-01-03T00:32:40Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: e08c7d97-e2a6-4454-af9b-a1be72ce6621
    type: Scheduled
  phase: Running
  running: 8
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved
  creationTimestamp: "2027-01-03T00:33:16Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: moved-1
    modelserving.volcano.sh/group-name: moved-1
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moved-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 524f493e-13bb-46ac-8e71-70da78cba0d2
  uid: 22f7bd5b-6911-40ce-8ec1-eb99cfc48cd5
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
  - lastTransitionTime: "2027-01-03T00:33:16Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 2fc02f96-9e86-41b9-9ef3-75c968b75404
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-role
  creationTimestamp: "2027-01-03T00:33:16Z"
  generation: 6
  labels:
    modelinfer.volcano.sh/name: moved-role-0
    modelserving.volcano.sh/group-name: moved-role-0
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/revision: 846cd8d45d
  name: moved-role-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: fec3269c-93e8-427d-b188-9a523d00e17b
  uid: 6d0fa151-d7fd-4148-9b16-fbe3c04c1a37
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
  - lastTransitionTime: "2027-01-03T00:33:18Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 71e58767-cc63-4ef8-9564-f0040a93c1b0
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: pair-0
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
  name: pair-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 8cea1035-cea7-420b-b205-a491c67d78b2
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
  - lastTransitionTime: "2027-01-03T00:32:58Z"
    message: '8/2 tasks in gang unschedulable: pod group is not ready, 2 Pending,
      8 minAvailable; Pending: 2 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 87820ff0-b6eb-4626-87d7-2c7f5a87c78f
    type: Unschedulable
  - lastTransitionTime: "2027-01-03T00:32:59Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: b0f4d7c1-dc1f-489d-b4d2-9ede9be3dc47
    type: Scheduled
  phase: Running
  running: 16
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: partition
  creationTimestamp: "2027-01-03T00:32:39Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: partition-0
    modelserving.volcano.sh/group-name: partition-0
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: "5564598654"
  name: partition-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
  uid: 1dd2d6e5-2694-46d4-801b-aa2ae6048274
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
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: d1c672cb-ed64-40b5-9484-472991ad538e
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: partition
  creationTimestamp: "2027-01-03T00:32:57Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: partition-1
    modelserving.volcano.sh/group-name: partition-1
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/revision: 5c9557f447
  name: partition-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
  uid: bc38559a-5621-4b79-b8f2-23c9ed697e3e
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
  - lastTransitionTime: "2027-01-03T00:32:58Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: cf276e02-edff-4938-984c-87bca786c24a
    type: Scheduled
  phase: Running
  running: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: paused-0
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: 476b6735-0ace-4831-9dfd-36b20682f982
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
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: d1c672cb-ed64-40b5-9484-472991ad538e
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: paused-1
    modelserving.volcano.sh/group-name: paused-1
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: 7d76f671-18d4-46fb-8ef9-93228235716a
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
  - lastTransitionTime: "2027-01-03T00:32:40Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: e08c7d97-e2a6-4454-af9b-a1be72ce6621
    type: Unschedulable
  - lastTransitionTime: "2027-01-03T00:32:42Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 9d9eafa7-ed82-4926-a78b-fe40728619b4
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share
  creationTimestamp: "2027-01-03T00:33:11Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: paused-share-0
    modelserving.volcano.sh/group-name: paused-share-0
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: paused-share-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: a70ae174-d3c3-4754-b437-630a6f8ac221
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
  - lastTransitionTime: "2027-01-03T00:33:12Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: a0d46560-03d9-4f7f-9b11-76ce90dd86d7
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share
  creationTimestamp: "2027-01-03T00:33:14Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: paused-share-1
    modelserving.volcano.sh/group-name: paused-share-1
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
  name: paused-share-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: cb5310c7-2930-42e0-9246-59f9f44117f4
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
  - lastTransitionTime: "2027-01-03T00:33:14Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 9062eb97-a938-4e67-86df-4fe98485dd7f
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share
  creationTimestamp: "2027-01-03T00:33:13Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: paused-share-2
    modelserving.volcano.sh/group-name: paused-share-2
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
  name: paused-share-2
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: d94ba84b-c949-4a4b-b26e-0bfb2bbb5598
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
  - lastTransitionTime: "2027-01-03T00:33:14Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 4a1666e5-fd69-4aa2-abaa-e58bbfaf6194
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share
  creationTimestamp: "2027-01-03T00:33:15Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: paused-share-3
    modelserving.volcano.sh/group-name: paused-share-3
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: paused-share-3
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: ba3e34c9-1c86-45cb-883d-fb893c7c0c29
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
  - lastTransitionTime: "2027-01-03T00:33:15Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: e2cccddc-c5da-4295-99b3-b8d6bd547520
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: pending
  creationTimestamp: "2027-01-03T00:32:41Z"
  generation: 2
  labels:
    modelinfer.volcano.sh/name: pending-0
    modelserving.volcano.sh/group-name: pending-0
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/revision: 5dc5cdf6c4
  name: pending-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: 45c123b3-5437-4567-8fa0-032b73eb2766
  uid: 5b100448-b677-4952-ad77-f30c99ee2b82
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
  - lastTransitionTime: "2027-01-03T00:32:42Z"
    message: '2/2 tasks in gang unschedulable: pod group is not ready, 2 Pending,
      2 minAvailable; Pending: 2 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 9d9eafa7-ed82-4926-a78b-fe40728619b4
    type: Unschedulable
  phase: Pending
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: recovered
  creationTimestamp: "2027-01-03T00:32:57Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: recovered-0
    modelserving.volcano.sh/group-name: recovered-0
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/revision: 846cd8d45d
  name: recovered-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: 53672a1e-3d52-4b88-8db6-b94cdf6a9bc1
  uid: 22254784-1df5-4690-9cd1-61c596ab9c65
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
  - lastTransitionTime: "2027-01-03T00:32:58Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: cf276e02-edff-4938-984c-87bca786c24a
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share
  creationTimestamp: "2027-01-03T00:33:06Z"
  generation: 17
  labels:
    modelinfer.volcano.sh/name: role-share-0
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: role-share-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 10539f8c-898a-404b-adc4-85765e86560c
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
  - lastTransitionTime: "2027-01-03T00:33:10Z"
    message: '2/6 tasks in gang unschedulable: pod group is not ready, 6 Running,
      8 minAvailable'
    reason: NotEnoughResources
    status: "True"
    transitionID: addcee22-8918-453a-bf27-b8c79f9b7c75
    type: Unschedulable
  - lastTransitionTime: "2027-01-03T00:33:11Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 9a4d9dba-134f-479e-a1fc-ac64b428fafe
    type: Scheduled
  phase: Running
  running: 8
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: share
  creationTimestamp: "2027-01-03T00:32:59Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: share-0
    modelserving.volcano.sh/group-name: share-0
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: share-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: b6a088c3-e7f0-4766-a482-c528e78b5ac0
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
  - lastTransitionTime: "2027-01-03T00:33:01Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: a7613281-0e6d-48b0-a074-73b71a7d63b7
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: share
  creationTimestamp: "2027-01-03T00:33:05Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: share-1
    modelserving.volcano.sh/group-name: share-1
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 5c98c49c9d
  name: share-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 3a2b28a3-7774-4e31-93fe-3637fc101a8a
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
  - lastTransitionTime: "2027-01-03T00:33:06Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 33626da7-e87b-49d1-ba8f-010476e52157
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: share
  creationTimestamp: "2027-01-03T00:33:05Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: share-2
    modelserving.volcano.sh/group-name: share-2
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: share-2
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 318649c2-ed72-43bb-b8d0-1535a98c904f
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
  - lastTransitionTime: "2027-01-03T00:33:05Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 94b92f32-20ac-43fc-92ed-1ae0cfcce986
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: share
  creationTimestamp: "2027-01-03T00:33:04Z"
  generation: 3
  labels:
    modelinfer.volcano.sh/name: share-3
    modelserving.volcano.sh/group-name: share-3
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
  name: share-3
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: dc26b3ee-04fd-4184-bae0-9e337eb64111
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
  - lastTransitionTime: "2027-01-03T00:33:05Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 3f5fc253-3e25-448c-bd16-7544cf76ec07
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:32:39Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: gang
  name: gang
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: e49d2b27-d131-4f30-9033-26357aa42a63
spec:
  clusterIP: 10.96.185.225
  clusterIPs:
  - 10.96.185.225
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
  name: gang-0-decode-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: dfe785f4-1771-4473-9142-d0fefed71d2e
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
  name: gang-0-decode-1-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 33d027ec-45fd-4393-8228-aff7528c409a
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
  name: gang-0-prefill-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: a69bab7c-1eb1-4f7b-a3a7-5a7e07b73523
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
  name: gang-0-prefill-1-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 490aa0a1-8e1d-4174-8a1b-37e47b7557a3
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
  creationTimestamp: "2027-01-03T00:33:16Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moved-1
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: moved-1-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 524f493e-13bb-46ac-8e71-70da78cba0d2
  uid: b1a853cd-fb5b-4c23-83a8-6e1a142b4800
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
  creationTimestamp: "2027-01-03T00:33:17Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: moved-role-0
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  name: moved-role-0-server-1-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: fec3269c-93e8-427d-b188-9a523d00e17b
  uid: 984f77b6-0fbf-48bd-b3ba-6de14db3a52c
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: pair
  name: pair
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 62542eb8-d533-49ae-94fc-ebf95373dca9
spec:
  clusterIP: 10.96.180.54
  clusterIPs:
  - 10.96.180.54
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
  name: pair-0-decode-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 7332ba8f-ac59-4233-b6f7-bf270a14c46c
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
  name: pair-0-decode-1-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 3f04d109-20d0-4fab-aba1-2569b7a9b333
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-2
  name: pair-0-decode-2-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 456b0ab1-3359-4df6-bd45-4c10f8cd5655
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-3
  name: pair-0-decode-3-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 36987c19-afa9-4378-a344-bbb9673fe3e4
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
  name: pair-0-prefill-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: c1d731b5-f749-4e83-a419-48bfb741ed48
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
  name: pair-0-prefill-1-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: f2d3df6d-3f72-4686-8fe0-48d535e466fe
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-2
  name: pair-0-prefill-2-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 2d655d3f-f6b8-4255-a10d-63dbb2552f0c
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-3
  name: pair-0-prefill-3-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 10101124-460f-42d9-a689-d4b5f094ea02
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: partition-0
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: partition-0-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
  uid: 440c869d-d343-4583-ba16-3c7728d969d2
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: partition-1
    modelserving.volcano.sh/name: partition
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: partition-1-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
  uid: ff0379d1-d92c-4f5c-ad62-40d2bcc568fe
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-0-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: b30e7d10-33d3-4431-a2ce-35636218e2df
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-1
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-1-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: 0fd4ae3d-3c9b-47a2-a7f5-5a62bde96905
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
  creationTimestamp: "2027-01-03T00:33:11Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-share-0
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-share-0-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 70b92627-d6c5-4ae4-8f18-58fe486eff8a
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
  creationTimestamp: "2027-01-03T00:33:11Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-share-1
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-share-1-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: c76e25b9-3ee6-411a-8cc2-7096c8fdcb70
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
  creationTimestamp: "2027-01-03T00:33:11Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-share-2
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-share-2-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 5bb12c27-6d4d-42e5-8a53-08c5e0a41e84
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
  creationTimestamp: "2027-01-03T00:33:11Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: paused-share-3
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: paused-share-3-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 4709c786-5c8e-4d9d-bd48-54cbd93a1883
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
  creationTimestamp: "2027-01-03T00:32:41Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: pending-0
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: pending-0-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: 45c123b3-5437-4567-8fa0-032b73eb2766
  uid: 55a8c3e2-4851-4ef9-8600-e20831a89e9a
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
  creationTimestamp: "2027-01-03T00:32:40Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: plain-0
    modelserving.volcano.sh/name: plain
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: plain-0-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: plain
    uid: 9e9c3276-bc3c-43d0-87b6-d8ea3027b5e2
  uid: c4325936-b951-4cbe-8934-8a7f71f8741a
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
  creationTimestamp: "2027-01-03T00:32:41Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: 295872f3-ee38-4ef0-bdc1-851deff9e70a
  uid: 2835622a-5df5-407d-995d-6f3a6f48e1b6
spec:
  clusterIP: 10.96.155.195
  clusterIPs:
  - 10.96.155.195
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
  creationTimestamp: "2027-01-03T00:32:41Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: recovered-0
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: recovered-0-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: 53672a1e-3d52-4b88-8db6-b94cdf6a9bc1
  uid: 08a333e2-8a93-46dc-bf9c-646c470bbcd5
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
  creationTimestamp: "2027-01-03T00:33:06Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: role-share-0-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 108467a5-8fa1-4021-bda3-3039dd90f8ba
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
  creationTimestamp: "2027-01-03T00:33:06Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  name: role-share-0-server-1-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: bc91e43f-b2ce-4b82-8a26-58b98e60c486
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
  creationTimestamp: "2027-01-03T00:33:06Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-2
  name: role-share-0-server-2-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 592cc918-200d-477f-8cb6-2d8291ebe4c1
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
  creationTimestamp: "2027-01-03T00:33:06Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-3
  name: role-share-0-server-3-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 648ed2c1-2a59-4ab7-b51f-d3c3db48fc8d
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
  creationTimestamp: "2027-01-03T00:33:00Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: share-0
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: share-0-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 3284dbf9-1ec6-4533-9e4e-a92015f2423f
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
  creationTimestamp: "2027-01-03T00:33:00Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: share-1
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: share-1-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: a475888a-00b5-4672-adea-da3369a6a2c4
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
  creationTimestamp: "2027-01-03T00:33:00Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: share-2
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: share-2-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 5f8f98f1-4a71-4b5e-8a35-45b19157a968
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
  creationTimestamp: "2027-01-03T00:33:00Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: share-3
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: share-3-server-0-0
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 0d9703bb-c14e-4cf2-9d18-1f7d3a571a82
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
    gangway.dev/pod-defaults: "7"
  creationTimestamp: "2027-01-03T00:32:41Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: 295872f3-ee38-4ef0-bdc1-851deff9e70a
  uid: 0fdb0fd1-bca5-451a-9054-05c996ab6ed6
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
        - --enable-prompt-tokens-details
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --shutdown-timeout
        - "120"
        - --enable-auto-tool-choice
        - --tool-call-parser=hermes
        image: vllm/vllm-openai:v0.36.0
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
      terminationGracePeriodSeconds: 135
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
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    lastUpdateTime: "2027-01-03T00:32:41Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:32:41Z"
    lastUpdateTime: "2027-01-03T00:32:42Z"
    message: ReplicaSet "qwen-demo-7bc74998" has successfully progressed.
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
    gangway.dev/pod-defaults: "7"
  creationTimestamp: "2027-01-03T00:32:41Z"
  generation: 1
  labels:
    gangway.dev/vllmservice: qwen-demo
    pod-template-hash: 7bc74998
  name: qwen-demo-7bc74998
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: qwen-demo
    uid: 0fdb0fd1-bca5-451a-9054-05c996ab6ed6
  uid: 17c80ea6-3faa-46f4-9416-995fe8c15c20
spec:
  replicas: 1
  selector:
    matchLabels:
      gangway.dev/vllmservice: qwen-demo
      pod-template-hash: 7bc74998
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: qwen-demo
        pod-template-hash: 7bc74998
    spec:
      containers:
      - args:
        - /data/models/Qwen2.5-1.5B-Instruct
        - --served-model-name
        - qwen2.5-1.5b-instruct
        - --port
        - "8000"
        - --enable-prompt-tokens-details
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --shutdown-timeout
        - "120"
        - --enable-auto-tool-choice
        - --tool-call-parser=hermes
        image: vllm/vllm-openai:v0.36.0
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
      terminationGracePeriodSeconds: 135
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
  creationTimestamp: "2027-01-03T00:32:40Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 843d70e8-1dab-4c6f-b52c-97d9c614f82b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-decode-0-0.e2e-jv95v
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
      name: kube-api-access-pxxx6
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
  - name: kube-api-access-pxxx6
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-decode-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 1c3ff926-e470-4072-8d1e-91b31c7d8c44
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-decode-0-0.e2e-jv95v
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
      name: kube-api-access-q95qx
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
  - name: kube-api-access-q95qx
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:40Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: a9907601-770a-4c61-953f-95095e905a8e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-decode-1-0.e2e-jv95v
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
      name: kube-api-access-5dnch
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
  - name: kube-api-access-5dnch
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-decode-1-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 78c3dd15-9942-4c78-80ea-247c8fec31c3
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-decode-1-0.e2e-jv95v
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
      name: kube-api-access-6blm5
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
  - name: kube-api-access-6blm5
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:40Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: b5e0480b-61bb-4d96-9fd1-20539802fa2f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-prefill-0-0.e2e-jv95v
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
      name: kube-api-access-z76f4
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
  - name: kube-api-access-z76f4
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.15
  podIPs:
  - ip: 10.244.0.15
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-prefill-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 250fe6c3-21d6-4b09-b3f1-4500bcb7b716
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-prefill-0-0.e2e-jv95v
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
      name: kube-api-access-4g5cl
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
  - name: kube-api-access-4g5cl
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.13
  podIPs:
  - ip: 10.244.0.13
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:40Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: b305ac74-fb8e-4503-a118-fad5c51ee9eb
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-prefill-1-0.e2e-jv95v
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
      name: kube-api-access-pwmsv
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
  - name: kube-api-access-pwmsv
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.16
  podIPs:
  - ip: 10.244.0.16
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: gang-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: gang-0
    modelserving.volcano.sh/name: gang
    modelserving.volcano.sh/revision: 6d76d4547d
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
    modelserving.volcano.sh/role-template-hash: d87fc4564
  name: gang-0-prefill-1-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 82566d30-a461-4069-a467-55961e0567ab
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gang-0-prefill-1-0.e2e-jv95v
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
      name: kube-api-access-cnfnf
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
  - name: kube-api-access-cnfnf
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.21
  podIPs:
  - ip: 10.244.0.21
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:16Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 524f493e-13bb-46ac-8e71-70da78cba0d2
  uid: 3eb26683-f37a-4dd6-b6d4-6a1ae8d4f22a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-sf2m2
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
  - name: kube-api-access-sf2m2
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
    lastTransitionTime: "2027-01-03T00:33:16Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:16Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:16Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:16Z"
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
        startedAt: "2027-01-03T00:33:16Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.65
  podIPs:
  - ip: 10.244.0.65
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:16Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:16Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: moved-1
    modelserving.volcano.sh/name: moved
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moved-1-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved
    uid: 524f493e-13bb-46ac-8e71-70da78cba0d2
  uid: d9ac5190-2962-47bc-a7dd-56525d3efe91
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-km7fp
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
  - name: kube-api-access-km7fp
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
    lastTransitionTime: "2027-01-03T00:33:16Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:16Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:16Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:16Z"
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
        startedAt: "2027-01-03T00:33:16Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.64
  podIPs:
  - ip: 10.244.0.64
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:16Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-role-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:17Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: fec3269c-93e8-427d-b188-9a523d00e17b
  uid: ca2b4797-ea8f-45a7-80cc-f110d36709e2
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-role-0-server-1-0.e2e-jv95v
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
      name: kube-api-access-gg8b8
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
  - name: kube-api-access-gg8b8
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
    lastTransitionTime: "2027-01-03T00:33:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:17Z"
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
        startedAt: "2027-01-03T00:33:17Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.67
  podIPs:
  - ip: 10.244.0.67
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: moved-role-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:17Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: moved-role-0
    modelserving.volcano.sh/name: moved-role
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: moved-role-0-server-1-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: moved-role
    uid: fec3269c-93e8-427d-b188-9a523d00e17b
  uid: 62445a70-ca97-4090-a815-22cf0672a8a3
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: moved-role-0-server-1-0.e2e-jv95v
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
      name: kube-api-access-gg2nr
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
  - name: kube-api-access-gg2nr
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
    lastTransitionTime: "2027-01-03T00:33:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:17Z"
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
        startedAt: "2027-01-03T00:33:17Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.66
  podIPs:
  - ip: 10.244.0.66
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:58Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: b152595f-068b-45cd-b950-2ca07948b036
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-0-0.e2e-jv95v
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
      name: kube-api-access-n8nk5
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
  - name: kube-api-access-n8nk5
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.29
  podIPs:
  - ip: 10.244.0.29
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 4472b75b-0bd4-4c0e-902e-ddb46feffb58
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-0-0.e2e-jv95v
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
      name: kube-api-access-lxb5h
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
  - name: kube-api-access-lxb5h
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.31
  podIPs:
  - ip: 10.244.0.31
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:58Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 7e1b34e1-1d30-4966-9736-b76a0a56c69a
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-1-0.e2e-jv95v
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
      name: kube-api-access-8klqf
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
  - name: kube-api-access-8klqf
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.27
  podIPs:
  - ip: 10.244.0.27
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-1
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-1-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 94b1b4af-83a2-4cbe-b9ae-cf0abe05bc40
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-1-0.e2e-jv95v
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
      name: kube-api-access-4lwxp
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
  - name: kube-api-access-4lwxp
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
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.35
  podIPs:
  - ip: 10.244.0.35
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:58Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: fc94bfa8-af75-45fd-8c18-b990fcb3c700
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-2-0.e2e-jv95v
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
      name: kube-api-access-4bqgj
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
  - name: kube-api-access-4bqgj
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.30
  podIPs:
  - ip: 10.244.0.30
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-2
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-2-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 1e1f7771-d409-49cc-bce0-23dd8747310f
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-2-0.e2e-jv95v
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
      name: kube-api-access-5xlvd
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
  - name: kube-api-access-5xlvd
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.32
  podIPs:
  - ip: 10.244.0.32
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:58Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 384d44cd-e0d9-4296-9efc-a9a48f0730c1
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-3-0.e2e-jv95v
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
      name: kube-api-access-zctjl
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
  - name: kube-api-access-zctjl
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.23
  podIPs:
  - ip: 10.244.0.23
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-3
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-decode-3-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 766bf6a9-d500-419b-b91a-dd6ed89d72d4
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-decode-3-0.e2e-jv95v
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
      name: kube-api-access-47wls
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
  - name: kube-api-access-47wls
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.33
  podIPs:
  - ip: 10.244.0.33
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:58Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 0db877dd-1c46-4ded-a2fd-0dfc803a4e75
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-0-0.e2e-jv95v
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
      name: kube-api-access-9qd2r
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
  - name: kube-api-access-9qd2r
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.25
  podIPs:
  - ip: 10.244.0.25
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: ba508053-2ed8-4750-bdea-0e8a4c098048
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-0-0.e2e-jv95v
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
      name: kube-api-access-hgxx6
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
  - name: kube-api-access-hgxx6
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
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.37
  podIPs:
  - ip: 10.244.0.37
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:58Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 2b32b362-60b8-46d9-b70b-e5240b2b9d8f
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-1-0.e2e-jv95v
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
      name: kube-api-access-ngxsk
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
  - name: kube-api-access-ngxsk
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.24
  podIPs:
  - ip: 10.244.0.24
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-1
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-1-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: c682ce94-613d-4df3-bef3-5560da0a8475
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-1-0.e2e-jv95v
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
      name: kube-api-access-m9ghr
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
  - name: kube-api-access-m9ghr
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.34
  podIPs:
  - ip: 10.244.0.34
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:58Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 9f9fa16b-805e-4800-80af-9c7516043b6e
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-2-0.e2e-jv95v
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
      name: kube-api-access-mtvng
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
  - name: kube-api-access-mtvng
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.28
  podIPs:
  - ip: 10.244.0.28
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-2
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-2-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: f3b6ce7e-29ec-4c0d-b753-2d9121142b6a
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-2-0.e2e-jv95v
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
      name: kube-api-access-p2s98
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
  - name: kube-api-access-p2s98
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.26
  podIPs:
  - ip: 10.244.0.26
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:58Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 313ed14c-5ca1-4f25-a4b6-747978b9dbe8
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-3-0.e2e-jv95v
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
      name: kube-api-access-hbxqp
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
  - name: kube-api-access-hbxqp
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
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:58Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.22
  podIPs:
  - ip: 10.244.0.22
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:58Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/revision: f94cc8cf8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-3
    modelserving.volcano.sh/role-template-hash: 767cc9c97b
  name: pair-0-prefill-3-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: 74f32405-a524-4378-8cf8-1a6aae1f674e
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: ENTRY_ADDRESS
      value: pair-0-prefill-3-0.e2e-jv95v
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
      name: kube-api-access-c44hh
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
  - name: kube-api-access-c44hh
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
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:58Z"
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
        startedAt: "2027-01-03T00:32:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.36
  podIPs:
  - ip: 10.244.0.36
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: partition-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:40Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
  uid: c2113f89-0a0e-4d20-af48-ba378a2128a8
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: partition-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-f99hp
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
  - name: kube-api-access-f99hp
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.17
  podIPs:
  - ip: 10.244.0.17
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: partition-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:57Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: partition
    uid: 88202a5d-e565-4b8b-9d74-499a7a95c0e3
  uid: 2f3af3db-af0b-4e4e-8aac-ad8fc75b02ac
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: partition-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-ms726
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
  - name: kube-api-access-ms726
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
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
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
        startedAt: "2027-01-03T00:32:57Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:57Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:40Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: 783463d7-9068-4f89-9f68-03b624031a5c
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-shhx9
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
  - name: kube-api-access-shhx9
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-0-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: fc855598-473c-4314-b2ee-c38630966720
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-92f8v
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
  - name: kube-api-access-92f8v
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
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:40Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.1
  podIPs:
  - ip: 10.244.0.1
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:40Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: 6e25e5d9-9dec-4ba9-a59f-3e78385c7308
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-fsq2r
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
  - name: kube-api-access-fsq2r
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
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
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
        startedAt: "2027-01-03T00:32:41Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:41Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-1
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-1-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 18613281-f23c-4c42-a0fa-47851e15e0bc
  uid: 30b5e41c-3b32-4453-bd63-a6f79da21060
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-dgrsx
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
  - name: kube-api-access-dgrsx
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
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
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
        startedAt: "2027-01-03T00:32:41Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.19
  podIPs:
  - ip: 10.244.0.19
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:41Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:11Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: dfd48f5e-544e-409d-b783-5bafb6327f6e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-xgcc9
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
  - name: kube-api-access-xgcc9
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
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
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
        startedAt: "2027-01-03T00:33:11Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.57
  podIPs:
  - ip: 10.244.0.57
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:11Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:11Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-share-0
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: paused-share-0-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 2c939d4b-3416-4ddb-9b95-f7fe1faea910
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-pkctb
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
  - name: kube-api-access-pkctb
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
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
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
        startedAt: "2027-01-03T00:33:11Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.55
  podIPs:
  - ip: 10.244.0.55
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:11Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:14Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 3f68e8cf-1cf0-408e-9745-776918eab5a2
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-jw7vw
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
  - name: kube-api-access-jw7vw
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
    lastTransitionTime: "2027-01-03T00:33:14Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:14Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:14Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:14Z"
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
        startedAt: "2027-01-03T00:33:14Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.54
  podIPs:
  - ip: 10.244.0.54
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:14Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:14Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-share-1
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: paused-share-1-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: e44ede91-3a89-42ca-8787-e943c46c67f4
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-7w9cx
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
  - name: kube-api-access-7w9cx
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
    lastTransitionTime: "2027-01-03T00:33:14Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:14Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:14Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:14Z"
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
        startedAt: "2027-01-03T00:33:14Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.56
  podIPs:
  - ip: 10.244.0.56
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:14Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-2
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:13Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 7ea41bf7-f675-4385-b5de-5b275990aaca
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-2-server-0-0.e2e-jv95v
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
      name: kube-api-access-gxkb7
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
  - name: kube-api-access-gxkb7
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
    lastTransitionTime: "2027-01-03T00:33:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:13Z"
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
        startedAt: "2027-01-03T00:33:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.59
  podIPs:
  - ip: 10.244.0.59
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-2
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:13Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-share-2
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: bfcbf9784
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7d5f7cf664
  name: paused-share-2-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 021efe44-3480-4532-8f66-c734b6919d37
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-2-server-0-0.e2e-jv95v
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
      name: kube-api-access-vngld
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
  - name: kube-api-access-vngld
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
    lastTransitionTime: "2027-01-03T00:33:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:13Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:13Z"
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
        startedAt: "2027-01-03T00:33:13Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.58
  podIPs:
  - ip: 10.244.0.58
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-3
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:15Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 3caa97eb-8e5b-4321-8539-b9b747624b26
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-3-server-0-0.e2e-jv95v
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
      name: kube-api-access-j2r9k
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
  - name: kube-api-access-j2r9k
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
    lastTransitionTime: "2027-01-03T00:33:15Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:15Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:15Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:15Z"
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
        startedAt: "2027-01-03T00:33:15Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.61
  podIPs:
  - ip: 10.244.0.61
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:15Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: paused-share-3
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:15Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: paused-share-3
    modelserving.volcano.sh/name: paused-share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: paused-share-3-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused-share
    uid: 9c9c16b2-87dc-454d-af60-5c9928845af1
  uid: 9929a34a-debe-4167-ae78-caf03f4d7efa
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-share-3-server-0-0.e2e-jv95v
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
      name: kube-api-access-sldff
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
  - name: kube-api-access-sldff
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
    lastTransitionTime: "2027-01-03T00:33:15Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:15Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:15Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:15Z"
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
        startedAt: "2027-01-03T00:33:15Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.60
  podIPs:
  - ip: 10.244.0.60
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:15Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: pending-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:41Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: 45c123b3-5437-4567-8fa0-032b73eb2766
  uid: 6a2bf53a-143f-493f-9aaa-71d1bbb681a1
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: pending-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-tk4gr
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
  - name: kube-api-access-tk4gr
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
    lastTransitionTime: "2027-01-03T00:32:42Z"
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
  creationTimestamp: "2027-01-03T00:32:41Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: pending-0
    modelserving.volcano.sh/name: pending
    modelserving.volcano.sh/revision: 5dc5cdf6c4
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f54b4b458
  name: pending-0-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pending
    uid: 45c123b3-5437-4567-8fa0-032b73eb2766
  uid: 15ee0b0f-e3db-4961-9b42-30de8bc570cf
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: pending-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-dpp5j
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
  - name: kube-api-access-dpp5j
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
    lastTransitionTime: "2027-01-03T00:32:42Z"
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
  creationTimestamp: "2027-01-03T00:32:40Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: plain
    uid: 9e9c3276-bc3c-43d0-87b6-d8ea3027b5e2
  uid: 9fe476cb-1364-45a7-99b7-2e8a7e559489
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: plain-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-b59qt
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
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
  - name: kube-api-access-b59qt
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
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:41Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.18
  podIPs:
  - ip: 10.244.0.18
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:41Z"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-03T00:32:40Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: plain-0
    modelserving.volcano.sh/name: plain
    modelserving.volcano.sh/revision: 6499c777d9
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 55c4b7ffb9
  name: plain-0-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: plain
    uid: 9e9c3276-bc3c-43d0-87b6-d8ea3027b5e2
  uid: b97a0c65-0296-4acd-848b-fd7fa27d1811
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: plain-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-ztvjp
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
  - name: kube-api-access-ztvjp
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
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:40Z"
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
        startedAt: "2027-01-03T00:32:41Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:41Z"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-03T00:32:41Z"
  generateName: qwen-demo-7bc74998-
  generation: 1
  labels:
    gangway.dev/vllmservice: qwen-demo
    pod-template-hash: 7bc74998
  name: qwen-demo-7bc74998-sbrpc
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: qwen-demo-7bc74998
    uid: 17c80ea6-3faa-46f4-9416-995fe8c15c20
  uid: 69bc257b-9f95-40bd-bf6a-a58acdaacdf3
spec:
  containers:
  - args:
    - /data/models/Qwen2.5-1.5B-Instruct
    - --served-model-name
    - qwen2.5-1.5b-instruct
    - --port
    - "8000"
    - --enable-prompt-tokens-details
    - --dtype
    - auto
    - --max-model-len
    - "4096"
    - --shutdown-timeout
    - "120"
    - --enable-auto-tool-choice
    - --tool-call-parser=hermes
    image: vllm/vllm-openai:v0.36.0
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
      name: kube-api-access-r4tn6
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 135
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
  - name: kube-api-access-r4tn6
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
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:41Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: vllm/vllm-openai:v0.36.0
    imageID: vllm/vllm-openai:v0.36.0
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2027-01-03T00:32:41Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  qosClass: Burstable
  startTime: "2027-01-03T00:32:41Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: recovered-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:57Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: 53672a1e-3d52-4b88-8db6-b94cdf6a9bc1
  uid: 85614619-ba06-4c95-9ed0-132ebe7c98c3
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: recovered-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-zlfc7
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
  - name: kube-api-access-zlfc7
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
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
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
        startedAt: "2027-01-03T00:32:57Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:57Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: recovered-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:32:57Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: recovered-0
    modelserving.volcano.sh/name: recovered
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: recovered-0-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: recovered
    uid: 53672a1e-3d52-4b88-8db6-b94cdf6a9bc1
  uid: e4974011-67b7-4f0e-9fd6-b1b529ec5e7f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: recovered-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-w5vbp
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
  - name: kube-api-access-w5vbp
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
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:32:57Z"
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
        startedAt: "2027-01-03T00:32:57Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.20
  podIPs:
  - ip: 10.244.0.20
  qosClass: BestEffort
  startTime: "2027-01-03T00:32:57Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:06Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 598d1647-01db-4f7f-8e88-90621790d6c0
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-hmzxw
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
  - name: kube-api-access-hmzxw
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
    lastTransitionTime: "2027-01-03T00:33:07Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:07Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:07Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:07Z"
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
        startedAt: "2027-01-03T00:33:07Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.49
  podIPs:
  - ip: 10.244.0.49
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:07Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:06Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 39caf620-32fa-4be2-bc87-6320ba86911b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-6ckqh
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
  - name: kube-api-access-6ckqh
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
    lastTransitionTime: "2027-01-03T00:33:07Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:07Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:07Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:07Z"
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
        startedAt: "2027-01-03T00:33:07Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.48
  podIPs:
  - ip: 10.244.0.48
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:07Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:11Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: f7ae6f54-fb42-4d5a-a208-d339c26276d0
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-1-0.e2e-jv95v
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
      name: kube-api-access-nhx6r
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
  - name: kube-api-access-nhx6r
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
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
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
        startedAt: "2027-01-03T00:33:11Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.51
  podIPs:
  - ip: 10.244.0.51
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:11Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:11Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: role-share-0-server-1-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 0f471a4d-de10-4a65-b0cc-bda348d3541d
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-1-0.e2e-jv95v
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
      name: kube-api-access-rpq22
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
  - name: kube-api-access-rpq22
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
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:11Z"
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
        startedAt: "2027-01-03T00:33:11Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.46
  podIPs:
  - ip: 10.244.0.46
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:11Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:10Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: d0ae7f02-36d3-428b-b97f-1164ea79f342
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-2-0.e2e-jv95v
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
      name: kube-api-access-wjzzc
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
  - name: kube-api-access-wjzzc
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
    lastTransitionTime: "2027-01-03T00:33:10Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:10Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:10Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:10Z"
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
        startedAt: "2027-01-03T00:33:10Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.53
  podIPs:
  - ip: 10.244.0.53
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:10Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:10Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-2
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-2-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: 9b3153a0-00b5-4a9c-b730-decd0aeb0b5b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-2-0.e2e-jv95v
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
      name: kube-api-access-fvj8d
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
  - name: kube-api-access-fvj8d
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
    lastTransitionTime: "2027-01-03T00:33:10Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:10Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:10Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:10Z"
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
        startedAt: "2027-01-03T00:33:10Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.47
  podIPs:
  - ip: 10.244.0.47
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:10Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:09Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: ad0912ac-659c-4b1f-b142-1eb1f533e54e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-3-0.e2e-jv95v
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
      name: kube-api-access-dld6g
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
  - name: kube-api-access-dld6g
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
    lastTransitionTime: "2027-01-03T00:33:09Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:09Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:09Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:09Z"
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
        startedAt: "2027-01-03T00:33:09Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.50
  podIPs:
  - ip: 10.244.0.50
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:09Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: role-share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:09Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: role-share-0
    modelserving.volcano.sh/name: role-share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-3
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: role-share-0-server-3-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: role-share
    uid: 67c530c9-cc04-420c-ac12-fa365f517f23
  uid: bdd57fab-a86d-4415-a991-e48beaf3a6a9
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: role-share-0-server-3-0.e2e-jv95v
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
      name: kube-api-access-chrjl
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
  - name: kube-api-access-chrjl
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
    lastTransitionTime: "2027-01-03T00:33:09Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:09Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:09Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:09Z"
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
        startedAt: "2027-01-03T00:33:09Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.52
  podIPs:
  - ip: 10.244.0.52
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:09Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:00Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 12db4d62-ac95-4d75-840a-6853228f585a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-p86xc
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
  - name: kube-api-access-p86xc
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
    lastTransitionTime: "2027-01-03T00:33:00Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:00Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:00Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:00Z"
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
        startedAt: "2027-01-03T00:33:00Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.41
  podIPs:
  - ip: 10.244.0.41
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:00Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-0
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:00Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: share-0
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-0-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 55d7d5c6-bf21-4b78-b70d-b9ebe21fb377
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-0-server-0-0.e2e-jv95v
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
      name: kube-api-access-czj9n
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
  - name: kube-api-access-czj9n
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
    lastTransitionTime: "2027-01-03T00:33:00Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:00Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:00Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:00Z"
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
        startedAt: "2027-01-03T00:33:00Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.38
  podIPs:
  - ip: 10.244.0.38
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:00Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:05Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 52473897-58b1-4037-9548-2b6af486b3cd
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-45jdd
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
  - name: kube-api-access-45jdd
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
    lastTransitionTime: "2027-01-03T00:33:06Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:06Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:06Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:06Z"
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
        startedAt: "2027-01-03T00:33:06Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.40
  podIPs:
  - ip: 10.244.0.40
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:06Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-1
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:05Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: share-1
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 5c98c49c9d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5449f96b
  name: share-1-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 1d2de90e-b028-48e4-95f8-4060d6a3a583
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-1-server-0-0.e2e-jv95v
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
      name: kube-api-access-98q69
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
  - name: kube-api-access-98q69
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
    lastTransitionTime: "2027-01-03T00:33:06Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:06Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:06Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:06Z"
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
        startedAt: "2027-01-03T00:33:06Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.39
  podIPs:
  - ip: 10.244.0.39
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:06Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-2
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:05Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: e1dd8e3c-f59c-43ef-9e7c-a44da10140d7
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-2-server-0-0.e2e-jv95v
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
      name: kube-api-access-pcv6q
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
  - name: kube-api-access-pcv6q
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
    lastTransitionTime: "2027-01-03T00:33:05Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:05Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:05Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:05Z"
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
        startedAt: "2027-01-03T00:33:05Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.44
  podIPs:
  - ip: 10.244.0.44
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:05Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-2
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:05Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: share-2
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-2-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 5a1e46d5-ce41-41b7-9273-856465946654
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-2-server-0-0.e2e-jv95v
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
      name: kube-api-access-tjhhf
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
  - name: kube-api-access-tjhhf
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
    lastTransitionTime: "2027-01-03T00:33:05Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:05Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:05Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:05Z"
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
        startedAt: "2027-01-03T00:33:05Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.43
  podIPs:
  - ip: 10.244.0.43
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:05Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-3
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:04Z"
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
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: b540772f-f465-4028-954b-9b0b5d2b9594
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-3-server-0-0.e2e-jv95v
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
      name: kube-api-access-trfgk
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
  - name: kube-api-access-trfgk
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
    lastTransitionTime: "2027-01-03T00:33:04Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:04Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:04Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:04Z"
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
        startedAt: "2027-01-03T00:33:04Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.45
  podIPs:
  - ip: 10.244.0.45
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:04Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: share-3
    volcano.sh/task-spec: server
  creationTimestamp: "2027-01-03T00:33:04Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: share-3
    modelserving.volcano.sh/name: share
    modelserving.volcano.sh/revision: 846cd8d45d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ff8d7b9c4
  name: share-3-server-0-1
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: share
    uid: 01b4a418-aa3b-47c2-a354-83fa0c93a2e4
  uid: 9d7f7e35-1238-41f2-9627-b7aee3f4956b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: share-3-server-0-0.e2e-jv95v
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
      name: kube-api-access-fxtsb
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
  - name: kube-api-access-fxtsb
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
    lastTransitionTime: "2027-01-03T00:33:04Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:04Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:04Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2027-01-03T00:33:04Z"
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
        startedAt: "2027-01-03T00:33:04Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.42
  podIPs:
  - ip: 10.244.0.42
  qosClass: BestEffort
  startTime: "2027-01-03T00:33:04Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2027-01-03T00:32:39Z"
  generation: 1
  name: gateway
  namespace: e2e-jv95v
  uid: b7a95289-39d9-4b4b-80f8-e0ee37a78d27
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: gang
  name: gang
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gang
    uid: 901138bf-7786-4718-9d0a-69b6631d3d00
  uid: 6c8e92c6-4774-42b2-9024-d6c180cde88d
spec:
  hostnames:
  - gang.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-jv95v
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: pair
  name: pair
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: pair
    uid: e4b45db9-e819-45ed-80d2-2bcbcd2e39e5
  uid: beff3bfa-69a4-4cf2-bfbb-a53d5aab034c
spec:
  hostnames:
  - pair.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-jv95v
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
  creationTimestamp: "2027-01-03T00:32:41Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: e2e-jv95v
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: 295872f3-ee38-4ef0-bdc1-851deff9e70a
  uid: f0cddd27-bde3-4836-a012-3ecfd7e963d4
spec:
  hostnames:
  - llm.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: gateway
    namespace: e2e-jv95v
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
  creationTimestamp: "2027-01-03T00:32:39Z"
  finalizers:
  - kubernetes.io/pvc-protection
  name: models
  namespace: e2e-jv95v
  uid: 15c5fd95-30e5-466e-a503-49028df8c124
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: 10Gi
  storageClassName: ""
  volumeMode: Filesystem
  volumeName: models-e2e-jv95v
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
  creationTimestamp: "2027-01-03T00:32:57Z"
  generation: 2
  name: decode
  namespace: e2e-jv95v
  uid: 6796a126-9586-4012-846f-e4797732676b
spec:
  modelServing: gang
  replicas: 2
  role: decode
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:32:57Z"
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
  creationTimestamp: "2027-01-03T00:32:58Z"
  generation: 1
  name: chat
  namespace: e2e-jv95v
  uid: 8cff6f0f-ef25-41ce-bd92-e7467a523573
spec:
  maxReplicas: 2
  minReplicas: 1
  scaleDownDelay: 5m
  scaleTargetRef:
    apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: pair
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
