# Each Pod takes requests. Prefill has a port for each Pod, and an own template for its workers. Decode has a port for each rank.
kind: ModelServing
spec:
  plugins: [{name: vllm}]
  weights: {model: org/model, claimName: models}
  gatewayRef: {prefillDecode: {protocol: vLLM}}
  template:
    roles:
    - name: prefill
      workerReplicas: 1
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args: [--data-parallel-size=4, --data-parallel-hybrid-lb, --api-server-count=1]
            ports: [{containerPort: 9000}]
      workerTemplate:
        spec:
          containers:
          - {name: vllm, image: "vllm/vllm-openai:v0.36.0"}
    - name: decode
      workerReplicas: 1
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args: [--data-parallel-size=4, --data-parallel-multi-port-external-lb, --enable-expert-parallel]
