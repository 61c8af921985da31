apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: sample
  labels:
    modelinfer.volcano.sh/name: sample-0
    modelserving.volcano.sh/group-name: sample-0
    modelserving.volcano.sh/name: sample
  name: sample-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sample
    uid: 1f0c
spec:
  minMember: 8
  minTaskMember:
    decode: 4
    prefill: 4
  queue: default
status: {}
