# Prefill leaves all to the plugin. Decode has a sidecar first, and its own spellings, probe, memory and grace period.
kind: ModelServing
spec:
  plugins: [{name: vllm, scope: {roles: [prefill, decode]}}]
  weights: {model: org/model, claimName: models}
  gatewayRef: {models: [chat, org/model], prefillDecode: {protocol: vLLM}}
  template:
    roles:
    - name: prefill
      workerReplicas: 1
      entryTemplate:
        spec:
          containers:
          - {name: vllm, image: "vllm/vllm-openai:v0.36.0", args: [--tensor-parallel-size=16]}
    - name: decode
      workerReplicas: 1
      entryTemplate:
        spec:
          hostIPC: true
          terminationGracePeriodSeconds: 60
          containers:
          - {name: exporter, image: exporter, ports: [{name: http, containerPort: 9400}]}
          - name: server
            image: vllm/vllm-openai:v0.36.0
            args: [-tp, "2", -n, "2", --api-server-count=2, --kv_transfer_config.kv_role, kv_both]
            readinessProbe: {httpGet: {path: /v1/models, port: 8200}}
    - name: router
      entryTemplate:
        spec:
          containers:
          - {name: router, image: router}
