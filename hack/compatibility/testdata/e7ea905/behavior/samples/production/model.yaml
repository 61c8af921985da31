# A complete production setup: rate limits, budgets, a queue, an autoscaler and hang detection. See docs/guide/production.md.
# Requires the other files in this directory and a PersistentVolumeClaim named models
# that all GPU nodes can write to. Budgets and usage require the Helm value gateway.store.enabled=true.
#
#   kubectl gangway key create alice --secret=api-keys --expires=90d
#   kubectl gangway key create batch --secret=api-keys
#   kubectl apply -f config/samples/production
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: coder}
spec:
  image: vllm/vllm-openai:v0.36.0
  modelPath: Qwen/Qwen3-8B
  modelName: coder
  engineArgs:
    maxModelLen: 32768
    maxNumSeqs: 32 # The queue and the autoscaler use this number.
  extraArgs: [--enable-auto-tool-choice, --tool-call-parser=hermes, --reasoning-parser=qwen3]
  resources:
    requests: {cpu: "2", memory: 16Gi}
    limits: {nvidia.com/gpu: 1}
  strategy: # An update needs one spare GPU and causes no downtime.
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  volumes: # New Pods find the downloaded model here.
  - {name: vllm-cache, persistentVolumeClaim: {claimName: models}}
  gatewayRef: {name: llm, sectionName: https, host: llm.example.com, paths: [/v1], models: [coder]}
---
# Usage limits for each client. The API keys come from the listener's policy.
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {name: coder}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: coder}]
  tokensPerMinute: 200000
  prices: # Per million tokens. kubectl gangway usage shows the cost for each client.
  - {model: coder, input: "0.20", cachedInput: "0.02", output: "0.80"}
  budget: {per: Month, cost: "500"}
  clients:
  - {name: batch, tokensPerMinute: 2000000, priority: -1, budget: {per: Month, cost: "5000"}}
---
# A model can have only one BackendLBPolicy, so this one configures both the queue and hang detection.
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata: {name: coder}
spec:
  targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: coder}]
  queue: {}
  keepAlive: {interval: 30s}
  healthCheck: {generate: true, replaceAfter: 5m}
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata: {name: coder}
spec:
  scaleTargetRef: {apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: coder}
  maxReplicas: 3
