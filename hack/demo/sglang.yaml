# The first model of the demo with ENGINE=sglang. It pins a commit because the demo checks the response.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: assistant}
spec:
  plugins: [{name: sglang}]
  weights: {model: HuggingFaceTB/SmolLM2-135M-Instruct, claimName: models, revision: 12fd25f77366fa6b3b4b768ec3050bf629380bac}
  gatewayRef: {name: llm, sectionName: http, host: assistant.example.local, paths: [/v1]}
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.2
            args: [--served-model-name=assistant, --tool-call-parser=qwen]
            resources: {limits: {nvidia.com/gpu: 1}}
