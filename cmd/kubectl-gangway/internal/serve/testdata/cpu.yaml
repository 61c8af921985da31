# HuggingFaceTB/SmolLM2-135M-Instruct, for chat. Written by kubectl gangway serve.
# Note: the chat template shows no known format of tool calls, so requests with tools will fail; if the model has one,
# name it with --tool-parser
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: smollm2-135m-instruct
  namespace: team
spec:
  # The cluster has Volcano.
  schedulerName: volcano
  # The plugin adds the command, the port and the probes.
  plugins: [{name: vllm}]
  # 257 MiB, downloaded into each Pod.
  weights:
    model: HuggingFaceTB/SmolLM2-135M-Instruct
    # revision: 0123456789abcdef0123456789abcdef01234567 would pin the commit that main has now.
  # Requests need no API key. The Gateway's Service is a ClusterIP.
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [HuggingFaceTB/SmolLM2-135M-Instruct]
    paths: [/v1] # The engine's other paths stay closed.
  # After a crash, the kubelet starts the engine again in the same Pod, which keeps its files.
  recoveryPolicy: None
  # After a change, the old Pods serve until the new ones are Ready. That needs room for one more replica.
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  # A rollout lets each new replica serve for this long before it goes on, so that failing requests can show.
  minReadySeconds: 60
  template:
    leaveFailingNodes: true # A replica that keeps failing to start on a node moves to another.
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai-cpu:v0.36.0
            args:
            # vLLM takes the longest context that fits.
            - --max-model-len=auto
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com} # The download uses it too.
            - {name: VLLM_CPU_KVCACHE_SPACE, value: "1"} # In GiB. vLLM would take nearly all memory of the node.
            # An estimate for 257 MiB of weights, 1 GiB of cache, and the engine.
            resources:
              requests:
                cpu: "1"
                memory: 5Gi
