# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:09:05Z"
  generation: 2
  name: canary
  namespace: e2e-f86zc
  uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
spec:
  plugins:
  - name: vllm
    type: BuiltIn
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
          - args:
            - --tensor-parallel-size=2
            image: vllm/vllm-openai:v0.36.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
              requests:
                nvidia.com/gpu: "1"
      name: server
      replicas: 1
      workerReplicas: 1
  weights:
    claimName: models
    model: Qwen/Qwen3-14B
status:
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:18Z"
    message: no ServingGroup waits for revision canary-788d9bf9d9; the partition keeps
      1 at an earlier revision
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:09:18Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:09:18Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:09:17Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:09:14Z"
    message: claim "models" has Qwen/Qwen3-14B at commit 2222222222222222222222222222222222222222
    observedGeneration: 2
    reason: Downloaded
    status: "True"
    type: WeightsReady
  - lastTransitionTime: "2026-12-30T12:09:18Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: canary-55cd5d8bb6
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=canary,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: canary-788d9bf9d9
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 1
  servingReplicas: 2
  updateRevision: canary-788d9bf9d9
  updatedReplicas: 1
  weights:
  - claimName: models
    commit: "2222222222222222222222222222222222222222"
    engineFormat: Auto
    lastJobTime: "2026-12-30T12:09:12Z"
    model: Qwen/Qwen3-14B
    revision: main
  - claimName: models
    commit: "1111111111111111111111111111111111111111"
    engineFormat: Auto
    model: Qwen/Qwen3-8B
    revision: main
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:09:18Z"
  generation: 2
  name: downloading
  namespace: e2e-f86zc
  uid: 3fb8b6bc-4ade-4253-8ab4-c476ecb3dada
spec:
  plugins:
  - name: sglang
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
        metadata: {}
        spec:
          containers:
          - args:
            - --tensor-parallel-size=2
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "1"
              requests:
                nvidia.com/gpu: "1"
      name: server
      replicas: 1
      workerReplicas: 1
  weights:
    claimName: models
    model: Qwen/Qwen3-32B
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:23Z"
    message: 0 of 1 ServingGroups have revision downloading-58954f775; the rollout
      waits for the weights
    observedGeneration: 2
    reason: WeightsPending
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:09:22Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:09:23Z"
    message: Job "downloading-weights-566a5c" downloads Qwen/Qwen3-32B to claim "models"
    observedGeneration: 2
    reason: WeightsPending
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:09:22Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:09:23Z"
    message: Job "downloading-weights-566a5c" downloads Qwen/Qwen3-32B to claim "models"
    observedGeneration: 2
    reason: Downloading
    status: "False"
    type: WeightsReady
  - lastTransitionTime: "2026-12-30T12:09:23Z"
    message: Job "downloading-weights-566a5c" downloads Qwen/Qwen3-32B to claim "models"
    observedGeneration: 2
    reason: WeightsPending
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: downloading-544fcd88c8
  fallbackRevision: downloading-544fcd88c8
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=downloading,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: downloading-544fcd88c8
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 0
  servingReplicas: 1
  updateRevision: downloading-58954f775
  updatedReplicas: 0
  weights:
  - claimName: models
    engineFormat: HuggingFace
    lastJobTime: "2026-12-30T12:09:24Z"
    model: Qwen/Qwen3-32B
    revision: main
  - claimName: models
    commit: "1111111111111111111111111111111111111111"
    engineFormat: HuggingFace
    model: Qwen/Qwen3-8B
    revision: main
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:09:03Z"
  generation: 1
  name: sglang-pair
  namespace: e2e-f86zc
  uid: 21f8b2d5-2afc-437e-9b95-7935f5a8d1b7
spec:
  gatewayRef:
    host: sglang-pair.example.local
    name: llm
    paths:
    - /v1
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
        spec:
          containers:
          - args:
            - Qwen/Qwen3-0.6B
            - --served-model-name=qwen
            - --tool-call-parser=qwen
            - --reasoning-parser=qwen3
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: prefill
      replicas: 1
    - entryTemplate:
        spec:
          containers:
          - args:
            - Qwen/Qwen3-0.6B
            - --served-model-name=qwen
            - --tool-call-parser=qwen
            - --reasoning-parser=qwen3
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: decode
      replicas: 1
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:03Z"
    message: no ServingGroup waits for revision sglang-pair-789c7745b8
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:09:04Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:09:04Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:09:04Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:09:03Z"
    message: no Gateway controller has reported a status for HTTPRoute "sglang-pair"
      yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T12:09:03Z"
    message: asks for host "sglang-pair.example.local" on listener "http" of Gateway
      e2e-f86zc/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T12:09:03Z"
    message: 'WaitingForGatewayController: no Gateway controller has reported a status
      for HTTPRoute "sglang-pair" yet'
    observedGeneration: 1
    reason: RouteNotReady
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: sglang-pair-789c7745b8
  host:
    admitted: true
    claim: e2e-f86zc/llm/http/sglang-pair.example.local
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=sglang-pair,modelserving.volcano.sh/role-id=prefill-0
  lastServedRevision: sglang-pair-789c7745b8
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: prefill
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  - name: decode
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: sglang-pair-789c7745b8
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-30T12:09:01Z"
  generation: 1
  name: vllm-pair
  namespace: e2e-f86zc
  uid: 923bcbb9-9de0-481d-b1dd-a303ab2410cc
spec:
  gatewayRef:
    host: vllm-pair.example.local
    name: llm
    paths:
    - /v1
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
        spec:
          containers:
          - args:
            - Qwen/Qwen3-0.6B
            - --served-model-name=qwen
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            image: vllm/vllm-openai:v0.36.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: prefill
      replicas: 1
    - entryTemplate:
        spec:
          containers:
          - args:
            - Qwen/Qwen3-0.6B
            - --served-model-name=qwen
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            image: vllm/vllm-openai:v0.36.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: decode
      replicas: 1
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:01Z"
    message: no ServingGroup waits for revision vllm-pair-86d668c7d6
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-30T12:09:02Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:09:02Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-30T12:09:02Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-30T12:09:01Z"
    message: no Gateway controller has reported a status for HTTPRoute "vllm-pair"
      yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2026-12-30T12:09:01Z"
    message: asks for host "vllm-pair.example.local" on listener "http" of Gateway
      e2e-f86zc/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-30T12:09:01Z"
    message: 'WaitingForGatewayController: no Gateway controller has reported a status
      for HTTPRoute "vllm-pair" yet'
    observedGeneration: 1
    reason: RouteNotReady
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: vllm-pair-86d668c7d6
  host:
    admitted: true
    claim: e2e-f86zc/llm/http/vllm-pair.example.local
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=vllm-pair,modelserving.volcano.sh/role-id=prefill-0
  lastServedRevision: vllm-pair-86d668c7d6
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: prefill
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  - name: decode
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: vllm-pair-86d668c7d6
  updatedReplicas: 1
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  creationTimestamp: "2026-12-30T12:09:24Z"
  generation: 1
  name: included
  namespace: e2e-f86zc
  uid: 2b068e13-acdd-49e2-b41d-3f34995117d8
spec:
  engineArgs:
    dtype: auto
    maxModelLen: 4096
    maxNumSeqs: 8
  image: vllm/vllm-openai:v0.36.0
  modelName: qwen
  modelPath: Qwen/Qwen3-8B
  port: 8000
  replicas: 1
  resources: {}
  weights:
    claimName: models
    include:
    - '*.safetensors'
    - '*.json'
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:26Z"
    message: claim "models" has Qwen/Qwen3-8B at commit 1111111111111111111111111111111111111111
    observedGeneration: 1
    reason: Downloaded
    status: "True"
    type: WeightsReady
  - lastTransitionTime: "2026-12-30T12:09:27Z"
    message: 'Deployment "included": 1 of 1 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2026-12-30T12:09:27Z"
    message: 1 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasReady
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:09:27Z"
    message: 1 of 1 replicas are Ready
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  deploymentName: included
  labelSelector: gangway.dev/vllmservice=included
  message: 1 of 1 replicas are Ready
  observedGeneration: 1
  phase: Running
  podDefaults:
    version: 5
  readyReplicas: 1
  replicas: 1
  serviceName: included
  weights:
  - claimName: models
    commit: "1111111111111111111111111111111111111111"
    engineFormat: HuggingFace
    include:
    - '*.json'
    - '*.safetensors'
    lastJobTime: "2026-12-30T12:09:25Z"
    model: Qwen/Qwen3-8B
    revision: main
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - --tensor-parallel-size=2
          - --served-model-name=Qwen/Qwen3-8B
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
          - $(MODEL_PATH)
          image: vllm/vllm-openai:v0.36.0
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
          - --tensor-parallel-size=2
          - --served-model-name=Qwen/Qwen3-8B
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
          - $(MODEL_PATH)
          image: vllm/vllm-openai:v0.36.0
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
        metadata: {}
        spec:
          containers:
          - args:
            - --tensor-parallel-size=2
            image: vllm/vllm-openai:v0.36.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
              requests:
                nvidia.com/gpu: "1"
      name: server
      workerReplicas: 1
    weightsModel: Qwen/Qwen3-8B
  weights:
    claimName: models
    model: Qwen/Qwen3-8B
    revision: main
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: 34f726896151f74d57aaa55988c07920
    gangway.dev/weights-commit: "1111111111111111111111111111111111111111"
    gangway.dev/weights-format: Auto/
  creationTimestamp: "2026-12-30T12:09:05Z"
  labels:
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 55cd5d8bb6
  name: canary-55cd5d8bb6
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 8992b847-83fa-47ee-8404-363e13cbd382
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - --tensor-parallel-size=2
          - --served-model-name=Qwen/Qwen3-14B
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
          - $(MODEL_PATH)
          image: vllm/vllm-openai:v0.36.0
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
          - --tensor-parallel-size=2
          - --served-model-name=Qwen/Qwen3-14B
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
          - $(MODEL_PATH)
          image: vllm/vllm-openai:v0.36.0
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
        metadata: {}
        spec:
          containers:
          - args:
            - --tensor-parallel-size=2
            image: vllm/vllm-openai:v0.36.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "1"
              requests:
                nvidia.com/gpu: "1"
      name: server
      workerReplicas: 1
    weightsModel: Qwen/Qwen3-14B
  weights:
    claimName: models
    model: Qwen/Qwen3-14B
    revision: main
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: 0e8663c39bffbbfad458fe5b115f0acd
    gangway.dev/weights-commit: "2222222222222222222222222222222222222222"
    gangway.dev/weights-format: Auto/
  creationTimestamp: "2026-12-30T12:09:11Z"
  labels:
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 788d9bf9d9
  name: canary-788d9bf9d9
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 4854e769-daec-4f21-adaa-d90e802af27b
revision: 2
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - --tensor-parallel-size=2
          - --served-model-name=Qwen/Qwen3-8B
          - --port=30000
          - --nnodes=$(GROUP_SIZE)
          - --node-rank=$(WORKER_INDEX)
          - --dist-init-addr=$(ENTRY_ADDRESS):20000
          - --dist-timeout=1800
          - --host=0.0.0.0
          - --enable-cache-report
          - --enable-metrics
          command:
          - sglang
          - serve
          - $(MODEL_PATH)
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
            failureThreshold: 360
            httpGet:
              path: /health
              port: 30000
            timeoutSeconds: 10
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
          - --tensor-parallel-size=2
          - --served-model-name=Qwen/Qwen3-8B
          - --nnodes=$(GROUP_SIZE)
          - --node-rank=$(WORKER_INDEX)
          - --dist-init-addr=$(ENTRY_ADDRESS):20000
          - --dist-timeout=1800
          - --host=0.0.0.0
          - --enable-cache-report
          - --enable-metrics
          command:
          - sglang
          - serve
          - $(MODEL_PATH)
          image: lmsysorg/sglang:v1.0.1
          name: sglang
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
    - name: sglang
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - args:
            - --tensor-parallel-size=2
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "1"
              requests:
                nvidia.com/gpu: "1"
      name: server
      workerReplicas: 1
    weightsModel: Qwen/Qwen3-8B
  weights:
    claimName: models
    model: Qwen/Qwen3-8B
    revision: main
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: 251981f2a9f2220841fd0f2ef9cc17eb
    gangway.dev/weights-commit: "1111111111111111111111111111111111111111"
    gangway.dev/weights-format: HuggingFace/
  creationTimestamp: "2026-12-30T12:09:19Z"
  labels:
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 544fcd88c8
  name: downloading-544fcd88c8
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: 3fb8b6bc-4ade-4253-8ab4-c476ecb3dada
  uid: 8ca6f6da-e34d-48f3-bc45-24b21439ad5e
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - --tensor-parallel-size=2
          - --served-model-name=Qwen/Qwen3-32B
          - --port=30000
          - --nnodes=$(GROUP_SIZE)
          - --node-rank=$(WORKER_INDEX)
          - --dist-init-addr=$(ENTRY_ADDRESS):20000
          - --dist-timeout=1800
          - --host=0.0.0.0
          - --enable-cache-report
          - --enable-metrics
          command:
          - sglang
          - serve
          - $(MODEL_PATH)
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
            failureThreshold: 360
            httpGet:
              path: /health
              port: 30000
            timeoutSeconds: 10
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
          - --tensor-parallel-size=2
          - --served-model-name=Qwen/Qwen3-32B
          - --nnodes=$(GROUP_SIZE)
          - --node-rank=$(WORKER_INDEX)
          - --dist-init-addr=$(ENTRY_ADDRESS):20000
          - --dist-timeout=1800
          - --host=0.0.0.0
          - --enable-cache-report
          - --enable-metrics
          command:
          - sglang
          - serve
          - $(MODEL_PATH)
          image: lmsysorg/sglang:v1.0.1
          name: sglang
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
    - name: sglang
    roles:
    - entryTemplate:
        metadata: {}
        spec:
          containers:
          - args:
            - --tensor-parallel-size=2
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "1"
              requests:
                nvidia.com/gpu: "1"
      name: server
      workerReplicas: 1
    weightsModel: Qwen/Qwen3-32B
  weights:
    claimName: models
    model: Qwen/Qwen3-32B
    revision: main
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/source-hash: 7918f9426c3f708fb51628f6c0958e9b
  creationTimestamp: "2026-12-30T12:09:23Z"
  labels:
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 58954f775
  name: downloading-58954f775
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: 3fb8b6bc-4ade-4253-8ab4-c476ecb3dada
  uid: de964fb6-93e6-42ec-bd7f-3cb8c3b6bae9
revision: 2
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Qwen/Qwen3-0.6B
          - --served-model-name=qwen
          - --tool-call-parser=qwen
          - --reasoning-parser=qwen3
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
              nvidia.com/gpu: "0"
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
          - Qwen/Qwen3-0.6B
          - --served-model-name=qwen
          - --tool-call-parser=qwen
          - --reasoning-parser=qwen3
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
              nvidia.com/gpu: "0"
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
            - Qwen/Qwen3-0.6B
            - --served-model-name=qwen
            - --tool-call-parser=qwen
            - --reasoning-parser=qwen3
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: prefill
    - entryTemplate:
        spec:
          containers:
          - args:
            - Qwen/Qwen3-0.6B
            - --served-model-name=qwen
            - --tool-call-parser=qwen
            - --reasoning-parser=qwen3
            image: lmsysorg/sglang:v1.0.1
            name: sglang
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: decode
    route:
      decodeRole: decode
      prefillRole: prefill
      protocol: SGLang
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"decode":1,"prefill":1}'
    gangway.dev/source-hash: 734ed4e3031cbf6affb2700f31b00fb8
  creationTimestamp: "2026-12-30T12:09:03Z"
  labels:
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 789c7745b8
  name: sglang-pair-789c7745b8
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 21f8b2d5-2afc-437e-9b95-7935f5a8d1b7
  uid: f397cc24-a6ef-4948-8a9d-9808c1e4cef2
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - args:
          - Qwen/Qwen3-0.6B
          - --served-model-name=qwen
          - --enable-auto-tool-choice
          - --tool-call-parser=hermes
          - --reasoning-parser=qwen3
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
          image: vllm/vllm-openai:v0.36.0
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
              nvidia.com/gpu: "0"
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
          - Qwen/Qwen3-0.6B
          - --served-model-name=qwen
          - --enable-auto-tool-choice
          - --tool-call-parser=hermes
          - --reasoning-parser=qwen3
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
          image: vllm/vllm-openai:v0.36.0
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
              nvidia.com/gpu: "0"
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
            - Qwen/Qwen3-0.6B
            - --served-model-name=qwen
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            image: vllm/vllm-openai:v0.36.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: prefill
    - entryTemplate:
        spec:
          containers:
          - args:
            - Qwen/Qwen3-0.6B
            - --served-model-name=qwen
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            image: vllm/vllm-openai:v0.36.0
            name: vllm
            resources:
              limits:
                nvidia.com/gpu: "0"
              requests:
                nvidia.com/gpu: "0"
      name: decode
    route:
      decodeRole: decode
      prefillRole: prefill
      protocol: vLLM
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"decode":1,"prefill":1}'
    gangway.dev/source-hash: 3c321d17241243b821ce33c5470dc9aa
  creationTimestamp: "2026-12-30T12:09:01Z"
  labels:
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 86d668c7d6
  name: vllm-pair-86d668c7d6
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 923bcbb9-9de0-481d-b1dd-a303ab2410cc
  uid: c7da73f1-5150-4530-a7fc-55aa1eb3a751
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary
  creationTimestamp: "2026-12-30T12:09:07Z"
  generation: 5
  labels:
    modelinfer.volcano.sh/name: canary-0
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 55cd5d8bb6
  name: canary-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 2f6520a4-7ed6-48cd-87d4-40b660951a1c
spec:
  minMember: 2
  minResources:
    nvidia.com/gpu: "2"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: canary
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:07Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 7a158f82-c05c-4758-ba23-bca92e216a53
    type: Unschedulable
  - lastTransitionTime: "2026-12-30T12:09:10Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 9e0fcc55-1cfc-4b5a-a8d2-ad3a4cd82f58
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary
  creationTimestamp: "2026-12-30T12:09:16Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: canary-1
    modelserving.volcano.sh/group-name: canary-1
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 788d9bf9d9
  name: canary-1
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 92f78b72-a75d-4c89-8752-19ee9dff348f
spec:
  minMember: 2
  minResources:
    nvidia.com/gpu: "2"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: canary
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:18Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: cb065c95-41a5-4ded-bd52-4aaf5b3204ec
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: downloading
  creationTimestamp: "2026-12-30T12:09:21Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: downloading-0
    modelserving.volcano.sh/group-name: downloading-0
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 544fcd88c8
  name: downloading-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: 3fb8b6bc-4ade-4253-8ab4-c476ecb3dada
  uid: 8d94f9e8-c6ab-4f7b-b125-bd9e9b4fb301
spec:
  minMember: 2
  minResources:
    nvidia.com/gpu: "2"
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: downloading
        modelserving.volcano.sh/role: server
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: server
    subGroupSize: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:22Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 19c25825-9476-4c0c-9334-9b5e3e134166
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: sglang-pair
  creationTimestamp: "2026-12-30T12:09:03Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: sglang-pair-0
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 789c7745b8
  name: sglang-pair-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 21f8b2d5-2afc-437e-9b95-7935f5a8d1b7
  uid: 41bbe8ec-9cd3-4b36-a28f-65684deda77c
spec:
  minMember: 2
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
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:04Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: ca34070a-d311-4e24-bdc6-bc5428ffef0e
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: vllm-pair
  creationTimestamp: "2026-12-30T12:09:01Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: vllm-pair-0
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 86d668c7d6
  name: vllm-pair-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 923bcbb9-9de0-481d-b1dd-a303ab2410cc
  uid: d2332167-8b72-4051-bee3-e9c644116645
spec:
  minMember: 2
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
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:02Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 73025838-b78c-4d7e-889c-722d1ff71428
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T12:09:05Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: canary-0-server-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 45443c41-80f7-44a3-8b90-9fde5765b218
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
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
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
  creationTimestamp: "2026-12-30T12:09:05Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: canary-1
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: canary-1-server-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: bfdaaceb-751f-475b-90f9-4159c6f9360b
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
    modelserving.volcano.sh/group-name: canary-1
    modelserving.volcano.sh/name: canary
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
  creationTimestamp: "2026-12-30T12:09:19Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: downloading-0
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: downloading-0-server-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: 3fb8b6bc-4ade-4253-8ab4-c476ecb3dada
  uid: 4178afa7-99b5-4e3e-a3d7-be4696891150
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
    modelserving.volcano.sh/group-name: downloading-0
    modelserving.volcano.sh/name: downloading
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
  creationTimestamp: "2026-12-30T12:09:25Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: included
  name: included
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: included
    uid: 2b068e13-acdd-49e2-b41d-3f34995117d8
  uid: 27e42a5a-f026-44be-b0ac-5d7c45dedff0
spec:
  clusterIP: 10.96.111.82
  clusterIPs:
  - 10.96.111.82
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
    gangway.dev/vllmservice: included
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-30T12:09:03Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sglang-pair
  name: sglang-pair
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 21f8b2d5-2afc-437e-9b95-7935f5a8d1b7
  uid: bc4c1511-69df-49f6-8d94-018d88e8a7e4
spec:
  clusterIP: 10.96.102.59
  clusterIPs:
  - 10.96.102.59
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
  creationTimestamp: "2026-12-30T12:09:01Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: vllm-pair
  name: vllm-pair
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 923bcbb9-9de0-481d-b1dd-a303ab2410cc
  uid: d769859b-0b2e-487e-adbc-29f9c566b736
spec:
  clusterIP: 10.96.40.208
  clusterIPs:
  - 10.96.40.208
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
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "1"
    gangway.dev/pod-defaults: "5"
    gangway.dev/weights: 344e4b06dc0eba60/1111111111111111111111111111111111111111
    gangway.dev/weights-format: HuggingFace/
  creationTimestamp: "2026-12-30T12:09:26Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: included
  name: included
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: included
    uid: 2b068e13-acdd-49e2-b41d-3f34995117d8
  uid: f30da3a2-90fd-4065-8292-89fd9acd4c34
spec:
  progressDeadlineSeconds: 2400
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: included
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: included
    spec:
      containers:
      - args:
        - /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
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
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        - name: MODEL_PATH
          value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/triton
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
        - mountPath: /gangway/volume
          name: gangway-weights
          readOnly: true
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
        - mountPath: /gangway/scratch
          name: gangway-scratch
        - mountPath: /dev/shm
          name: dshm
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
        - /gangway/caches/Qwen--Qwen3-8B
        - $(GANGWAY_NODE_NAME)
        env:
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        name: gangway-caches
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 135
      volumes:
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
      - emptyDir: {}
        name: gangway-scratch
      - emptyDir:
          medium: Memory
        name: dshm
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2026-12-30T12:09:26Z"
    lastUpdateTime: "2026-12-30T12:09:26Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T12:09:26Z"
    lastUpdateTime: "2026-12-30T12:09:27Z"
    message: ReplicaSet "included-5969698fb4" has successfully progressed.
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
    gangway.dev/pod-defaults: "5"
    gangway.dev/weights: 344e4b06dc0eba60/1111111111111111111111111111111111111111
    gangway.dev/weights-format: HuggingFace/
  creationTimestamp: "2026-12-30T12:09:26Z"
  generation: 1
  labels:
    gangway.dev/vllmservice: included
    pod-template-hash: 5969698fb4
  name: included-5969698fb4
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: included
    uid: f30da3a2-90fd-4065-8292-89fd9acd4c34
  uid: 14d1ab25-0b84-46ec-b9dc-c82e309afbdd
spec:
  replicas: 1
  selector:
    matchLabels:
      gangway.dev/vllmservice: included
      pod-template-hash: 5969698fb4
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: included
        pod-template-hash: 5969698fb4
    spec:
      containers:
      - args:
        - /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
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
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        - name: MODEL_PATH
          value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/triton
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
        - mountPath: /gangway/volume
          name: gangway-weights
          readOnly: true
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
        - mountPath: /gangway/scratch
          name: gangway-scratch
        - mountPath: /dev/shm
          name: dshm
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
        - /gangway/caches/Qwen--Qwen3-8B
        - $(GANGWAY_NODE_NAME)
        env:
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        name: gangway-caches
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 135
      volumes:
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
      - emptyDir: {}
        name: gangway-scratch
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
    scheduling.k8s.io/group-name: canary-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:09:07Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 55cd5d8bb6
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 76896c68cd
  name: canary-0-server-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 52518596-94b0-4c7d-96e3-3d7f46eafd0e
spec:
  containers:
  - args:
    - --tensor-parallel-size=2
    - --served-model-name=Qwen/Qwen3-8B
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
    - $(MODEL_PATH)
    env:
    - name: ENTRY_ADDRESS
      value: canary-0-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/triton
    image: vllm/vllm-openai:v0.36.0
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
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ht762
      readOnly: true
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
    - /gangway/caches/Qwen--Qwen3-8B
    - $(GANGWAY_NODE_NAME)
    env:
    - name: ENTRY_ADDRESS
      value: canary-0-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    image: vllm/vllm-openai:v0.36.0
    imagePullPolicy: IfNotPresent
    name: gangway-caches
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ht762
      readOnly: true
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
  - emptyDir:
      medium: Memory
    name: dshm
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
  - emptyDir: {}
    name: gangway-scratch
  - name: kube-api-access-ht762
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
    lastTransitionTime: "2026-12-30T12:09:08Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:08Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:08Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:08Z"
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
        startedAt: "2026-12-30T12:09:08Z"
  hostIP: 127.0.0.1
  initContainerStatuses:
  - image: vllm/vllm-openai:v0.36.0
    imageID: vllm/vllm-openai:v0.36.0
    lastState: {}
    name: gangway-caches
    ready: true
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:08Z"
        reason: Completed
        startedAt: "2026-12-30T12:09:08Z"
  phase: Running
  podIP: 10.244.0.35
  podIPs:
  - ip: 10.244.0.35
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:08Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:09:07Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 55cd5d8bb6
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 76896c68cd
  name: canary-0-server-0-1
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 2cd96781-c6a2-4e63-a8d4-0d1ecdc3a927
spec:
  containers:
  - args:
    - --tensor-parallel-size=2
    - --served-model-name=Qwen/Qwen3-8B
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
    - $(MODEL_PATH)
    env:
    - name: ENTRY_ADDRESS
      value: canary-0-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/triton
    image: vllm/vllm-openai:v0.36.0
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
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-nt5vp
      readOnly: true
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
    - /gangway/caches/Qwen--Qwen3-8B
    - $(GANGWAY_NODE_NAME)
    env:
    - name: ENTRY_ADDRESS
      value: canary-0-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    image: vllm/vllm-openai:v0.36.0
    imagePullPolicy: IfNotPresent
    name: gangway-caches
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-nt5vp
      readOnly: true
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
  - emptyDir:
      medium: Memory
    name: dshm
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
  - emptyDir: {}
    name: gangway-scratch
  - name: kube-api-access-nt5vp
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
    lastTransitionTime: "2026-12-30T12:09:09Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:09Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:09Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:08Z"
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
        startedAt: "2026-12-30T12:09:09Z"
  hostIP: 127.0.0.1
  initContainerStatuses:
  - image: vllm/vllm-openai:v0.36.0
    imageID: vllm/vllm-openai:v0.36.0
    lastState: {}
    name: gangway-caches
    ready: true
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:09Z"
        reason: Completed
        startedAt: "2026-12-30T12:09:09Z"
  phase: Running
  podIP: 10.244.0.23
  podIPs:
  - ip: 10.244.0.23
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:09Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:09:17Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: canary-1
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 788d9bf9d9
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5668ccdd4f
  name: canary-1-server-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: efc64540-5e63-460a-a235-81264ceb7cdb
spec:
  containers:
  - args:
    - --tensor-parallel-size=2
    - --served-model-name=Qwen/Qwen3-14B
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
    - $(MODEL_PATH)
    env:
    - name: ENTRY_ADDRESS
      value: canary-1-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-14B/2222222222222222222222222222222222222222
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-14B/nodes/$(GANGWAY_NODE_NAME)/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/nodes/$(GANGWAY_NODE_NAME)/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/nodes/$(GANGWAY_NODE_NAME)/triton
    image: vllm/vllm-openai:v0.36.0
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
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-spwdw
      readOnly: true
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
    - /gangway/caches/Qwen--Qwen3-14B
    - $(GANGWAY_NODE_NAME)
    env:
    - name: ENTRY_ADDRESS
      value: canary-1-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    image: vllm/vllm-openai:v0.36.0
    imagePullPolicy: IfNotPresent
    name: gangway-caches
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-spwdw
      readOnly: true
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
  - emptyDir:
      medium: Memory
    name: dshm
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
  - emptyDir: {}
    name: gangway-scratch
  - name: kube-api-access-spwdw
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
    lastTransitionTime: "2026-12-30T12:09:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:17Z"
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
        startedAt: "2026-12-30T12:09:17Z"
  hostIP: 127.0.0.1
  initContainerStatuses:
  - image: vllm/vllm-openai:v0.36.0
    imageID: vllm/vllm-openai:v0.36.0
    lastState: {}
    name: gangway-caches
    ready: true
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:17Z"
        reason: Completed
        startedAt: "2026-12-30T12:09:17Z"
  phase: Running
  podIP: 10.244.0.61
  podIPs:
  - ip: 10.244.0.61
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:09:17Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: canary-1
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 788d9bf9d9
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5668ccdd4f
  name: canary-1-server-0-1
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 439581f1-21a4-4a00-8dd3-c88d965de779
spec:
  containers:
  - args:
    - --tensor-parallel-size=2
    - --served-model-name=Qwen/Qwen3-14B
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
    - $(MODEL_PATH)
    env:
    - name: ENTRY_ADDRESS
      value: canary-1-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-14B/2222222222222222222222222222222222222222
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-14B/nodes/$(GANGWAY_NODE_NAME)/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/nodes/$(GANGWAY_NODE_NAME)/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/nodes/$(GANGWAY_NODE_NAME)/triton
    image: vllm/vllm-openai:v0.36.0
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
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-86kr4
      readOnly: true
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
    - /gangway/caches/Qwen--Qwen3-14B
    - $(GANGWAY_NODE_NAME)
    env:
    - name: ENTRY_ADDRESS
      value: canary-1-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    image: vllm/vllm-openai:v0.36.0
    imagePullPolicy: IfNotPresent
    name: gangway-caches
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-86kr4
      readOnly: true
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
  - emptyDir:
      medium: Memory
    name: dshm
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
  - emptyDir: {}
    name: gangway-scratch
  - name: kube-api-access-86kr4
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
    lastTransitionTime: "2026-12-30T12:09:17Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:17Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:17Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:17Z"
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
        startedAt: "2026-12-30T12:09:17Z"
  hostIP: 127.0.0.1
  initContainerStatuses:
  - image: vllm/vllm-openai:v0.36.0
    imageID: vllm/vllm-openai:v0.36.0
    lastState: {}
    name: gangway-caches
    ready: true
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:17Z"
        reason: Completed
        startedAt: "2026-12-30T12:09:17Z"
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:17Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    linkerd.io/inject: disabled
    test.gangway.dev/behavior: external
  creationTimestamp: "2026-12-30T12:09:13Z"
  generateName: canary-weights-fde321-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 8174520b-9e49-4fdf-a7d8-cd4bb4ed9841
    batch.kubernetes.io/job-name: canary-weights-fde321
    controller-uid: 8174520b-9e49-4fdf-a7d8-cd4bb4ed9841
    gangway.dev/weights-of: canary
    job-name: canary-weights-fde321
    sidecar.istio.io/inject: "false"
  name: canary-weights-fde321-v7pfd
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: canary-weights-fde321
    uid: 8174520b-9e49-4fdf-a7d8-cd4bb4ed9841
  uid: c553d39e-acdf-40fd-b1a1-a5f27afc7576
spec:
  affinity:
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              modelserving.volcano.sh/name: canary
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
    - '{"cache_folder":"caches","folder_suffix":"","format":"Auto","include":[],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-14B","model_folder":"weights/Qwen--Qwen3-14B","revision":"main","task":""}'
    env:
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    image: vllm/vllm-openai:v0.36.0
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
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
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
    lastTransitionTime: "2026-12-30T12:09:13Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:13Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:14Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:13Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: vllm/vllm-openai:v0.36.0
    imageID: vllm/vllm-openai:v0.36.0
    lastState: {}
    name: download
    ready: false
    restartCount: 0
    started: true
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:14Z"
        message: '{"commit": "2222222222222222222222222222222222222222", "bytes":
          9, "total": 9, "complete": true}'
        reason: Completed
        startedAt: null
  hostIP: 127.0.0.1
  phase: Succeeded
  podIP: 10.244.0.36
  podIPs:
  - ip: 10.244.0.36
  qosClass: Burstable
  startTime: "2026-12-30T12:09:13Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: downloading-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:09:21Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: downloading-0
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 544fcd88c8
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6cffb46c66
  name: downloading-0-server-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: 3fb8b6bc-4ade-4253-8ab4-c476ecb3dada
  uid: c1212324-9b79-4d2e-8c04-260641f871fd
spec:
  containers:
  - args:
    - --tensor-parallel-size=2
    - --served-model-name=Qwen/Qwen3-8B
    - --port=30000
    - --nnodes=$(GROUP_SIZE)
    - --node-rank=$(WORKER_INDEX)
    - --dist-init-addr=$(ENTRY_ADDRESS):20000
    - --dist-timeout=1800
    - --host=0.0.0.0
    - --enable-cache-report
    - --enable-metrics
    command:
    - sglang
    - serve
    - $(MODEL_PATH)
    env:
    - name: ENTRY_ADDRESS
      value: downloading-0-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/triton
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
      failureThreshold: 360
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
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-sh8l5
      readOnly: true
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
    - /gangway/caches/Qwen--Qwen3-8B
    - $(GANGWAY_NODE_NAME)
    env:
    - name: ENTRY_ADDRESS
      value: downloading-0-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    image: lmsysorg/sglang:v1.0.1
    imagePullPolicy: IfNotPresent
    name: gangway-caches
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-sh8l5
      readOnly: true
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
  - emptyDir:
      medium: Memory
    name: dshm
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
  - emptyDir: {}
    name: gangway-scratch
  - name: kube-api-access-sh8l5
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
    lastTransitionTime: "2026-12-30T12:09:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:22Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:21Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: lmsysorg/sglang:v1.0.1
    lastState: {}
    name: sglang
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-30T12:09:22Z"
  hostIP: 127.0.0.1
  initContainerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: lmsysorg/sglang:v1.0.1
    lastState: {}
    name: gangway-caches
    ready: true
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:22Z"
        reason: Completed
        startedAt: "2026-12-30T12:09:22Z"
  phase: Running
  podIP: 10.244.0.62
  podIPs:
  - ip: 10.244.0.62
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: downloading-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-30T12:09:21Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: downloading-0
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 544fcd88c8
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6cffb46c66
  name: downloading-0-server-0-1
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: 3fb8b6bc-4ade-4253-8ab4-c476ecb3dada
  uid: 9046fc71-d550-47e3-9192-ff8d0c0de159
spec:
  containers:
  - args:
    - --tensor-parallel-size=2
    - --served-model-name=Qwen/Qwen3-8B
    - --nnodes=$(GROUP_SIZE)
    - --node-rank=$(WORKER_INDEX)
    - --dist-init-addr=$(ENTRY_ADDRESS):20000
    - --dist-timeout=1800
    - --host=0.0.0.0
    - --enable-cache-report
    - --enable-metrics
    command:
    - sglang
    - serve
    - $(MODEL_PATH)
    env:
    - name: ENTRY_ADDRESS
      value: downloading-0-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/triton
    image: lmsysorg/sglang:v1.0.1
    imagePullPolicy: IfNotPresent
    name: sglang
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
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ftxcs
      readOnly: true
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
    - /gangway/caches/Qwen--Qwen3-8B
    - $(GANGWAY_NODE_NAME)
    env:
    - name: ENTRY_ADDRESS
      value: downloading-0-server-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    image: lmsysorg/sglang:v1.0.1
    imagePullPolicy: IfNotPresent
    name: gangway-caches
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ftxcs
      readOnly: true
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
  - emptyDir:
      medium: Memory
    name: dshm
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
  - emptyDir: {}
    name: gangway-scratch
  - name: kube-api-access-ftxcs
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
    lastTransitionTime: "2026-12-30T12:09:22Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:22Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:22Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:21Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: lmsysorg/sglang:v1.0.1
    lastState: {}
    name: sglang
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-30T12:09:22Z"
  hostIP: 127.0.0.1
  initContainerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: lmsysorg/sglang:v1.0.1
    lastState: {}
    name: gangway-caches
    ready: true
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:22Z"
        reason: Completed
        startedAt: "2026-12-30T12:09:22Z"
  phase: Running
  podIP: 10.244.0.67
  podIPs:
  - ip: 10.244.0.67
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:22Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    linkerd.io/inject: disabled
  creationTimestamp: "2026-12-30T12:09:24Z"
  finalizers:
  - batch.kubernetes.io/job-tracking
  generateName: downloading-weights-566a5c-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 21025f90-4733-4234-8b51-f841dcf3adfa
    batch.kubernetes.io/job-name: downloading-weights-566a5c
    controller-uid: 21025f90-4733-4234-8b51-f841dcf3adfa
    gangway.dev/weights-of: downloading
    job-name: downloading-weights-566a5c
    sidecar.istio.io/inject: "false"
  name: downloading-weights-566a5c-5s82t
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: downloading-weights-566a5c
    uid: 21025f90-4733-4234-8b51-f841dcf3adfa
  uid: 77289d3f-a657-4568-950b-c8fe7a7807c0
spec:
  affinity:
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              modelserving.volcano.sh/name: downloading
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
    - '{"cache_folder":"caches","folder_suffix":"","format":"HuggingFace","include":[],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-32B","model_folder":"weights/Qwen--Qwen3-32B","revision":"main","task":""}'
    env:
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    image: lmsysorg/sglang:v1.0.1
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
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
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
    lastTransitionTime: "2026-12-30T12:09:24Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:24Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:24Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:24Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: lmsysorg/sglang:v1.0.1
    lastState: {}
    name: download
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-30T12:09:24Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  qosClass: Burstable
  startTime: "2026-12-30T12:09:24Z"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-30T12:09:26Z"
  generateName: included-5969698fb4-
  generation: 1
  labels:
    gangway.dev/vllmservice: included
    pod-template-hash: 5969698fb4
  name: included-5969698fb4-kwrk2
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: included-5969698fb4
    uid: 14d1ab25-0b84-46ec-b9dc-c82e309afbdd
  uid: f16d9570-aa50-41c5-91c6-83be3107bd42
spec:
  containers:
  - args:
    - /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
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
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/nodes/$(GANGWAY_NODE_NAME)/triton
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
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
    - mountPath: /dev/shm
      name: dshm
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lb4hm
      readOnly: true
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
    - /gangway/caches/Qwen--Qwen3-8B
    - $(GANGWAY_NODE_NAME)
    env:
    - name: GANGWAY_NODE_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: spec.nodeName
    image: vllm/vllm-openai:v0.36.0
    imagePullPolicy: IfNotPresent
    name: gangway-caches
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lb4hm
      readOnly: true
  nodeName: node-0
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
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
  - emptyDir: {}
    name: gangway-scratch
  - emptyDir:
      medium: Memory
    name: dshm
  - name: kube-api-access-lb4hm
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
    lastTransitionTime: "2026-12-30T12:09:26Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:26Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:26Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:26Z"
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
        startedAt: "2026-12-30T12:09:26Z"
  hostIP: 127.0.0.1
  initContainerStatuses:
  - image: vllm/vllm-openai:v0.36.0
    imageID: vllm/vllm-openai:v0.36.0
    lastState: {}
    name: gangway-caches
    ready: true
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:26Z"
        reason: Completed
        startedAt: "2026-12-30T12:09:26Z"
  phase: Running
  podIP: 10.244.0.50
  podIPs:
  - ip: 10.244.0.50
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:26Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    linkerd.io/inject: disabled
    test.gangway.dev/behavior: external
  creationTimestamp: "2026-12-30T12:09:25Z"
  generateName: included-weights-9a18a2-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 9d0c0d15-9198-4b03-9477-ba4eef7ab3e8
    batch.kubernetes.io/job-name: included-weights-9a18a2
    controller-uid: 9d0c0d15-9198-4b03-9477-ba4eef7ab3e8
    gangway.dev/weights-of: included
    job-name: included-weights-9a18a2
    sidecar.istio.io/inject: "false"
  name: included-weights-9a18a2-5w7wg
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: included-weights-9a18a2
    uid: 9d0c0d15-9198-4b03-9477-ba4eef7ab3e8
  uid: 2d80500c-b573-43d9-8a2e-b25fa333dfd4
spec:
  affinity:
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              gangway.dev/vllmservice: included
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
    - '{"cache_folder":"caches","folder_suffix":"-e662ca6cfd37","format":"HuggingFace","include":["*.json","*.safetensors"],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-8B","model_folder":"weights/Qwen--Qwen3-8B","revision":"main","task":""}'
    env:
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    image: vllm/vllm-openai:v0.36.0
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
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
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
  - name: gangway-weights
    persistentVolumeClaim:
      claimName: models
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:25Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:25Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:25Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:25Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: vllm/vllm-openai:v0.36.0
    imageID: vllm/vllm-openai:v0.36.0
    lastState: {}
    name: download
    ready: false
    restartCount: 0
    started: true
    state:
      terminated:
        exitCode: 0
        finishedAt: "2026-12-30T12:09:25Z"
        message: '{"commit": "1111111111111111111111111111111111111111", "bytes":
          9, "total": 9, "complete": true}'
        reason: Completed
        startedAt: null
  hostIP: 127.0.0.1
  phase: Succeeded
  podIP: 10.244.0.66
  podIPs:
  - ip: 10.244.0.66
  qosClass: Burstable
  startTime: "2026-12-30T12:09:25Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: sglang-pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-30T12:09:03Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 789c7745b8
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 69c569ddcb
  name: sglang-pair-0-decode-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 21f8b2d5-2afc-437e-9b95-7935f5a8d1b7
  uid: 5ac553ff-b881-4c03-ad3f-251bc80a452c
spec:
  containers:
  - args:
    - Qwen/Qwen3-0.6B
    - --served-model-name=qwen
    - --tool-call-parser=qwen
    - --reasoning-parser=qwen3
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
      value: sglang-pair-0-decode-0-0.e2e-f86zc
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
    lifecycle:
      preStop:
        sleep:
          seconds: 30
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
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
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
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-q79kb
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 160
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
  - name: kube-api-access-q79kb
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
    lastTransitionTime: "2026-12-30T12:09:04Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:04Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:04Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:04Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: lmsysorg/sglang:v1.0.1
    lastState: {}
    name: sglang
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-30T12:09:04Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.57
  podIPs:
  - ip: 10.244.0.57
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:04Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: sglang-pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-30T12:09:03Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 789c7745b8
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 6975d58b
  name: sglang-pair-0-prefill-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 21f8b2d5-2afc-437e-9b95-7935f5a8d1b7
  uid: c1b4925f-8d98-4910-b35e-de3e3ddc4d00
spec:
  containers:
  - args:
    - Qwen/Qwen3-0.6B
    - --served-model-name=qwen
    - --tool-call-parser=qwen
    - --reasoning-parser=qwen3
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
      value: sglang-pair-0-prefill-0-0.e2e-f86zc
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
    lifecycle:
      preStop:
        sleep:
          seconds: 30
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
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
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
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-t7whj
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 160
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
  - name: kube-api-access-t7whj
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
    lastTransitionTime: "2026-12-30T12:09:04Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:04Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:04Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:04Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: lmsysorg/sglang:v1.0.1
    imageID: lmsysorg/sglang:v1.0.1
    lastState: {}
    name: sglang
    ready: true
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-12-30T12:09:04Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.39
  podIPs:
  - ip: 10.244.0.39
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:04Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: vllm-pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-30T12:09:02Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 86d668c7d6
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 54795b7f7c
  name: vllm-pair-0-decode-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 923bcbb9-9de0-481d-b1dd-a303ab2410cc
  uid: e412f187-f66f-45b2-85e4-daff1c0666c1
spec:
  containers:
  - args:
    - Qwen/Qwen3-0.6B
    - --served-model-name=qwen
    - --enable-auto-tool-choice
    - --tool-call-parser=hermes
    - --reasoning-parser=qwen3
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: vllm-pair-0-decode-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    image: vllm/vllm-openai:v0.36.0
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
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
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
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
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lpkr2
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 160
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
  - name: kube-api-access-lpkr2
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
    lastTransitionTime: "2026-12-30T12:09:02Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:02Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:02Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:02Z"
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
        startedAt: "2026-12-30T12:09:02Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.25
  podIPs:
  - ip: 10.244.0.25
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:02Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: vllm-pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-30T12:09:01Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 86d668c7d6
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: c986b889f
  name: vllm-pair-0-prefill-0-0
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 923bcbb9-9de0-481d-b1dd-a303ab2410cc
  uid: 780b559a-7291-4642-befb-430d4d6a14e9
spec:
  containers:
  - args:
    - Qwen/Qwen3-0.6B
    - --served-model-name=qwen
    - --enable-auto-tool-choice
    - --tool-call-parser=hermes
    - --reasoning-parser=qwen3
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: vllm-pair-0-prefill-0-0.e2e-f86zc
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    image: vllm/vllm-openai:v0.36.0
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 30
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
        nvidia.com/gpu: "0"
      requests:
        nvidia.com/gpu: "0"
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
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-8r9mj
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: volcano
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 160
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
  - name: kube-api-access-8r9mj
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
    lastTransitionTime: "2026-12-30T12:09:02Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:02Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:02Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-30T12:09:02Z"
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
        startedAt: "2026-12-30T12:09:02Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  qosClass: BestEffort
  startTime: "2026-12-30T12:09:02Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-30T12:09:00Z"
  generation: 1
  name: llm
  namespace: e2e-f86zc
  uid: 750099dd-8e98-4842-85e8-81186542f286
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
  creationTimestamp: "2026-12-30T12:09:03Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sglang-pair
  name: sglang-pair
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 21f8b2d5-2afc-437e-9b95-7935f5a8d1b7
  uid: d205496c-e4cb-44a6-92f1-d7e269218b88
spec:
  hostnames:
  - sglang-pair.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: e2e-f86zc
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: sglang-pair
      port: 30000
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /v1
status:
  parents: null
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-30T12:09:02Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: vllm-pair
  name: vllm-pair
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: 923bcbb9-9de0-481d-b1dd-a303ab2410cc
  uid: 8a9e35d6-fa82-4a4e-b48a-4acd644c6aa3
spec:
  hostnames:
  - vllm-pair.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: e2e-f86zc
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: vllm-pair
      port: 8000
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /v1
status:
  parents: null
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: "yes"
  creationTimestamp: "2026-12-30T12:09:01Z"
  finalizers:
  - kubernetes.io/pvc-protection
  name: models
  namespace: e2e-f86zc
  uid: 2d3a38a7-8ebc-4409-a9ff-b498fdebb9d4
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: 10Gi
  storageClassName: ""
  volumeMode: Filesystem
  volumeName: models-e2e-f86zc
status:
  accessModes:
  - ReadWriteMany
  capacity:
    storage: 10Gi
  phase: Bound
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    gangway.dev/weights-engine-format: Auto
    gangway.dev/weights-failures: "0"
    gangway.dev/weights-settings: b1bbf8c3f1ad8e81
    gangway.dev/weights-source: 3a2a6159b5ce7ccd
  creationTimestamp: "2026-12-30T12:09:12Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/weights-of: canary
  name: canary-weights-fde321
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 0bfe8f40-1a2b-4ea6-a316-0c9d33856f2f
  uid: 8174520b-9e49-4fdf-a7d8-cd4bb4ed9841
spec:
  backoffLimit: 0
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 8174520b-9e49-4fdf-a7d8-cd4bb4ed9841
  suspend: false
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
      labels:
        batch.kubernetes.io/controller-uid: 8174520b-9e49-4fdf-a7d8-cd4bb4ed9841
        batch.kubernetes.io/job-name: canary-weights-fde321
        controller-uid: 8174520b-9e49-4fdf-a7d8-cd4bb4ed9841
        gangway.dev/weights-of: canary
        job-name: canary-weights-fde321
        sidecar.istio.io/inject: "false"
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  modelserving.volcano.sh/name: canary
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
        - '{"cache_folder":"caches","folder_suffix":"","format":"Auto","include":[],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-14B","model_folder":"weights/Qwen--Qwen3-14B","revision":"main","task":""}'
        env:
        - name: HF_HUB_OFFLINE
          value: "0"
        - name: NVIDIA_VISIBLE_DEVICES
          value: void
        image: vllm/vllm-openai:v0.36.0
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
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
      - effect: NoSchedule
        key: nvidia.com/gpu
        operator: Exists
      volumes:
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
  ttlSecondsAfterFinished: 2147483647
status:
  completionTime: "2026-12-30T12:09:15Z"
  conditions:
  - lastProbeTime: "2026-12-30T12:09:15Z"
    lastTransitionTime: "2026-12-30T12:09:15Z"
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: "True"
    type: SuccessCriteriaMet
  - lastProbeTime: "2026-12-30T12:09:16Z"
    lastTransitionTime: "2026-12-30T12:09:16Z"
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: "True"
    type: Complete
  ready: 0
  startTime: "2026-12-30T12:09:12Z"
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    gangway.dev/weights-engine-format: HuggingFace
    gangway.dev/weights-failures: "0"
    gangway.dev/weights-settings: 8327c6ec4012daab
    gangway.dev/weights-source: 80f9479501317a2b
  creationTimestamp: "2026-12-30T12:09:24Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/weights-of: downloading
  name: downloading-weights-566a5c
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: 3fb8b6bc-4ade-4253-8ab4-c476ecb3dada
  uid: 21025f90-4733-4234-8b51-f841dcf3adfa
spec:
  backoffLimit: 0
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 21025f90-4733-4234-8b51-f841dcf3adfa
  suspend: false
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
      labels:
        batch.kubernetes.io/controller-uid: 21025f90-4733-4234-8b51-f841dcf3adfa
        batch.kubernetes.io/job-name: downloading-weights-566a5c
        controller-uid: 21025f90-4733-4234-8b51-f841dcf3adfa
        gangway.dev/weights-of: downloading
        job-name: downloading-weights-566a5c
        sidecar.istio.io/inject: "false"
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  modelserving.volcano.sh/name: downloading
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
        - '{"cache_folder":"caches","folder_suffix":"","format":"HuggingFace","include":[],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-32B","model_folder":"weights/Qwen--Qwen3-32B","revision":"main","task":""}'
        env:
        - name: HF_HUB_OFFLINE
          value: "0"
        - name: NVIDIA_VISIBLE_DEVICES
          value: void
        image: lmsysorg/sglang:v1.0.1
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
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
      - effect: NoSchedule
        key: nvidia.com/gpu
        operator: Exists
      volumes:
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
  ttlSecondsAfterFinished: 2147483647
status:
  active: 1
  ready: 1
  startTime: "2026-12-30T12:09:24Z"
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    gangway.dev/weights-engine-format: HuggingFace
    gangway.dev/weights-failures: "0"
    gangway.dev/weights-settings: 580e0c2f29d10cfb
    gangway.dev/weights-source: 344e4b06dc0eba60
  creationTimestamp: "2026-12-30T12:09:25Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/weights-of: included
  name: included-weights-9a18a2
  namespace: e2e-f86zc
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: included
    uid: 2b068e13-acdd-49e2-b41d-3f34995117d8
  uid: 9d0c0d15-9198-4b03-9477-ba4eef7ab3e8
spec:
  backoffLimit: 0
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 9d0c0d15-9198-4b03-9477-ba4eef7ab3e8
  suspend: false
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
      labels:
        batch.kubernetes.io/controller-uid: 9d0c0d15-9198-4b03-9477-ba4eef7ab3e8
        batch.kubernetes.io/job-name: included-weights-9a18a2
        controller-uid: 9d0c0d15-9198-4b03-9477-ba4eef7ab3e8
        gangway.dev/weights-of: included
        job-name: included-weights-9a18a2
        sidecar.istio.io/inject: "false"
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  gangway.dev/vllmservice: included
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
        - '{"cache_folder":"caches","folder_suffix":"-e662ca6cfd37","format":"HuggingFace","include":["*.json","*.safetensors"],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-8B","model_folder":"weights/Qwen--Qwen3-8B","revision":"main","task":""}'
        env:
        - name: HF_HUB_OFFLINE
          value: "0"
        - name: NVIDIA_VISIBLE_DEVICES
          value: void
        image: vllm/vllm-openai:v0.36.0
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
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      volumes:
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
  ttlSecondsAfterFinished: 2147483647
status:
  completionTime: "2026-12-30T12:09:26Z"
  conditions:
  - lastProbeTime: "2026-12-30T12:09:26Z"
    lastTransitionTime: "2026-12-30T12:09:26Z"
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: "True"
    type: SuccessCriteriaMet
  - lastProbeTime: "2026-12-30T12:09:27Z"
    lastTransitionTime: "2026-12-30T12:09:27Z"
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: "True"
    type: Complete
  ready: 0
  startTime: "2026-12-30T12:09:25Z"
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
