backends:
- name: Service/demo/a/80
  protocol: HTTP1
- name: Service/demo/b/80
  protocol: HTTP1
conditions:
- lastTransitionTime: null
  message: All references are resolved
  observedGeneration: 3
  reason: ResolvedRefs
  status: "True"
  type: ResolvedRefs
- lastTransitionTime: null
  message: 'Dropped Rule 2, 3, 4 (matching requests fail with status 500): spec.rules[2].backendRefs[0].filters:
    URLRewrite and RequestMirror are supported only in the filters of the rule if
    it has several backendRefs; spec.rules[3].backendRefs[0].filters: the rule already
    has a URLRewrite filter; use only one; spec.rules[4].backendRefs[0].filters: RequestRedirect
    is not supported in backendRefs; use the filters of a rule without backendRefs'
  observedGeneration: 3
  reason: IncompatibleFilters
  status: "True"
  type: PartiallyInvalid
routes:
- backends:
  - backend: Service/demo/a/80
    requestHeaders:
      set:
      - name: x
        value: a
    weight: 1
  - backend: Service/demo/b/80
    responseHeaders:
      set:
      - name: x
        value: b
    weight: 1
  match:
    path:
      kind: Prefix
      value: /headers
  name: demo/route/0/0
- backends:
  - backend: Service/demo/a/80
    weight: 1
  match:
    path:
      kind: Prefix
      value: /only-backend
  mirrors:
  - backend: Service/demo/b/80
    denominator: 100
    numerator: 100
  name: demo/route/1/0
  rewrite:
    host: example.com
- match:
    path:
      kind: Prefix
      value: /several-backends
  name: demo/route/2/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /two-rewrites
  name: demo/route/3/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /redirect
  name: demo/route/4/0
  status: 500
