# The first model of the demo with ENGINE=vllm as a VLLMService. The demo uses it only without the hub, through offline.sed.
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: assistant}
spec:
  image: vllm/vllm-openai:v0.36.0
  extraArgs: [--enable-auto-tool-choice, --tool-call-parser=hermes]
  modelPath: HuggingFaceTB/SmolLM2-135M-Instruct
  modelName: assistant
  weights: {claimName: models, revision: 12fd25f77366fa6b3b4b768ec3050bf629380bac}
  engineArgs: {maxModelLen: 4096, maxNumSeqs: 8} # enough for a small model on a CPU
  resources:
    limits: {nvidia.com/gpu: 1}
  gatewayRef: {name: llm, sectionName: http, host: assistant.example.local, paths: [/v1]}
