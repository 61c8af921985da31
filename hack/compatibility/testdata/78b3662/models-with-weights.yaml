# Written by hack/record-release.sh
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-29T12:15:48Z"
  generation: 2
  name: canary
  namespace: e2e-d58rd
  uid: 51e64792-5113-4386-b308-119ed886eb51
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
  - lastTransitionTime: "2026-12-29T12:15:57Z"
    message: no ServingGroup waits for revision canary-788d9bf9d9; the partition keeps
      1 at an earlier revision
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-29T12:15:57Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T12:15:57Z"
    message: 2 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-29T12:15:56Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-29T12:15:54Z"
    message: claim "models" has Qwen/Qwen3-14B at commit 2222222222222222222222222222222222222222
    observedGeneration: 2
    reason: Downloaded
    status: "True"
    type: WeightsReady
  - lastTransitionTime: "2026-12-29T12:15:57Z"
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
    lastJobTime: "2026-12-29T12:15:53Z"
    model: Qwen/Qwen3-14B
    revision: main
  - claimName: models
    commit: "1111111111111111111111111111111111111111"
    model: Qwen/Qwen3-8B
    revision: main
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-29T12:15:57Z"
  generation: 2
  name: downloading
  namespace: e2e-d58rd
  uid: eb3cc621-cf50-44ed-9fe9-246c0a381cb2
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
  - lastTransitionTime: "2026-12-29T12:16:00Z"
    message: 0 of 1 ServingGroups have revision downloading-58954f775; the rollout
      waits for the weights
    observedGeneration: 2
    reason: WeightsPending
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-29T12:16:00Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T12:16:00Z"
    message: Job "downloading-weights-2c17f7" downloads Qwen/Qwen3-32B to claim "models"
    observedGeneration: 2
    reason: WeightsPending
    status: "True"
    type: Progressing
  - lastTransitionTime: "2026-12-29T12:15:59Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 2
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-29T12:16:00Z"
    message: Job "downloading-weights-2c17f7" downloads Qwen/Qwen3-32B to claim "models"
    observedGeneration: 2
    reason: Downloading
    status: "False"
    type: WeightsReady
  - lastTransitionTime: "2026-12-29T12:16:00Z"
    message: Job "downloading-weights-2c17f7" downloads Qwen/Qwen3-32B to claim "models"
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
    lastJobTime: "2026-12-29T12:16:00Z"
    model: Qwen/Qwen3-32B
    revision: main
  - claimName: models
    commit: "1111111111111111111111111111111111111111"
    model: Qwen/Qwen3-8B
    revision: main
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-29T12:15:44Z"
  generation: 1
  name: sglang-pair
  namespace: e2e-d58rd
  uid: 48e5861d-a409-40eb-a4d3-81bb009d35f2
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
  - lastTransitionTime: "2026-12-29T12:15:45Z"
    message: no ServingGroup waits for revision sglang-pair-5cf68c8b56
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-29T12:15:47Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T12:15:47Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-29T12:15:47Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-29T12:15:45Z"
    message: no Gateway controller has reported a status for HTTPRoute "sglang-pair"
      yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2026-12-29T12:15:44Z"
    message: asks for host "sglang-pair.example.local" on listener "http" of Gateway
      e2e-d58rd/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-29T12:15:45Z"
    message: 'WaitingForGatewayController: no Gateway controller has reported a status
      for HTTPRoute "sglang-pair" yet'
    observedGeneration: 1
    reason: RouteNotReady
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: sglang-pair-5cf68c8b56
  host:
    admitted: true
    claim: e2e-d58rd/llm/http/sglang-pair.example.local
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=sglang-pair,modelserving.volcano.sh/role-id=prefill-0
  lastServedRevision: sglang-pair-5cf68c8b56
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
  updateRevision: sglang-pair-5cf68c8b56
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2026-12-29T12:15:41Z"
  generation: 1
  name: vllm-pair
  namespace: e2e-d58rd
  uid: db4a4028-b203-4e1a-97c5-0338c088d8ab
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
  - lastTransitionTime: "2026-12-29T12:15:42Z"
    message: no ServingGroup waits for revision vllm-pair-7cb788f9b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2026-12-29T12:15:43Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T12:15:43Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2026-12-29T12:15:43Z"
    message: the gangs of all ServingGroups are scheduled
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2026-12-29T12:15:42Z"
    message: no Gateway controller has reported a status for HTTPRoute "vllm-pair"
      yet
    observedGeneration: 1
    reason: WaitingForGatewayController
    status: "False"
    type: RouteReady
  - lastTransitionTime: "2026-12-29T12:15:41Z"
    message: asks for host "vllm-pair.example.local" on listener "http" of Gateway
      e2e-d58rd/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2026-12-29T12:15:42Z"
    message: 'WaitingForGatewayController: no Gateway controller has reported a status
      for HTTPRoute "vllm-pair" yet'
    observedGeneration: 1
    reason: RouteNotReady
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: vllm-pair-7cb788f9b
  host:
    admitted: true
    claim: e2e-d58rd/llm/http/vllm-pair.example.local
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=vllm-pair,modelserving.volcano.sh/role-id=prefill-0
  lastServedRevision: vllm-pair-7cb788f9b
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
  updateRevision: vllm-pair-7cb788f9b
  updatedReplicas: 1
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  creationTimestamp: "2026-12-29T12:16:01Z"
  generation: 1
  name: included
  namespace: e2e-d58rd
  uid: b332a45b-eae6-475d-8680-b09b185dd16c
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
  - lastTransitionTime: "2026-12-29T12:16:02Z"
    message: claim "models" has Qwen/Qwen3-8B at commit 1111111111111111111111111111111111111111
    observedGeneration: 1
    reason: Downloaded
    status: "True"
    type: WeightsReady
  - lastTransitionTime: "2026-12-29T12:16:04Z"
    message: 'Deployment "included": 1 of 1 replicas are updated and available'
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: DeploymentReady
  - lastTransitionTime: "2026-12-29T12:16:04Z"
    message: 1 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasReady
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T12:16:04Z"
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
    version: 3
  readyReplicas: 1
  replicas: 1
  serviceName: included
  weights:
  - claimName: models
    commit: "1111111111111111111111111111111111111111"
    include:
    - '*.json'
    - '*.safetensors'
    lastJobTime: "2026-12-29T12:16:01Z"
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
  creationTimestamp: "2026-12-29T12:15:49Z"
  labels:
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 55cd5d8bb6
  name: canary-55cd5d8bb6
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: 71e70466-8a92-40a8-9758-6c5b4b2ca6e2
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
  creationTimestamp: "2026-12-29T12:15:53Z"
  labels:
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 788d9bf9d9
  name: canary-788d9bf9d9
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: 0608f90e-34f4-4a74-9fdb-35007883eaff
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
  creationTimestamp: "2026-12-29T12:15:58Z"
  labels:
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 544fcd88c8
  name: downloading-544fcd88c8
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: eb3cc621-cf50-44ed-9fe9-246c0a381cb2
  uid: fd05b6cc-a214-417c-a0f9-482e7cbf8d8f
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
  creationTimestamp: "2026-12-29T12:16:00Z"
  labels:
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 58954f775
  name: downloading-58954f775
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: eb3cc621-cf50-44ed-9fe9-246c0a381cb2
  uid: bdd01731-1816-418c-ad06-d3a06a3f0791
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
    gangway.dev/source-hash: 988602aed6a7eb7977f65b4620946af6
  creationTimestamp: "2026-12-29T12:15:45Z"
  labels:
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 5cf68c8b56
  name: sglang-pair-5cf68c8b56
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 48e5861d-a409-40eb-a4d3-81bb009d35f2
  uid: e98d01d0-fb49-463c-9649-345e41aa71e9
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
    gangway.dev/source-hash: 7f48cf8ce61a42b1efda0e8fa578637f
  creationTimestamp: "2026-12-29T12:15:42Z"
  labels:
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 7cb788f9b
  name: vllm-pair-7cb788f9b
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: db4a4028-b203-4e1a-97c5-0338c088d8ab
  uid: 7fc190ef-020f-469f-b336-6ee70a22f78d
revision: 1
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary
  creationTimestamp: "2026-12-29T12:15:50Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: canary-0
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 55cd5d8bb6
  name: canary-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: d6dbf5e5-9565-4eff-8b5b-b5da6d4de2a7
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
  - lastTransitionTime: "2026-12-29T12:15:51Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: c2f97bc3-684b-47b0-b308-ecdcfb9c914d
    type: Unschedulable
  - lastTransitionTime: "2026-12-29T12:15:52Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 118ac1ce-779b-4d10-9c90-601a743d9f8a
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary
  creationTimestamp: "2026-12-29T12:15:56Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: canary-1
    modelserving.volcano.sh/group-name: canary-1
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 788d9bf9d9
  name: canary-1
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: 66e15075-8451-4461-b8ee-cff1b88d8f5a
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
  - lastTransitionTime: "2026-12-29T12:15:57Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: b10d5a0c-1d0b-4b77-b033-8950ca081a0e
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: downloading
  creationTimestamp: "2026-12-29T12:15:59Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: downloading-0
    modelserving.volcano.sh/group-name: downloading-0
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 544fcd88c8
  name: downloading-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: eb3cc621-cf50-44ed-9fe9-246c0a381cb2
  uid: 39ae6bdd-7071-4173-af03-45b10bffeb44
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
  - lastTransitionTime: "2026-12-29T12:15:59Z"
    message: '2/1 tasks in gang unschedulable: pod group is not ready, 1 Pending,
      2 minAvailable; Pending: 1 Unschedulable'
    reason: NotEnoughResources
    status: "True"
    transitionID: 3b62f204-65e7-4380-a6ac-dd53377599d8
    type: Unschedulable
  - lastTransitionTime: "2026-12-29T12:16:00Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 2629d849-5c96-49c0-8a19-463f37d5c613
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: sglang-pair
  creationTimestamp: "2026-12-29T12:15:45Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: sglang-pair-0
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 5cf68c8b56
  name: sglang-pair-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 48e5861d-a409-40eb-a4d3-81bb009d35f2
  uid: c3133523-d44a-478e-8e47-44530e8ba431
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
  - lastTransitionTime: "2026-12-29T12:15:47Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 87cc41e8-2327-4164-9c05-d4b90ec79efc
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: vllm-pair
  creationTimestamp: "2026-12-29T12:15:42Z"
  generation: 4
  labels:
    modelinfer.volcano.sh/name: vllm-pair-0
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 7cb788f9b
  name: vllm-pair-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: db4a4028-b203-4e1a-97c5-0338c088d8ab
  uid: 5618f312-8b41-4d4c-bb1d-790d0e177306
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
  - lastTransitionTime: "2026-12-29T12:15:44Z"
    reason: tasks in gang are ready to be scheduled
    status: "True"
    transitionID: 8a6b2828-41fc-4e81-b1f1-2696d3e2a24f
    type: Scheduled
  phase: Running
  running: 2
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-29T12:15:49Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: canary-0-server-0-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: 6f4e95c4-7767-4f70-90bf-87ebc8a8a942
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
  creationTimestamp: "2026-12-29T12:15:49Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: canary-1
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: canary-1-server-0-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: bb1c09c7-2c1b-4d4c-aa51-f11ce98806c6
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
  creationTimestamp: "2026-12-29T12:15:58Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: downloading-0
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: downloading-0-server-0-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: eb3cc621-cf50-44ed-9fe9-246c0a381cb2
  uid: cec91500-aa1e-47f1-87d3-311524bb77d1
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
  creationTimestamp: "2026-12-29T12:16:01Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: included
  name: included
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: included
    uid: b332a45b-eae6-475d-8680-b09b185dd16c
  uid: 628a1803-c2b2-43c5-ba16-12f245ee4487
spec:
  clusterIP: 10.96.224.99
  clusterIPs:
  - 10.96.224.99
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
  creationTimestamp: "2026-12-29T12:15:45Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sglang-pair
  name: sglang-pair
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 48e5861d-a409-40eb-a4d3-81bb009d35f2
  uid: ca17442d-2b4c-4074-9b9b-84737d10325d
spec:
  clusterIP: 10.96.77.140
  clusterIPs:
  - 10.96.77.140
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
  creationTimestamp: "2026-12-29T12:15:42Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: vllm-pair
  name: vllm-pair
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: db4a4028-b203-4e1a-97c5-0338c088d8ab
  uid: 3e2801ff-75c9-4bbc-8d5d-513a15db8f9d
spec:
  clusterIP: 10.96.17.85
  clusterIPs:
  - 10.96.17.85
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
    gangway.dev/pod-defaults: "3"
    gangway.dev/weights: 344e4b06dc0eba60/1111111111111111111111111111111111111111
  creationTimestamp: "2026-12-29T12:16:02Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: included
  name: included
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: included
    uid: b332a45b-eae6-475d-8680-b09b185dd16c
  uid: bcfcd5d6-4924-4220-a819-da7b91506d06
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
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --max-num-seqs
        - "8"
        - --shutdown-timeout
        - "120"
        env:
        - name: MODEL_PATH
          value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/Qwen--Qwen3-8B/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/triton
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
  - lastTransitionTime: "2026-12-29T12:16:03Z"
    lastUpdateTime: "2026-12-29T12:16:03Z"
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T12:16:02Z"
    lastUpdateTime: "2026-12-29T12:16:04Z"
    message: ReplicaSet "included-b549df6cd" has successfully progressed.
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
    gangway.dev/pod-defaults: "3"
    gangway.dev/weights: 344e4b06dc0eba60/1111111111111111111111111111111111111111
  creationTimestamp: "2026-12-29T12:16:02Z"
  generation: 1
  labels:
    gangway.dev/vllmservice: included
    pod-template-hash: b549df6cd
  name: included-b549df6cd
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: included
    uid: bcfcd5d6-4924-4220-a819-da7b91506d06
  uid: 1637e2c4-f4c0-48ed-b00f-789282e0d764
spec:
  replicas: 1
  selector:
    matchLabels:
      gangway.dev/vllmservice: included
      pod-template-hash: b549df6cd
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: included
        pod-template-hash: b549df6cd
    spec:
      containers:
      - args:
        - /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
        - --served-model-name
        - qwen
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
        env:
        - name: MODEL_PATH
          value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/Qwen--Qwen3-8B/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B/triton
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
  creationTimestamp: "2026-12-29T12:15:51Z"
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
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: f2c90fb8-b73f-4e2e-8f43-8ab5e23aa7fb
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
      value: canary-0-server-0-0.e2e-d58rd
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/triton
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
      name: kube-api-access-9g68g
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
  - name: kube-api-access-9g68g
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
    lastTransitionTime: "2026-12-29T12:15:52Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:52Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:52Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:51Z"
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
        startedAt: "2026-12-29T12:15:52Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:52Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-29T12:15:50Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 55cd5d8bb6
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 76896c68cd
  name: canary-0-server-0-1
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: 6c241a9b-c597-4e00-98e4-0f5c4953365c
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
      value: canary-0-server-0-0.e2e-d58rd
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/triton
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
      name: kube-api-access-6qn2k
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
  - name: kube-api-access-6qn2k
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
    lastTransitionTime: "2026-12-29T12:15:52Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:52Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:52Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:51Z"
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
        startedAt: "2026-12-29T12:15:52Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.67
  podIPs:
  - ip: 10.244.0.67
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:52Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-29T12:15:56Z"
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
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: 62c9e7bd-9263-44df-9259-edda08331de5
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
      value: canary-1-server-0-0.e2e-d58rd
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-14B/2222222222222222222222222222222222222222
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-14B/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/triton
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
      name: kube-api-access-7qf64
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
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
  - name: kube-api-access-7qf64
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
    lastTransitionTime: "2026-12-29T12:15:56Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:56Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:56Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:56Z"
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
        startedAt: "2026-12-29T12:15:56Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.56
  podIPs:
  - ip: 10.244.0.56
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:56Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: canary-1
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-29T12:15:56Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: canary-1
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 788d9bf9d9
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5668ccdd4f
  name: canary-1-server-0-1
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: e80c511c-ecff-44d9-a3a2-47fa2930429a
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
      value: canary-1-server-0-0.e2e-d58rd
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-14B/2222222222222222222222222222222222222222
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-14B/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-14B/triton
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
      name: kube-api-access-jhqhk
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
  - name: kube-api-access-jhqhk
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
    lastTransitionTime: "2026-12-29T12:15:56Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:56Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:56Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:56Z"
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
        startedAt: "2026-12-29T12:15:56Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.49
  podIPs:
  - ip: 10.244.0.49
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:56Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    linkerd.io/inject: disabled
    test.gangway.dev/behavior: external
  creationTimestamp: "2026-12-29T12:15:54Z"
  generateName: canary-weights-8d8ea2-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 1b0caee2-1792-4776-ba81-d421c08af57b
    batch.kubernetes.io/job-name: canary-weights-8d8ea2
    controller-uid: 1b0caee2-1792-4776-ba81-d421c08af57b
    gangway.dev/weights-of: canary
    job-name: canary-weights-8d8ea2
    sidecar.istio.io/inject: "false"
  name: canary-weights-8d8ea2-kzzjj
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: canary-weights-8d8ea2
    uid: 1b0caee2-1792-4776-ba81-d421c08af57b
  uid: 74b2cfe6-8f70-4a61-a397-9fa0983755c6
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
    - '{"cache_folder":"caches","folder_suffix":"","include":[],"model":"Qwen/Qwen3-14B","model_folder":"weights/Qwen--Qwen3-14B","revision":"main"}'
    env:
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    image: vllm/vllm-openai:v0.36.0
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
    lastTransitionTime: "2026-12-29T12:15:54Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:54Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:54Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:54Z"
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
        finishedAt: "2026-12-29T12:15:54Z"
        message: '{"commit": "2222222222222222222222222222222222222222", "bytes":
          9, "total": 9, "complete": true}'
        reason: Completed
        startedAt: null
  hostIP: 127.0.0.1
  phase: Succeeded
  podIP: 10.244.0.44
  podIPs:
  - ip: 10.244.0.44
  qosClass: Burstable
  startTime: "2026-12-29T12:15:54Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: downloading-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-29T12:15:59Z"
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
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: eb3cc621-cf50-44ed-9fe9-246c0a381cb2
  uid: de38be53-5048-42ff-a930-43e9c70ef421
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
      value: downloading-0-server-0-0.e2e-d58rd
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "0"
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/triton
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
      name: kube-api-access-zjflm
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
  - name: kube-api-access-zjflm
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
    lastTransitionTime: "2026-12-29T12:15:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:59Z"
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
        startedAt: "2026-12-29T12:15:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.18
  podIPs:
  - ip: 10.244.0.18
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: downloading-0
    volcano.sh/task-spec: server
  creationTimestamp: "2026-12-29T12:15:59Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: downloading-0
    modelserving.volcano.sh/name: downloading
    modelserving.volcano.sh/revision: 544fcd88c8
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6cffb46c66
  name: downloading-0-server-0-1
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: eb3cc621-cf50-44ed-9fe9-246c0a381cb2
  uid: 5d5461c3-8c33-4fa7-a893-9000dcaa49d7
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
      value: downloading-0-server-0-0.e2e-d58rd
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/triton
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
      name: kube-api-access-94n8x
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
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
  - name: kube-api-access-94n8x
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
    lastTransitionTime: "2026-12-29T12:15:59Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:59Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:59Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:59Z"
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
        startedAt: "2026-12-29T12:15:59Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.63
  podIPs:
  - ip: 10.244.0.63
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:59Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    linkerd.io/inject: disabled
  creationTimestamp: "2026-12-29T12:16:00Z"
  finalizers:
  - batch.kubernetes.io/job-tracking
  generateName: downloading-weights-2c17f7-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 6c450f31-8815-428f-914a-ee1707b25266
    batch.kubernetes.io/job-name: downloading-weights-2c17f7
    controller-uid: 6c450f31-8815-428f-914a-ee1707b25266
    gangway.dev/weights-of: downloading
    job-name: downloading-weights-2c17f7
    sidecar.istio.io/inject: "false"
  name: downloading-weights-2c17f7-tmmfz
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: downloading-weights-2c17f7
    uid: 6c450f31-8815-428f-914a-ee1707b25266
  uid: c844a0c4-2da7-441d-b157-80bf87cc1d37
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
    - '{"cache_folder":"caches","folder_suffix":"","include":[],"model":"Qwen/Qwen3-32B","model_folder":"weights/Qwen--Qwen3-32B","revision":"main"}'
    env:
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    image: lmsysorg/sglang:v1.0.1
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
    lastTransitionTime: "2026-12-29T12:16:01Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:01Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:01Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:01Z"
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
        startedAt: "2026-12-29T12:16:01Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.37
  podIPs:
  - ip: 10.244.0.37
  qosClass: Burstable
  startTime: "2026-12-29T12:16:01Z"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T12:16:02Z"
  generateName: included-b549df6cd-
  generation: 1
  labels:
    gangway.dev/vllmservice: included
    pod-template-hash: b549df6cd
  name: included-b549df6cd-nvcgz
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: included-b549df6cd
    uid: 1637e2c4-f4c0-48ed-b00f-789282e0d764
  uid: c1bd2ca0-3d82-40ff-a87c-6c91305889c2
spec:
  containers:
  - args:
    - /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
    - --served-model-name
    - qwen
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
    env:
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111-e662ca6cfd37
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B/triton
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
      name: kube-api-access-kb4xf
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-1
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
  - name: kube-api-access-kb4xf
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
    lastTransitionTime: "2026-12-29T12:16:03Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:03Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:03Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:03Z"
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
        startedAt: "2026-12-29T12:16:03Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.26
  podIPs:
  - ip: 10.244.0.26
  qosClass: BestEffort
  startTime: "2026-12-29T12:16:03Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    linkerd.io/inject: disabled
    test.gangway.dev/behavior: external
  creationTimestamp: "2026-12-29T12:16:01Z"
  generateName: included-weights-ca8efe-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 6ae20625-723e-4a0f-b900-e4caf0b8fad5
    batch.kubernetes.io/job-name: included-weights-ca8efe
    controller-uid: 6ae20625-723e-4a0f-b900-e4caf0b8fad5
    gangway.dev/weights-of: included
    job-name: included-weights-ca8efe
    sidecar.istio.io/inject: "false"
  name: included-weights-ca8efe-xn4q6
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: included-weights-ca8efe
    uid: 6ae20625-723e-4a0f-b900-e4caf0b8fad5
  uid: b81d2530-e6d4-4cbf-a25e-3ab0fdbbdc1a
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
    - '{"cache_folder":"caches","folder_suffix":"-e662ca6cfd37","include":["*.json","*.safetensors"],"model":"Qwen/Qwen3-8B","model_folder":"weights/Qwen--Qwen3-8B","revision":"main"}'
    env:
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    image: vllm/vllm-openai:v0.36.0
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
    lastTransitionTime: "2026-12-29T12:16:01Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:01Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:01Z"
    reason: ContainersNotReady
    status: "False"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:16:01Z"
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
        finishedAt: "2026-12-29T12:16:01Z"
        message: '{"commit": "1111111111111111111111111111111111111111", "bytes":
          9, "total": 9, "complete": true}'
        reason: Completed
        startedAt: null
  hostIP: 127.0.0.1
  phase: Succeeded
  podIP: 10.244.0.52
  podIPs:
  - ip: 10.244.0.52
  qosClass: Burstable
  startTime: "2026-12-29T12:16:01Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: sglang-pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-29T12:15:46Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 5cf68c8b56
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 6d7d48cc9d
  name: sglang-pair-0-decode-0-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 48e5861d-a409-40eb-a4d3-81bb009d35f2
  uid: 436d549e-25d7-4db8-91e5-7da78bcb4780
spec:
  containers:
  - args:
    - Qwen/Qwen3-0.6B
    - --served-model-name=qwen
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
      value: sglang-pair-0-decode-0-0.e2e-d58rd
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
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
      name: kube-api-access-7d7zj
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
  - name: kube-api-access-7d7zj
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
    lastTransitionTime: "2026-12-29T12:15:47Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:47Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:47Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:46Z"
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
        startedAt: "2026-12-29T12:15:47Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.54
  podIPs:
  - ip: 10.244.0.54
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:47Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: sglang-pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-29T12:15:46Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sglang-pair-0
    modelserving.volcano.sh/name: sglang-pair
    modelserving.volcano.sh/revision: 5cf68c8b56
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 5dc6bb647b
  name: sglang-pair-0-prefill-0-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 48e5861d-a409-40eb-a4d3-81bb009d35f2
  uid: 893d4604-e23a-4f48-9b45-645be138488f
spec:
  containers:
  - args:
    - Qwen/Qwen3-0.6B
    - --served-model-name=qwen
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
      value: sglang-pair-0-prefill-0-0.e2e-d58rd
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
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
      name: kube-api-access-bpmgv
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
  - name: kube-api-access-bpmgv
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
    lastTransitionTime: "2026-12-29T12:15:47Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:47Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:47Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:46Z"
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
        startedAt: "2026-12-29T12:15:47Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:47Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: vllm-pair-0
    volcano.sh/task-spec: decode
  creationTimestamp: "2026-12-29T12:15:42Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 7cb788f9b
    modelserving.volcano.sh/role: decode
    modelserving.volcano.sh/role-id: decode-0
    modelserving.volcano.sh/role-template-hash: 79b9f9b7b8
  name: vllm-pair-0-decode-0-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: db4a4028-b203-4e1a-97c5-0338c088d8ab
  uid: 794e3ce6-eda5-4cec-a30a-4f14cdaed7c1
spec:
  containers:
  - args:
    - Qwen/Qwen3-0.6B
    - --served-model-name=qwen
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: vllm-pair-0-decode-0-0.e2e-d58rd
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
      name: kube-api-access-c5wmg
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-0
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
  - name: kube-api-access-c5wmg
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
    lastTransitionTime: "2026-12-29T12:15:43Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:43Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:43Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:43Z"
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
        startedAt: "2026-12-29T12:15:43Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.48
  podIPs:
  - ip: 10.244.0.48
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:43Z"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    scheduling.k8s.io/group-name: vllm-pair-0
    volcano.sh/task-spec: prefill
  creationTimestamp: "2026-12-29T12:15:42Z"
  generation: 1
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: vllm-pair-0
    modelserving.volcano.sh/name: vllm-pair
    modelserving.volcano.sh/revision: 7cb788f9b
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-0
    modelserving.volcano.sh/role-template-hash: 57dcf5dc54
  name: vllm-pair-0-prefill-0-0
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: db4a4028-b203-4e1a-97c5-0338c088d8ab
  uid: 466d351f-fa7f-4104-a22d-8dfb2f01e3ff
spec:
  containers:
  - args:
    - Qwen/Qwen3-0.6B
    - --served-model-name=qwen
    - --port=8000
    - --enable-prompt-tokens-details
    - --shutdown-timeout=120
    - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
    command:
    - vllm
    - serve
    env:
    - name: ENTRY_ADDRESS
      value: vllm-pair-0-prefill-0-0.e2e-d58rd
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
      name: kube-api-access-9995l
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
  - name: kube-api-access-9995l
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
    lastTransitionTime: "2026-12-29T12:15:43Z"
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:43Z"
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:43Z"
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-12-29T12:15:43Z"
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
        startedAt: "2026-12-29T12:15:43Z"
  hostIP: 127.0.0.1
  phase: Running
  podIP: 10.244.0.66
  podIPs:
  - ip: 10.244.0.66
  qosClass: BestEffort
  startTime: "2026-12-29T12:15:43Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-29T12:15:40Z"
  generation: 1
  name: llm
  namespace: e2e-d58rd
  uid: c0345621-5192-4439-96a0-0dbb7e5e8abf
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
  creationTimestamp: "2026-12-29T12:15:46Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: sglang-pair
  name: sglang-pair
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sglang-pair
    uid: 48e5861d-a409-40eb-a4d3-81bb009d35f2
  uid: 04fc5dbb-e751-4f80-89b9-a3e9c2f6aa3f
spec:
  hostnames:
  - sglang-pair.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: e2e-d58rd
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
  creationTimestamp: "2026-12-29T12:15:42Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: vllm-pair
  name: vllm-pair
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: vllm-pair
    uid: db4a4028-b203-4e1a-97c5-0338c088d8ab
  uid: bd03c9ce-cb36-4151-9312-0340975724eb
spec:
  hostnames:
  - vllm-pair.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: e2e-d58rd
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
  creationTimestamp: "2026-12-29T12:15:41Z"
  finalizers:
  - kubernetes.io/pvc-protection
  name: models
  namespace: e2e-d58rd
  uid: 90acd5d2-1559-4d4c-ae36-ff53d3337136
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: 10Gi
  storageClassName: ""
  volumeMode: Filesystem
  volumeName: models-e2e-d58rd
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
    gangway.dev/weights-failures: "0"
    gangway.dev/weights-settings: b028c2504b78aca7
    gangway.dev/weights-source: 3a2a6159b5ce7ccd
  creationTimestamp: "2026-12-29T12:15:53Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/weights-of: canary
  name: canary-weights-8d8ea2
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 51e64792-5113-4386-b308-119ed886eb51
  uid: 1b0caee2-1792-4776-ba81-d421c08af57b
spec:
  backoffLimit: 0
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 1b0caee2-1792-4776-ba81-d421c08af57b
  suspend: false
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
      labels:
        batch.kubernetes.io/controller-uid: 1b0caee2-1792-4776-ba81-d421c08af57b
        batch.kubernetes.io/job-name: canary-weights-8d8ea2
        controller-uid: 1b0caee2-1792-4776-ba81-d421c08af57b
        gangway.dev/weights-of: canary
        job-name: canary-weights-8d8ea2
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
        - '{"cache_folder":"caches","folder_suffix":"","include":[],"model":"Qwen/Qwen3-14B","model_folder":"weights/Qwen--Qwen3-14B","revision":"main"}'
        env:
        - name: HF_HUB_OFFLINE
          value: "0"
        - name: NVIDIA_VISIBLE_DEVICES
          value: void
        image: vllm/vllm-openai:v0.36.0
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
  completionTime: "2026-12-29T12:15:55Z"
  conditions:
  - lastProbeTime: "2026-12-29T12:15:55Z"
    lastTransitionTime: "2026-12-29T12:15:55Z"
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: "True"
    type: SuccessCriteriaMet
  - lastProbeTime: "2026-12-29T12:15:55Z"
    lastTransitionTime: "2026-12-29T12:15:55Z"
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: "True"
    type: Complete
  ready: 0
  startTime: "2026-12-29T12:15:54Z"
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    gangway.dev/weights-failures: "0"
    gangway.dev/weights-settings: ff2db42ff2861bc4
    gangway.dev/weights-source: 80f9479501317a2b
  creationTimestamp: "2026-12-29T12:16:00Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/weights-of: downloading
  name: downloading-weights-2c17f7
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: downloading
    uid: eb3cc621-cf50-44ed-9fe9-246c0a381cb2
  uid: 6c450f31-8815-428f-914a-ee1707b25266
spec:
  backoffLimit: 0
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 6c450f31-8815-428f-914a-ee1707b25266
  suspend: false
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
      labels:
        batch.kubernetes.io/controller-uid: 6c450f31-8815-428f-914a-ee1707b25266
        batch.kubernetes.io/job-name: downloading-weights-2c17f7
        controller-uid: 6c450f31-8815-428f-914a-ee1707b25266
        gangway.dev/weights-of: downloading
        job-name: downloading-weights-2c17f7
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
        - '{"cache_folder":"caches","folder_suffix":"","include":[],"model":"Qwen/Qwen3-32B","model_folder":"weights/Qwen--Qwen3-32B","revision":"main"}'
        env:
        - name: HF_HUB_OFFLINE
          value: "0"
        - name: NVIDIA_VISIBLE_DEVICES
          value: void
        image: lmsysorg/sglang:v1.0.1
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
  startTime: "2026-12-29T12:16:00Z"
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    gangway.dev/weights-failures: "0"
    gangway.dev/weights-settings: 5459c43e4a80ec56
    gangway.dev/weights-source: 344e4b06dc0eba60
  creationTimestamp: "2026-12-29T12:16:01Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/weights-of: included
  name: included-weights-ca8efe
  namespace: e2e-d58rd
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: included
    uid: b332a45b-eae6-475d-8680-b09b185dd16c
  uid: 6ae20625-723e-4a0f-b900-e4caf0b8fad5
spec:
  backoffLimit: 0
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 6ae20625-723e-4a0f-b900-e4caf0b8fad5
  suspend: false
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
      labels:
        batch.kubernetes.io/controller-uid: 6ae20625-723e-4a0f-b900-e4caf0b8fad5
        batch.kubernetes.io/job-name: included-weights-ca8efe
        controller-uid: 6ae20625-723e-4a0f-b900-e4caf0b8fad5
        gangway.dev/weights-of: included
        job-name: included-weights-ca8efe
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
        - '{"cache_folder":"caches","folder_suffix":"-e662ca6cfd37","include":["*.json","*.safetensors"],"model":"Qwen/Qwen3-8B","model_folder":"weights/Qwen--Qwen3-8B","revision":"main"}'
        env:
        - name: HF_HUB_OFFLINE
          value: "0"
        - name: NVIDIA_VISIBLE_DEVICES
          value: void
        image: vllm/vllm-openai:v0.36.0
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
  completionTime: "2026-12-29T12:16:02Z"
  conditions:
  - lastProbeTime: "2026-12-29T12:16:02Z"
    lastTransitionTime: "2026-12-29T12:16:02Z"
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: "True"
    type: SuccessCriteriaMet
  - lastProbeTime: "2026-12-29T12:16:03Z"
    lastTransitionTime: "2026-12-29T12:16:03Z"
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: "True"
    type: Complete
  ready: 0
  startTime: "2026-12-29T12:16:01Z"
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
