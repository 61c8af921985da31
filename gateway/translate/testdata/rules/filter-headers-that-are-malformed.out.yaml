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
  message: 'Dropped Rule 0, 1, 2, 3 (matching requests fail with status 500): spec.rules[0].filters[0].requestHeaderModifier.remove[0]:
    header "x-a" is also in set; each header can be changed only once; spec.rules[1].filters[0].requestHeaderModifier.set[0]:
    header "host" cannot be changed by this filter; use the hostname of a URLRewrite
    filter; spec.rules[2].filters[0].responseHeaderModifier.remove[0]: "x-a " is not
    a valid header name; spec.rules[3].filters[0].responseHeaderModifier.add[0]: the
    value "1\r\nx-b: 2" of header "x-a" contains control characters; remove them'
  observedGeneration: 3
  reason: UnsupportedValue
  status: "True"
  type: PartiallyInvalid
routes:
- match:
    path:
      kind: Prefix
      value: /twice
  name: demo/route/0/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /host
  name: demo/route/1/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /name
  name: demo/route/2/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /value
  name: demo/route/3/0
  status: 500
- backends:
  - backend: Service/demo/a/80
    weight: 1
  match:
    path:
      kind: Prefix
      value: /
  name: demo/route/4/0
