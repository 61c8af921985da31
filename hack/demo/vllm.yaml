# The first model of the demo with ENGINE=vllm. hack/demo/answer.sh links the weights, and replaces REPOSITORY.
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: assistant}
spec:
  image: vllm/vllm-openai:v0.36.0
  modelPath: /weights
  modelName: assistant
  engineArgs: {maxModelLen: 4096, maxNumSeqs: 8} # enough for a small model on a CPU
  resources:
    limits: {nvidia.com/gpu: 1}
  volumeMounts: [{name: weights, mountPath: /weights, readOnly: true}]
  volumes: [{name: weights, hostPath: {path: "REPOSITORY/.cluster/weights"}}]
  gatewayRef: {name: llm, sectionName: http, host: assistant.example.local, paths: [/v1]}
