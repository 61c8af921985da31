# HuggingFaceTB/SmolLM2-135M-Instruct, for chat. Written by kubectl gangway serve.
# Note: the chat template does not use a known tool-call format, so requests with tools will fail; if the model supports
# tool calling, set --tool-parser
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: smollm2-135m-instruct
  namespace: team
spec:
  # Volcano is installed in the cluster.
  schedulerName: volcano
  # The Pod plugin adds the engine's command, port, and probes.
  plugins: [{name: vllm}]
  # 257 MiB, downloaded into each Pod.
  weights:
    model: HuggingFaceTB/SmolLM2-135M-Instruct
    # revision: 0123456789abcdef0123456789abcdef01234567 would pin the current commit of main.
  # Requests do not need an API key. The Gateway's Service has the type ClusterIP.
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [HuggingFaceTB/SmolLM2-135M-Instruct]
    paths: [/v1] # The engine's other paths are not exposed.
  # After a crash, the kubelet restarts the engine in the same Pod, which keeps its files.
  recoveryPolicy: None
  # In a rolling update, old Pods serve until new ones are Ready. This needs capacity for one more replica.
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  # Each new replica must serve for this long before a rollout continues, which gives failures time to appear.
  minReadySeconds: 60
  template:
    leaveFailingNodes: true # A replica that keeps failing to start on a node moves to another node.
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai-cpu:v0.36.0
            args:
            # vLLM uses the largest context window that fits in memory.
            - --max-model-len=auto
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com} # Also used to download the weights.
            - {name: VLLM_CPU_KVCACHE_SPACE, value: "1"} # The KV cache size in GiB. By default, vLLM would use nearly all of the node's memory.
            # Estimated for 257 MiB of weights, 1 GiB of KV cache, and the engine.
            resources:
              requests:
                cpu: "1"
                memory: 5Gi
