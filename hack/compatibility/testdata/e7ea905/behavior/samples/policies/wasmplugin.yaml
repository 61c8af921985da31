# make wasm-plugins
# kubectl create configmap deny-text --from-file=bin/wasm/deny-text.wasm
apiVersion: gangway.dev/v1alpha1
kind: WasmPlugin
metadata:
  name: no-credentials
spec:
  targetRefs:
  - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: llm}
  wasm:
    configMap: {name: deny-text}
  hooks: [onRequest]
  config: |
    PRIVATE KEY-----
    github_pat_
  sandbox:
    maxExecutionTimeMs: 1000 # for bodies with images
