# One SGLang server processes the prompt, and another generates the response. Requires two GPUs and Gangway's own Gateway:
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/sglang/prefill-decode
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: split
spec:
  schedulerName: volcano # default-scheduler on a cluster without Volcano
  plugins: [{name: sglang}] # adds the command, the probes, and the KV cache transfer
  gatewayRef:
    name: llm
    sectionName: http
    host: split.example.local
    paths: [/v1]
    prefillDecode: {protocol: SGLang}
  rolloutStrategy: # A rollout starts a second pair before it stops the first. Remove this unless you have two spare GPUs.
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: prefill
      entryTemplate: &engine
        spec:
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.2
            args: [Qwen/Qwen3-0.6B, --served-model-name=qwen, --tool-call-parser=qwen, --reasoning-parser=qwen3]
            resources:
              requests: {cpu: "2", memory: 16Gi}
              limits: {memory: 16Gi, nvidia.com/gpu: "1"}
    - name: decode
      entryTemplate: *engine
