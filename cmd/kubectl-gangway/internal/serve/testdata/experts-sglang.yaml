# deepseek-ai/DeepSeek-V3.1, for chat. Written by kubectl gangway serve.
# Note: the experts exchange data between the nodes for each token, which is slow without RDMA: add the resource of your
# device plugin to the manifest
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: deepseek-v3-1
  namespace: team
spec:
  # The cluster has Volcano.
  schedulerName: volcano
  # The plugin adds the command, the port and the probes.
  plugins: [{name: sglang}]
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
          - name: sglang
            image: lmsysorg/sglang:v1.0.1
            args:
            # Each GPU is a rank with its own requests and cache, and has a part of the experts.
            - --tensor-parallel-size=16
            - --attn-dp-size=16
            - --ep-size=16
            - --moe-dense-tp-size=1
            # The parsers for DeepSeek V3.1.
            - --tool-call-parser=deepseekv31
            - --reasoning-parser=deepseek-v3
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
