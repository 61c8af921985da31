# One vLLM computes the prompt, and another one generates the response. It needs two GPUs, and Gangway's own Gateway:
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/prefill-decode
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: split
spec:
  schedulerName: volcano # default-scheduler on a cluster without Volcano
  gatewayRef:
    name: llm
    sectionName: http
    host: split.example.local
    paths: [/v1]
    prefillDecode: {protocol: vLLM}
  template:
    roles:
    - name: prefill
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            command: [vllm, serve, Qwen/Qwen3-0.6B]
            args:
            - --served-model-name=qwen
            - --enable-prompt-tokens-details
            - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
            ports: &ports
            - {name: http, containerPort: 8000}
            readinessProbe: &probe
              httpGet: {path: /health, port: http}
              timeoutSeconds: 5
            resources: &resources
              requests: {cpu: "2", memory: 16Gi}
              limits: {memory: 16Gi, nvidia.com/gpu: "1"}
    - name: decode
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            command: [vllm, serve, Qwen/Qwen3-0.6B]
            args:
            - --served-model-name=qwen
            - --enable-prompt-tokens-details
            - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
            ports: *ports
            readinessProbe: *probe
            resources: *resources
