spec:
  engineArgs:
    dtype: auto
    maxModelLen: 4096
    maxNumSeqs: 8
    omit:
    - maxModelLen
    - maxNumSeqs
  extraArgs:
  - --enable-auto-tool-choice
  - --tool-call-parser=hermes
  gatewayRef:
    host: llm.example.local
    name: llm-gateway
    namespace: ai-demo
    paths:
    - /v1
    - /health
    sectionName: http
  image: vllm/vllm-openai:v0.36.0
  modelName: qwen2.5-1.5b-instruct
  modelPath: /data/models/Qwen2.5-1.5B-Instruct
  port: 8000
  replicas: 1
  resources:
    limits:
      cpu: "4"
      memory: 16Gi
      nvidia.com/gpu: "1"
    requests:
      cpu: "2"
      memory: 8Gi
      nvidia.com/gpu: "1"
  storage:
    mountPath: /data/models
    pvcName: qwen-model-pvc
    readOnly: true
