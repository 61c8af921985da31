# org/sql, an adapter of Qwen/Qwen3-8B, for chat. Written by kubectl gangway serve.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: sql
  namespace: team
spec:
  # The cluster has Volcano.
  schedulerName: volcano
  # The plugin adds the command, the port and the probes.
  plugins: [{name: vllm}]
  # 15.5 GiB, downloaded into each Pod.
  weights:
    model: Qwen/Qwen3-8B
    # revision: 0123456789abcdef0123456789abcdef01234567 would pin the commit that main has now.
    additional: # The engine finds these offline, by their names.
    - model: org/sql
      revision: 0123456789abcdef0123456789abcdef01234567
      include: [adapter_config.json, adapter_model.safetensors]
  # Requests need no API key. The Gateway's Service is a ClusterIP.
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [org/sql]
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
          # The estimate holds for these nodes.
          nodeSelector:
            nvidia.com/gpu.memory: "81559"
            pool: "80"
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args:
            # The adapter answers under its own name.
            - --enable-lora
            - --lora-modules=org/sql=org/sql
            - --max-lora-rank=32
            # vLLM takes the longest context that fits.
            - --max-model-len=auto
            # The parsers for Qwen3.
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com} # The download uses it too.
            # An estimate: 15.5 GiB of weights + 2.3 GiB of cache for 16384 tokens + 1.5 GiB for the engine = 19.2 GiB,
            # where 1 x 79.6 GiB give 73.3 GiB.
            resources:
              requests:
                cpu: "1"
                memory: 6Gi
              limits:
                nvidia.com/gpu: 1
