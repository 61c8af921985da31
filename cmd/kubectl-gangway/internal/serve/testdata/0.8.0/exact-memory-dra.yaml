apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: qwen3-8b-gpus-eeaa3d3e
  namespace: team
  labels:
    gangway.dev/claim-template-for: qwen3-8b
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  spec:
    devices:
      requests:
      - name: gpu
        exactly:
          deviceClassName: gpu.nvidia.com
          count: 1
          selectors:
          - cel:
              expression: |-
                device.attributes["gpu.nvidia.com"].productName == "NVIDIA H100 80GB HBM3" &&
                device.capacity["gpu.nvidia.com"].memory.compareTo(quantity("81559Mi")) >= 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: qwen3-8b
  namespace: team
spec:
  schedulerName: default-scheduler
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
          resourceClaims: [{name: gpu, resourceClaimTemplateName: qwen3-8b-gpus-eeaa3d3e}]
          nodeSelector:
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
              claims: [{name: gpu}]
