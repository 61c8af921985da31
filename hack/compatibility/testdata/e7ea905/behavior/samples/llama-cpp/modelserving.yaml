# A small chat model that needs no GPU: two llama.cpp servers, scheduled as a gang. Each downloads the model from
# huggingface.co when it starts.
#
#   kubectl apply -f config/samples/llama-cpp
#   kubectl wait --for=condition=Available modelserving/chat --timeout=10m
#   kubectl port-forward chat-0-server-0-0 8080     # or use the address of the Gateway
#   curl localhost:8080/v1/chat/completions -d '{"model": "chat", "messages": [{"role": "user", "content": "Hello"}]}'
#
# On a cluster without the Gateway API, apply only this file, without gatewayRef. With a Gateway other than Gangway's own,
# or with Envoy, remove gatewayRef.models.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: chat
spec:
  schedulerName: volcano # default-scheduler on a cluster without Volcano
  replicas: 1
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  gatewayRef: {name: llm, sectionName: http, host: chat.example.local, paths: [/v1, /health], models: [chat]}
  template:
    roles:
    - name: server
      replicas: 2
      entryTemplate:
        spec:
          containers:
          - name: server
            image: ghcr.io/ggml-org/llama.cpp:server
            args: [--hf-repo, "Qwen/Qwen2.5-1.5B-Instruct-GGUF", --alias, chat, --ctx-size, "4096", --threads, "1"]
            ports:
            - {name: http, containerPort: 8080}
            readinessProbe:
              httpGet: {path: /health, port: http}
              timeoutSeconds: 5
            resources:
              requests: {cpu: 500m, memory: 1536Mi}
