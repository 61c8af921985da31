apiVersion: v1
kind: Pod
metadata:
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: m-12
    modelserving.volcano.sh/name: m
    modelserving.volcano.sh/revision: 6c9b
    modelserving.volcano.sh/role: router
    modelserving.volcano.sh/role-id: router-0
    modelserving.volcano.sh/role-template-hash: 69748c6dcf
  name: m-12-router-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: m
    uid: 2a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: m-12-router-0-0.default
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/router:1
    name: c
    resources: {}
    terminationMessagePolicy: FallbackToLogsOnError
  schedulerName: default-scheduler
status: {}
