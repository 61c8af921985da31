apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: m
  labels:
    modelinfer.volcano.sh/name: m-0
    modelserving.volcano.sh/group-name: m-0
    modelserving.volcano.sh/name: m
  name: m-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: m
    uid: 2a
spec:
  minMember: 1
  networkTopology:
    mode: soft
  queue: default
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: m
        modelserving.volcano.sh/role: prefill
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: prefill
    networkTopology:
      mode: soft
    subGroupSize: 1
status: {}
