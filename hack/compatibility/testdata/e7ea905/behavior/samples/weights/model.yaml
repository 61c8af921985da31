# A model from the Hugging Face Hub, served at a URL. A Job downloads it once, before any Pod occupies a GPU. See docs/weights.md.
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/weights
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: models}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 20Gi}}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: smollm}
spec:
  image: vllm/vllm-openai:v0.36.0
  modelPath: HuggingFaceTB/SmolLM2-135M-Instruct
  modelName: smollm
  weights: {claimName: models}
  engineArgs: {maxModelLen: 8192, maxNumSeqs: 32}
  extraArgs: [--enable-auto-tool-choice, --tool-call-parser=hermes]
  resources:
    limits: {nvidia.com/gpu: 1}
  gatewayRef: {name: llm, sectionName: http, host: llm.example.com, paths: [/v1], models: [smollm]}
