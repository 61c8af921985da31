# What hack/record-release.sh records of ordinary edits. The record has the objects that the release has stored for these
# models, the edits, and what each edit did to the Pods. So a change here takes effect with the next release.

# The models need these.
objects:
- apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: {name: llm}
  spec: {gatewayClassName: gangway, listeners: [{name: http, protocol: HTTP, port: 80}]}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: models}
  spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 20Gi}}}

# Each model meets other parts of the plugins, whose defaults grow from release to release. No data plane reports open
# requests here, so no model waits for a drain.
models:
- &model
  apiVersion: workload.serving.volcano.sh/v1alpha1
  kind: ModelServing
  metadata: {name: adapters}
  spec:
    replicas: 2
    plugins: [{name: vllm}]
    gatewayRef: &route {name: llm, sectionName: http, host: adapters.example.com, models: [base], drainSeconds: 0, maxDrainSeconds: 0}
    template:
      roles:
      - name: server
        entryTemplate: &vllm-pod
          spec:
            containers:
            - &vllm
              name: vllm
              image: vllm/vllm-openai:v0.35.0
              args: [Org/m, --enable-lora]
              env: &resolver
              - {name: VLLM_ALLOW_RUNTIME_LORA_UPDATING, value: "true"}
              - {name: VLLM_LORA_RESOLVER_CACHE_DIR, value: /adapters}
              resources: {limits: {nvidia.com/gpu: 1}}
- <<: *model
  metadata: {name: ranks}
  spec:
    plugins: [{name: vllm}]
    gatewayRef: {<<: *route, host: ranks.example.com}
    template:
      roles:
      - name: server
        entryTemplate:
          spec:
            containers:
            - {<<: *vllm, args: [Org/m, --enable-lora, --data-parallel-size=2], resources: {limits: {nvidia.com/gpu: 2}}}
- <<: *model
  metadata: {name: user}
  spec:
    plugins: [{name: vllm}]
    gatewayRef: {<<: *route, host: user.example.com}
    template:
      roles:
      - name: server
        entryTemplate: {spec: {securityContext: {runAsUser: 1000}, containers: [*vllm]}}
- <<: *model
  metadata: {name: workers}
  spec:
    plugins: [{name: vllm}]
    gatewayRef: {<<: *route, host: workers.example.com}
    template:
      roles:
      - name: server
        workerReplicas: 1
        entryTemplate: {spec: {containers: [{<<: *vllm, args: [Org/m, --tensor-parallel-size=2], env: []}]}}
- <<: *model
  metadata: {name: weights}
  spec:
    plugins: [{name: vllm}]
    weights: {model: Org/m, claimName: models}
    gatewayRef: {<<: *route, host: weights.example.com}
    template:
      roles:
      - name: server
        entryTemplate: {spec: {containers: [{<<: *vllm, args: [--enable-lora]}]}}
- <<: *model
  metadata: {name: vllm-pair}
  spec:
    plugins: [{name: vllm}]
    gatewayRef: {<<: *route, host: vllm-pair.example.com, prefillDecode: {protocol: vLLM}}
    rolloutStrategy: {type: RoleRollingUpdate}
    template:
      roles:
      - {name: prefill, entryTemplate: *vllm-pod}
      - {name: decode, entryTemplate: *vllm-pod}
- <<: *model
  metadata: {name: sglang-pair}
  spec:
    plugins: [{name: sglang}]
    gatewayRef: {<<: *route, host: sglang-pair.example.com, prefillDecode: {protocol: SGLang}}
    rolloutStrategy: {type: RoleRollingUpdate}
    template:
      roles:
      - name: prefill
        entryTemplate: &sglang-pod
          spec:
            containers:
            - {name: sglang, image: "lmsysorg/sglang:v1.0.1", args: [Org/m, --enable-lora], resources: {limits: {nvidia.com/gpu: 1}}}
      - {name: decode, entryTemplate: *sglang-pod}
- <<: *model
  metadata: {name: no-plugin}
  spec:
    gatewayRef: {<<: *route, host: no-plugin.example.com}
    template:
      roles:
      - name: server
        entryTemplate:
          spec:
            containers:
            - {<<: *vllm, command: [vllm, serve], args: [Org/m, --enable-lora, --served-model-name=base], ports: [{containerPort: 8000}]}
- apiVersion: aiinfra.example.com/v1alpha1
  kind: VLLMService
  metadata: {name: service}
  spec:
    image: vllm/vllm-openai:v0.35.0
    modelName: base
    modelPath: Org/m
    extraArgs: [--enable-lora]
    env: *resolver
    resources: {limits: {nvidia.com/gpu: 1}}
    gatewayRef: {name: llm, sectionName: http, host: service.example.com, models: [base]}

# Each edit is a JSON patch, and begins with the models as they are above.
edits:
- name: adapter
  models: &all [adapters, ranks, user, workers, weights, vllm-pair, sglang-pair, no-plugin, service]
  patch: [{op: add, path: /spec/gatewayRef/models/-, value: sql}]
- name: alias
  models: *all
  patch: [{op: add, path: /spec/gatewayRef/aliases, value: [chat]}]
- name: replicas
  models: *all
  patch: [{op: add, path: /spec/replicas, value: 3}]
- name: flag
  models: [adapters, ranks, user, workers, weights, vllm-pair, sglang-pair, no-plugin]
  patch: [{op: add, path: /spec/template/roles/0/entryTemplate/spec/containers/0/args/-, value: --trust-remote-code}]
- name: image-in-place
  models: [adapters, ranks, user, workers, weights, no-plugin]
  patch:
  - {op: add, path: /spec/rolloutStrategy, value: {type: ServingGroupRollingUpdate, updateMethod: InPlace}}
  - {op: replace, path: /spec/template/roles/0/entryTemplate/spec/containers/0/image, value: "vllm/vllm-openai:v0.36.0"}
- name: image-of-decode-in-place
  models: [sglang-pair]
  patch:
  - {op: add, path: /spec/rolloutStrategy/updateMethod, value: InPlace}
  - {op: replace, path: /spec/template/roles/1/entryTemplate/spec/containers/0/image, value: "lmsysorg/sglang:v1.0.2"}
- name: flag-of-decode
  models: &pairs [vllm-pair, sglang-pair]
  patch: [{op: add, path: /spec/template/roles/1/entryTemplate/spec/containers/0/args/-, value: --trust-remote-code}]
- name: replicas-of-decode
  models: *pairs
  patch: [{op: add, path: /spec/template/roles/1/replicas, value: 2}]
- name: flag-of-service
  models: [service]
  patch: [{op: add, path: /spec/extraArgs/-, value: --trust-remote-code}]
