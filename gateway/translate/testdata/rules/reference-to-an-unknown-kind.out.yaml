conditions:
- lastTransitionTime: null
  message: 'spec.rules[0].backendRefs[0]: Service demo/a is in the API group "example.com",
    which is not supported for this kind; use a Service, ServiceImport.multicluster.x-k8s.io,
    ModelServing.workload.serving.volcano.sh, VLLMService.aiinfra.example.com, AIService.gangway.dev
    or InferencePool.inference.networking.k8s.io; spec.rules[1].backendRefs[0]: ConfigMap
    demo/a is in the API group "", which is not supported for this kind; use a Service,
    ServiceImport.multicluster.x-k8s.io, ModelServing.workload.serving.volcano.sh,
    VLLMService.aiinfra.example.com, AIService.gangway.dev or InferencePool.inference.networking.k8s.io'
  observedGeneration: 3
  reason: InvalidKind
  status: "False"
  type: ResolvedRefs
routes:
- match:
    path:
      kind: Prefix
      value: /
  name: demo/route/0/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /
  name: demo/route/1/0
  status: 500
