# The input of TestRecordGateway. The tests of cmd/gangway-proxy also send requests for these routes.
# Objects with a uid are written to etcd as they are.
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: gangway}
spec: {controllerName: gangway.dev/gateway-controller}
---
apiVersion: v1
kind: ConfigMap
metadata: {namespace: default, name: parameters}
data: {serviceType: ClusterIP, replicas: "3", rateLimitStore: "redis://valkey.default.svc:6379"}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: default, name: llm}
spec:
  gatewayClassName: gangway
  infrastructure:
    parametersRef: {group: "", kind: ConfigMap, name: parameters}
  listeners:
  - {name: http, port: 28080, protocol: HTTP}
  - {name: https, port: 28443, protocol: HTTPS, tls: {certificateRefs: [{name: listener}]}}
  - {name: tcp, port: 28090, protocol: TCP}
---
apiVersion: v1
kind: Service
metadata: {namespace: default, name: chat}
spec:
  ports: [{name: http, port: 80}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {namespace: default, name: chat, uid: chat, labels: {kubernetes.io/service-name: chat}}
addressType: IPv4
ports: [{name: http, port: 28000, protocol: TCP}]
endpoints: [{addresses: [127.100.100.100]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: default, name: chat}
spec:
  parentRefs: [{name: llm}]
  rules:
  - matches: [{path: {value: /chat}}]
    timeouts: {request: 10m}
    filters:
    - type: URLRewrite
      urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /v1}}
    - type: RequestHeaderModifier
      requestHeaderModifier: {set: [{name: Team, value: search}]}
    - type: RequestMirror
      requestMirror: {backendRef: {name: chat, port: 80}}
    - type: CORS
      cors: {allowOrigins: ["https://chat.example.com"]}
    backendRefs: [{name: chat, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: TCPRoute
metadata: {namespace: default, name: chat}
spec:
  parentRefs: [{name: llm}]
  rules: [{backendRefs: [{name: chat, port: 80}]}]
---
apiVersion: v1
kind: Pod
metadata:
  namespace: default
  name: data-plane
  uid: data-plane
  labels: {gateway.networking.k8s.io/gateway-name: llm, gateway.networking.k8s.io/gateway-class-name: gangway, app.kubernetes.io/managed-by: gangway}
spec:
  containers: [{name: proxy, image: "gangway:released"}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Service
metadata: {namespace: default, name: servers}
spec:
  ports: [{name: http, port: 80}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {namespace: default, name: servers, uid: servers, labels: {kubernetes.io/service-name: servers}}
addressType: IPv4
ports: [{name: http, port: 28001, protocol: TCP}]
endpoints: [{addresses: [127.0.99.1]}, {addresses: [127.0.99.2]}, {addresses: [127.0.99.3]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: default, name: policies}
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [policies.example.com]
  rules:
  - matches: [{path: {value: /header}}]
    backendRefs: [{name: servers, port: 80}]
  - matches: [{path: {value: /cookie}}]
    sessionPersistence: {type: Cookie}
    backendRefs: [{name: servers, port: 80}]
  - name: limited
    backendRefs: [{name: servers, port: 80}]
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: default, name: sessions}
spec:
  targetRefs: [{group: "", kind: Service, name: servers}]
  loadBalancing: {type: RoundRobin}
  circuitBreaker: {maxInflightRequests: 100}
  sessionPersistence: {type: Header}
---
apiVersion: v1
kind: Secret
metadata: {namespace: default, name: api-keys}
stringData: {alice: key-of-alice, bob: key-of-bob}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: default, name: clients}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: policies, sectionName: limited}]
  apiKeys: {secret: api-keys}
  tokensPerHour: 1
---
# The module has one callback: proxy_on_request_headers adds the header "plugin: ran".
apiVersion: gangway.dev/v1alpha1
kind: WasmPlugin
metadata: {namespace: default, name: header}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: policies}]
  wasm: {inline: AGFzbQEAAAABGQRgBX9/f39/AX9gAABgAX8Bf2ADf39/AX8CIgEDZW52GnByb3h5X2FkZF9oZWFkZXJfbWFwX3ZhbHVlAAADBAMBAgMFAwEAAQdIBAZtZW1vcnkCABdwcm94eV9hYmlfdmVyc2lvbl8wXzJfMQABBm1hbGxvYwACGHByb3h5X29uX3JlcXVlc3RfaGVhZGVycwADChsDAgALBABBIAsRAEEAQQBBBkEGQQMQABpBAAsLDwEAQQALCXBsdWdpbnJhbg==}
---
apiVersion: v1
kind: Secret
metadata: {namespace: default, name: provider, labels: {gangway.dev/ai-service: provider.invalid}}
stringData: {apiKey: key-of-the-provider}
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata: {namespace: default, name: provider}
spec: {provider: anthropic, model: model-of-the-provider, endpoint: "https://provider.invalid", auth: {secret: provider}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: default, name: provider}
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [provider.example.com]
  rules: [{backendRefs: [{group: gangway.dev, kind: AIService, name: provider}]}]
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: default, name: sleeping, uid: sleeping}
spec:
  gatewayRef: {name: llm, sectionName: http, host: sleeping.example.com, scaleToZero: {idleSeconds: 1}}
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: default
  name: sleeping
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: sleeping, uid: sleeping, controller: true}]
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [sleeping.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: sleeping}]}]
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: default, name: queued, uid: queued}
spec:
  replicas: 2
  gatewayRef: {name: llm, sectionName: http, host: queued.example.com}
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
status: {replicas: 3, servingReplicas: 3}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: default
  name: queued
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: queued, uid: queued, controller: true}]
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [queued.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: queued}]}]
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: default, name: queue}
spec:
  targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: queued}]
  loadBalancing: {type: RoundRobin}
  queue: {requestsPerServer: 1, maxWaiting: 1}
  timeouts: {firstToken: 10m, betweenTokens: 1m}
  quarantine: {enabled: false}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: default, name: priorities}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: queued}]
  apiKeys: {secret: api-keys}
  maxOpenRequests: 16
  clients: [{name: bob, priority: 1}]
---
# It scales the model to its minimum at once, and so has a lastScaleTime.
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata: {namespace: default, name: queued}
spec:
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: queued}
  minReplicas: 3
  maxReplicas: 8
  targetRequests: 2
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: default, name: pair, uid: pair}
spec:
  gatewayRef: {name: llm, sectionName: http, host: pair.example.com, prefillDecode: {protocol: vLLM}}
  template:
    roles:
    - name: prefill
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
    - name: decode
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: default
  name: pair
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: pair, uid: pair, controller: true}]
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [pair.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: pair}]}]
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: default, name: frozen, uid: frozen}
spec:
  gatewayRef: {name: llm, sectionName: http, host: frozen.example.com}
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: default
  name: frozen
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: frozen, uid: frozen, controller: true}]
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [frozen.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: frozen}]}]
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: default, name: frozen}
spec:
  targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: frozen}]
  healthCheck: {generate: true, model: m, interval: 1s, timeout: 1s, replaceAfter: 2s}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: default, name: sized, uid: sized}
spec:
  replicas: 1
  gatewayRef: {name: llm, sectionName: http, host: sized.example.com}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - {name: server, image: "llm:1", command: [vllm, serve, m, --port=28001, --max-num-seqs=64], ports: [{containerPort: 28001}]}
status: {replicas: 1, servingReplicas: 1}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: default
  name: sized
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: sized, uid: sized, controller: true}]
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [sized.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: sized}]}]
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: default, name: sized}
spec:
  targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: sized}]
  queue: {}
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata: {namespace: default, name: sized}
spec:
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: sized}
  maxReplicas: 2
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: default, name: ranked, uid: ranked}
spec:
  gatewayRef: {name: llm, sectionName: http, host: ranked.example.com}
  template:
    roles:
    - name: server
      workerReplicas: 1
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
      workerTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: default
  name: ranked
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: ranked, uid: ranked, controller: true}]
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [ranked.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: ranked}]}]
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {namespace: default, name: ranked}
spec:
  targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: ranked}]
  loadBalancing: {type: RoundRobin}
  sessionPersistence: {type: Header}
