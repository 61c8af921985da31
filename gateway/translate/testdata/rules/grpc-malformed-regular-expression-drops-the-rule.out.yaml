backends:
- name: Service/demo/b/80/H2C
  protocol: H2C
conditions:
- lastTransitionTime: null
  message: All references are resolved
  observedGeneration: 3
  reason: ResolvedRefs
  status: "True"
  type: ResolvedRefs
- lastTransitionTime: null
  message: 'Dropped Rule 0 (matching requests fail with status 503): spec.rules[0].matches[0].method.service:
    "chat(" is not a valid RE2 regular expression: missing closing )'
  observedGeneration: 3
  reason: UnsupportedValue
  status: "True"
  type: PartiallyInvalid
routes:
- match:
    path:
      kind: Prefix
      value: /chat.Chat
  name: demo/route/0/1
  status: 503
- backends:
  - backend: Service/demo/b/80/H2C
    weight: 1
  match:
    path:
      kind: Prefix
      value: /
  name: demo/route/1/0
