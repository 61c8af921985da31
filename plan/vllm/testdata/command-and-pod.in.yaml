apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: qwen, namespace: team}
spec:
  image: vllm/vllm-openai:v0.36.0
  command: [python3, -m, vllm.entrypoints.openai.api_server]
  modelName: qwen
  modelPath: Qwen/Qwen3-0.6B
  resources: {}
  podSecurityContext: {runAsUser: 1000, fsGroup: 2000}
  topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
  - {maxSkew: 2, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {team: chat}}}
