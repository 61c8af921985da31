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
  message: 'Dropped Rule 2 (matching requests fail with status 500): spec.rules[2].backendRefs[0].filters:
    CORS is not supported in backendRefs; use the filters of the rule'
  observedGeneration: 3
  reason: IncompatibleFilters
  status: "True"
  type: PartiallyInvalid
routes:
- backends:
  - backend: Service/demo/a/80
    weight: 1
  cors:
    allowHeaders:
    - '*'
    allowMethods:
    - '*'
    allowOrigins:
    - '*'
    exposeHeaders:
    - '*'
    maxAge: 5000000000
  match:
    path:
      kind: Prefix
      value: /all
  name: demo/route/0/0
- backends:
  - backend: Service/demo/a/80
    weight: 1
  cors:
    allowCredentials: true
    allowHeaders:
    - x-a
    - x-b
    allowMethods:
    - GET
    - PUT
    allowOrigins:
    - https://*.example.com
    - http://localhost:3000
    exposeHeaders:
    - x-c
    maxAge: 3600000000000
  match:
    method: PUT
    path:
      kind: Prefix
      value: /some
  name: demo/route/1/0
- backends:
  - backend: Service/demo/a/80
    weight: 1
  cors:
    allowCredentials: true
    allowHeaders:
    - x-a
    - x-b
    allowMethods:
    - GET
    - PUT
    allowOrigins:
    - https://*.example.com
    - http://localhost:3000
    exposeHeaders:
    - x-c
    maxAge: 3600000000000
  match:
    headers:
    - kind: Exact
      name: access-control-request-method
      value: PUT
    method: OPTIONS
    path:
      kind: Prefix
      value: /some
  name: demo/route/1/0
- match:
    path:
      kind: Prefix
      value: /
  name: demo/route/2/0
  status: 500
