# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:56:27Z"
  generation: 1
  name: adapters
  namespace: edits
  uid: e4116d6a-34cc-44bc-bb34-ac33f9d12008
spec:
  gatewayRef:
    drainSeconds: 0
    host: adapters.example.com
    maxDrainSeconds: 0
    models:
    - base
    name: llm
    sectionName: http
  plugins:
  - name: vllm
    type: BuiltIn
  recoveryPolicy: RoleRecreate
  replicas: 2
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: server
      replicas: 1
status:
  address: http://adapters.example.com
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:29Z"
    message: no ServingGroup waits for revision adapters-7b875d5c68
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:56:34Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:34Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:56:32Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:56:32Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:27Z"
    message: asks for host "adapters.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:34Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 2
  currentRevision: adapters-7b875d5c68
  host:
    admitted: true
    claim: edits/llm/http/adapters.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=adapters,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: adapters-7b875d5c68
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
  servingReplicas: 2
  updateRevision: adapters-7b875d5c68
  updatedReplicas: 2
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:56:37Z"
  generation: 1
  name: no-plugin
  namespace: edits
  uid: 91f23977-d408-4e38-abaf-c1855bf8501b
spec:
  gatewayRef:
    drainSeconds: 0
    host: no-plugin.example.com
    maxDrainSeconds: 0
    models:
    - base
    name: llm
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
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            - --served-model-name=base
            command:
            - vllm
            - serve
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            ports:
            - containerPort: 8000
              protocol: TCP
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: server
      replicas: 1
status:
  address: http://no-plugin.example.com
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:39Z"
    message: no ServingGroup waits for revision no-plugin-787f5d746d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:37Z"
    message: asks for host "no-plugin.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: no-plugin-787f5d746d
  host:
    admitted: true
    claim: edits/llm/http/no-plugin.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=no-plugin,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: no-plugin-787f5d746d
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: no-plugin-787f5d746d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:56:28Z"
  generation: 1
  name: ranks
  namespace: edits
  uid: d0dc353f-afe9-4aaf-bfae-3c71345da3be
spec:
  gatewayRef:
    drainSeconds: 0
    host: ranks.example.com
    maxDrainSeconds: 0
    models:
    - base
    name: llm
    sectionName: http
  plugins:
  - name: vllm
    type: BuiltIn
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            - --data-parallel-size=2
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "2"
      name: server
      replicas: 1
status:
  address: http://ranks.example.com
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:30Z"
    message: no ServingGroup waits for revision ranks-5b8bc4948b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:56:35Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:35Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:56:33Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:56:33Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:28Z"
    message: asks for host "ranks.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:35Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: ranks-5b8bc4948b
  host:
    admitted: true
    claim: edits/llm/http/ranks.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=ranks,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: ranks-5b8bc4948b
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: ranks-5b8bc4948b
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:56:36Z"
  generation: 1
  name: sglang-pair
  namespace: edits
  uid: 60ea4e71-e971-4945-afc4-c57f9427a091
spec:
  gatewayRef:
    drainSeconds: 0
    host: sglang-pair.example.com
    maxDrainSeconds: 0
    models:
    - base
    name: llm
    prefillDecode:
      protocol: SGLang
    sectionName: http
  plugins:
  - name: sglang
    type: BuiltIn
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
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: prefill
      replicas: 1
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: decode
      replicas: 1
status:
  address: http://sglang-pair.example.com
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:38Z"
    message: no ServingGroup waits for revision sglang-pair-5fdbcb99fd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:56:39Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:56:39Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:36Z"
    message: asks for host "sglang-pair.example.com" on listener "http" of Gateway
      edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: sglang-pair-5fdbcb99fd
  host:
    admitted: true
    claim: edits/llm/http/sglang-pair.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=sglang-pair,modelserving.volcano.sh/role-id=prefill-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - currentRevision: sglang-pair-5fdbcb99fd
    lastServedRevision: sglang-pair-5fdbcb99fd
    name: prefill
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  - currentRevision: sglang-pair-5fdbcb99fd
    lastServedRevision: sglang-pair-5fdbcb99fd
    name: decode
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: sglang-pair-5fdbcb99fd
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:56:29Z"
  generation: 1
  name: user
  namespace: edits
  uid: 6fa686b0-dd54-48d7-bf53-8ce032abef6d
spec:
  gatewayRef:
    drainSeconds: 0
    host: user.example.com
    maxDrainSeconds: 0
    models:
    - base
    name: llm
    sectionName: http
  plugins:
  - name: vllm
    type: BuiltIn
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
          securityContext:
            runAsUser: 1000
      name: server
      replicas: 1
status:
  address: http://user.example.com
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:32Z"
    message: no ServingGroup waits for revision user-67bbddcf86
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:56:35Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:35Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:56:35Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:56:35Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:29Z"
    message: asks for host "user.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:35Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: user-67bbddcf86
  host:
    admitted: true
    claim: edits/llm/http/user.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=user,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: user-67bbddcf86
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: user-67bbddcf86
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:56:34Z"
  generation: 1
  name: vllm-pair
  namespace: edits
  uid: 79d68aea-1732-4809-b83c-ec978a37ebab
spec:
  gatewayRef:
    drainSeconds: 0
    host: vllm-pair.example.com
    maxDrainSeconds: 0
    models:
    - base
    name: llm
    prefillDecode:
      protocol: vLLM
    sectionName: http
  plugins:
  - name: vllm
    type: BuiltIn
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
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: prefill
      replicas: 1
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: decode
      replicas: 1
status:
  address: http://vllm-pair.example.com
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:37Z"
    message: no ServingGroup waits for revision vllm-pair-6d9fb67fc8
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:56:39Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:39Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:56:38Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:56:38Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:34Z"
    message: asks for host "vllm-pair.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:39Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: vllm-pair-6d9fb67fc8
  host:
    admitted: true
    claim: edits/llm/http/vllm-pair.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=vllm-pair,modelserving.volcano.sh/role-id=prefill-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - currentRevision: vllm-pair-6d9fb67fc8
    lastServedRevision: vllm-pair-6d9fb67fc8
    name: prefill
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  - currentRevision: vllm-pair-6d9fb67fc8
    lastServedRevision: vllm-pair-6d9fb67fc8
    name: decode
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: vllm-pair-6d9fb67fc8
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:56:32Z"
  generation: 1
  name: weights
  namespace: edits
  uid: 6c0c2b4a-775f-4d8b-965d-190f21ea95d5
spec:
  gatewayRef:
    drainSeconds: 0
    host: weights.example.com
    maxDrainSeconds: 0
    models:
    - base
    name: llm
    sectionName: http
  plugins:
  - name: vllm
    type: BuiltIn
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: server
      replicas: 1
  weights:
    claimName: models
    model: Org/m
status:
  address: http://weights.example.com
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:36Z"
    message: no ServingGroup waits for revision weights-776c554667
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:56:44Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:44Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:56:43Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:56:38Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:43Z"
    message: claim "models" has Org/m at commit 1111111111111111111111111111111111111111
    observedGeneration: 1
    reason: Downloaded
    status: "True"
    type: WeightsReady
  - lastTransitionTime: "2026-12-30T11:56:32Z"
    message: asks for host "weights.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:44Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: weights-776c554667
  host:
    admitted: true
    claim: edits/llm/http/weights.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=weights,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: weights-776c554667
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: weights-776c554667
  updatedReplicas: 1
  weights:
  - claimName: models
    commit: "1111111111111111111111111111111111111111"
    lastJobTime: "2026-12-30T11:56:37Z"
    model: Org/m
    revision: main
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:56:30Z"
  generation: 1
  name: workers
  namespace: edits
  uid: 497734b0-d721-4e86-9e34-9aed5da1bf00
spec:
  gatewayRef:
    drainSeconds: 0
    host: workers.example.com
    maxDrainSeconds: 0
    models:
    - base
    name: llm
    sectionName: http
  plugins:
  - name: vllm
    type: BuiltIn
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --tensor-parallel-size=2
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: server
      replicas: 1
      workerReplicas: 1
status:
  address: http://workers.example.com
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:33Z"
    message: no ServingGroup waits for revision workers-7bcfcf977d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:56:37Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:37Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:56:37Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:56:37Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:30Z"
    message: asks for host "workers.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:37Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: workers-7bcfcf977d
  host:
    admitted: true
    claim: edits/llm/http/workers.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=workers,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: workers-7bcfcf977d
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: workers-7bcfcf977d
  updatedReplicas: 1
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  creationTimestamp: "2026-12-30T11:56:38Z"
  generation: 1
  name: service
  namespace: edits
  uid: 5b601860-949f-49f9-a92a-06119c5a31b0
spec:
  engineArgs:
    dtype: auto
    maxModelLen: 4096
    maxNumSeqs: 8
  env:
  - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
    value: "true"
  - name: VLLM_LORA_RESOLVER_CACHE_DIR
    value: /adapters
  extraArgs:
  - --enable-lora
  gatewayRef:
    host: service.example.com
    models:
    - base
    name: llm
    sectionName: http
  image: vllm/vllm-openai:v0.35.0
  modelName: base
  modelPath: Org/m
  port: 8000
  replicas: 1
  resources:
    limits:
      nvidia.com/gpu: "1"
status:
  address: http://service.example.com
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:42Z"
    message: 'Deployment "service": 1 of 1 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2026-12-30T11:56:42Z"
    message: 1 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasReady
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:56:41Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:56:38Z"
    message: asks for host "service.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:56:42Z"
    message: 1 of 1 replicas are Ready
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  deploymentName: service
  gatewayRefName: llm
  gatewayRefNamespace: edits
  host:
    admitted: true
    claim: edits/llm/http/service.example.com
    models:
    - base
  httpRouteName: service
  labelSelector: gangway.dev/vllmservice=service
  message: 1 of 1 replicas are Ready
  observedGeneration: 1
  phase: Running
  podDefaults:
    version: 4
  readyReplicas: 1
  replicas: 1
  serviceName: service
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --enable-lora
          - --served-model-name=base
          - --port=8000
          - --enable-prompt-tokens-details
          - --shutdown-timeout=120
          command:
          - vllm
          - serve
          env:
          - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
            value: "true"
          - name: VLLM_LORA_RESOLVER_CACHE_DIR
            value: /adapters
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          ports:
          - containerPort: 8000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          resources:
            limits:
              nvidia.com/gpu: "1"
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: server
  schedulerName: volcano
  source:
    plugins:
    - name: vllm
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: server
    route:
      models:
      - base
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: 1c35fda4dfe691c9ab44808b64a770cc
  creationTimestamp: "2026-12-30T11:56:29Z"
  labels:
    modelserving.volcano.sh/name: adapters
    modelserving.volcano.sh/revision: 7b875d5c68
  name: adapters-7b875d5c68
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: adapters
    uid: e4116d6a-34cc-44bc-bb34-ac33f9d12008
  uid: 4d9f6f21-1775-4e71-b7a5-d24cbf39d954
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --enable-lora
          - --served-model-name=base
          command:
          - vllm
          - serve
          env:
          - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
            value: "true"
          - name: VLLM_LORA_RESOLVER_CACHE_DIR
            value: /adapters
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          ports:
          - containerPort: 8000
          resources:
            limits:
              nvidia.com/gpu: "1"
    name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2026-12-30T11:56:39Z"
  labels:
    modelserving.volcano.sh/name: no-plugin
    modelserving.volcano.sh/revision: 787f5d746d
  name: no-plugin-787f5d746d
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: no-plugin
    uid: 91f23977-d408-4e38-abaf-c1855bf8501b
  uid: c862b14b-9597-48dd-9d41-b67665960b73
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --enable-lora
          - --data-parallel-size=2
          - --served-model-name=base
          - --port=8000
          - --enable-prompt-tokens-details
          - --shutdown-timeout=120
          command:
          - vllm
          - serve
          env:
          - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
            value: "true"
          - name: VLLM_LORA_RESOLVER_CACHE_DIR
            value: /adapters
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          ports:
          - containerPort: 8000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          resources:
            limits:
              nvidia.com/gpu: "2"
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: server
  schedulerName: volcano
  source:
    plugins:
    - name: vllm
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            - --data-parallel-size=2
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "2"
      name: server
    route:
      models:
      - base
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: d899abe49d93613fa6987bdca95a1080
  creationTimestamp: "2026-12-30T11:56:30Z"
  labels:
    modelserving.volcano.sh/name: ranks
    modelserving.volcano.sh/revision: 5b8bc4948b
  name: ranks-5b8bc4948b
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: ranks
    uid: d0dc353f-afe9-4aaf-bfae-3c71345da3be
  uid: f78cf883-6140-4eb0-9171-25d1366caa06
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --enable-lora
          - --served-model-name=base
          - --port=30000
          - --host=0.0.0.0
          - --enable-cache-report
          - --enable-metrics
          - --disaggregation-mode=prefill
          - --disaggregation-transfer-backend=mooncake_tcp
          command:
          - sglang
          - serve
          image: lmsysorg/sglang:v1.0.1
          name: sglang
          ports:
          - containerPort: 30000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 30000
            timeoutSeconds: 10
          resources:
            limits:
              nvidia.com/gpu: "1"
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /health
              port: 30000
            timeoutSeconds: 10
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: prefill
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --enable-lora
          - --served-model-name=base
          - --port=30000
          - --host=0.0.0.0
          - --enable-cache-report
          - --enable-metrics
          - --disaggregation-mode=decode
          - --disaggregation-transfer-backend=mooncake_tcp
          command:
          - sglang
          - serve
          image: lmsysorg/sglang:v1.0.1
          name: sglang
          ports:
          - containerPort: 30000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 30000
            timeoutSeconds: 10
          resources:
            limits:
              nvidia.com/gpu: "1"
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /health
              port: 30000
            timeoutSeconds: 10
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: decode
  schedulerName: volcano
  source:
    plugins:
    - name: sglang
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: prefill
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: decode
    route:
      decodeRole: decode
      models:
      - base
      prefillRole: prefill
      protocol: SGLang
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"decode":1,"prefill":1}'
    gangway.dev/source-hash: 0dca5b4f0bd54573d811f644fe67b67b
  creationTimestamp: "2026-12-30T11:56:38Z"
  labels:
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 5fdbcb99fd
  name: sglang-pair-5fdbcb99fd
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 60ea4e71-e971-4945-afc4-c57f9427a091
  uid: e16e4830-ea54-4c75-8ebc-6f36a8776efa
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --enable-lora
          - --served-model-name=base
          - --port=8000
          - --enable-prompt-tokens-details
          - --shutdown-timeout=120
          command:
          - vllm
          - serve
          env:
          - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
            value: "true"
          - name: VLLM_LORA_RESOLVER_CACHE_DIR
            value: /adapters
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          ports:
          - containerPort: 8000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          resources:
            limits:
              nvidia.com/gpu: "1"
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        securityContext:
          runAsUser: 1000
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: server
  schedulerName: volcano
  source:
    plugins:
    - name: vllm
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
          securityContext:
            runAsUser: 1000
      name: server
    route:
      models:
      - base
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: fffb8e2990915c4dd293cf5f95b6ebda
  creationTimestamp: "2026-12-30T11:56:32Z"
  labels:
    modelserving.volcano.sh/name: user
    modelserving.volcano.sh/revision: 67bbddcf86
  name: user-67bbddcf86
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: user
    uid: 6fa686b0-dd54-48d7-bf53-8ce032abef6d
  uid: 7bc05494-2e8e-42e8-bcb2-15e524a697e4
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --enable-lora
          - --served-model-name=base
          - --port=8000
          - --enable-prompt-tokens-details
          - --shutdown-timeout=120
          - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
          command:
          - vllm
          - serve
          env:
          - name: VLLM_NIXL_SIDE_CHANNEL_HOST
            valueFrom:
              fieldRef:
                fieldPath: status.podIP
          - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
            value: "true"
          - name: VLLM_LORA_RESOLVER_CACHE_DIR
            value: /adapters
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          ports:
          - containerPort: 8000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          resources:
            limits:
              nvidia.com/gpu: "1"
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: prefill
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --enable-lora
          - --served-model-name=base
          - --port=8000
          - --enable-prompt-tokens-details
          - --shutdown-timeout=120
          - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
          command:
          - vllm
          - serve
          env:
          - name: VLLM_NIXL_SIDE_CHANNEL_HOST
            valueFrom:
              fieldRef:
                fieldPath: status.podIP
          - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
            value: "true"
          - name: VLLM_LORA_RESOLVER_CACHE_DIR
            value: /adapters
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          ports:
          - containerPort: 8000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          resources:
            limits:
              nvidia.com/gpu: "1"
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: decode
  schedulerName: volcano
  source:
    plugins:
    - name: vllm
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: prefill
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: decode
    route:
      decodeRole: decode
      models:
      - base
      prefillRole: prefill
      protocol: vLLM
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"decode":1,"prefill":1}'
    gangway.dev/source-hash: 9ff93baaf6bf900d8e15a53e565b0444
  creationTimestamp: "2026-12-30T11:56:37Z"
  labels:
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 6d9fb67fc8
  name: vllm-pair-6d9fb67fc8
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 79d68aea-1732-4809-b83c-ec978a37ebab
  uid: 0b32073f-083d-4f8c-a39b-24a12b06ffbf
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - --enable-lora
          - --served-model-name=base
          - --port=8000
          - --enable-prompt-tokens-details
          - --shutdown-timeout=120
          command:
          - vllm
          - serve
          - $(MODEL_PATH)
          env:
          - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
            value: "true"
          - name: VLLM_LORA_RESOLVER_CACHE_DIR
            value: /adapters
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          ports:
          - containerPort: 8000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          resources:
            limits:
              nvidia.com/gpu: "1"
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: server
  schedulerName: volcano
  source:
    plugins:
    - name: vllm
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - --enable-lora
            env:
            - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
              value: "true"
            - name: VLLM_LORA_RESOLVER_CACHE_DIR
              value: /adapters
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: server
    route:
      models:
      - base
    weightsModel: Org/m
  weights:
    claimName: models
    model: Org/m
    revision: main
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: dc339f791c73869fc0ce59901ecf26fc
    gangway.dev/weights-commit: "1111111111111111111111111111111111111111"
  creationTimestamp: "2026-12-30T11:56:36Z"
  labels:
    modelserving.volcano.sh/name: weights
    modelserving.volcano.sh/revision: 776c554667
  name: weights-776c554667
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: weights
    uid: 6c0c2b4a-775f-4d8b-965d-190f21ea95d5
  uid: 23415480-69fb-4033-896d-c2af0b79c2fe
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --tensor-parallel-size=2
          - --served-model-name=base
          - --port=8000
          - --nnodes=$(GROUP_SIZE)
          - --node-rank=$(WORKER_INDEX)
          - --master-addr=$(ENTRY_ADDRESS)
          - --distributed-timeout-seconds=1800
          - --enable-prompt-tokens-details
          - --shutdown-timeout=20
          command:
          - vllm
          - serve
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          ports:
          - containerPort: 8000
            name: http
          readinessProbe:
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          resources:
            limits:
              nvidia.com/gpu: "1"
          startupProbe:
            failureThreshold: 360
            httpGet:
              path: /health
              port: 8000
            timeoutSeconds: 5
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
    name: server
    workerReplicas: 1
    workerTemplate:
      spec:
        containers:
        - args:
          - Org/m
          - --tensor-parallel-size=2
          - --served-model-name=base
          - --nnodes=$(GROUP_SIZE)
          - --node-rank=$(WORKER_INDEX)
          - --master-addr=$(ENTRY_ADDRESS)
          - --headless
          - --distributed-timeout-seconds=1800
          command:
          - sh
          - -c
          - until getent hosts "$ENTRY_ADDRESS"; do sleep 2; done; exec "$@"
          - wait-for-entry
          - vllm
          - serve
          image: vllm/vllm-openai:v0.35.0
          name: vllm
          resources:
            limits:
              nvidia.com/gpu: "1"
          volumeMounts:
          - mountPath: /dev/shm
            name: dshm
        enableServiceLinks: false
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
  schedulerName: volcano
  source:
    plugins:
    - name: vllm
    roles:
    - entryTemplate:
        spec:
          containers:
          - args:
            - Org/m
            - --tensor-parallel-size=2
            image: vllm/vllm-openai:v0.35.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
      name: server
      workerReplicas: 1
    route:
      models:
      - base
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: 74334ec6b41275a80bf8f8b4b6bf88d8
  creationTimestamp: "2026-12-30T11:56:34Z"
  labels:
    modelserving.volcano.sh/name: workers
    modelserving.volcano.sh/revision: 7bcfcf977d
  name: workers-7bcfcf977d
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: workers
    uid: 497734b0-d721-4e86-9e34-9aed5da1bf00
  uid: 7980c066-421a-4d61-bdfe-c034d9afb12b
revision: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/applied: b5ee713dea5fba6c
    gangway.dev/replicas: "2"
  creationTimestamp: "2026-12-30T11:56:31Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-gangway
  namespace: edits
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: dacbedc0-3a6b-4ca1-99ed-26736bda7b98
  uid: 2ea794d3-1571-4414-96a5-62f1de3ec267
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gateway.networking.k8s.io/gateway-class-name: gangway
      gateway.networking.k8s.io/gateway-name: llm
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: gangway
        gateway.networking.k8s.io/gateway-class-name: gangway
        gateway.networking.k8s.io/gateway-name: llm
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - --control-plane=control-plane:18000
        - --node=edits/llm/$(POD_NAME)
        - --tls-dir=/etc/gangway/tls
        - --state-file=/var/lib/gangway/config
        - --drain-timeout=10m0s
        command:
        - /gangway-proxy
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        image: gangway
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 10
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /healthz
            port: admin
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: proxy
        ports:
        - containerPort: 18083
          name: admin
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /readyz
            port: admin
            scheme: HTTP
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 1
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/gangway/tls
          name: tls
          readOnly: true
        - mountPath: /var/lib/gangway
          name: state
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
        sysctls:
        - name: net.ipv4.ip_unprivileged_port_start
          value: "0"
      serviceAccount: llm-gangway
      serviceAccountName: llm-gangway
      terminationGracePeriodSeconds: 620
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            gateway.networking.k8s.io/gateway-class-name: gangway
            gateway.networking.k8s.io/gateway-name: llm
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: tls
        secret:
          defaultMode: 288
          secretName: llm-gangway
      - emptyDir:
          medium: Memory
        name: state
status: {}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/pod-defaults: "4"
  creationTimestamp: "2026-12-30T11:56:41Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: service
  name: service
  namespace: edits
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: service
    uid: 5b601860-949f-49f9-a92a-06119c5a31b0
  uid: 494ddeb3-95ca-49ab-a882-88a1842adfd8
spec:
  progressDeadlineSeconds: 3000
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: service
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: service
    spec:
      containers:
      - args:
        - Org/m
        - --served-model-name
        - base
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
        - --enable-lora
        env:
        - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
          value: "true"
        - name: VLLM_LORA_RESOLVER_CACHE_DIR
          value: /adapters
        - name: XDG_CACHE_HOME
          value: /var/cache/vllm
        - name: GANGWAY_POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: vllm/vllm-openai:v0.35.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - python3
              - -c
              - |
                """Gangway: delay SIGTERM until vLLM has no open requests."""

                import http.client
                import os
                import sys
                import time

                OPEN = ("vllm:num_requests_running", "vllm:num_requests_waiting")
                WORK = (
                    "vllm:generation_tokens_total",
                    "vllm:prompt_tokens_total",
                    "vllm:kv_cache_usage_perc",
                    "vllm:gpu_cache_usage_perc",
                )


                def read_metrics(port: int) -> list[str]:
                    server = http.client.HTTPConnection(os.environ["GANGWAY_POD_IP"], port, timeout=5)
                    server.request("GET", "/metrics")
                    return server.getresponse().read().decode().splitlines()


                def drain(port: int, min_seconds: int, max_seconds: int, frozen_seconds: int) -> None:
                    deadline = time.monotonic() + max_seconds
                    time.sleep(min_seconds)
                    last_work, last_progress = None, time.monotonic()
                    while time.monotonic() < min(deadline, last_progress + frozen_seconds):
                        try:
                            lines = read_metrics(port)
                        except ConnectionRefusedError:
                            return  # It still loads, or has ended.
                        except (OSError, http.client.HTTPException):
                            time.sleep(1)  # It may only be busy.
                            continue
                        time.sleep(1)  # This also lets the last tokens reach their clients.
                        if not any(float(line.split()[-1]) for line in lines if line.startswith(OPEN)):
                            return
                        work = [line for line in lines if line.startswith(WORK)]
                        if work != last_work:
                            last_work, last_progress = work, time.monotonic()


                drain(*map(int, sys.argv[1:]))
              - "8000"
              - "5"
              - "600"
              - "60"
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
            nvidia.com/gpu: "1"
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
      terminationGracePeriodSeconds: 730
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - emptyDir: {}
        name: vllm-cache
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: null
    lastUpdateTime: null
    status: "True"
    type: Available
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: adapters-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:56:30Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: adapters-0
    modelserving.volcano.sh/name: adapters
    modelserving.volcano.sh/revision: 7b875d5c68
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 655bc9dbf6
  name: adapters-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: adapters
    uid: e4116d6a-34cc-44bc-bb34-ac33f9d12008
  uid: c54d63b4-a652-4cdf-ad9e-a41c6212f7b0
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --served-model-name=base
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: adapters-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:31Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:30Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:30Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:32Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:32Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:30Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: adapters-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:56:30Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: adapters-1
    modelserving.volcano.sh/name: adapters
    modelserving.volcano.sh/revision: 7b875d5c68
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 655bc9dbf6
  name: adapters-1-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: adapters
    uid: e4116d6a-34cc-44bc-bb34-ac33f9d12008
  uid: 2fa69604-ddd3-43fa-b5f2-7e870de29cc0
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --served-model-name=base
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: adapters-1-server-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:32Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:31Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:31Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:33Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:33Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:31Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: no-plugin-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:56:40Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: no-plugin-0
    modelserving.volcano.sh/name: no-plugin
    modelserving.volcano.sh/revision: 787f5d746d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7cb88768f6
  name: no-plugin-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: no-plugin
    uid: 91f23977-d408-4e38-abaf-c1855bf8501b
  uid: 3b23b4dc-4b75-4df3-86d2-1cd49a1d5d65
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --served-model-name=base
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: no-plugin-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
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
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:40Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:38Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:38Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:40Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:40Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:38Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: ranks-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:56:31Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: ranks-0
    modelserving.volcano.sh/name: ranks
    modelserving.volcano.sh/revision: 5b8bc4948b
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 95b6459fd
  name: ranks-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: ranks
    uid: d0dc353f-afe9-4aaf-bfae-3c71345da3be
  uid: 5e8aa874-1372-42ad-973b-d564a2efe5b1
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --data-parallel-size=2
    - --served-model-name=base
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: ranks-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        nvidia.com/gpu: "2"
      requests:
        nvidia.com/gpu: "2"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:33Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:32Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:32Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:34Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:34Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:32Z"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-30T11:56:42Z"
  generation: 1
  labels:
    gangway.dev/vllmservice: service
  name: service-0
  namespace: edits
  uid: 9d2a714e-f06f-4a69-a738-50fdc163a64a
spec:
  containers:
  - args:
    - Org/m
    - --served-model-name
    - base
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
    - --enable-lora
    env:
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    - name: XDG_CACHE_HOME
      value: /var/cache/vllm
    - name: GANGWAY_POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        exec:
          command:
          - python3
          - -c
          - |
            """Gangway: delay SIGTERM until vLLM has no open requests."""

            import http.client
            import os
            import sys
            import time

            OPEN = ("vllm:num_requests_running", "vllm:num_requests_waiting")
            WORK = (
                "vllm:generation_tokens_total",
                "vllm:prompt_tokens_total",
                "vllm:kv_cache_usage_perc",
                "vllm:gpu_cache_usage_perc",
            )


            def read_metrics(port: int) -> list[str]:
                server = http.client.HTTPConnection(os.environ["GANGWAY_POD_IP"], port, timeout=5)
                server.request("GET", "/metrics")
                return server.getresponse().read().decode().splitlines()


            def drain(port: int, min_seconds: int, max_seconds: int, frozen_seconds: int) -> None:
                deadline = time.monotonic() + max_seconds
                time.sleep(min_seconds)
                last_work, last_progress = None, time.monotonic()
                while time.monotonic() < min(deadline, last_progress + frozen_seconds):
                    try:
                        lines = read_metrics(port)
                    except ConnectionRefusedError:
                        return  # It still loads, or has ended.
                    except (OSError, http.client.HTTPException):
                        time.sleep(1)  # It may only be busy.
                        continue
                    time.sleep(1)  # This also lets the last tokens reach their clients.
                    if not any(float(line.split()[-1]) for line in lines if line.startswith(OPEN)):
                        return
                    work = [line for line in lines if line.startswith(WORK)]
                    if work != last_work:
                        last_work, last_progress = work, time.monotonic()


            drain(*map(int, sys.argv[1:]))
          - "8000"
          - "5"
          - "600"
          - "60"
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
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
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
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  terminationGracePeriodSeconds: 730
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
  - emptyDir:
      medium: Memory
    name: dshm
  - emptyDir: {}
    name: vllm-cache
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:42Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:42Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:42Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: sglang-pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-30T11:56:39Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 5fdbcb99fd
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: b7dc6b8f4
  name: sglang-pair-0-decode-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 60ea4e71-e971-4945-afc4-c57f9427a091
  uid: 3940375f-6f68-406e-8da1-833aeb321c64
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --served-model-name=base
    - --port=30000
    - --host=0.0.0.0
    - --enable-cache-report
    - --enable-metrics
    - --disaggregation-mode=decode
    - --disaggregation-transfer-backend=mooncake_tcp
    command:
    - sglang
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: sglang-pair-0-decode-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: lmsysorg/sglang:v1.0.1
    imagePullPolicy: IfNotPresent
    name: sglang
    ports:
    - containerPort: 30000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 30000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 10
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 30000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 10
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:39Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:37Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:37Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:39Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: ""
    lastState: {}
    name: sglang
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:39Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:37Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: sglang-pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-30T11:56:39Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 5fdbcb99fd
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 6b588b6898
  name: sglang-pair-0-prefill-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 60ea4e71-e971-4945-afc4-c57f9427a091
  uid: efb09fcc-167e-40c6-a7b6-8bf347ed8b42
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --served-model-name=base
    - --port=30000
    - --host=0.0.0.0
    - --enable-cache-report
    - --enable-metrics
    - --disaggregation-mode=prefill
    - --disaggregation-transfer-backend=mooncake_tcp
    command:
    - sglang
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: sglang-pair-0-prefill-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: lmsysorg/sglang:v1.0.1
    imagePullPolicy: IfNotPresent
    name: sglang
    ports:
    - containerPort: 30000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 30000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 10
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 30000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 10
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:39Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:38Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:38Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:40Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: ""
    lastState: {}
    name: sglang
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:40Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:38Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: user-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:56:33Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: user-0
    modelserving.volcano.sh/name: user
    modelserving.volcano.sh/revision: 67bbddcf86
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: f56cb544b
  name: user-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: user
    uid: 6fa686b0-dd54-48d7-bf53-8ce032abef6d
  uid: 986037a5-e53e-4350-beae-291d0202a017
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --served-model-name=base
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: user-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext:
    runAsUser: 1000
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:34Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:33Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:33Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:35Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:35Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:33Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: vllm-pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-30T11:56:38Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 6d9fb67fc8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 7486fb55f6
  name: vllm-pair-0-decode-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 79d68aea-1732-4809-b83c-ec978a37ebab
  uid: 64634c6e-ae73-4bef-b2cb-3bf3632b81a7
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --served-model-name=base
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: vllm-pair-0-decode-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:38Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:36Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:36Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:38Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:38Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:36Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: vllm-pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-30T11:56:38Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 6d9fb67fc8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 7b54f8f4b
  name: vllm-pair-0-prefill-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 79d68aea-1732-4809-b83c-ec978a37ebab
  uid: 47a540fa-a565-4430-bf7b-48d462b48145
spec:
  containers:
  - args:
    - Org/m
    - --enable-lora
    - --served-model-name=base
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: vllm-pair-0-prefill-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:38Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:36Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:36Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:38Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:38Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:36Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: weights-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:56:43Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: weights-0
    modelserving.volcano.sh/name: weights
    modelserving.volcano.sh/revision: 776c554667
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6794574b75
  name: weights-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: weights
    uid: 6c0c2b4a-775f-4d8b-965d-190f21ea95d5
  uid: 427d2575-7c84-4164-991f-42ca68a96402
spec:
  containers:
  - args:
    - --enable-lora
    - --served-model-name=base
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    command:
    - vllm
    - serve
    - $(MODEL_PATH)
    env:
    - name: ENTRY_ADDRESS
      value: weights-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: MODEL_PATH
      value: /gangway/volume/weights/Org--m/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Org--m/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Org--m/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Org--m/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Org--m/triton
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 180
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  terminationGracePeriodSeconds: 130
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
  - emptyDir:
      medium: Memory
    name: dshm
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
  - emptyDir: {}
    name: gangway-scratch
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:43Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:41Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:41Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:43Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:43Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:41Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    linkerd.io/inject: disabled
  creationTimestamp: "2026-12-30T11:56:42Z"
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: c2aacc40-012c-4db5-871a-a42c28b036f2
    batch.kubernetes.io/job-name: weights-weights-80caa7
    controller-uid: c2aacc40-012c-4db5-871a-a42c28b036f2
    gangway.dev/weights-of: weights
    job-name: weights-weights-80caa7
    sidecar.istio.io/inject: "false"
  name: weights-weights-80caa7
  namespace: edits
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: weights-weights-80caa7
    uid: c2aacc40-012c-4db5-871a-a42c28b036f2
  uid: 5e9282ac-0a06-414b-9288-3efadd28a6a0
spec:
  affinity:
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              modelserving.volcano.sh/name: weights
          topologyKey: kubernetes.io/hostname
        weight: 100
  automountServiceAccountToken: false
  containers:
  - command:
    - python3
    - -c
    - |
      """Downloads one commit of a model from Hugging Face to a volume. Command in download.go gives the arguments.

      The folder of a model holds:

          NAME/          a finished download: plain files, and nothing else. NAME begins with the commit
          NAME.partial/  the whole files of an unfinished download. One rename publishes them
          NAME.json      the manifest: path, size and checksum of each file that belongs in those two
          .scratch/      all that the client library writes, such as parts of files
          .lock          held by the one download that may write here

      The library only lists and fetches files. Its snapshot_download verifies no checksum, and after an error it answers
      with whatever the volume has.

      This runs in the user's image, so it must work with Python 3.9 and huggingface_hub 0.34. It is part of a container's
      command, in which the kubelet expands variables, so it has no dollar sign.
      """

      from __future__ import annotations

      import base64
      import errno
      import fcntl
      import hashlib
      import json
      import logging
      import os
      import queue
      import re
      import shutil
      import signal
      import sys
      import threading
      import time
      from collections import Counter
      from collections.abc import Callable, Iterable
      from concurrent.futures import ThreadPoolExecutor, as_completed
      from contextlib import suppress
      from email.utils import parsedate_to_datetime
      from fnmatch import fnmatchcase
      from pathlib import Path, PurePosixPath
      from typing import Any, NamedTuple, NoReturn, Protocol, TypeVar
      from urllib.parse import unquote

      T = TypeVar("T")

      PARALLEL_FILES = 4
      REPORT_SECONDS = 5
      # Generous, because a mirror may fetch a whole file before it sends the first byte.
      STALL_SECONDS = 600
      # The waits between the attempts at one call. The manager does longer waits, so that the status shows their cause.
      RETRY_SECONDS = (1, 2)
      MAX_RETRY_AFTER_SECONDS = 30
      MAX_REPORT_BYTES = 4096

      COMMIT = re.compile(r"[0-9a-f]{40}")
      CHECKSUM = re.compile(r"[0-9a-f]{40}|[0-9a-f]{64}")
      MODEL = re.compile(r"(\w[\w.-]{0,95}/)?\w[\w.-]{0,95}", re.ASCII)


      class Request(NamedTuple):
          model: str
          revision: str
          include: list[str]
          model_folder: str
          folder_suffix: str
          cache_folder: str


      class File(NamedTuple):
          path: str
          size: int
          # The SHA-256 of a large file, Git's SHA-1 of a small one, or empty if the hub gives neither.
          checksum: str


      class DownloadError(Exception):
          """A failure that a later attempt may not have."""

          exit_code = 1

          def __init__(self, reason: str, message: str, retry_after: int = 0) -> None:
              super().__init__(message)
              self.reason = reason
              self.retry_after = retry_after


      class NeedsUserError(DownloadError):
          """A failure that lasts until someone corrects a name, a token or the volume."""

          exit_code = 3


      # Which files to take

      # The formats that vLLM and SGLang load, best first. Mistral publishes its weights a second time as "consolidated",
      # and some models have a variant in another precision.
      PYTORCH_FORMATS = ["safetensors", "consolidated safetensors", "variant safetensors", "bin", "variant bin", "pt", "pth"]
      OTHER_FORMATS = ["gguf", "onnx", "onnx_data", "h5", "msgpack", "ot", "tflite", "ckpt", "nemo"]
      OTHER_RUNTIMES = ["original/*", "metal/*", "onnx/*", "openvino/*", "coreml/*"]
      TRAINING_STATE = ["runs/*", "checkpoint-*/*", "optimizer.*", "scheduler.pt", "rng_state*.pth", "training_args.bin"]
      # A format with a smaller share of another's bytes is no copy of the model. It has a head, a projection or voices.
      MIN_SHARE_OF_A_COPY = 0.1
      # A file of this size counts as weights, whatever its format.
      LARGE_FILE_BYTES = 100_000_000


      def matches(file: File, patterns: Iterable[str]) -> bool:
          """As in Hugging Face's own tools, * also matches a slash, and "folder/" means all that is in it."""
          return any(fnmatchcase(file.path, pattern + "*" if pattern.endswith("/") else pattern) for pattern in patterns)


      def format_of(file: File) -> str:
          """Returns the format of weights or of the index of their shards, and "" for any other file."""
          name = PurePosixPath(file.path).name
          extension = re.sub(r"\.index(\.\w+)?\.json\Z", "", name).rpartition(".")[2]
          if extension == "safetensors" and name.startswith("consolidated"):
              return "consolidated safetensors"
          if extension in ("safetensors", "bin") and re.search(r"\.(fp16|bf16|fp32)[.-]", name):
              return "variant " + extension
          return extension if extension in PYTORCH_FORMATS + OTHER_FORMATS else ""


      def is_weights(file: File) -> bool:
          if file.path.endswith(".json"):
              return False
          return format_of(file) != "" or file.size >= LARGE_FILE_BYTES


      def choose(files: list[File], request: Request) -> list[File]:
          if request.include:
              chosen = [file for file in files if matches(file, request.include)]
              problem = f"weights.include ({listing(request.include)}) matches no weights of {request.model}"
          else:
              chosen = one_format([file for file in files if not matches(file, OTHER_RUNTIMES + TRAINING_STATE)])
              problem = f"{request.model} has no weights in the format of safetensors, PyTorch or GGUF"
          if not any(is_weights(file) for file in chosen):
              largest = listing(file.path for file in sorted(files, key=lambda file: -file.size))
              raise NeedsUserError("NoWeights", f"{problem}. Name the files in weights.include. The model has: {largest}")
          return chosen


      def one_format(files: list[File]) -> list[File]:
          pytorch_bytes = sum(file.size for file in files if format_of(file) in PYTORCH_FORMATS)
          largest_gguf = max((file.size for file in files if format_of(file) == "gguf"), default=0)
          if pytorch_bytes < largest_gguf * MIN_SHARE_OF_A_COPY:
              return only_gguf(files)
          # Each folder has its own choice: a module of sentence-transformers may lack the format of the top folder.
          folders: dict[PurePosixPath, list[File]] = {}
          for file in files:
              if format_of(file) not in OTHER_FORMATS:
                  folders.setdefault(PurePosixPath(file.path).parent, []).append(file)
          return [file for folder in folders.values() for file in without_copies(folder)]


      def without_copies(files: list[File]) -> list[File]:
          """Keeps the best of the formats in which one folder has the weights."""
          sizes: Counter[str] = Counter()
          for file in files:
              if format_of(file):
                  sizes[format_of(file)] += file.size
          threshold = max(sizes.values(), default=0) * MIN_SHARE_OF_A_COPY
          copies = [name for name in PYTORCH_FORMATS if sizes[name] > threshold][1:]
          if "consolidated safetensors" in copies:
              # This describes the consolidated weights, and an engine that finds it may expect them.
              files = [file for file in files if file.path != "params.json"]
          return [file for file in files if format_of(file) not in copies]


      def only_gguf(files: list[File]) -> list[File]:
          models = [file for file in files if format_of(file) == "gguf" and not matches(file, ["*mmproj*", "*imatrix.gguf"])]
          quantizations = sorted({re.sub(r"-\d+-of-\d+\.gguf\Z", "-*.gguf", file.path) for file in models})
          if len(quantizations) > 1:
              raise NeedsUserError(
                  "SeveralQuantizations",
                  f"The model has {len(quantizations)} quantizations. Name one in weights.include: {listing(quantizations)}",
              )
          return [file for file in files if format_of(file) in ("", "gguf")]


      def listing(names: Iterable[str], limit: int = 10) -> str:
          names = list(names)
          rest = f" and {len(names) - limit} more" if len(names) > limit else ""
          return (", ".join(names[:limit]) or "nothing") + rest


      # The hub


      class Response(Protocol):
          """What the responses of requests and httpx have in common."""

          status_code: int
          headers: dict[str, str]
          url: object


      class Access:
          """The address of the hub and the credentials for it."""

          def __init__(self) -> None:
              # The library, and so the engine, also knows the token by its earlier name.
              earlier_token = self.take_variable("HUGGING_FACE_HUB_TOKEN")
              self.token = self.take_variable("HF_TOKEN") or earlier_token
              endpoint = self.take_variable("HF_ENDPOINT") or "https://huggingface.co"
              # The library prints its URLs, so it gets the user and the password as a header instead.
              scheme, _, rest = endpoint.partition("://")
              self.login, _, address = rest.rpartition("@")
              self.endpoint = f"{scheme}://{address}".rstrip("/")
              self.encoded_login = base64.b64encode(os.fsencode(unquote(self.login))).decode()

          @staticmethod
          def take_variable(name: str) -> str:
              """A Secret that was made from a file keeps the file's byte order mark, quotes and end of line."""
              return os.environ.pop(name, "").strip("\ufeff \t\r\n\"'")

          def check(self) -> None:
              if not re.fullmatch(r"[!-~]*", self.token):
                  raise NeedsUserError(
                      "InvalidSecret",
                      "HF_TOKEN has a space, a second line or a character that is not ASCII. "
                      "Put only the token in the Secret of weights.secretName",
                  )
              if not re.fullmatch(r"https?://[!-~]+", self.endpoint):
                  raise NeedsUserError(
                      "InvalidSecret",
                      "HF_ENDPOINT is not a URL like https://mirror.example.com. Correct the Secret of weights.secretName",
                  )

          def redact(self, text: str) -> str:
              password = self.login.partition(":")[2] or self.login
              for secret in (self.token, self.encoded_login, password, unquote(password)):
                  if secret:
                      text = text.replace(secret, "***")
              # The URL of a proxy may have a password, and that of a large file has a signature in its query.
              text = re.sub(r"://[^/\s]*@", "://", text)
              return re.sub(r"\?[\w-]+=[^\s'\"]*", "", text)

          def quote(self, foreign: object) -> str:
              """Returns the words of the hub or the library as one short line. Cutting first could leave half a token."""
              return " ".join(self.redact(str(foreign)).split())[:300].rstrip(".")


      class RedactedLog(logging.Handler):
          """Prints the warnings of the libraries without credentials."""

          def __init__(self, access: Access) -> None:
              super().__init__(logging.WARNING)
              self.access = access

          def emit(self, record: logging.LogRecord) -> None:
              sys.stderr.write(self.access.redact(self.format(record)) + "\n")


      def load_client(access: Access, scratch: Path) -> Any:  # noqa: ANN401 (The library's types depend on the image.)
          """The library reads its settings when it is imported. Those of the image are meant for the engine."""
          for name in ("HF_HUB_OFFLINE", "TRANSFORMERS_OFFLINE", "HF_HUB_ENABLE_HF_TRANSFER", "HF_DEBUG"):
              os.environ.pop(name, None)
          for name in ("HF_HOME", "HF_HUB_CACHE", "HF_XET_CACHE", "HF_TOKEN_PATH"):
              os.environ[name] = str(scratch / name.lower())
          os.environ.update(
              HF_ENDPOINT=access.endpoint,
              HF_HUB_DISABLE_PROGRESS_BARS="1",
              HF_HUB_DISABLE_TELEMETRY="1",
              HF_XET_CHUNK_CACHE_SIZE_BYTES="0",
          )
          try:
              from huggingface_hub import HfApi
          except ImportError as error:
              raise NeedsUserError(
                  "ClientMissing",
                  f"The image cannot import huggingface_hub ({error}). "
                  "Set weights.image to one with Python and that library, such as the image of vLLM",
              ) from error
          # Without a handler of its own, the library logs through RedactedLog.
          logging.getLogger("huggingface_hub").handlers.clear()
          headers = {"authorization": "Basic " + access.encoded_login} if access.login else None
          return HfApi(token=access.token or False, headers=headers)


      class Hub:
          """One model on the hub."""

          def __init__(self, access: Access, request: Request, scratch: Path) -> None:
              access.check()
              self.access = access
              self.model = request.model
              self.revision = request.revision
              self.scratch = scratch
              self.client = load_client(access, scratch)

          def resolve(self) -> str:
              commit = str(self.call(lambda: self.client.model_info(self.model, revision=self.revision, timeout=30)).sha)
              is_another_commit = COMMIT.fullmatch(self.revision) and commit != self.revision
              if is_another_commit or not COMMIT.fullmatch(commit):
                  raise self.invalid_answer(f"the commit {commit!r} for the revision {self.revision}")
              return commit

          def list_files(self, commit: str) -> list[File]:
              files = []
              for entry in self.call(lambda: list(self.client.list_repo_tree(self.model, revision=commit, recursive=True))):
                  is_folder = not hasattr(entry, "size")
                  if is_folder:
                      continue
                  if not stays_in_folder(entry.path):
                      raise self.invalid_answer(f"the file name {entry.path!r}, which would leave the model's folder")
                  checksum = str(entry.lfs.sha256 if entry.lfs else entry.blob_id)
                  files.append(File(entry.path, entry.size, checksum if CHECKSUM.fullmatch(checksum) else ""))
              return files

          def fetch(self, commit: str, file: File) -> Path:
              folder = self.scratch / "files"
              self.call(lambda: self.client.hf_hub_download(self.model, file.path, revision=commit, local_dir=folder))
              return folder / file.path

          def call(self, function: Callable[[], T]) -> T:
              """Repeats a call of the library after a failure that may pass."""
              waits = list(RETRY_SECONDS)
              while True:
                  try:
                      self.intercept_rate_limits()
                      return function()
                  except Exception as error:
                      failure = volume_failure(error) or self.explain(error)
                      will_last = isinstance(failure, NeedsUserError) or failure.retry_after > MAX_RETRY_AFTER_SECONDS
                      if will_last or not waits:
                          raise failure from None
                  time.sleep(max(waits.pop(0), failure.retry_after))

          def intercept_rate_limits(self) -> None:
              """Old libraries ignore how long the hub asks them to wait. New ones wait for hours without a report."""
              from huggingface_hub import get_session

              # Old libraries have a session of requests for each thread, and new ones a client of httpx.
              session = get_session()
              hooks = session.event_hooks if hasattr(session, "event_hooks") else session.hooks
              if self.raise_if_asked_to_wait not in hooks["response"]:
                  hooks["response"].append(self.raise_if_asked_to_wait)

          def raise_if_asked_to_wait(self, response: Response, **_: object) -> None:
              if response.status_code >= 400 and retry_after(response.headers) > 0:
                  raise self.explain_response(response)

          def explain(self, error: Exception) -> DownloadError:
              """The library wraps a 403 or a 429 in an error about the connection, so this looks at all causes."""
              chain = causes(error)
              for cause in chain:
                  if isinstance(cause, DownloadError):
                      return cause
                  response = getattr(cause, "response", None)
                  if response is not None and response.status_code >= 400:
                      return self.explain_response(response)
                  if isinstance(cause, json.JSONDecodeError):
                      return self.invalid_answer("something that is not JSON")
              return DownloadError(
                  "HubUnavailable",
                  f"The download from {self.access.endpoint} failed: {self.access.quote(repr(chain[-1]))}. "
                  "Check that the Job's Pod can reach the hub, or set HF_ENDPOINT to a mirror",
              )

          def explain_response(self, response: Response) -> DownloadError:
              status, headers, url = response.status_code, response.headers, str(response.url)
              code = headers.get("X-Error-Code")
              words = self.access.quote(headers.get("X-Error-Message", ""))
              host = url.split("/")[2]
              answer = f"{host} answered {status}" + (f": {words}" if words else "")
              token_advice = "set weights.secretName to a Secret with an HF_TOKEN that may read it"
              if self.access.login:
                  token_advice = "check the user and the password in HF_ENDPOINT"
              elif self.access.token:
                  token_advice = "check that HF_TOKEN is valid and may read it"

              if status == 429:
                  advice = "Wait, or use a mirror" if self.access.token else "Wait, or set HF_TOKEN for a higher limit"
                  return DownloadError("RateLimited", f"The hub limits requests. {advice} ({answer})", retry_after(headers))
              # The storage of large files never sees the token. It refuses a URL whose signature has expired.
              is_from_storage = code is None and self.model.lower() not in url.lower()
              if is_from_storage or status not in (401, 403, 404):
                  message = f"The hub has a fault. Wait, or set HF_ENDPOINT to a mirror ({answer})"
                  return DownloadError("HubUnavailable", message, retry_after(headers))
              if code == "GatedRepo":
                  message = f"{self.model} is gated. Accept its terms on its page of the hub, and {token_advice}"
                  return NeedsUserError("ModelGated", f"{message} ({answer})")
              if code == "RevisionNotFound":
                  message = f"{self.model} has no branch, tag or commit {self.revision!r}. Correct weights.revision"
                  return NeedsUserError("RevisionNotFound", message)
              if code == "EntryNotFound":
                  return self.invalid_answer(f"404 for {url}, although it lists that file")
              # To a caller without a token, the hub does not reveal whether a model is missing or private.
              is_anonymous = not (self.access.token or self.access.login)
              if status == 404 or (status == 401 and is_anonymous):
                  message = f"{self.model} does not exist, or is private. Correct weights.model, or {token_advice}"
                  return NeedsUserError("ModelNotFound", f"{message} ({answer})")
              return NeedsUserError("AccessDenied", f"The hub denies access to {self.model}: {token_advice} ({answer})")

          def invalid_answer(self, what: str) -> DownloadError:
              return NeedsUserError(
                  "InvalidAnswer",
                  f"{self.access.endpoint} answered with {self.access.quote(what)}. "
                  "Check that HF_ENDPOINT is a complete mirror of Hugging Face",
              )


      def retry_after(headers: dict[str, str]) -> int:
          """Hugging Face gives the seconds as t in RateLimit. Others give seconds or a date in Retry-After."""
          value = headers.get("Retry-After", "")
          seconds = re.fullmatch(r"(\d{1,6})", value) or re.search(r"\br=0;\s*t=(\d{1,6})", headers.get("RateLimit", ""))
          if seconds:
              return int(seconds[1])
          try:
              return max(0, int(parsedate_to_datetime(value).timestamp() - time.time()))
          except (TypeError, ValueError):
              return 0


      def causes(error: BaseException | None) -> list[BaseException]:
          chain: list[BaseException] = []
          while error is not None and error not in chain:
              chain.append(error)
              error = error.__cause__ or error.__context__
          return chain


      # The volume


      def volume_failure(error: Exception) -> DownloadError | None:
          # Xet is written in Rust, and has the number only in the text of its errors.
          in_text = re.search(r"\(os error (\d+)\)", str(error))
          number = int(in_text[1]) if in_text else getattr(error, "errno", None)
          if number in (errno.ENOSPC, errno.EDQUOT):
              return volume_full("The volume or its quota is full")
          if number in (errno.EACCES, errno.EPERM, errno.EROFS):
              return NeedsUserError(
                  "VolumeNotWritable",
                  f"User {os.getuid()} cannot write to the volume ({error}). "
                  "Use a claim that is not read-only, and set fsGroup in the securityContext of the Pods",
              )
          if number in (errno.ENOLCK, errno.ENOSYS, errno.ENOTSUP):
              return NeedsUserError(
                  "VolumeNotWritable", f"The volume cannot lock or rename files ({error}). Use a claim with a file system"
              )
          return None


      def volume_full(problem: str) -> DownloadError:
          return NeedsUserError("VolumeFull", f"{problem}. Enlarge the claim, or delete weights that no model uses")


      def in_units(size: int) -> str:
          return f"{size / 2**30:.1f} GiB" if size >= 2**30 else f"{size / 2**20:.1f} MiB"


      def stays_in_folder(path: str) -> bool:
          return "\0" not in path and all(part not in ("", ".", "..") for part in path.split("/"))


      def has_file(folder: Path, file: File) -> bool:
          try:
              return (folder / file.path).stat().st_size == file.size
          except OSError:
              return False


      def move(source: Path, target: Path) -> None:
          target.parent.mkdir(parents=True, exist_ok=True)
          source.replace(target)


      class Snapshot:
          """The place of one choice of files from one commit."""

          def __init__(self, folder: Path) -> None:
              self.folder = folder
              self.partial = folder.with_suffix(".partial")
              self.manifest = folder.with_suffix(".json")

          def files(self) -> list[File]:
              try:
                  files = [File(**entry) for entry in json.loads(self.manifest.read_bytes())]
              except (OSError, TypeError, ValueError):
                  return []
              return [file for file in files if stays_in_folder(file.path)]

          def is_complete(self) -> bool:
              """Looks at each file, because people delete weights by hand."""
              files = self.files()
              return bool(files) and all(has_file(self.folder, file) for file in files)

          def begin(self, files: list[File]) -> None:
              if self.files() != files:
                  # Another version of this script may have chosen other files.
                  shutil.rmtree(self.partial, ignore_errors=True)
                  self.manifest.write_text(json.dumps([file._asdict() for file in files]))
              self.partial.mkdir(exist_ok=True)

          def publish(self) -> None:
              if not self.folder.exists() or not any(self.folder.iterdir()):
                  self.partial.replace(self.folder)
                  return
              # This is a repair. Running Pods may have mounted the folder, and would not see one that replaced it.
              for file in self.files():
                  move(self.partial / file.path, self.folder / file.path)
              shutil.rmtree(self.partial)


      class ModelFolder:
          """All snapshots of one model."""

          def __init__(self, path: Path) -> None:
              self.path = path
              self.scratch = path / ".scratch"
              self.is_locked = False

          def lock(self, while_waiting: Callable[[], None]) -> None:
              """The lock ends with the process, however that ends."""
              self.path.mkdir(parents=True, exist_ok=True)
              descriptor = os.open(self.path / ".lock", os.O_CREAT | os.O_RDWR, 0o666)
              while not self.is_locked:
                  try:
                      fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
                      self.is_locked = True
                  except BlockingIOError:
                      while_waiting()
                      time.sleep(0.5)
              self.remove_scratch()

          def snapshots(self) -> list[Snapshot]:
              return [Snapshot(path.with_suffix("")) for path in self.path.glob("*.json") if COMMIT.match(path.name)]

          def link_known_files(self, target: Snapshot) -> None:
              """Hard links share the bytes, and still let each snapshot be deleted alone."""
              known = {
                  file.checksum: folder / file.path
                  for snapshot in self.snapshots()
                  for file in snapshot.files()
                  for folder in (snapshot.partial, snapshot.folder)
                  if file.checksum and has_file(folder, file)
              }
              for file in target.files():
                  if file.checksum in known:
                      link = target.partial / file.path
                      link.parent.mkdir(parents=True, exist_ok=True)
                      # Some volumes have no links, and Linux refuses one to another user's file. The file is fetched then.
                      with suppress(OSError):
                          os.link(known[file.checksum], link)

          def check_space(self, target: Snapshot) -> None:
              needed = sum(file.size for file in target.files() if not has_file(target.partial, file))
              if needed > shutil.disk_usage(self.path).free:
                  self.remove_unfinished(keep=target)
              usage = shutil.disk_usage(self.path)
              # Some network volumes report no size at all.
              if usage.total > 0 and needed > usage.free:
                  raise volume_full(f"The files need {in_units(needed)} more, and the volume has {in_units(usage.free)} free")

          def remove_unfinished(self, keep: Snapshot) -> None:
              for snapshot in self.snapshots():
                  if snapshot.folder != keep.folder:
                      shutil.rmtree(snapshot.partial, ignore_errors=True)
                      if not snapshot.folder.exists():
                          snapshot.manifest.unlink()

          def remove_scratch(self) -> None:
              if self.is_locked:
                  shutil.rmtree(self.scratch, ignore_errors=True)

          def bytes_in_flight(self) -> int:
              total = 0
              for folder, _, names in os.walk(self.scratch / "files"):
                  for name in names:
                      # A file may have moved on. One that is written out of order is longer than its data.
                      with suppress(OSError):
                          status = Path(folder, name).stat()
                          total += min(status.st_size, status.st_blocks * 512)
              return total


      def remote_code_warning(folder: Path) -> str:
          """An auto_map can name code as "org/repository--module.Class". Engines that know the model never load it."""
          repositories = set()
          for path in folder.glob("*config.json"):
              with suppress(AttributeError, OSError, ValueError):
                  auto_map = json.loads(path.read_bytes()).get("auto_map")
                  repositories.update(re.findall(r'"([\w.-]+/[\w.-]+)--', json.dumps(auto_map)))
          if not repositories:
              return ""
          return (
              f"The model names code in {listing(sorted(repositories))}, which is not on the volume. "
              "If the engine needs that code, set HF_HUB_OFFLINE=0 in its container"
          )


      # The download


      class Download:
          """The steps of a download. They run in a thread, and the main thread reads how far they are."""

          def __init__(self, volume: Path, request: Request, access: Access) -> None:
              self.caches = volume / request.cache_folder
              self.model_folder = ModelFolder(volume / request.model_folder)
              self.request = request
              self.access = access
              self.commit = ""
              self.files: list[File] = []
              self.last_activity = time.monotonic()

          @property
          def snapshot(self) -> Snapshot:
              return Snapshot(self.model_folder.path / (self.commit + self.request.folder_suffix))

          def run(self) -> None:
              check_names(self.request)
              self.caches.mkdir(exist_ok=True)
              # The root file system may be read-only.
              os.environ["TMPDIR"] = str(self.caches)
              if COMMIT.fullmatch(self.request.revision):
                  self.commit = self.request.revision
                  if self.snapshot.is_complete():
                      return
              hub = Hub(self.access, self.request, self.model_folder.scratch)
              self.commit = hub.resolve()
              if self.snapshot.is_complete():
                  return
              self.files = choose(hub.list_files(self.commit), self.request)
              print_report(self.progress())

              self.model_folder.lock(while_waiting=self.note_activity)
              # The download that held the lock may have wanted the same files.
              if self.snapshot.is_complete():
                  return
              self.snapshot.begin(self.files)
              self.model_folder.link_known_files(self.snapshot)
              self.model_folder.check_space(self.snapshot)
              self.fetch_all(hub)
              self.snapshot.publish()
              self.model_folder.remove_unfinished(keep=self.snapshot)

          def fetch_all(self, hub: Hub) -> None:
              pool = ThreadPoolExecutor(PARALLEL_FILES)
              try:
                  for task in as_completed([pool.submit(self.fetch, hub, file) for file in self.files]):
                      task.result()
              finally:
                  # After a failure, the files that are on their way are finished for the next attempt.
                  pool.shutdown(cancel_futures=True)

          def fetch(self, hub: Hub, file: File) -> None:
              target = self.snapshot.partial / file.path
              if target.exists() and self.is_intact(target, file):
                  return
              target.unlink(missing_ok=True)
              fetched = hub.fetch(self.commit, file)
              if not self.is_intact(fetched, file):
                  raise DownloadError(
                      "ChecksumMismatch",
                      f"{file.path} arrived with another size or checksum than the hub lists. "
                      "If this repeats, check the mirror or the proxy",
                  )
              # Without this, a crash of the node could leave a published file without its data.
              with fetched.open("r+b") as stream:
                  os.fsync(stream.fileno())
              # Some volumes have fixed modes.
              with suppress(OSError):
                  fetched.chmod(0o644)
              move(fetched, target)

          def is_intact(self, path: Path, file: File) -> bool:
              if path.stat().st_size != file.size:
                  return False
              if not file.checksum:
                  return True
              is_git_blob = len(file.checksum) == 40
              digest = hashlib.sha1(b"blob %d\0" % file.size, usedforsecurity=False) if is_git_blob else hashlib.sha256()
              with path.open("rb") as stream:
                  while block := stream.read(1 << 20):
                      digest.update(block)
                      self.note_activity()
              return digest.hexdigest() == file.checksum

          def note_activity(self) -> None:
              self.last_activity = time.monotonic()

          def progress(self) -> dict[str, object]:
              files = self.files
              total = sum(file.size for file in files)
              whole = sum(file.size for file in files if has_file(self.snapshot.partial, file))
              return {"commit": self.commit, "bytes": min(total, whole + self.model_folder.bytes_in_flight()), "total": total}

          def result(self) -> dict[str, object]:
              total = sum(file.size for file in self.snapshot.files())
              warning = remote_code_warning(self.snapshot.folder)
              return {"commit": self.commit, "bytes": total, "total": total, "complete": True, "message": warning}


      def check_names(request: Request) -> None:
          """Admission checks these too, but it can be turned off."""
          if not MODEL.fullmatch(request.model) or re.search(r"--|\.\.|[.-](/|\Z)|\.git\Z", request.model):
              raise NeedsUserError("InvalidName", f"weights.model must be a name like Qwen/Qwen3-8B, not {request.model!r}")
          if not stays_in_folder(request.revision):
              raise NeedsUserError(
                  "InvalidName", f"weights.revision must be a branch, a tag or a commit, not {request.revision!r}"
              )


      def supervise(download: Download) -> DownloadError | None:
          """Runs a download and prints its progress, until it ends, stalls or is stopped."""
          outcomes: queue.SimpleQueue[DownloadError | None] = queue.SimpleQueue()

          def run() -> None:
              try:
                  download.run()
                  outcomes.put(None)
              except DownloadError as failure:
                  outcomes.put(failure)
              except Exception as error:
                  logging.exception("The download failed")
                  outcomes.put(volume_failure(error) or DownloadError("DownloadFailed", f"{error!r}. See the log of the Job"))

          # The first process of a container ignores a signal for which it has no handler.
          stopped = DownloadError("Interrupted", "The Job's Pod was stopped. The next attempt keeps the finished files")
          signal.signal(signal.SIGTERM, lambda *_: outcomes.put(stopped))
          threading.Thread(target=run, daemon=True).start()

          # Not every call of the library has a timeout.
          previous = None
          while time.monotonic() - download.last_activity < STALL_SECONDS:
              with suppress(queue.Empty):
                  return outcomes.get(timeout=REPORT_SECONDS)
              progress = download.progress()
              print_report(progress)
              if progress != previous:
                  download.note_activity()
              previous = progress
          return DownloadError("Stalled", f"Nothing arrived for {STALL_SECONDS} s. Check the network and the volume")


      def print_report(report: dict[str, object]) -> None:
          # One write, so that no other thread can print in the middle of the line.
          os.write(sys.stdout.fileno(), (json.dumps(report) + "\n").encode())


      def end(exit_code: int, report: dict[str, object]) -> NoReturn:
          # The kubelet would cut a longer message, which then is no JSON.
          while len(json.dumps(report)) > MAX_REPORT_BYTES:
              message = str(report["message"])
              report["message"] = message[: len(message) // 2] + "..."
          print_report(report)
          with suppress(OSError), Path(os.environ.get("TERMINATION_LOG", "/dev/termination-log")).open("r+") as stream:
              stream.write(json.dumps(report))
          # An orderly exit would wait for the threads that still fetch files.
          os._exit(exit_code)


      def main() -> None:
          # Jobs of different users and groups share the folders. The claim decides who can reach them.
          os.umask(0)
          access = Access()
          logging.basicConfig(handlers=[RedactedLog(access)], force=True)
          logging.captureWarnings(True)

          download = Download(Path(sys.argv[1]), Request(**json.loads(sys.argv[2])), access)
          failure = supervise(download)
          download.model_folder.remove_scratch()
          if failure is None:
              end(0, download.result())
          report = download.progress()
          report.update(reason=failure.reason, message=access.redact(str(failure)), retryAfterSeconds=failure.retry_after)
          end(failure.exit_code, report)


      if __name__ == "__main__":
          main()
    - /gangway/volume
    - '{"cache_folder":"caches","folder_suffix":"","include":[],"model":"Org/m","model_folder":"weights/Org--m","revision":"main"}'
    env:
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: download
    resources:
      requests:
        cpu: 250m
        memory: 512Mi
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /gangway/volume
      name: gangway-weights
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoSchedule
    key: nvidia.com/gpu
    operator: Exists
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:42Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:40Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:40Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:42Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: download
    ready: true
    restartCount: 0
    state:
      terminated:
        exitCode: 0
        finishedAt: null
        message: '{"commit": "1111111111111111111111111111111111111111", "complete":
          true}'
        startedAt: null
  phase: Succeeded
  qosClass: Burstable
  startTime: "2026-12-30T11:56:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: workers-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:56:36Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: workers-0
    modelserving.volcano.sh/name: workers
    modelserving.volcano.sh/revision: 7bcfcf977d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6c99459774
  name: workers-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: workers
    uid: 497734b0-d721-4e86-9e34-9aed5da1bf00
  uid: a01350ba-5aef-4e5c-8fba-32ca43cb5069
spec:
  containers:
  - args:
    - Org/m
    - --tensor-parallel-size=2
    - --served-model-name=base
    - --port=8000
    - --nnodes=$(GROUP_SIZE)
    - --node-rank=$(WORKER_INDEX)
    - --master-addr=$(ENTRY_ADDRESS)
    - --distributed-timeout-seconds=1800
    - --enable-prompt-tokens-details
    - --shutdown-timeout=20
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: workers-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    ports:
    - containerPort: 8000
      name: http
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    startupProbe:
      failureThreshold: 360
      httpGet:
        path: /health
        port: 8000
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:37Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:35Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:35Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:37Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:37Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:35Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: workers-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:56:35Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: workers-0
    modelserving.volcano.sh/name: workers
    modelserving.volcano.sh/revision: 7bcfcf977d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6c99459774
  name: workers-0-server-0-1
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: workers
    uid: 497734b0-d721-4e86-9e34-9aed5da1bf00
  uid: 84681184-af1e-4fea-a840-27f4b4aa3f77
spec:
  containers:
  - args:
    - Org/m
    - --tensor-parallel-size=2
    - --served-model-name=base
    - --nnodes=$(GROUP_SIZE)
    - --node-rank=$(WORKER_INDEX)
    - --master-addr=$(ENTRY_ADDRESS)
    - --headless
    - --distributed-timeout-seconds=1800
    command:
    - sh
    - -c
    - until getent hosts "$ENTRY_ADDRESS"; do sleep 2; done; exec "$@"
    - wait-for-entry
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: workers-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: vllm
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-of-edits
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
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
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:36Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:34Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:34Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:56:36Z"
    status: "True"
    type: Ready
  containerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: vllm
    ready: true
    restartCount: 0
    state:
      running:
        startedAt: "2026-12-30T11:56:36Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:56:34Z"
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:30Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: adapters
  name: adapters
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: adapters
    uid: e4116d6a-34cc-44bc-bb34-ac33f9d12008
  uid: 274247a1-f1c8-408f-bea5-498935309d53
spec:
  clusterIP: 10.0.0.125
  clusterIPs:
  - 10.0.0.125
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
    modelserving.volcano.sh/name: adapters
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    gangway.dev/applied: 3d60d8aa5a05b2ed
  creationTimestamp: "2026-12-30T11:56:28Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-gangway
  namespace: edits
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: dacbedc0-3a6b-4ca1-99ed-26736bda7b98
  uid: 0d816e18-4d4f-4710-b926-412cbba2f0eb
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.238
  clusterIPs:
  - 10.0.0.238
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-80
    nodePort: 32490
    port: 80
    protocol: TCP
    targetPort: 80
  selector:
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  sessionAffinity: None
  type: LoadBalancer
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:39Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: no-plugin
  name: no-plugin
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: no-plugin
    uid: 91f23977-d408-4e38-abaf-c1855bf8501b
  uid: ed9104de-34b2-4fcc-a82f-f033cfcfa320
spec:
  clusterIP: 10.0.0.41
  clusterIPs:
  - 10.0.0.41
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
    modelserving.volcano.sh/name: no-plugin
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:30Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: ranks
  name: ranks
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: ranks
    uid: d0dc353f-afe9-4aaf-bfae-3c71345da3be
  uid: 22b97db4-bfe1-4810-83af-c65d6081dc20
spec:
  clusterIP: 10.0.0.112
  clusterIPs:
  - 10.0.0.112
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
    modelserving.volcano.sh/name: ranks
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:41Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: service
  name: service
  namespace: edits
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: service
    uid: 5b601860-949f-49f9-a92a-06119c5a31b0
  uid: 43be2647-cbdb-45ed-9bbe-8e7011d35b8e
spec:
  clusterIP: 10.0.0.120
  clusterIPs:
  - 10.0.0.120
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
    gangway.dev/vllmservice: service
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:38Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sglang-pair
  name: sglang-pair
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 60ea4e71-e971-4945-afc4-c57f9427a091
  uid: 7ed9b0fd-a51b-49dc-b3a9-4d9c4695c262
spec:
  clusterIP: 10.0.0.76
  clusterIPs:
  - 10.0.0.76
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 30000
    protocol: TCP
    targetPort: 30000
  selector:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/role: decode
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:32Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: user
  name: user
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: user
    uid: 6fa686b0-dd54-48d7-bf53-8ce032abef6d
  uid: b78d398d-8592-48ff-8ca0-1f0785343766
spec:
  clusterIP: 10.0.0.29
  clusterIPs:
  - 10.0.0.29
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
    modelserving.volcano.sh/name: user
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:37Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: vllm-pair
  name: vllm-pair
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 79d68aea-1732-4809-b83c-ec978a37ebab
  uid: 8f0e61bf-7bf6-4804-83bb-306d7cbb34ad
spec:
  clusterIP: 10.0.0.195
  clusterIPs:
  - 10.0.0.195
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
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/role: decode
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:36Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: weights
  name: weights
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: weights
    uid: 6c0c2b4a-775f-4d8b-965d-190f21ea95d5
  uid: fe550867-9a5d-4889-8b46-c677a8522220
spec:
  clusterIP: 10.0.0.123
  clusterIPs:
  - 10.0.0.123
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
    modelserving.volcano.sh/name: weights
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:34Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: workers
  name: workers
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: workers
    uid: 497734b0-d721-4e86-9e34-9aed5da1bf00
  uid: 127039d1-5042-4a89-9edc-98ed5402197c
spec:
  clusterIP: 10.0.0.247
  clusterIPs:
  - 10.0.0.247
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
    modelserving.volcano.sh/name: workers
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:56:35Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: workers-0
    modelserving.volcano.sh/name: workers
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: workers-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: workers
    uid: 497734b0-d721-4e86-9e34-9aed5da1bf00
  uid: 7e3292a2-772a-4747-bec3-f846a1c15e95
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
    modelserving.volcano.sh/group-name: workers-0
    modelserving.volcano.sh/name: workers
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: adapters
  creationTimestamp: "2026-12-30T11:56:29Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: adapters-0
    modelserving.volcano.sh/group-name: adapters-0
    modelserving.volcano.sh/name: adapters
    modelserving.volcano.sh/revision: 7b875d5c68
  name: adapters-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: adapters
    uid: e4116d6a-34cc-44bc-bb34-ac33f9d12008
  uid: 6e062811-96a0-406e-83eb-da2227a30fe2
spec:
  minMember: 1
  minResources:
    nvidia.com/gpu: "1"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: adapters
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: adapters
  creationTimestamp: "2026-12-30T11:56:29Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: adapters-1
    modelserving.volcano.sh/group-name: adapters-1
    modelserving.volcano.sh/name: adapters
    modelserving.volcano.sh/revision: 7b875d5c68
  name: adapters-1
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: adapters
    uid: e4116d6a-34cc-44bc-bb34-ac33f9d12008
  uid: 5c7eceb6-9c6a-4326-a2a9-ab9721a3d993
spec:
  minMember: 1
  minResources:
    nvidia.com/gpu: "1"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: adapters
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: no-plugin
  creationTimestamp: "2026-12-30T11:56:39Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: no-plugin-0
    modelserving.volcano.sh/group-name: no-plugin-0
    modelserving.volcano.sh/name: no-plugin
    modelserving.volcano.sh/revision: 787f5d746d
  name: no-plugin-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: no-plugin
    uid: 91f23977-d408-4e38-abaf-c1855bf8501b
  uid: 60f89443-5a07-4589-a451-75f566922542
spec:
  minMember: 1
  minResources:
    nvidia.com/gpu: "1"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: no-plugin
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: ranks
  creationTimestamp: "2026-12-30T11:56:30Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: ranks-0
    modelserving.volcano.sh/group-name: ranks-0
    modelserving.volcano.sh/name: ranks
    modelserving.volcano.sh/revision: 5b8bc4948b
  name: ranks-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: ranks
    uid: d0dc353f-afe9-4aaf-bfae-3c71345da3be
  uid: c57557bf-0708-4085-9269-b056a413f1cb
spec:
  minMember: 1
  minResources:
    nvidia.com/gpu: "2"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: ranks
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: sglang-pair
  creationTimestamp: "2026-12-30T11:56:38Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: sglang-pair-0
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 5fdbcb99fd
  name: sglang-pair-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 60ea4e71-e971-4945-afc4-c57f9427a091
  uid: f3c624e1-5dfa-4bb7-a6bf-87b12dc4d9ba
spec:
  minMember: 2
  minResources:
    nvidia.com/gpu: "2"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: sglang-pair
        modelserving.volcano.sh/role: prefill
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: prefill
    subGroupSize: 1
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: sglang-pair
        modelserving.volcano.sh/role: decode
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: decode
    subGroupSize: 1
status: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: user
  creationTimestamp: "2026-12-30T11:56:32Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: user-0
    modelserving.volcano.sh/group-name: user-0
    modelserving.volcano.sh/name: user
    modelserving.volcano.sh/revision: 67bbddcf86
  name: user-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: user
    uid: 6fa686b0-dd54-48d7-bf53-8ce032abef6d
  uid: d22806fd-d507-42f1-9d45-1801cbed8531
spec:
  minMember: 1
  minResources:
    nvidia.com/gpu: "1"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: user
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: vllm-pair
  creationTimestamp: "2026-12-30T11:56:37Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: vllm-pair-0
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 6d9fb67fc8
  name: vllm-pair-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 79d68aea-1732-4809-b83c-ec978a37ebab
  uid: 95d553af-eb9d-47b3-8be7-bc69b3ed0360
spec:
  minMember: 2
  minResources:
    nvidia.com/gpu: "2"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: vllm-pair
        modelserving.volcano.sh/role: prefill
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: prefill
    subGroupSize: 1
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: vllm-pair
        modelserving.volcano.sh/role: decode
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: decode
    subGroupSize: 1
status: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: weights
  creationTimestamp: "2026-12-30T11:56:43Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: weights-0
    modelserving.volcano.sh/group-name: weights-0
    modelserving.volcano.sh/name: weights
    modelserving.volcano.sh/revision: 776c554667
  name: weights-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: weights
    uid: 6c0c2b4a-775f-4d8b-965d-190f21ea95d5
  uid: 931df79c-e0bc-4a86-accf-56196c434674
spec:
  minMember: 1
  minResources:
    nvidia.com/gpu: "1"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: weights
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 1
status: {}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: workers
  creationTimestamp: "2026-12-30T11:56:34Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: workers-0
    modelserving.volcano.sh/group-name: workers-0
    modelserving.volcano.sh/name: workers
    modelserving.volcano.sh/revision: 7bcfcf977d
  name: workers-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: workers
    uid: 497734b0-d721-4e86-9e34-9aed5da1bf00
  uid: f7e94c7a-0053-4876-8bf8-ffd66df6d44b
spec:
  minMember: 2
  minResources:
    nvidia.com/gpu: "2"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: workers
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status: {}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-30T11:56:27Z"
  generation: 1
  name: llm
  namespace: edits
  uid: dacbedc0-3a6b-4ca1-99ed-26736bda7b98
spec:
  gatewayClassName: gangway
  listeners:
  - allowedRoutes:
      namespaces:
        from: Same
    name: http
    port: 80
    protocol: HTTP
status:
  conditions:
  - lastTransitionTime: "2026-12-30T11:56:27Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2026-12-30T11:56:27Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2026-12-30T11:56:27Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 9
    conditions:
    - lastTransitionTime: "2026-12-30T11:56:27Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-30T11:56:27Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:27Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:27Z"
      message: Service llm-gangway has the type LoadBalancer, but no load balancer
        has assigned an address. If the cluster has none, install one, for example
        MetalLB, or set serviceType to ClusterIP or NodePort in the parameters of
        the Gateway or its GatewayClass
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Programmed
    name: http
    supportedKinds:
    - group: gateway.networking.k8s.io
      kind: HTTPRoute
    - group: gateway.networking.k8s.io
      kind: GRPCRoute
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:30Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: adapters
  name: adapters
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: adapters
    uid: e4116d6a-34cc-44bc-bb34-ac33f9d12008
  uid: 032e3c24-8345-4973-97e3-6a2d05641aed
spec:
  hostnames:
  - adapters.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: adapters
      port: 8000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:30Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:30Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:31Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:40Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: no-plugin
  name: no-plugin
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: no-plugin
    uid: 91f23977-d408-4e38-abaf-c1855bf8501b
  uid: 4d601f30-ba0e-4612-b6e5-206e2a7e5d90
spec:
  hostnames:
  - no-plugin.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: no-plugin
      port: 8000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:40Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:40Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:41Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:31Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: ranks
  name: ranks
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: ranks
    uid: d0dc353f-afe9-4aaf-bfae-3c71345da3be
  uid: eb8a29ee-02a9-4a40-a84a-f72c9eaaabd8
spec:
  hostnames:
  - ranks.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: ranks
      port: 8000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:32Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:32Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:33Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:41Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: service
  name: service
  namespace: edits
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: service
    uid: 5b601860-949f-49f9-a92a-06119c5a31b0
  uid: 9dec6ed5-b35d-40c3-992f-51bb660d95dd
spec:
  hostnames:
  - service.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: service
      port: 8000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:41Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:41Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:41Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:39Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sglang-pair
  name: sglang-pair
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 60ea4e71-e971-4945-afc4-c57f9427a091
  uid: 3ea64fe9-9862-49fb-bec9-b921f05bcfdc
spec:
  hostnames:
  - sglang-pair.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: sglang-pair
      port: 30000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:39Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:39Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:39Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:33Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: user
  name: user
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: user
    uid: 6fa686b0-dd54-48d7-bf53-8ce032abef6d
  uid: 95f99ef8-a183-4e96-b10a-716d0a9a1b82
spec:
  hostnames:
  - user.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: user
      port: 8000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:34Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:34Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:34Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:38Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: vllm-pair
  name: vllm-pair
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 79d68aea-1732-4809-b83c-ec978a37ebab
  uid: 97b49e24-4993-4671-88d2-1152fe5e5815
spec:
  hostnames:
  - vllm-pair.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: vllm-pair
      port: 8000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:38Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:38Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:38Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:37Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: weights
  name: weights
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: weights
    uid: 6c0c2b4a-775f-4d8b-965d-190f21ea95d5
  uid: 76e7b317-e818-4358-93a2-ebf789e58d8d
spec:
  hostnames:
  - weights.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: weights
      port: 8000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:37Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:37Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:38Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T11:56:35Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: workers
  name: workers
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: workers
    uid: 497734b0-d721-4e86-9e34-9aed5da1bf00
  uid: e505b4e5-eb58-40e0-a56c-63bda0f84e76
spec:
  hostnames:
  - workers.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: edits
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: workers
      port: 8000
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: base
      path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T11:56:35Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:56:35Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:56:36Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: edits
      sectionName: http
