# The second model of the demo with ENGINE=vllm. It reuses the weights that the first model downloaded.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: split}
spec:
  schedulerName: volcano
  plugins: [{name: vllm}]
  weights: {model: HuggingFaceTB/SmolLM2-135M-Instruct, claimName: models, revision: 12fd25f77366fa6b3b4b768ec3050bf629380bac}
  gatewayRef: {name: llm, sectionName: http, host: split.example.local, paths: [/v1], prefillDecode: {protocol: vLLM}}
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: prefill
      entryTemplate: &engine
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args: [--served-model-name=assistant, --max-model-len=4096, --enable-auto-tool-choice, --tool-call-parser=hermes]
            resources: {limits: {nvidia.com/gpu: 1}}
    - {name: decode, entryTemplate: *engine}
