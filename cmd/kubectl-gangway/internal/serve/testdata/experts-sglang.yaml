# deepseek-ai/DeepSeek-V3.1, for chat. Written by kubectl gangway serve.
# Note: the experts exchange data between nodes for every token, which is slow without RDMA: add your RDMA device
# plugin's resource to the manifest
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: deepseek-v3-1
  namespace: team
  annotations:
    gangway.dev/sized-for-gpu-memory: 81559Mi # Lets serve recognize the model if the GPUs report another amount.
spec:
  # Volcano is installed in the cluster.
  schedulerName: volcano
  # The Pod plugin adds the engine's command, port, and probes.
  plugins: [{name: sglang}]
  # 641.3 GiB, downloaded once to the claim models.
  weights:
    model: deepseek-ai/DeepSeek-V3.1
    # revision: 0123456789abcdef0123456789abcdef01234567 would pin the current commit of main.
    claimName: models
  # Requests do not need an API key. The Gateway's Service has the type ClusterIP.
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [deepseek-ai/DeepSeek-V3.1]
    paths: [/v1] # The engine's other paths are not exposed.
  recoveryPolicy: RoleRecreate # If one Pod fails, all Pods of its replica are recreated.
  # Each new replica must serve for this long before a rollout continues, which gives failures time to appear.
  minReadySeconds: 60
  template:
    leaveFailingNodes: true # A replica that keeps failing to start on a node moves to another node.
    roles:
    - name: server
      workerReplicas: 1 # Each replica spans 2 nodes.
      entryTemplate:
        spec:
          # The memory estimate applies to these nodes.
          nodeSelector:
            pool: "80"
          # These terms keep the Pods off GPUs that the memory estimate does not apply to.
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                - matchExpressions:
                  - {key: nvidia.com/gpu.memory, operator: Gt, values: ["75849"]}
                  - {key: nvidia.com/gpu.memory, operator: Lt, values: ["87698"]}
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.2
            args:
            # Each GPU is a data-parallel rank with its own requests, its own KV cache, and a subset of the experts.
            - --tensor-parallel-size=16
            - --attn-dp-size=16
            - --ep-size=16
            - --moe-dense-tp-size=1
            # The parsers for DeepSeek V3.1.
            - --tool-call-parser=deepseekv31
            - --reasoning-parser=deepseek-v3
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com} # Also used to download the weights.
            # Estimate: 922.4 GiB of weights + 17.2 GiB of KV cache for 16384 tokens on each rank + 24 GiB for the
            # engine = 963.6 GiB, where 16 x 79.6 GiB provide 1172.4 GiB.
            resources:
              requests:
                cpu: "8"
                memory: 48Gi
              limits:
                nvidia.com/gpu: 8
