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
  message: 'Dropped Rule 3 (matching requests fail with status 500): spec.rules[3].filters[0].urlRewrite.path.replaceFullPath:
    "/a b" is not a path; encode other characters with %'
  observedGeneration: 3
  reason: UnsupportedValue
  status: "True"
  type: PartiallyInvalid
routes:
- backends:
  - backend: Service/demo/a/80
    weight: 1
  match:
    path:
      kind: Prefix
      value: /prefix
  name: demo/route/0/0
  rewrite:
    host: example.com
    path:
      prefix: /new
- backends:
  - backend: Service/demo/a/80
    weight: 1
  match:
    path:
      kind: Prefix
      value: /removed
  name: demo/route/1/0
  rewrite:
    path:
      prefix: /
- backends:
  - backend: Service/demo/a/80
    weight: 1
  match:
    path:
      kind: Exact
      value: /full
  name: demo/route/2/0
  rewrite:
    path:
      full: /v1/models/
- match:
    path:
      kind: Prefix
      value: /malformed
  name: demo/route/3/0
  status: 500
