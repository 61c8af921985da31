# Only the local cluster has this model, whose weights are random.
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: chat}
spec:
  image: vllm/vllm-openai:v0.10.2
  modelPath: /models/random
  modelName: chat
  resources:
    limits: {nvidia.com/gpu: 1}
  gatewayRef: {name: llm, sectionName: http, host: chat.example.local, paths: [/v1, /health]}
