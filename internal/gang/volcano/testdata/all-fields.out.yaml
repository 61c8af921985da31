apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata:
  annotations:
    scheduling.k8s.io/group-name: m
  labels:
    modelinfer.volcano.sh/name: m-3
    modelserving.volcano.sh/group-name: m-3
    modelserving.volcano.sh/name: m
    modelserving.volcano.sh/revision: 5d8f7c
  name: m-3
  namespace: ai-demo
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: m
    uid: 2a
spec:
  minMember: 9
  minResources:
    cpu: 3100m
    memory: 18Gi
    nvidia.com/gpu: "64"
  networkTopology:
    highestTierAllowed: 2
    mode: soft
  priorityClassName: high
  queue: gold
  subGroupPolicy:
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: m
        modelserving.volcano.sh/role: router
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 0
    name: router
    networkTopology:
      highestTierName: rack
      mode: hard
    subGroupSize: 1
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: m
        modelserving.volcano.sh/role: prefill
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 2
    name: prefill
    networkTopology:
      highestTierName: rack
      mode: hard
    subGroupSize: 4
  - labelSelector:
      matchLabels:
        modelserving.volcano.sh/name: m
        modelserving.volcano.sh/role: decode
    matchLabelKeys:
    - modelserving.volcano.sh/role-id
    minSubGroups: 1
    name: decode
    networkTopology:
      highestTierName: rack
      mode: hard
    subGroupSize: 1
status: {}
