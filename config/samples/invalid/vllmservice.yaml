# The webhook rejects this manifest with five errors: host contains a port, modelPath is not below mountPath,
# gpuMemoryUtilization is above 1, the CPU request is above its limit, and the vGPU request differs from its
# limit.
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  name: invalid
  namespace: ai-demo
spec:
  image: vllm/vllm-openai:v0.36.0
  modelPath: /models/Qwen2.5-1.5B-Instruct
  modelName: qwen2.5-1.5b-instruct
  gatewayRef: {name: llm-gateway, namespace: ai-demo, sectionName: http, host: "llm.example.local:80"}
  engineArgs: {gpuMemoryUtilization: "1.5"}
  resources:
    requests: {cpu: "4", memory: 8Gi, volcano.sh/vgpu-number: "2"}
    limits: {cpu: "2", memory: 16Gi, volcano.sh/vgpu-number: "1"}
  storage: {pvcName: qwen-model-pvc, mountPath: /data/models, readOnly: true}
