# What hack/record-release.sh records of the behavior of a release. The record has a copy of this file and of the samples,
# so a change here takes effect with the next release.

# Values for the chart.
charts:
  defaults: {}
  everything:
    certificates: {mode: cert-manager}
    gateway: {enabled: true, parameters: {replicas: "3"}}
    monitoring: true
    watchNamespaces: [team-a, team-b]

# Each scenario has a namespace of its own, with files of config/samples and the objects that these ask for.
# Each client sends all requests.
scenarios:
  without-gateway:
    samples: [gang-kubernetes.yaml, gang-queue.yaml, modelserving-pd.yaml, recovery-group.yaml, rollout-canary.yaml]
  other-gateway:
    samples: [prerequisites/gateway.yaml, prerequisites/volume.yaml, vllmservice.yaml, prefill-decode/modelserving.yaml]
    objects:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: llm}
      spec: {gatewayClassName: demo, listeners: [{name: http, protocol: HTTP, port: 80}]}
  chat:
    samples:
    - llama-cpp/gateway.yaml
    - llama-cpp/modelserving.yaml
    - policies/backendlbpolicy.yaml
    - long-answers/modelserving.yaml
    - one-url/models.yaml
    clients:
    - {host: chat.example.local, model: chat}
    - {host: reasoning.example.local, model: any}
    - {host: models.example.local, model: qwen}
  policies:
    samples: [llama-cpp/gateway.yaml, llama-cpp/modelserving.yaml, policies/queue.yaml, policies/tokenpolicy.yaml, autoscaling/modelautoscaler.yaml]
    objects:
    - &keys {apiVersion: v1, kind: Secret, metadata: {name: api-keys}, stringData: {batch: key-of-batch}}
    clients:
    - {host: chat.example.local, model: chat, key: key-of-batch}
  own-route:
    samples: [llama-cpp/gateway.yaml, llama-cpp/modelserving.yaml, policies/backendlbpolicy-hang.yaml, policies/wasmplugin.yaml]
    objects:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: llm}
      spec:
        parentRefs: [{name: llm}]
        hostnames: [own.example.local]
        rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: chat}]}]
    # In place of the example, this module adds the header "plugin: ran" to each request.
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: deny-text}
      binaryData: {module: AGFzbQEAAAABGQRgBX9/f39/AX9gAABgAX8Bf2ADf39/AX8CIgEDZW52GnByb3h5X2FkZF9oZWFkZXJfbWFwX3ZhbHVlAAADBAMBAgMFAwEAAQdIBAZtZW1vcnkCABdwcm94eV9hYmlfdmVyc2lvbl8wXzJfMQABBm1hbGxvYwACGHByb3h5X29uX3JlcXVlc3RfaGVhZGVycwADChsDAgALBABBIAsRAEEAQQBBBkEGQQMQABpBAAsLDwEAQQALCXBsdWdpbnJhbg==}
    clients:
    - {host: own.example.local, model: chat}
  vllm:
    samples: [llama-cpp/gateway.yaml, weights/model.yaml, prefill-decode/modelserving.yaml]
    clients:
    - {host: llm.example.com, model: smollm}
    - {host: split.example.local, model: qwen}
  # It has the host of weights/model.yaml. A preflight names no model, so it would reach whichever route is older.
  embeddings:
    samples: [llama-cpp/gateway.yaml, embeddings/model.yaml]
    clients:
    - {host: llm.example.com, model: embeddings}
  readme:
    samples: [llama-cpp/gateway.yaml, vllm/modelserving.yaml]
  ray:
    samples: [ray/modelserving.yaml]
  data-parallel: # The stand-in for the engine has no port for each rank, so it has no clients.
    samples: [llama-cpp/gateway.yaml, data-parallel/modelserving.yaml]
    objects:
    - &claim
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: models}
      spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 700Gi}}}
  production: # The clients have no TLS.
    samples: [production/gateway.yaml, production/model.yaml]
    objects: [*keys, *claim]
  sglang:
    samples: [llama-cpp/gateway.yaml, sglang/modelserving.yaml, sglang/backendlbpolicy.yaml, sglang/prefill-decode/modelserving.yaml]
    clients:
    - {host: qwen.example.local, model: qwen}
    - {host: split.example.local, model: qwen}
  # With two weights above 0, completions would be divided by chance. With cors, a preflight does not depend on the older route.
  shared-alias:
    samples: [llama-cpp/gateway.yaml]
    objects:
    - apiVersion: aiinfra.example.com/v1alpha1
      kind: VLLMService
      metadata: {name: canary}
      spec:
        image: vllm/vllm-openai:v0.36.0
        modelPath: Qwen/Qwen3-8B
        modelName: canary
        weights: {}
        resources: {limits: {nvidia.com/gpu: "1"}}
        gatewayRef:
          <<: &route {name: llm, sectionName: http, host: models.example.local, paths: [/v1], cors: {allowOrigins: ["https://page.example"]}}
          models: [canary]
          aliases: [chat]
          weight: 0
    - <<: &model {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing}
      metadata: {name: stable}
      spec:
        gatewayRef: {<<: *route, models: [stable], aliases: [chat], weight: 100}
        template: &template
          roles:
          - name: server
            entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 8000}]}]}}
    clients:
    - {host: models.example.local, model: chat}
  fallback:
    samples: [llama-cpp/gateway.yaml]
    objects:
    - {<<: *model, metadata: {name: small}, spec: {template: *template, gatewayRef: {<<: *route, models: [small]}}}
    - {<<: *model, metadata: {name: large}, spec: {template: *template, gatewayRef: {<<: *route, models: [large], fallback: small}}}
    clients:
    - {host: models.example.local, model: large}
  private:
    samples: [llama-cpp/gateway.yaml]
    objects:
    - {apiVersion: v1, kind: Secret, metadata: {name: api-keys}, stringData: {member: key-of-member, outsider: key-of-outsider}}
    - apiVersion: gangway.dev/v1alpha1
      kind: TokenPolicy
      metadata: {name: clients}
      spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}], apiKeys: {secret: api-keys}}
    - apiVersion: gangway.dev/v1alpha1
      kind: TokenPolicy
      metadata: {name: tuned}
      spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: tuned}], allowedClients: [member]}
    - {<<: *model, metadata: {name: open}, spec: {template: *template, gatewayRef: {<<: *route, models: [open]}}}
    - {<<: *model, metadata: {name: tuned}, spec: {template: *template, gatewayRef: {<<: *route, models: [tuned]}}}
    clients:
    - {name: member, host: models.example.local, model: tuned, key: key-of-member}
    - {name: outsider, host: models.example.local, model: tuned, key: key-of-outsider, status: 404}

# The samples, or their folders, that no scenario has.
unused:
  ai-service/: A data plane refuses a provider on loopback, and a test must not call the real one.
  invalid/: They create nothing.
  network-policy/: Gangway does not read them.
  production/issuer.yaml: It is for cert-manager.
  prerequisites/kustomization.yaml: It only lists files.
  prerequisites/namespace.yaml: Each scenario has its own.

# MODEL stands for the model of the client. A request with a body is a POST. The first request must succeed, unless the client
# has another status.
requests:
- {name: chat, path: /v1/chat/completions, body: &chat '{"model": "MODEL", "messages": [{"role": "user", "content": "Hello"}], "max_tokens": 9}'}
- {name: stream, path: /v1/chat/completions, body: '{"model": "MODEL", "messages": [{"role": "user", "content": "Hello"}], "stream": true}'}
- {name: completion, path: /v1/completions, body: '{"model": "MODEL", "prompt": "Hello"}'}
- {name: embedding, path: /v1/embeddings, body: '{"model": "MODEL", "input": "Hello"}'}
- {name: response, path: /v1/responses, body: '{"model": "MODEL", "input": "Hello"}'}
- {name: message, path: /v1/messages, body: *chat, headers: {Anthropic-Version: "2023-06-01"}}
- {name: models, path: /v1/models}
- {name: unknown model, path: /v1/chat/completions, body: '{"model": "unknown", "messages": [{"role": "user", "content": "Hello"}]}'}
- {name: no model, path: /v1/chat/completions, body: '{"messages": [{"role": "user", "content": "Hello"}]}'}
- {name: no JSON, path: /v1/chat/completions, body: '{"model": '}
- {name: wrong key, path: /v1/chat/completions, body: *chat, headers: {Authorization: Bearer wrong}}
- {name: forwarded, path: /v1/chat/completions, body: *chat, headers: {X-Forwarded-For: 192.0.2.1, X-Real-Ip: 192.0.2.1, Forwarded: for=192.0.2.1}}
- {name: preflight, method: OPTIONS, path: /v1/chat/completions, headers: {Origin: "https://page.example", Access-Control-Request-Method: POST}}
- {name: transfer parameters, path: /v1/completions, body: '{"model": "MODEL", "prompt": "Hello", "kv_transfer_params": {"remote_port": 1}}'}
- {name: health, path: /health}
- {name: metrics, path: /metrics}
- {name: tokenize, path: /tokenize, body: '{"model": "MODEL", "prompt": "Hello"}'}
- {name: sleep, path: /v1/sleep, body: '{"model": "MODEL"}'}
- {name: adapter, path: /v1/load_lora_adapter, body: '{"model": "MODEL", "lora_name": "a", "lora_path": "/a"}'}
- {name: refusal of the engine, path: /v1/chat/completions, body: *chat, headers: {Fail-With: "400"}}
# It comes last, because it can eject a server.
- {name: failure of the engine, path: /v1/chat/completions, body: *chat, headers: {Fail-With: "500"}}
