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
  message: 'Dropped Rule 0, 1, 2, 3, 4 (matching requests fail with status 500): spec.rules[0].matches[0].path.type:
    "Glob" is not supported; use Exact, PathPrefix (paths only) or RegularExpression;
    spec.rules[1].matches[0].headers[0].type: "Absent" is not supported; use Exact,
    PathPrefix (paths only) or RegularExpression; spec.rules[2].filters[0].requestRedirect.path.type:
    "ReplaceRegex" is not supported; use ReplaceFullPath or ReplacePrefixMatch; spec.rules[2].filters[0].requestRedirect.scheme:
    "ftp" is not supported; use http or https; spec.rules[2].filters[0].requestRedirect.statusCode:
    300 is not supported; use 301, 302, 303, 307 or 308; spec.rules[3].filters[0].type:
    "Compression" is not supported; remove the filter; spec.rules[4].timeouts.request:
    "forever" is not a duration; use a value such as 10s or 1h30m'
  observedGeneration: 3
  reason: UnsupportedValue
  status: "True"
  type: PartiallyInvalid
routes:
- match:
    path:
      kind: Prefix
      value: /redirect
  name: demo/route/2/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /filter
  name: demo/route/3/0
  status: 500
- match:
    path:
      kind: Prefix
      value: /timeout
  name: demo/route/4/0
  status: 500
- backends:
  - backend: Service/demo/a/80
    weight: 1
  match:
    path:
      kind: Prefix
      value: /
  name: demo/route/5/0
