apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: qwen, namespace: team, uid: qwen-uid}
spec:
  image: vllm/vllm-openai:latest
  modelPath: /models/qwen
  modelName: qwen
  resources: {}
  storage: {pvcName: models, mountPath: /models}
  gatewayRef: {name: llm, sectionName: http, host: llm.example.com, maxDrainSeconds: 1800}
