# Two copies of a model with vLLM, on one GPU each. Each Pod downloads the weights from huggingface.co.
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/vllm
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: qwen}
spec:
  replicas: 2
  plugins: [{name: vllm}]
  weights: {model: Qwen/Qwen3-8B}
  gatewayRef: {name: llm, sectionName: http, host: llm.example.com, paths: [/v1], models: [qwen]}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args: [--max-model-len=auto, --enable-auto-tool-choice, --tool-call-parser=hermes, --reasoning-parser=qwen3]
            resources: {limits: {nvidia.com/gpu: 1}}
