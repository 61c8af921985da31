# The webhook rejects this manifest with three errors: model is a URL, a pattern points outside the repository, and secretName is a
# token instead of the name of a Secret.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: invalid-weights
  namespace: ai-demo
spec:
  weights:
    model: https://huggingface.co/Qwen/Qwen3-8B/tree/main
    include: [../*.safetensors]
    claimName: qwen-model-pvc
    secretName: hf_YourToken
  template:
    roles:
    - name: server
      workerReplicas: 0
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: vllm/vllm-openai:v0.36.0
            args: [$(MODEL_PATH)]
