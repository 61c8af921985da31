# Decode has RDMA, its own spellings, and a worker template without a command.
kind: ModelServing
spec:
  plugins: [{name: sglang}]
  weights: {model: org/model, claimName: models}
  gatewayRef: {prefillDecode: {protocol: SGLang}}
  template:
    roles:
    - name: prefill
      entryTemplate:
        spec:
          containers:
          - {name: sglang, image: "lmsysorg/sglang:v1.0.1"}
    - name: decode
      workerReplicas: 1
      entryTemplate:
        spec:
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.1
            command: [python3, -m, sglang.launch_server]
            args: [--tensor-parallel-size, "2", --nccl-init-addr, "$(ENTRY_ADDRESS):5000"]
            resources: {limits: {rdma/ib: 1}}
      workerTemplate:
        spec:
          containers:
          - {name: worker, image: "lmsysorg/sglang:v1.0.1", resources: {limits: {rdma/ib: 1}}}
