# The second model of the demo with ENGINE=sglang. It reuses the weights that the first model downloaded.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: split}
spec:
  schedulerName: volcano
  plugins: [{name: sglang}]
  weights: {model: HuggingFaceTB/SmolLM2-135M-Instruct, claimName: models, revision: 12fd25f77366fa6b3b4b768ec3050bf629380bac}
  gatewayRef: {name: llm, sectionName: http, host: split.example.local, paths: [/v1], prefillDecode: {protocol: SGLang}}
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: prefill
      entryTemplate: &engine
        spec:
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.2
            args: [--served-model-name=assistant, --tool-call-parser=qwen, --disaggregation-transfer-backend=mooncake_tcp]
            resources: {limits: {nvidia.com/gpu: 1}}
    - {name: decode, entryTemplate: *engine}
