# deepseek-ai/DeepSeek-R1-0528, for chat. Written by kubectl gangway serve.
# Note: for the tool calls of DeepSeek R1, vLLM recommends a template of its own; with its image for NVIDIA, end the
# command with: -- --chat-template=/vllm-workspace/examples/tool_chat_template_deepseekr1.jinja
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: deepseek-r1-0528
  namespace: team
spec:
  # The cluster has Volcano.
  schedulerName: volcano
  # The plugin adds the command, the port and the probes.
  plugins: [{name: vllm}]
  # 641.3 GiB, downloaded once to the claim models.
  weights:
    model: deepseek-ai/DeepSeek-R1-0528
    revision: v1
    claimName: models
  # Requests need no API key. The Gateway's Service is a ClusterIP.
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [deepseek-ai/DeepSeek-R1-0528]
    paths: [/v1] # The engine's other paths stay closed.
  recoveryPolicy: RoleRecreate # If one Pod fails, all Pods of its replica are recreated.
  # A rollout lets each new replica serve for this long before it goes on, so that failing requests can show.
  minReadySeconds: 60
  template:
    leaveFailingNodes: true # A replica that keeps failing to start on a node moves to another.
    roles:
    - name: server
      workerReplicas: 1 # A replica takes 2 nodes.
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
            # Each layer is divided among GPUs of one node.
            - --tensor-parallel-size=8
            # Each node has a part of the layers.
            - --pipeline-parallel-size=2
            # vLLM takes the longest context that fits.
            - --max-model-len=auto
            # The parsers for DeepSeek R1.
            - --enable-auto-tool-choice
            - --tool-call-parser=deepseek_v3
            - --reasoning-parser=deepseek_r1
            # Your own.
            - --kv-cache-dtype=fp8
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com} # The download uses it too.
            # An estimate: 651.8 GiB of weights + 4.4 GiB of cache for 16384 tokens + 24 GiB for the engine = 680.2 GiB,
            # where 16 x 79.6 GiB give 1172.4 GiB.
            resources:
              requests:
                cpu: "8"
                memory: 48Gi
              limits:
                nvidia.com/gpu: 8
