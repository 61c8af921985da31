apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: qwen-demo, namespace: ai-demo}
spec:
  image: vllm/vllm-openai:v0.36.0
  modelPath: /data/models/Qwen2.5-1.5B-Instruct
  modelName: qwen2.5-1.5b-instruct
  port: 8000
  gatewayRef: {name: llm-gateway, namespace: ai-demo, sectionName: http, host: llm.example.local, paths: [/v1, /health]}
  # vLLM chooses these for the model.
  engineArgs: {omit: [maxModelLen, maxNumSeqs]}
  extraArgs: [--enable-auto-tool-choice, --tool-call-parser=hermes]
  resources:
    requests: {cpu: "2", memory: 8Gi, nvidia.com/gpu: "1"}
    limits: {cpu: "4", memory: 16Gi, nvidia.com/gpu: "1"}
  storage: {pvcName: qwen-model-pvc, mountPath: /data/models, readOnly: true}
