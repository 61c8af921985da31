# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:43:15Z"
  generation: 1
  name: adapters
  namespace: edits
  uid: 9b83506b-b06b-4b77-b14b-e98b751a16dc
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
  - lastTransitionTime: "2026-12-30T11:43:16Z"
    message: no ServingGroup waits for revision adapters-7b875d5c68
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:15Z"
    message: asks for host "adapters.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:18Z"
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
  creationTimestamp: "2026-12-30T11:43:20Z"
  generation: 1
  name: no-plugin
  namespace: edits
  uid: f359f687-117f-4f93-9558-78cdbbf0deae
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
  - lastTransitionTime: "2026-12-30T11:43:22Z"
    message: no ServingGroup waits for revision no-plugin-787f5d746d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:43:25Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:25Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:43:25Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:43:25Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:20Z"
    message: asks for host "no-plugin.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:25Z"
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
  creationTimestamp: "2026-12-30T11:43:16Z"
  generation: 1
  name: ranks
  namespace: edits
  uid: 318fce43-0b3e-4941-93ef-8526d0fb3f2a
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
  - lastTransitionTime: "2026-12-30T11:43:16Z"
    message: no ServingGroup waits for revision ranks-6f6966c6f
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:16Z"
    message: asks for host "ranks.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: ranks-6f6966c6f
  host:
    admitted: true
    claim: edits/llm/http/ranks.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=ranks,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: ranks-6f6966c6f
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: ranks-6f6966c6f
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:43:20Z"
  generation: 1
  name: sglang-pair
  namespace: edits
  uid: 32272784-8a8c-45b7-bd7c-bbdefad39cb5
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
  - lastTransitionTime: "2026-12-30T11:43:21Z"
    message: no ServingGroup waits for revision sglang-pair-685ff6db9b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:43:24Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:24Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:43:23Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:43:23Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:20Z"
    message: asks for host "sglang-pair.example.com" on listener "http" of Gateway
      edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:24Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: sglang-pair-685ff6db9b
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
  - currentRevision: sglang-pair-685ff6db9b
    lastServedRevision: sglang-pair-685ff6db9b
    name: prefill
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  - currentRevision: sglang-pair-685ff6db9b
    lastServedRevision: sglang-pair-685ff6db9b
    name: decode
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: sglang-pair-685ff6db9b
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:43:16Z"
  generation: 1
  name: user
  namespace: edits
  uid: ba621fec-d3e8-41d0-937d-81b73d4ab389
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
  - lastTransitionTime: "2026-12-30T11:43:17Z"
    message: no ServingGroup waits for revision user-6d9f667d88
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:16Z"
    message: asks for host "user.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: user-6d9f667d88
  host:
    admitted: true
    claim: edits/llm/http/user.example.com
    models:
    - base
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=user,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: user-6d9f667d88
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: user-6d9f667d88
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:43:19Z"
  generation: 1
  name: vllm-pair
  namespace: edits
  uid: df218af1-c391-40a2-8470-4c60889fecd1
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
  - lastTransitionTime: "2026-12-30T11:43:20Z"
    message: no ServingGroup waits for revision vllm-pair-6d9fb67fc8
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:43:23Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:23Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:43:21Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:43:21Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: asks for host "vllm-pair.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:23Z"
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
  creationTimestamp: "2026-12-30T11:43:18Z"
  generation: 1
  name: weights
  namespace: edits
  uid: 9af9df1c-7992-46ea-84c2-4450eaab91ea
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
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: no ServingGroup waits for revision weights-776c554667
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:43:28Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:28Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:43:28Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:43:21Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:27Z"
    message: claim "models" has Org/m at commit 1111111111111111111111111111111111111111
    observedGeneration: 1
    reason: Downloaded
    status: "True"
    type: WeightsReady
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: asks for host "weights.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:28Z"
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
    engineFormat: Auto
    lastJobTime: "2026-12-30T11:43:20Z"
    model: Org/m
    revision: main
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T11:43:17Z"
  generation: 1
  name: workers
  namespace: edits
  uid: 69b14465-616f-4de8-9c2f-1b559902ebdb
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
  - lastTransitionTime: "2026-12-30T11:43:18Z"
    message: no ServingGroup waits for revision workers-7bcfcf977d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T11:43:20Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:20Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T11:43:19Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:17Z"
    message: asks for host "workers.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:20Z"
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
  creationTimestamp: "2026-12-30T11:43:21Z"
  generation: 1
  name: service
  namespace: edits
  uid: 7eb658cc-78bf-4bc7-9ffa-a9a0a03b1722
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
  - lastTransitionTime: "2026-12-30T11:43:26Z"
    message: 'Deployment "service": 1 of 1 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2026-12-30T11:43:26Z"
    message: 1 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasReady
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T11:43:26Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T11:43:21Z"
    message: asks for host "service.example.com" on listener "http" of Gateway edits/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T11:43:26Z"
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
    version: 6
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
  creationTimestamp: "2026-12-30T11:43:16Z"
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
    uid: 9b83506b-b06b-4b77-b14b-e98b751a16dc
  uid: 3428bc56-7f7e-4108-8912-76c4d0639472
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
  creationTimestamp: "2026-12-30T11:43:22Z"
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
    uid: f359f687-117f-4f93-9558-78cdbbf0deae
  uid: 1c94c6b9-9763-490c-b477-31523c1047c1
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
          - name: VLLM_ENGINE_READY_TIMEOUT_S
            value: "3600"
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
  creationTimestamp: "2026-12-30T11:43:17Z"
  labels:
    modelserving.volcano.sh/name: ranks
    modelserving.volcano.sh/revision: 6f6966c6f
  name: ranks-6f6966c6f
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: ranks
    uid: 318fce43-0b3e-4941-93ef-8526d0fb3f2a
  uid: b98a81dc-5d65-4b45-b9aa-9650f5b7883c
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
          env:
          - name: MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER
            value: "65535"
          - name: SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES
            value: "64"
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
          env:
          - name: MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER
            value: "65535"
          - name: SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES
            value: "64"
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
  creationTimestamp: "2026-12-30T11:43:21Z"
  labels:
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 685ff6db9b
  name: sglang-pair-685ff6db9b
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 32272784-8a8c-45b7-bd7c-bbdefad39cb5
  uid: 22c3d0f1-d012-4ce8-b20c-0c5458a235d7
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
          - name: USER
            value: vllm
          - name: XDG_CACHE_HOME
            value: /var/cache/vllm
          - name: HOME
            value: /var/cache/vllm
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
          - mountPath: /var/cache/vllm
            name: vllm-cache
        enableServiceLinks: false
        securityContext:
          runAsUser: 1000
        terminationGracePeriodSeconds: 130
        volumes:
        - emptyDir:
            medium: Memory
          name: dshm
        - emptyDir: {}
          name: vllm-cache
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
  creationTimestamp: "2026-12-30T11:43:17Z"
  labels:
    modelserving.volcano.sh/name: user
    modelserving.volcano.sh/revision: 6d9f667d88
  name: user-6d9f667d88
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: user
    uid: ba621fec-d3e8-41d0-937d-81b73d4ab389
  uid: 44fe1ba9-4448-4b54-95b6-5315d8b593e4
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
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: df218af1-c391-40a2-8470-4c60889fecd1
  uid: 38d88951-3935-439b-adf5-53c4c2421950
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
    gangway.dev/weights-format: Auto/
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: 9af9df1c-7992-46ea-84c2-4450eaab91ea
  uid: f67562bc-eb58-4caf-a0ec-ad0ed70ab3b0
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
  creationTimestamp: "2026-12-30T11:43:18Z"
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
    uid: 69b14465-616f-4de8-9c2f-1b559902ebdb
  uid: dad4e84f-e013-4d8f-87a5-cb408fabb945
revision: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/applied: 3380015aeb2fde74
    gangway.dev/replicas: "2"
  creationTimestamp: "2026-12-30T11:43:17Z"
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
    uid: 8079095a-9504-40ee-bbc8-b1b0a6a958b3
  uid: 595d0c61-1e0a-4f76-9232-f1161eb2a4b7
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
    gangway.dev/pod-defaults: "6"
  creationTimestamp: "2026-12-30T11:43:25Z"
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
    uid: 7eb658cc-78bf-4bc7-9ffa-a9a0a03b1722
  uid: 4c4644fd-cb67-4a7e-9966-5b33f2691a05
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
        - --enable-prompt-tokens-details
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
  creationTimestamp: "2026-12-30T11:43:17Z"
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
    uid: 9b83506b-b06b-4b77-b14b-e98b751a16dc
  uid: 02a19299-b44e-461c-959e-477ebb686b92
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
    lastTransitionTime: "2026-12-30T11:43:17Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:16Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:16Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:18Z"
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
        startedAt: "2026-12-30T11:43:18Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:16Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: adapters-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:43:17Z"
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
    uid: 9b83506b-b06b-4b77-b14b-e98b751a16dc
  uid: 483e1afc-b015-4a78-9735-dbdcbc59d0eb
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
    lastTransitionTime: "2026-12-30T11:43:17Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:15Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:15Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:17Z"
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
        startedAt: "2026-12-30T11:43:17Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:15Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: no-plugin-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:43:23Z"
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
    uid: f359f687-117f-4f93-9558-78cdbbf0deae
  uid: 44d8b080-b0bf-4dab-ba93-b8bfc5f57c43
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
    lastTransitionTime: "2026-12-30T11:43:24Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:24Z"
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
        startedAt: "2026-12-30T11:43:24Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: ranks-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:43:17Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: ranks-0
    modelserving.volcano.sh/name: ranks
    modelserving.volcano.sh/revision: 6f6966c6f
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 597c966dd5
  name: ranks-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: ranks
    uid: 318fce43-0b3e-4941-93ef-8526d0fb3f2a
  uid: 36476ee1-a588-44c5-aa0c-97ca25aac578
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
    - name: VLLM_ENGINE_READY_TIMEOUT_S
      value: "3600"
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
    lastTransitionTime: "2026-12-30T11:43:17Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:16Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:16Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:18Z"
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
        startedAt: "2026-12-30T11:43:18Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:16Z"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-30T11:43:26Z"
  generation: 1
  labels:
    gangway.dev/vllmservice: service
  name: service-0
  namespace: edits
  uid: 63a10d8d-9756-4ac8-9781-2432d0c5d301
spec:
  containers:
  - args:
    - Org/m
    - --served-model-name
    - base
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
    lastTransitionTime: "2026-12-30T11:43:26Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:24Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:24Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:26Z"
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
        startedAt: "2026-12-30T11:43:26Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:24Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: sglang-pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-30T11:43:22Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 685ff6db9b
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 758cc4c694
  name: sglang-pair-0-decode-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 32272784-8a8c-45b7-bd7c-bbdefad39cb5
  uid: 9fe73a4e-53f0-4a05-bba0-8ce989ccbf8d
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
    - name: MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER
      value: "65535"
    - name: SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES
      value: "64"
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
    lastTransitionTime: "2026-12-30T11:43:23Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:21Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:21Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:23Z"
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
        startedAt: "2026-12-30T11:43:23Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:21Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: sglang-pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-30T11:43:22Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 685ff6db9b
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 6cb8547f9d
  name: sglang-pair-0-prefill-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 32272784-8a8c-45b7-bd7c-bbdefad39cb5
  uid: 2a394c88-bd8b-453a-89b0-7dda67bceb33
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
    - name: MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER
      value: "65535"
    - name: SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES
      value: "64"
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
    lastTransitionTime: "2026-12-30T11:43:22Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:21Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:21Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:23Z"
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
        startedAt: "2026-12-30T11:43:23Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:21Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: user-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:43:18Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: user-0
    modelserving.volcano.sh/name: user
    modelserving.volcano.sh/revision: 6d9f667d88
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 556fbdc896
  name: user-0-server-0-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: user
    uid: ba621fec-d3e8-41d0-937d-81b73d4ab389
  uid: ff913cfd-d0e3-4f8a-b0e9-f36f46748dd6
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
    - name: USER
      value: vllm
    - name: XDG_CACHE_HOME
      value: /var/cache/vllm
    - name: HOME
      value: /var/cache/vllm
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
    - mountPath: /var/cache/vllm
      name: vllm-cache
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
  - emptyDir: {}
    name: vllm-cache
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:18Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:16Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:16Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:18Z"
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
        startedAt: "2026-12-30T11:43:18Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:16Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: vllm-pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: df218af1-c391-40a2-8470-4c60889fecd1
  uid: 39fe2225-8058-4a59-aa32-827fddab3079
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
    lastTransitionTime: "2026-12-30T11:43:21Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:19Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:19Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:21Z"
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
        startedAt: "2026-12-30T11:43:21Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:19Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: vllm-pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: df218af1-c391-40a2-8470-4c60889fecd1
  uid: 8f3f08e0-41f9-42d3-8438-7a2c1502f754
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
    lastTransitionTime: "2026-12-30T11:43:21Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:19Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:19Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:21Z"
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
        startedAt: "2026-12-30T11:43:21Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:19Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: weights-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:43:27Z"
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
    uid: 9af9df1c-7992-46ea-84c2-4450eaab91ea
  uid: 44e56755-5d3e-49b8-ad2f-9c9ba8e67f0d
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
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    - name: MODEL_PATH
      value: /gangway/volume/weights/Org--m/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Org--m/nodes/$(GANGWAY_NODE_NAME)/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Org--m/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Org--m/nodes/$(GANGWAY_NODE_NAME)/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Org--m/nodes/$(GANGWAY_NODE_NAME)/triton
    - name: VLLM_ALLOW_RUNTIME_LORA_UPDATING
      value: "true"
    - name: VLLM_LORA_RESOLVER_CACHE_DIR
      value: /adapters
    - name: PYTHONPATH
      value: /gangway/scratch/plugins
    - name: GANGWAY_BASE_MODEL_NAMES
      value: Org/m /gangway/volume/weights/Org--m/1111111111111111111111111111111111111111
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
  initContainers:
  - command:
    - sh
    - -c
    - python3 -c "$0" "$@" || true
    - |
      """Fills the compile cache of a node with what other nodes have compiled. It only reads their folders.

      The arguments are the folder of the model's caches and the name of the node. The kubelet expands variables in this
      text, so it has no dollar sign.
      """

      import os
      import shutil
      import sys
      import tempfile
      from contextlib import suppress
      from fnmatch import fnmatch
      from pathlib import Path

      # Each node has taken what those before it had, so the latest few have nearly everything.
      SOURCES = 4
      # Larger files are binaries, which are never changed in place. Hard links keep them from filling the volume.
      LARGE_BYTES = 1 << 20
      NOT_COPIED = ("nodes", ".*", "tmp", "tmp.*", "*.tmp", "lock", "locks", "*.lock")


      def entries(folder: Path) -> list[Path]:
          return [path for path in folder.iterdir() if not any(fnmatch(path.name, pattern) for pattern in NOT_COPIED)]


      def state(path: Path) -> object:
          if path.is_dir():
              return {entry.name: state(entry) for entry in entries(path)}
          status = path.stat()
          return status.st_size, status.st_mtime_ns


      class Seed:
          def __init__(self, source: Path, own: Path) -> None:
              self.old_prefix, self.new_prefix = bytes(source) + b"/", bytes(own) + b"/"
              self.own = own

          def add_missing(self, source: Path, target: Path) -> None:
              for entry in entries(source):
                  # Its node may remove an entry meanwhile, and another Pod of this node may add it.
                  with suppress(OSError):
                      if not (target / entry.name).exists():
                          self.add(entry, target / entry.name)
                      elif entry.is_dir():
                          self.add_missing(entry, target / entry.name)

          def add(self, source: Path, target: Path) -> None:
              """An engine must see all of a kernel or nothing, so this leaves out what changes while it is copied."""
              with tempfile.TemporaryDirectory(prefix=".", dir=self.own) as scratch:
                  before = state(source)
                  self.copy(source, Path(scratch, "copy"))
                  if state(source) == before:
                      Path(scratch, "copy").rename(target)

          def copy(self, source: Path, target: Path) -> None:
              if source.is_dir():
                  target.mkdir()
                  for entry in entries(source):
                      self.copy(entry, target / entry.name)
              elif source.suffix in (".json", ".py"):
                  # Triton and vLLM list their files with whole paths.
                  target.write_bytes(source.read_bytes().replace(self.old_prefix, self.new_prefix))
              elif source.stat().st_size < LARGE_BYTES:
                  shutil.copy(source, target)
              else:
                  try:
                      os.link(source, target)
                  except OSError:
                      shutil.copy(source, target)


      def seeded_at(node: Path) -> float:
          try:
              return (node / ".seeded").stat().st_mtime
          except OSError:
              return 0


      def main() -> None:
          caches = Path(sys.argv[1])
          own = caches / "nodes" / sys.argv[2]
          own.mkdir(parents=True, exist_ok=True)
          others = sorted((node for node in own.parent.iterdir() if node != own), key=seeded_at, reverse=True)
          # Pods of Gangway 0.4.0 compile to the folder of the model itself.
          for source in [*others[:SOURCES], caches]:
              with suppress(OSError):
                  Seed(source, own).add_missing(source, own)
          (own / ".seeded").touch()


      if __name__ == "__main__":
          main()
    - /gangway/caches/Org--m
    - $(GANGWAY_NODE_NAME)
    env:
    - name: ENTRY_ADDRESS
      value: weights-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: gangway-caches
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
  - command:
    - sh
    - -ec
    - |-
      info=$1/gangway_adapters-1.dist-info
      mkdir -p "$info"
      printf %s "$0" >"$1/gangway_adapters.py"
      printf 'Metadata-Version: 2.1\nName: gangway-adapters\nVersion: 1\n' >"$info/METADATA"
      printf '[vllm.general_plugins]\nlora_filesystem_resolver = gangway_adapters:register\n' >"$info/entry_points.txt"
    - |
      """A plugin of vLLM that finds the adapters that name their base model in another way than the command line does."""

      from __future__ import annotations

      import os

      from vllm.lora.request import LoRARequest
      from vllm.lora.resolver import LoRAResolverRegistry
      from vllm.plugins.lora_resolvers.filesystem_resolver import FilesystemResolver, register_filesystem_resolver


      class OtherNames(FilesystemResolver):  # type: ignore[misc]
          async def resolve_lora(self, base_model_name: str, lora_name: str) -> LoRARequest | None:
              for name in os.environ["GANGWAY_BASE_MODEL_NAMES"].split():
                  request = await super().resolve_lora(name, lora_name) if name != base_model_name else None
                  if request:
                      return request
              return None


      # The entry point has the name of vLLM's own, so that VLLM_PLUGINS allows both or neither. vLLM imports both, and then
      # calls one of them.
      register = register_filesystem_resolver
      if folder := os.environ.get("VLLM_LORA_RESOLVER_CACHE_DIR"):
          LoRAResolverRegistry.register_resolver("Gangway", OtherNames(folder))
    - /gangway/scratch/plugins
    env:
    - name: ENTRY_ADDRESS
      value: weights-0-server-0-0.edits
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: gangway-adapters
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/scratch
      name: gangway-scratch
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
    lastTransitionTime: "2026-12-30T11:43:27Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:25Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:25Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:27Z"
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
        startedAt: "2026-12-30T11:43:27Z"
  initContainerStatuses:
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: gangway-caches
    ready: false
    restartCount: 0
    state:
      terminated:
        exitCode: 0
        finishedAt: null
        reason: Completed
        startedAt: null
  - image: vllm/vllm-openai:v0.35.0
    imageID: ""
    lastState: {}
    name: gangway-adapters
    ready: false
    restartCount: 0
    state:
      terminated:
        exitCode: 0
        finishedAt: null
        reason: Completed
        startedAt: null
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:25Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    linkerd.io/inject: disabled
  creationTimestamp: "2026-12-30T11:43:26Z"
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: ca6a954c-db89-4b21-ab3a-a4d0950df04c
    batch.kubernetes.io/job-name: weights-weights-23cf6b
    controller-uid: ca6a954c-db89-4b21-ab3a-a4d0950df04c
    gangway.dev/weights-of: weights
    job-name: weights-weights-23cf6b
    sidecar.istio.io/inject: "false"
  name: weights-weights-23cf6b
  namespace: edits
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: weights-weights-23cf6b
    uid: ca6a954c-db89-4b21-ab3a-a4d0950df04c
  uid: 53fd39c9-7f4b-4caf-9944-5e7493588298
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
      from __future__ import annotations
      """What a download is asked for, and how it can fail."""


      import re
      from collections.abc import Iterable
      from typing import NamedTuple

      COMMIT = re.compile(r"[0-9a-f]{40}")
      MODEL = re.compile(r"(\w[\w.-]{0,95}/)?\w[\w.-]{0,95}", re.ASCII)


      class Request(NamedTuple):
          """Request in download.go explains the fields."""

          model: str
          revision: str
          include: list[str]
          task: str
          format: str
          model_folder: str
          folder_suffix: str
          mistral_suffix: str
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


      def check_names(request: Request) -> None:
          """Admission checks these too, but it can be turned off."""
          if not MODEL.fullmatch(request.model) or re.search(r"--|\.\.|[.-](/|\Z)|\.git\Z", request.model):
              raise NeedsUserError("InvalidName", f"weights.model must be a name like Qwen/Qwen3-8B, not {request.model!r}")
          if not stays_in_folder(request.revision):
              raise NeedsUserError(
                  "InvalidName", f"weights.revision must be a branch, a tag or a commit, not {request.revision!r}"
              )


      def stays_in_folder(path: str) -> bool:
          return "\0" not in path and all(part not in ("", ".", "..") for part in path.split("/"))


      def listing(names: Iterable[str], limit: int = 10) -> str:
          names = list(names)
          rest = f" and {len(names) - limit} more" if len(names) > limit else ""
          return (", ".join(names[:limit]) or "nothing") + rest
      """Which files of a repository to take."""


      import re
      from collections import Counter
      from collections.abc import Iterable
      from fnmatch import fnmatchcase
      from pathlib import PurePosixPath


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


      def has_consolidated(files: list[File]) -> bool:
          return any(matches(file, ["consolidated*.safetensors"]) for file in files)


      def wants_mistral(files: list[File], request: Request) -> bool:
          """vLLM takes Mistral's tokenizer only if it sees Mistral's weights. Without another one, it can render no chat."""
          if request.include or request.format not in ("Auto", "Mistral"):
              return False
          has_mistral_tokenizer = any(matches(file, ["tekken.json", "tokenizer.model.v*"]) for file in files)
          has_other_tokenizer = any(file.path == "tokenizer_config.json" for file in files)
          return request.format == "Mistral" or (has_mistral_tokenizer and not has_other_tokenizer)


      def mistral_copy(files: list[File], request: Request) -> list[File]:
          """Returns Mistral's own copy of the model if the engine wants it, and the usual choice would leave it out."""
          if not wants_mistral(files, request) or not has_consolidated(files) or has_consolidated(choose(files, request)):
              return []
          return choose([file for file in files if format_of(file) in ("", "consolidated safetensors")], request)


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
      """The credentials for the hub, and how they are kept out of all output."""


      import base64
      import logging
      import os
      import re
      import sys
      from pathlib import Path
      from urllib.parse import unquote


      # A Secret that was made from a file keeps the file's byte order mark, quotes and end of line.
      AROUND_A_SECRET = "\ufeff \t\r\n\"'"


      class Access:
          """The address of the hub and the credentials for it."""

          def __init__(self) -> None:
              # The library, and so the engine, also knows the token by its earlier name.
              earlier_token = self.take_variable("HUGGING_FACE_HUB_TOKEN")
              self.token = self.take_variable("HF_TOKEN") or earlier_token or self.read_token_file()
              endpoint = self.take_variable("HF_ENDPOINT") or "https://huggingface.co"
              # The library prints its URLs, so it gets the user and the password as a header instead.
              scheme, _, rest = endpoint.partition("://")
              self.login, _, address = rest.rpartition("@")
              self.endpoint = f"{scheme}://{address}".rstrip("/")
              self.encoded_login = base64.b64encode(os.fsencode(unquote(self.login))).decode()

          @staticmethod
          def take_variable(name: str) -> str:
              return os.environ.pop(name, "").strip(AROUND_A_SECRET)

          @staticmethod
          def read_token_file() -> str:
              try:
                  return Path(os.environ["HF_TOKEN_PATH"]).read_text("utf-8", "replace").strip(AROUND_A_SECRET)
              except (KeyError, OSError):
                  return ""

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
      """How a claim, a node's disk and a Pod's disk differ: in the room that must stay, and in the way out of a failure."""


      import errno
      import os
      import re
      from typing import NamedTuple



      class Place(NamedTuple):
          name: str
          # The share of the disk that a download leaves free.
          reserve: float
          if_full: str
          # USER stands for the ID of the user.
          if_denied: str
          if_unfit: str

          def full(self, problem: str) -> DownloadError:
              return NeedsUserError("VolumeFull", f"{problem}. {self.if_full}")

          def failure(self, error: Exception) -> DownloadError | None:
              """Explains an error of the file system, and no other."""
              # Xet is written in Rust, and has the number only in the text of its errors.
              in_text = re.search(r"\(os error (\d+)\)", str(error))
              number = int(in_text[1]) if in_text else getattr(error, "errno", None)
              if number in (errno.ENOSPC, errno.EDQUOT):
                  return self.full(f"There is no room left on {self.name}, or in its quota")
              if number in (errno.EACCES, errno.EPERM):
                  advice = self.if_denied.replace("USER", str(os.getuid()))
                  message = f"User {os.getuid()} cannot write to {self.name} ({error}). {advice}"
              elif number in (errno.EROFS, errno.ENOLCK, errno.ENOSYS, errno.ENOTSUP):
                  message = f"Files cannot be written, locked or renamed on {self.name} ({error}). {self.if_unfit}"
              else:
                  return None
              return NeedsUserError("VolumeNotWritable", message)


      CLAIM = Place(
          name="the volume",
          reserve=0,
          if_full="Enlarge the claim, or delete weights that no model uses",
          if_denied="Set fsGroup in the securityContext of the Pods. Many NFS and CephFS volumes ignore that: "
          "run chown USER on the volume's folder, on its server or as root in weights.jobPod.initContainers, "
          "or set runAsUser to the folder's owner",
          if_unfit="Use a claim with a file system that is not read-only",
      )
      NODE = Place(
          name="the node's disk",
          # Below this, the kubelet deletes images and evicts Pods.
          reserve=0.15,
          if_full="Delete weights that no model uses from weights.hostPath on this node, or name a folder on a larger disk",
          if_denied="The kubelet creates the folder for root, and ignores fsGroup there. "
          "Run chown USER on the namespace's folder below weights.hostPath on each node, or run the Pods as root",
          if_unfit="Set weights.hostPath to a folder on a disk that is not read-only",
      )
      POD = Place(
          name="the node's disk",
          reserve=0,
          if_full="Use nodes with larger disks, or set weights.claimName",
          if_denied="Set fsGroup in the securityContext of the Pods",
          if_unfit="Set weights.claimName",
      )

      # By the task of the request.
      PLACES = {"": CLAIM, "ToNode": NODE, "ToPod": POD, "Resolve": POD}
      """The calls to the hub, and what their failures mean.

      The library only lists and fetches files. Its snapshot_download verifies no checksum, and after an error it answers
      with whatever the volume has.
      """


      import json
      import logging
      import os
      import re
      import time
      from collections.abc import Callable
      from email.utils import parsedate_to_datetime
      from pathlib import Path
      from typing import Any, Protocol, TypeVar


      T = TypeVar("T")

      # The waits between the attempts at one call. The manager does longer waits, so that the status shows their cause.
      RETRY_SECONDS = (1, 2)
      MAX_RETRY_AFTER_SECONDS = 30

      CHECKSUM = re.compile(r"[0-9a-f]{40}|[0-9a-f]{64}")

      # By itself, Xet takes a quarter of the node's memory, or 8 GB in older versions.
      XET_BUFFERS = {
          "HF_XET_RECONSTRUCTION_DOWNLOAD_BUFFER_SIZE": "256mb",
          "HF_XET_RECONSTRUCTION_DOWNLOAD_BUFFER_PERFILE_SIZE": "64mb",
          "HF_XET_RECONSTRUCTION_DOWNLOAD_BUFFER_LIMIT": "512mb",
      }


      class Response(Protocol):
          """What the responses of requests and httpx have in common."""

          status_code: int
          headers: dict[str, str]
          url: object


      def load_client(access: Access, scratch: Path) -> Any:  # noqa: ANN401 (The library's types depend on the image.)
          """The library reads its settings when it is imported. Those of the image are meant for the engine."""
          for name in ("HF_HUB_OFFLINE", "TRANSFORMERS_OFFLINE", "HF_HUB_ENABLE_HF_TRANSFER", "HF_DEBUG"):
              os.environ.pop(name, None)
          # With these, older versions of Xet ignore XET_BUFFERS and take up to 64 GB.
          for name in ("HF_XET_HIGH_PERFORMANCE", "HF_XET_HP"):
              os.environ.pop(name, None)
          for name in ("HF_HOME", "HF_HUB_CACHE", "HF_XET_CACHE", "HF_TOKEN_PATH"):
              os.environ[name] = str(scratch / name.lower())
          os.environ.update(
              HF_ENDPOINT=access.endpoint,
              HF_HUB_DISABLE_PROGRESS_BARS="1",
              HF_HUB_DISABLE_TELEMETRY="1",
              HF_XET_CHUNK_CACHE_SIZE_BYTES="0",
          )
          for name, value in XET_BUFFERS.items():
              os.environ.setdefault(name, value)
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
              self.place = PLACES[request.task]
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

          def check_access(self, commit: str, file: File) -> None:
              """Everyone can list the files of a gated model. Only the call for a file shows whether the token will do."""
              from huggingface_hub import get_hf_file_metadata, hf_hub_url

              url = hf_hub_url(self.model, file.path, revision=commit)
              self.call(lambda: get_hf_file_metadata(url, token=self.client.token, headers=self.client.headers, timeout=30))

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
                      failure = self.place.failure(error) or self.explain(error)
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
                  "Check that the Pod can reach the hub, or set HF_ENDPOINT to a mirror",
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
      """The folder of a model. It holds:

      NAME/          a finished download: plain files, and nothing else. NAME begins with the commit
      NAME.partial/  the whole files of an unfinished download. One rename publishes them
      NAME.json      the manifest: path, size and checksum of each file that belongs in those two
      .scratch/      all that the client library writes, such as parts of files
      .lock          held by the one download that may write here
      """


      import fcntl
      import json
      import os
      import shutil
      from contextlib import suppress
      from pathlib import Path



      class Lock:
          """The lock of a folder. It ends with the process, however that ends."""

          def __init__(self, folder: Path) -> None:
              self.path = folder / ".lock"
              self.descriptor: int | None = None

          def try_to_take(self) -> bool:
              self.path.parent.mkdir(parents=True, exist_ok=True)
              descriptor = os.open(self.path, os.O_CREAT | os.O_RDWR, 0o666)
              try:
                  fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
              except BlockingIOError:
                  os.close(descriptor)
                  return False
              self.descriptor = descriptor
              return True

          def release(self) -> None:
              if self.descriptor is not None:
                  descriptor, self.descriptor = self.descriptor, None
                  os.close(descriptor)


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

          def missing_bytes(self) -> int:
              return sum(file.size for file in self.files() if not has_file(self.partial, file))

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
              self.lock = Lock(path)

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

          def unfinished(self) -> list[Snapshot]:
              return [snapshot for snapshot in self.snapshots() if snapshot.partial.exists()]

          def remove_unfinished(self, keep: Snapshot | None = None) -> None:
              for snapshot in self.snapshots():
                  if keep is None or snapshot.folder != keep.folder:
                      shutil.rmtree(snapshot.partial, ignore_errors=True)
                      if not snapshot.folder.exists():
                          snapshot.manifest.unlink()

          def remove_scratch(self) -> None:
              if self.lock.descriptor is not None:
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
      """The room on a volume that several downloads share.

      Two downloads that each fit could fill the volume together, and then neither would end. So a download begins only if
      there is room for it and for all that the running ones still need. Downloads decide that one at a time, under the lock
      of the volume, and keep the lock of their model only if they begin. Whoever holds a model's lock is therefore running.
      """


      import math
      import shutil
      import time
      from contextlib import suppress


      # Gangway repeats a failed download at least once an hour. Files that have lain for this long belong to no model.
      ABANDONED_SECONDS = 24 * 3600


      def in_units(size: float) -> str:
          return f"{size / 2**30:.1f} GiB" if size >= 2**30 else f"{size / 2**20:.1f} MiB"


      class Room:
          """What the volume has left for the downloads of one model."""

          def __init__(self, own: ModelFolder, place: Place) -> None:
              self.own = own
              self.place = place
              self.lock = Lock(own.path.parent)

          def free_bytes(self) -> float:
              usage = shutil.disk_usage(self.own.path)
              # Some network volumes report no size at all.
              return max(0, usage.free - usage.total * self.place.reserve) if usage.total > 0 else math.inf

          def require(self, needed: int) -> None:
              free = self.free_bytes()
              if needed > free:
                  beside = f" beside the {self.place.reserve:.0%} that must stay free" if self.place.reserve else " free"
                  raise self.place.full(
                      f"The files need {in_units(needed)} more, and {self.place.name} has {in_units(free)}{beside}"
                  )

          def may_be_in_use(self) -> bool:
              """Returns false only if no download of this model runs."""
              is_idle = self.lock.try_to_take() and self.own.lock.try_to_take()
              self.own.lock.release()
              self.lock.release()
              return not is_idle

          def make_for(self, target: Snapshot) -> list[str]:
              """Returns the models for which the target must wait. The caller holds both locks."""
              needed = target.missing_bytes()
              promised = self.visit_others(keep_seconds=ABANDONED_SECONDS)
              if needed + sum(promised.values()) <= self.free_bytes():
                  return []
              self.own.remove_unfinished(keep=target)
              promised = self.visit_others(keep_seconds=-math.inf)
              self.require(needed)
              return sorted(promised) if needed + sum(promised.values()) > self.free_bytes() else []

          def visit_others(self, keep_seconds: float) -> dict[str, int]:
              """Frees what downloads that do not run have left. Returns the bytes that the running ones need, by model."""
              promised = {}
              for path in self.own.path.parent.iterdir():
                  other = ModelFolder(path)
                  # A folder may be deleted meanwhile, or belong to someone who lets no one else in.
                  with suppress(OSError):
                      unfinished = other.unfinished()
                      if path == self.own.path or not unfinished:
                          continue
                      if not other.lock.try_to_take():
                          missing = max(snapshot.missing_bytes() for snapshot in unfinished)
                          promised[path.name.replace("--", "/")] = max(0, missing - other.bytes_in_flight())
                          continue
                      try:
                          other.remove_scratch()
                          if all(time.time() - snapshot.partial.stat().st_mtime > keep_seconds for snapshot in unfinished):
                              other.remove_unfinished()
                      finally:
                          other.lock.release()
              return promised
      """The steps of a download."""


      import hashlib
      import json
      import os
      import re
      import sys
      import time
      from concurrent.futures import ThreadPoolExecutor, as_completed
      from contextlib import suppress
      from pathlib import Path


      PARALLEL_FILES = 4


      class Download:
          """The steps run in a thread, and the main thread reads how far they are."""

          def __init__(self, volume: Path, request: Request, access: Access) -> None:
              self.caches = volume / request.cache_folder
              self.model_folder = ModelFolder(volume / request.model_folder)
              self.place = PLACES[request.task]
              self.room = Room(self.model_folder, self.place)
              self.request = request
              self.access = access
              self.commit = ""
              self.is_mistral = False
              self.files: list[File] = []
              self.waits_for: list[str] = []
              self.last_activity = time.monotonic()

          @property
          def snapshot(self) -> Snapshot:
              return self.snapshot_of(self.is_mistral)

          def snapshot_of(self, is_mistral: bool) -> Snapshot:
              suffix = self.request.mistral_suffix if is_mistral else self.request.folder_suffix
              return Snapshot(self.model_folder.path / (self.commit + suffix))

          def run(self) -> None:
              check_names(self.request)
              if self.request.task == "Resolve":
                  self.resolve()
              else:
                  self.download()

          def resolve(self) -> None:
              hub = Hub(self.access, self.request, self.model_folder.scratch)
              self.commit = hub.resolve()
              self.choose_files(hub)
              hub.check_access(self.commit, max(self.files, key=lambda file: file.size))

          def download(self) -> None:
              self.caches.mkdir(exist_ok=True)
              # The root file system may be read-only.
              os.environ["TMPDIR"] = str(self.caches)
              if COMMIT.fullmatch(self.request.revision):
                  self.commit = self.request.revision
                  if self.find_finished() or self.wait_for_same_files():
                      return
              hub = Hub(self.access, self.request, self.model_folder.scratch)
              self.commit = hub.resolve()
              if self.find_finished():
                  return
              self.choose_files(hub)
              print_report(self.progress())

              # The download for which this one waits may want the same files.
              while not self.snapshot.is_complete():
                  if self.try_to_begin():
                      self.fetch_all(hub)
                      self.snapshot.publish()
                      self.model_folder.remove_unfinished(keep=self.snapshot)
                      return
                  self.pause()

          def pause(self) -> None:
              self.note_activity()
              time.sleep(0.5)

          def wait_for_same_files(self) -> bool:
              """The Pods of a node start together. Only the first needs the hub, which limits its callers."""
              self.is_mistral = self.request.format == "Mistral" and not self.request.include
              while self.snapshot.partial.exists() and self.room.may_be_in_use():
                  self.files = self.snapshot.files()
                  self.pause()
              return self.find_finished()

          def find_finished(self) -> bool:
              """Looks for a download of the commit whose files show that they are the ones for the engine."""
              usual, mistral = self.snapshot_of(is_mistral=False), self.snapshot_of(is_mistral=True)
              if usual.is_complete() and (has_consolidated(usual.files()) or not wants_mistral(usual.files(), self.request)):
                  self.is_mistral, self.files = False, usual.files()
              elif mistral.is_complete() and wants_mistral(mistral.files(), self.request):
                  self.is_mistral, self.files = True, mistral.files()
              else:
                  return False
              return True

          def choose_files(self, hub: Hub) -> None:
              files = hub.list_files(self.commit)
              mistral = mistral_copy(files, self.request)
              self.is_mistral, self.files = bool(mistral), mistral or choose(files, self.request)

          def try_to_begin(self) -> bool:
              """Takes the lock of the model and the room for its files, or neither."""
              if not self.room.lock.try_to_take():
                  return False
              has_begun = False
              try:
                  if self.model_folder.lock.try_to_take() and not self.snapshot.is_complete():
                      self.model_folder.remove_scratch()
                      self.snapshot.begin(self.files)
                      self.model_folder.link_known_files(self.snapshot)
                      self.waits_for = self.room.make_for(self.snapshot)
                      has_begun = not self.waits_for
              finally:
                  if not has_begun:
                      self.model_folder.lock.release()
                  self.room.lock.release()
              return has_begun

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
              if self.place.reserve:
                  # Other namespaces and the kubelet write to this disk too.
                  self.room.require(file.size)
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
              done = min(total, whole + self.model_folder.bytes_in_flight())
              report: dict[str, object] = {"commit": self.commit, "bytes": done, "total": total}
              if self.waits_for:
                  report["message"] = f"it waits, because it does not fit beside the download of {listing(self.waits_for)}"
              return report

          def result(self) -> dict[str, object]:
              total = sum(file.size for file in self.files)
              return {
                  "commit": self.commit,
                  "format": "Mistral" if self.is_mistral else "",
                  "bytes": total,
                  "total": total,
                  "complete": True,
                  "message": remote_code_warning(self.snapshot.folder),
              }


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


      def print_report(report: dict[str, object]) -> None:
          # One write, so that no other thread can print in the middle of the line.
          os.write(sys.stdout.fileno(), (json.dumps(report) + "\n").encode())
      """Runs a download, and reports how far it is and how it has ended."""


      import json
      import logging
      import os
      import queue
      import signal
      import sys
      import threading
      import time
      from contextlib import suppress
      from pathlib import Path
      from typing import NoReturn


      REPORT_SECONDS = 5
      # Generous, because a mirror may fetch a whole file before it sends the first byte.
      STALL_SECONDS = 600
      MAX_REPORT_BYTES = 4096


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
                  outcomes.put(download.place.failure(error) or DownloadError("DownloadFailed", f"{error!r}. See the log"))

          # The first process of a container ignores a signal for which it has no handler.
          stopped = DownloadError("Interrupted", "The Pod was stopped. The next attempt keeps the finished files")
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
    - '{"cache_folder":"caches","folder_suffix":"","format":"Auto","include":[],"mistral_suffix":"-mistral","model":"Org/m","model_folder":"weights/Org--m","revision":"main","task":""}'
    env:
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    image: vllm/vllm-openai:v0.35.0
    imagePullPolicy: IfNotPresent
    name: download
    resources:
      limits:
        memory: 8Gi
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
    lastTransitionTime: "2026-12-30T11:43:26Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:24Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:24Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:26Z"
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
  startTime: "2026-12-30T11:43:24Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: workers-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:43:19Z"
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
    uid: 69b14465-616f-4de8-9c2f-1b559902ebdb
  uid: b0211408-d640-40a0-a4d7-59c8734f79f8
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
    lastTransitionTime: "2026-12-30T11:43:19Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:19Z"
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
        startedAt: "2026-12-30T11:43:19Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: workers-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T11:43:19Z"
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
    uid: 69b14465-616f-4de8-9c2f-1b559902ebdb
  uid: cf748924-359a-4f02-8274-77010f12658d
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
    lastTransitionTime: "2026-12-30T11:43:19Z"
    status: "True"
    type: PodScheduled
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T11:43:19Z"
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
        startedAt: "2026-12-30T11:43:19Z"
  phase: Running
  qosClass: BestEffort
  startTime: "2026-12-30T11:43:17Z"
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T11:43:16Z"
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
    uid: 9b83506b-b06b-4b77-b14b-e98b751a16dc
  uid: 52d1faf4-550a-453a-a66c-9d4fbd1e05fd
spec:
  clusterIP: 10.0.0.51
  clusterIPs:
  - 10.0.0.51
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
    gangway.dev/applied: 0ed91c39adc9f3b8
  creationTimestamp: "2026-12-30T11:43:16Z"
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
    uid: 8079095a-9504-40ee-bbc8-b1b0a6a958b3
  uid: 8bc627b1-fa9f-4734-bdb6-86319ea82f71
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.245
  clusterIPs:
  - 10.0.0.245
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-80
    nodePort: 30761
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
  creationTimestamp: "2026-12-30T11:43:22Z"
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
    uid: f359f687-117f-4f93-9558-78cdbbf0deae
  uid: c1b6425a-78c5-4d5e-84b1-9f706d87e58c
spec:
  clusterIP: 10.0.0.246
  clusterIPs:
  - 10.0.0.246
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
  creationTimestamp: "2026-12-30T11:43:17Z"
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
    uid: 318fce43-0b3e-4941-93ef-8526d0fb3f2a
  uid: 545b221d-5177-4360-a95e-835d24127976
spec:
  clusterIP: 10.0.0.54
  clusterIPs:
  - 10.0.0.54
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
  creationTimestamp: "2026-12-30T11:43:25Z"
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
    uid: 7eb658cc-78bf-4bc7-9ffa-a9a0a03b1722
  uid: 6e4495be-d998-4a5a-9640-24193cc15a3b
spec:
  clusterIP: 10.0.0.44
  clusterIPs:
  - 10.0.0.44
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
  creationTimestamp: "2026-12-30T11:43:21Z"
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
    uid: 32272784-8a8c-45b7-bd7c-bbdefad39cb5
  uid: 1faeb835-3cd9-45cc-a132-12d64ddb2e39
spec:
  clusterIP: 10.0.0.144
  clusterIPs:
  - 10.0.0.144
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
  creationTimestamp: "2026-12-30T11:43:18Z"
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
    uid: ba621fec-d3e8-41d0-937d-81b73d4ab389
  uid: d28e13ba-6691-425f-b072-b8c8593f5c13
spec:
  clusterIP: 10.0.0.102
  clusterIPs:
  - 10.0.0.102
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
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: df218af1-c391-40a2-8470-4c60889fecd1
  uid: aa07f7a2-4efc-4365-b5b7-3468dabd3f35
spec:
  clusterIP: 10.0.0.107
  clusterIPs:
  - 10.0.0.107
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
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: 9af9df1c-7992-46ea-84c2-4450eaab91ea
  uid: 0e505e0e-b3fa-4ad7-bcb2-826b37ef73dd
spec:
  clusterIP: 10.0.0.149
  clusterIPs:
  - 10.0.0.149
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
  creationTimestamp: "2026-12-30T11:43:18Z"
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
    uid: 69b14465-616f-4de8-9c2f-1b559902ebdb
  uid: 77d7a663-c7e7-4727-af63-5f91e8068aec
spec:
  clusterIP: 10.0.0.99
  clusterIPs:
  - 10.0.0.99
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
  creationTimestamp: "2026-12-30T11:43:19Z"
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
    uid: 69b14465-616f-4de8-9c2f-1b559902ebdb
  uid: fe25cb17-fd5e-4839-852b-84e871b947e6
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
  creationTimestamp: "2026-12-30T11:43:16Z"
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
    uid: 9b83506b-b06b-4b77-b14b-e98b751a16dc
  uid: e55b1733-19f9-487e-847e-b01bec6bb5a6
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
  creationTimestamp: "2026-12-30T11:43:16Z"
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
    uid: 9b83506b-b06b-4b77-b14b-e98b751a16dc
  uid: 53f29ba0-3ddf-4129-8c49-ab20c660339f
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
  creationTimestamp: "2026-12-30T11:43:22Z"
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
    uid: f359f687-117f-4f93-9558-78cdbbf0deae
  uid: 0b3fbef0-f77a-4275-af1f-b47055144f32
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
  creationTimestamp: "2026-12-30T11:43:17Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: ranks-0
    modelserving.volcano.sh/group-name: ranks-0
    modelserving.volcano.sh/name: ranks
    modelserving.volcano.sh/revision: 6f6966c6f
  name: ranks-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: ranks
    uid: 318fce43-0b3e-4941-93ef-8526d0fb3f2a
  uid: 98bc2201-eda3-4c1b-ba68-0324023e814a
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
  creationTimestamp: "2026-12-30T11:43:21Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: sglang-pair-0
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 685ff6db9b
  name: sglang-pair-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 32272784-8a8c-45b7-bd7c-bbdefad39cb5
  uid: 57074bf1-3ea9-43aa-a61a-33636743593c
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
  creationTimestamp: "2026-12-30T11:43:18Z"
  generation: 1
  labels:
    modelinfer.volcano.sh/name: user-0
    modelserving.volcano.sh/group-name: user-0
    modelserving.volcano.sh/name: user
    modelserving.volcano.sh/revision: 6d9f667d88
  name: user-0
  namespace: edits
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: user
    uid: ba621fec-d3e8-41d0-937d-81b73d4ab389
  uid: cd8a2a92-8da6-4f95-a486-8e9842d32d90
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
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: df218af1-c391-40a2-8470-4c60889fecd1
  uid: d6c57463-68e3-4d23-972e-e621de231314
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
  creationTimestamp: "2026-12-30T11:43:27Z"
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
    uid: 9af9df1c-7992-46ea-84c2-4450eaab91ea
  uid: f8b5bda4-e3d3-47b0-8518-6e5e8be06eab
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
  creationTimestamp: "2026-12-30T11:43:18Z"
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
    uid: 69b14465-616f-4de8-9c2f-1b559902ebdb
  uid: 10927898-7b37-411c-9f80-ac623eb78bf5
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
  creationTimestamp: "2026-12-30T11:43:15Z"
  generation: 1
  name: llm
  namespace: edits
  uid: 8079095a-9504-40ee-bbc8-b1b0a6a958b3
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
  - lastTransitionTime: "2026-12-30T11:43:16Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2026-12-30T11:43:16Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2026-12-30T11:43:16Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 9
    conditions:
    - lastTransitionTime: "2026-12-30T11:43:16Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-30T11:43:16Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:16Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:16Z"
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
  creationTimestamp: "2026-12-30T11:43:17Z"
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
    uid: 9b83506b-b06b-4b77-b14b-e98b751a16dc
  uid: 33c45a27-6fec-45b8-b0b7-161f217f5c95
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
    - lastTransitionTime: "2026-12-30T11:43:17Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:17Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:17Z"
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
  creationTimestamp: "2026-12-30T11:43:23Z"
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
    uid: f359f687-117f-4f93-9558-78cdbbf0deae
  uid: 737c5ec4-af4e-4301-a67d-cb9955aa1eba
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
    - lastTransitionTime: "2026-12-30T11:43:24Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:24Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:24Z"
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
  creationTimestamp: "2026-12-30T11:43:17Z"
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
    uid: 318fce43-0b3e-4941-93ef-8526d0fb3f2a
  uid: 4a374872-26ce-4136-a9d8-b53229da4f6d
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
    - lastTransitionTime: "2026-12-30T11:43:17Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:17Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:18Z"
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
  creationTimestamp: "2026-12-30T11:43:25Z"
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
    uid: 7eb658cc-78bf-4bc7-9ffa-a9a0a03b1722
  uid: fd1e7fd6-fb62-4411-b198-55b39e6cf7a5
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
    - lastTransitionTime: "2026-12-30T11:43:26Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:26Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:26Z"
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
  creationTimestamp: "2026-12-30T11:43:22Z"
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
    uid: 32272784-8a8c-45b7-bd7c-bbdefad39cb5
  uid: ec4ca8ed-2ac1-4330-97e1-bd09078f6ae3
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
    - lastTransitionTime: "2026-12-30T11:43:22Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:22Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:23Z"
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
  creationTimestamp: "2026-12-30T11:43:18Z"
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
    uid: ba621fec-d3e8-41d0-937d-81b73d4ab389
  uid: 779e30a0-43fc-4612-b848-398d0b1ef398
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
    - lastTransitionTime: "2026-12-30T11:43:18Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:18Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:18Z"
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
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: df218af1-c391-40a2-8470-4c60889fecd1
  uid: ca79036e-292d-45e6-8613-b51574773dde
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
    - lastTransitionTime: "2026-12-30T11:43:21Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:21Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:21Z"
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
  creationTimestamp: "2026-12-30T11:43:20Z"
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
    uid: 9af9df1c-7992-46ea-84c2-4450eaab91ea
  uid: 098ac3b5-6454-479f-9fa1-a4f71925ff2d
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
    - lastTransitionTime: "2026-12-30T11:43:20Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:20Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:20Z"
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
  creationTimestamp: "2026-12-30T11:43:19Z"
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
    uid: 69b14465-616f-4de8-9c2f-1b559902ebdb
  uid: e3eec85b-9236-4406-9696-9b805eb66da8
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
    - lastTransitionTime: "2026-12-30T11:43:19Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T11:43:19Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T11:43:19Z"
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
