# Both roles have EFA. Decode has data-parallel ranks, another user than root, and a dotted key of its connector.
kind: ModelServing
spec:
  plugins: [{name: vllm}]
  gatewayRef: {prefillDecode: {protocol: vLLM}}
  template:
    roles:
    - name: prefill
      entryTemplate:
        spec:
          hostNetwork: true
          containers:
          - {name: vllm, image: "vllm/vllm-openai:v0.36.0", args: [org/model], resources: {limits: {vpc.amazonaws.com/efa: 4}}}
    - name: decode
      entryTemplate:
        spec:
          securityContext: {runAsUser: 1000}
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args: [org/model, --data-parallel-size=2, --kv-transfer-config.kv_connector_extra_config.kv_lease_duration=60]
            resources: {limits: {vpc.amazonaws.com/efa: 4}}
