# Requests one token from each idle server of the ModelServing in config/samples/llama-cpp. A server that does not produce
# one stops receiving requests and is replaced after five minutes.
# A model can have only one BackendLBPolicy, so use this one instead of the others here. config/samples/production combines them.
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  name: chat
spec:
  targetRefs:
  - {group: workload.serving.volcano.sh, kind: ModelServing, name: chat}
  healthCheck: {generate: true, replaceAfter: 5m}
