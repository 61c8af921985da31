# One SGLang computes the prompt, and another one generates the response. It needs two GPUs, and Gangway's own Gateway:
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/sglang/prefill-decode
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
    prefillDecode: {protocol: SGLang}
  template:
    roles:
    - name: prefill
      entryTemplate:
        spec:
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.1
            command: [sglang, serve, Qwen/Qwen3-0.6B]
            args:
            - --served-model-name=qwen
            - --host=0.0.0.0
            - --enable-cache-report
            - --enable-metrics
            - --disaggregation-mode=prefill
            - --disaggregation-transfer-backend=mooncake_tcp # mooncake with RDMA
            ports: &ports
            - {name: http, containerPort: 30000}
            readinessProbe: &probe
              httpGet: {path: /health, port: http}
              timeoutSeconds: 10
            resources: &resources
              requests: {cpu: "2", memory: 16Gi}
              limits: {memory: 16Gi, nvidia.com/gpu: "1"}
    - name: decode
      entryTemplate:
        spec:
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.1
            command: [sglang, serve, Qwen/Qwen3-0.6B]
            args:
            - --served-model-name=qwen
            - --host=0.0.0.0
            - --enable-cache-report
            - --enable-metrics
            - --disaggregation-mode=decode
            - --disaggregation-transfer-backend=mooncake_tcp
            ports: *ports
            readinessProbe: *probe
            resources: *resources
