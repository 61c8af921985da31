# oci://registry.example:5000/models/support-8b:3//models, like Qwen/Qwen3-8B, for chat. Written by kubectl gangway
# serve.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: support-8b
  namespace: team
spec:
  # The cluster has Volcano.
  schedulerName: volcano
  # The plugin adds the command, the port and the probes.
  plugins: [{name: vllm}]
  # Requests need no API key. The Gateway's Service is a ClusterIP.
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [support-8b]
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
          imagePullSecrets: [{name: registry}]
          volumes:
          - name: weights
            image: {reference: registry.example:5000/models/support-8b:3}
          # The estimate holds for these nodes.
          nodeSelector:
            nvidia.com/gpu.memory: "81559"
            pool: "80"
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args:
            # 15.3 GiB, pulled once for each node as an image.
            - /mnt/weights/models
            # vLLM takes the longest context that fits.
            - --max-model-len=auto
            # The parsers for Qwen3.
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            volumeMounts:
            - {name: weights, mountPath: /mnt/weights, readOnly: true}
            env:
            - {name: HF_HUB_OFFLINE, value: "1"} # The engine does not look for a missing file on the hub.
            # An estimate: 15.3 GiB of weights + 2.3 GiB of cache for 16384 tokens + 1.5 GiB for the engine = 19 GiB,
            # where 1 x 79.6 GiB give 73.3 GiB.
            resources:
              requests:
                cpu: "1"
                memory: 6Gi
              limits:
                nvidia.com/gpu: 1
