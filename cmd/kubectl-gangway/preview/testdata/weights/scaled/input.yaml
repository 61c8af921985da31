apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: qwen}
spec:
  replicas: 3
  weights: {model: Qwen/Qwen3-8B, hostPath: /mnt/models}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - {name: server, image: "registry.example/llm:1", args: [$(MODEL_PATH)]}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: chat}
spec:
  image: vllm/vllm-openai:v0.36.0
  modelName: chat
  modelPath: Qwen/Qwen3-8B
  weights: {}
  resources: {limits: {nvidia.com/gpu: 1}}
