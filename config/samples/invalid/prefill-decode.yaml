# The webhook rejects this manifest with three errors: prefillDecode has no protocol, the role "prefil" does not exist,
# and gatewayRef.role is not the decode role.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: invalid
  namespace: default
spec:
  gatewayRef:
    name: llm
    sectionName: http
    host: split.example.local
    role: prefill
    prefillDecode: {prefillRole: prefil}
  template:
    roles:
    - name: prefill
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
    - name: decode
      entryTemplate: {spec: {containers: [{name: server, image: "registry.example/llm:1"}]}}
