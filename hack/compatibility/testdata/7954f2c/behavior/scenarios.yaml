# Only what shows the changes of 0.4.0; see hack/behavior/testdata/scenarios.yaml for the format.
charts:
  defaults: {}
scenarios:
  vllm:
    samples: [llama-cpp/gateway.yaml]
    objects:
    - apiVersion: aiinfra.example.com/v1alpha1
      kind: VLLMService
      metadata: {name: qwen}
      spec:
        image: vllm/vllm-openai:v0.36.0
        modelPath: Qwen/Qwen3-0.6B
        modelName: qwen
        resources: {limits: {nvidia.com/gpu: 1}}
        gatewayRef: {name: llm, sectionName: http, host: llm.example.local}
    clients:
    - {host: llm.example.local, model: qwen}
requests:
- {name: chat, path: /v1/chat/completions, body: '{"model": "MODEL", "messages": [{"role": "user", "content": "Hello"}]}'}
- {name: sleep, path: /v1/sleep, body: '{"model": "MODEL"}'}
