backends:
- name: Service/demo/a/80
  protocol: HTTP1
conditions:
- lastTransitionTime: null
  message: All references are resolved
  observedGeneration: 3
  reason: ResolvedRefs
  status: "True"
  type: ResolvedRefs
- lastTransitionTime: null
  message: 'Dropped Rule 0 (matching requests fail with status 500): spec.rules[0].filters[0].type:
    "ExternalAuth" is not supported; remove the filter'
  observedGeneration: 3
  reason: UnsupportedValue
  status: "True"
  type: PartiallyInvalid
routes:
- match:
    path:
      kind: Prefix
      value: /auth
  name: demo/route/0/0
  status: 500
- backends:
  - backend: Service/demo/a/80
    weight: 1
  match:
    path:
      kind: Prefix
      value: /
  name: demo/route/1/0
