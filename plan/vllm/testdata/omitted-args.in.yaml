metadata: {name: qwen, namespace: team, uid: qwen-uid}
spec:
  image: vllm/vllm-openai:v0.33.0
  modelPath: Qwen/Qwen3-0.6B
  modelName: qwen
  resources: {limits: {nvidia.com/gpu: "1"}}
  engineArgs: {dtype: auto, maxModelLen: 4096, maxNumSeqs: 8, omit: [dtype, maxModelLen, maxNumSeqs]}
  extraArgs: [--config, /etc/vllm/config.yaml]
