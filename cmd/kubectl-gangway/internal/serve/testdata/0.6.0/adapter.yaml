apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: sql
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
    models: [org/sql]
    paths: [/v1]
  recoveryPolicy: None
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          volumes:
          - name: adapter
            emptyDir: {}
          nodeSelector:
            nvidia.com/gpu.memory: "81559"
            pool: "80"
          initContainers:
          - name: adapter
            image: vllm/vllm-openai:v0.36.0
            command:
            - python3
            - "-c"
            - "import sys, huggingface_hub as hub; hub.snapshot_download(sys.argv[1], revision=sys.argv[2], local_dir=sys.argv[3], allow_patterns=sys.argv[4:])"
            - org/sql
            - 0123456789abcdef0123456789abcdef01234567
            - /mnt/adapter
            - adapter_config.json
            - adapter_model.safetensors
            volumeMounts:
            - {name: adapter, mountPath: /mnt/adapter}
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com}
            - {name: HF_HUB_OFFLINE, value: "0"}
            - {name: HF_HOME, value: /mnt/adapter/.cache}
            - {name: NVIDIA_VISIBLE_DEVICES, value: void}
            resources:
              requests:
                cpu: "1"
                memory: 6Gi
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args:
            - --enable-lora
            - --lora-modules=org/sql=/mnt/adapter
            - --max-lora-rank=32
            - --max-model-len=auto
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            volumeMounts:
            - {name: adapter, mountPath: /mnt/adapter, readOnly: true}
            env:
            - {name: HF_ENDPOINT, value: https://mirror.example.com}
            resources:
              requests:
                cpu: "1"
                memory: 6Gi
              limits:
                nvidia.com/gpu: 1
