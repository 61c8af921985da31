backends:
- name: Service/demo/a/80
  protocol: HTTP1
conditions:
- lastTransitionTime: null
  message: 'spec.rules[0].filters[0].extensionRef: filters of the kind Authentication
    in group example.com are not supported, so requests fail with status 500; remove
    the filter; spec.rules[1].backendRefs[1].filters[0].extensionRef: filters of the
    kind Authentication in group example.com are not supported, so requests fail with
    status 500; remove the filter'
  observedGeneration: 3
  reason: InvalidKind
  status: "False"
  type: ResolvedRefs
routes:
- match:
    path:
      kind: Prefix
      value: /rule
  name: demo/route/0/0
  status: 500
- backends:
  - backend: Service/demo/a/80
    weight: 1
  - weight: 1
  match:
    path:
      kind: Prefix
      value: /backend
  name: demo/route/1/0
