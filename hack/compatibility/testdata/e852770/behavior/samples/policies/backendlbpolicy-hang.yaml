# Asks each idle server of the ModelServing in config/samples/llama-cpp for one token. A server that produces none gets no
# more requests, and is replaced after five minutes.
# A model has one BackendLBPolicy: this one takes the place of the others here. config/samples/production combines them.
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  name: chat
spec:
  targetRefs:
  - {group: workload.serving.volcano.sh, kind: ModelServing, name: chat}
  healthCheck: {generate: true, replaceAfter: 5m}
