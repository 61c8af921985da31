# Two small models under one host name, on Gangway's own Gateway. They do not need GPUs. Each Pod downloads its model from
# huggingface.co. The second model scales to zero when it is idle.
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/one-url
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: gemma}
spec:
  gatewayRef:
    name: llm
    sectionName: http
    host: models.example.local
    paths: [/v1, /health]
    models: [gemma]
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: server
      replicas: 2
      entryTemplate:
        spec:
          containers:
          - name: server
            image: ghcr.io/ggml-org/llama.cpp:server
            args: [--hf-repo, "ggml-org/gemma-4-E2B-it-GGUF:Q4_0", --alias, gemma, --ctx-size, "4096", --threads, "1"]
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /health, port: 8080}, periodSeconds: 2, timeoutSeconds: 5}
            resources: {requests: {cpu: 500m, memory: 4Gi}}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: qwen}
spec:
  gatewayRef:
    name: llm
    sectionName: http
    host: models.example.local
    paths: [/v1, /health]
    models: [qwen]
    scaleToZero: {idleSeconds: 300}
    drainSeconds: 10
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: server
      replicas: 1
      entryTemplate:
        spec:
          containers:
          - name: server
            image: ghcr.io/ggml-org/llama.cpp:server
            args: [--hf-repo, Qwen/Qwen2.5-0.5B-Instruct-GGUF, --alias, qwen, --ctx-size, "4096", --threads, "1"]
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /health, port: 8080}, periodSeconds: 2, timeoutSeconds: 5}
            resources: {requests: {cpu: 500m, memory: 1536Mi}}
