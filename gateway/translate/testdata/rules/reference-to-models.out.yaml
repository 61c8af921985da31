backends:
- model: true
  name: ModelServing/demo/llm/8080
  protocol: HTTP1
- model: true
  name: ModelServing/demo/llm/9000
  protocol: HTTP1
- model: true
  name: ModelServing/demo/with-gatewayref/8001
  protocol: HTTP1
- model: true
  name: VLLMService/demo/qwen/8000
  protocol: HTTP1
conditions:
- lastTransitionTime: null
  message: 'spec.rules[4].backendRefs[0]: ModelServing demo/llm has no port 80 in
    its entry Pod template; add it there, or omit the port to use 8080; spec.rules[5].backendRefs[0]:
    ModelServing demo/unknown-role is not valid: gatewayRef.role "encode" is not a
    role of the ModelServing; use one of "decode", or omit it to use the first role;
    spec.rules[6].backendRefs[0]: VLLMService demo/missing does not exist; spec.rules[7].backendRefs[0]:
    VLLMService other/qwen is in another namespace; a ReferenceGrant there must allow
    HTTPRoutes of namespace demo'
  observedGeneration: 3
  reason: BackendNotFound
  status: "False"
  type: ResolvedRefs
endpoints:
- addresses:
  - address: 10.0.0.1
    port: 8080
  backend: ModelServing/demo/llm/8080
- addresses:
  - address: 10.0.0.1
    port: 9000
  backend: ModelServing/demo/llm/9000
- addresses:
  - address: 10.0.0.4
    port: 8001
  backend: ModelServing/demo/with-gatewayref/8001
- addresses:
  - address: 10.0.0.5
    port: 8000
  - address: 10.0.0.6
    draining: true
    port: 8000
  backend: VLLMService/demo/qwen/8000
routes:
- backends:
  - backend: ModelServing/demo/llm/8080
    weight: 1
  match:
    path:
      kind: Prefix
      value: /first-role-and-port
  name: demo/route/0/0
- backends:
  - backend: ModelServing/demo/llm/9000
    weight: 1
  match:
    path:
      kind: Prefix
      value: /another-port
  name: demo/route/1/0
- backends:
  - backend: ModelServing/demo/with-gatewayref/8001
    weight: 1
  match:
    path:
      kind: Prefix
      value: /gatewayref-selects-role-and-port
  name: demo/route/2/0
- backends:
  - backend: VLLMService/demo/qwen/8000
    weight: 1
  match:
    path:
      kind: Prefix
      value: /vllm
  name: demo/route/3/0
- match:
    path:
      kind: Prefix
      value: /unknown-port
  name: demo/route/4/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /unknown-role
  name: demo/route/5/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /missing
  name: demo/route/6/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /not-granted
  name: demo/route/7/0
  status: 500
