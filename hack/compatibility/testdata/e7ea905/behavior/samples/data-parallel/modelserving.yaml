# Two copies of DeepSeek, each on two nodes with 8 GPUs. Each GPU is a data-parallel rank, which Gangway's Gateway treats as a server.
# Requires a PersistentVolumeClaim named models that all nodes can mount. See docs/recipes/data-parallel.md.
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/data-parallel
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: deepseek}
spec:
  replicas: 2
  plugins: [{name: vllm}]
  weights: {model: deepseek-ai/DeepSeek-V3.1, claimName: models}
  gatewayRef: {name: llm, sectionName: http, host: deepseek.example.local, paths: [/v1]}
  template:
    roles:
    - name: server
      workerReplicas: 1
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args:
            - --data-parallel-size=16   # total GPUs across all Pods
            - --data-parallel-multi-port-external-lb
            - --enable-expert-parallel
            - --enable-auto-tool-choice
            - --tool-call-parser=deepseek_v31
            - --reasoning-parser=deepseek_v3
            resources: {limits: {nvidia.com/gpu: 8}}
