# deepseek-ai/DeepSeek-V3.1, for chat. Written by kubectl gangway serve.
# Note: the experts exchange data between the nodes for each token, which is slow without RDMA: add the resource of your
# device plugin to the manifest
# Note: for the tool calls of DeepSeek V3.1, vLLM recommends a template of its own; with its image for NVIDIA, end the
# command with: -- --chat-template=/vllm-workspace/examples/tool_chat_template_deepseekv31.jinja
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: deepseek-v3-1
  namespace: team
spec:
  # The cluster has Volcano.
  schedulerName: volcano
  # The plugin adds the command, the port and the probes.
  plugins: [{name: vllm}]
  # 641.3 GiB, downloaded once to the claim models.
  weights:
    model: deepseek-ai/DeepSeek-V3.1
    # revision: 0123456789abcdef0123456789abcdef01234567 would pin the commit that main has now.
    claimName: models
  # Requests need no API key. The Gateway's Service is a ClusterIP.
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [deepseek-ai/DeepSeek-V3.1]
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
            # Each GPU is a rank with its own requests and cache, and has a part of the experts.
            - --data-parallel-size=16
            - --enable-expert-parallel
            # Each rank takes its requests on a port of its own.
            - --data-parallel-multi-port-external-lb
            # vLLM takes the longest context that fits.
            - --max-model-len=auto
            # The parsers for DeepSeek V3.1.
            - --enable-auto-tool-choice
            - --tool-call-parser=deepseek_v31
            - --reasoning-parser=deepseek_v3
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com} # The download uses it too.
            # An estimate: 922.4 GiB of weights + 17.2 GiB of cache for 16384 tokens on each rank + 24 GiB for the
            # engine = 963.6 GiB, where 16 x 79.6 GiB give 1172.4 GiB.
            resources:
              requests:
                cpu: "8"
                memory: 48Gi
              limits:
                nvidia.com/gpu: 8
