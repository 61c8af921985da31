# If a server of the ModelServing in this directory stops producing tokens, it stops receiving requests and is replaced
# after five minutes.
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  name: qwen
spec:
  targetRefs:
  - {group: workload.serving.volcano.sh, kind: ModelServing, name: qwen}
  healthCheck: {generate: true, replaceAfter: 5m}
