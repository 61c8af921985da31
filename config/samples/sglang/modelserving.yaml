# Two copies of a model with SGLang, on one GPU each. See docs/recipes/sglang.md.
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/sglang
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: qwen
spec:
  schedulerName: volcano # default-scheduler on a cluster without Volcano
  replicas: 2
  gatewayRef: {name: llm, sectionName: http, host: qwen.example.local, paths: [/v1]}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.2
            command: [sglang, serve, Qwen/Qwen3-0.6B]
            args:
            - --served-model-name=qwen
            - --host=0.0.0.0          # the default is 127.0.0.1
            - --enable-cache-report   # reports cached tokens in usage
            - --enable-metrics
            - --tool-call-parser=qwen
            - --reasoning-parser=qwen3
            ports:
            - {name: http, containerPort: 30000}
            readinessProbe:
              httpGet: {path: /health, port: http}
              timeoutSeconds: 10      # /health generates a token, which takes longer than the default of 1 second
            resources:
              requests: {cpu: "2", memory: 16Gi}
              limits: {memory: 16Gi, nvidia.com/gpu: "1"}
