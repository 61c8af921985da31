conditions:
- lastTransitionTime: null
  message: 'spec.rules[0].backendRefs[0]: Service demo/external is of type ExternalName,
    which is not supported; use a Service with EndpointSlices'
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
