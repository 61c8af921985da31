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
  message: 'Dropped Rule 0, 1 (matching requests fail with status 500): spec.rules[0].matches[0].path.value:
    "/v1/(chat" is not a valid RE2 regular expression: missing closing ); spec.rules[1].matches[0].headers[0].value:
    "(?=a)" is not a valid RE2 regular expression: invalid or unsupported Perl syntax'
  observedGeneration: 3
  reason: UnsupportedValue
  status: "True"
  type: PartiallyInvalid
routes:
- match:
    path:
      kind: Prefix
      value: /v1/models
  name: demo/route/0/1
  status: 500
- backends:
  - backend: Service/demo/a/80
    weight: 1
  match:
    path:
      kind: Prefix
      value: /
  name: demo/route/2/0
