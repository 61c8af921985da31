# gs://models/support-8b, like Qwen/Qwen3-8B, for chat. Written by kubectl gangway serve.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: support-8b
  namespace: team
  annotations:
    gangway.dev/sized-for-gpu-memory: 81559Mi # Lets serve recognize the model if the GPUs report another amount.
spec:
  # Volcano is installed in the cluster.
  schedulerName: volcano
  # The Pod plugin adds the engine's command, port, and probes.
  plugins: [{name: vllm}]
  # Requests do not need an API key. The Gateway's Service has the type ClusterIP.
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [support-8b]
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
          serviceAccountName: models
          volumes:
          - name: bucket-key
            secret: {secretName: google}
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
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args:
            # 15.3 GiB, streamed from the bucket at every startup.
            - gs://models/support-8b
            # vLLM uses the largest context window that fits in memory.
            - --max-model-len=auto
            # The parsers for Qwen3.
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            volumeMounts:
            - {name: bucket-key, mountPath: /var/run/secrets/bucket, readOnly: true}
            env:
            - {name: RUNAI_STREAMER_MEMORY_LIMIT, value: "0"} # Sizes the buffer for the largest tensor. The default uses up to 40 GB per GPU.
            - {name: GOOGLE_APPLICATION_CREDENTIALS, value: /var/run/secrets/bucket/key.json}
            # Estimate: 15.3 GiB of weights + 2.3 GiB of KV cache for 16384 tokens + 1.5 GiB for the engine = 19 GiB,
            # where 1 x 79.6 GiB provide 73.3 GiB.
            resources:
              requests:
                cpu: "1"
                memory: 6Gi
              limits:
                nvidia.com/gpu: 1
