apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: qwen3-8b
  namespace: team
spec:
  schedulerName: volcano
  plugins: [{name: vllm}]
  weights:
    model: Qwen/Qwen3-8B
  gatewayRef:
    name: llm
    sectionName: http
    host: llm.team.internal
    models: [Qwen/Qwen3-8B]
    paths: [/v1]
  recoveryPolicy: None
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  minReadySeconds: 60
  template:
    leaveFailingNodes: true
    roles:
    - name: server
      entryTemplate:
        spec:
          nodeSelector:
            nvidia.com/gpu.memory: "81559"
            test: team
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args:
            - --kv-offloading-size=227
            - --max-model-len=auto
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com}
            resources:
              requests:
                cpu: "1"
                memory: 233Gi
              limits:
                nvidia.com/gpu: 1
