# A model for /v1/embeddings. Each Pod downloads the 90 MB of weights from huggingface.co.
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/embeddings
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: embeddings}
spec:
  image: vllm/vllm-openai:v0.36.0
  modelPath: sentence-transformers/all-MiniLM-L6-v2
  modelName: embeddings
  weights: {}
  engineArgs: {omit: [maxModelLen, maxNumSeqs]} # The default context window of 4,096 exceeds this model's, so vLLM would exit.
  resources:
    limits: {nvidia.com/gpu: 1}
  gatewayRef: {name: llm, sectionName: http, host: llm.example.com, paths: [/v1], models: [embeddings]}
