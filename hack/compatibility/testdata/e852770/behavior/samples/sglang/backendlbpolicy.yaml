# A server of the ModelServing in this folder that produces no tokens gets no more requests, and is replaced after five
# minutes.
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  name: qwen
spec:
  targetRefs:
  - {group: workload.serving.volcano.sh, kind: ModelServing, name: qwen}
  healthCheck: {generate: true, replaceAfter: 5m}
