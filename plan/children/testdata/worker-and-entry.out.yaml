apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: sample-0
    modelserving.volcano.sh/name: sample
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-10
  name: sample-0-prefill-10-0
  namespace: ai-demo
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sample
    uid: 1f0c
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sample-0
    modelserving.volcano.sh/name: sample
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-10
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    note: entry
    scheduling.k8s.io/group-name: sample-0
    volcano.sh/task-spec: prefill
  labels:
    app: llm
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: sample-0
    modelserving.volcano.sh/name: sample
    modelserving.volcano.sh/revision: 5d8f7c
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-10
    modelserving.volcano.sh/role-template-hash: 784764fc8c
  name: sample-0-prefill-10-0
  namespace: ai-demo
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sample
    uid: 1f0c
spec:
  containers:
  - args:
    - --head=$(ENTRY_ADDRESS)
    env:
    - name: ENTRY_ADDRESS
      value: sample-0-prefill-10-0.ai-demo
    - name: GROUP_SIZE
      value: "3"
    - name: WORKER_INDEX
      value: "0"
    - name: MODEL
      value: at $(ENTRY_ADDRESS)
    image: registry.example/llm:1
    name: server
    ports:
    - containerPort: 8000
    resources: {}
    terminationMessagePolicy: FallbackToLogsOnError
  - env:
    - name: ENTRY_ADDRESS
      value: sample-0-prefill-10-0.ai-demo
    - name: GROUP_SIZE
      value: "3"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/proxy:1
    name: proxy
    resources: {}
    terminationMessagePolicy: FallbackToLogsOnError
  initContainers:
  - env:
    - name: ENTRY_ADDRESS
      value: sample-0-prefill-10-0.ai-demo
    - name: GROUP_SIZE
      value: "3"
    - name: WORKER_INDEX
      value: "0"
    image: registry.example/fetch:1
    name: fetch
    resources: {}
    terminationMessagePolicy: FallbackToLogsOnError
  schedulerName: volcano
status: {}
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    scheduling.k8s.io/group-name: sample-0
    volcano.sh/task-spec: prefill
  labels:
    modelserving.volcano.sh/custom: kept
    modelserving.volcano.sh/group-name: sample-0
    modelserving.volcano.sh/name: sample
    modelserving.volcano.sh/revision: 5d8f7c
    modelserving.volcano.sh/role: prefill
    modelserving.volcano.sh/role-id: prefill-10
    modelserving.volcano.sh/role-template-hash: 784764fc8c
  name: sample-0-prefill-10-2
  namespace: ai-demo
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: sample
    uid: 1f0c
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: sample-0-prefill-10-0.ai-demo
    - name: GROUP_SIZE
      value: "3"
    - name: WORKER_INDEX
      value: "2"
    image: registry.example/llm:1
    name: server
    resources: {}
    terminationMessagePolicy: FallbackToLogsOnError
  schedulerName: volcano
status: {}
