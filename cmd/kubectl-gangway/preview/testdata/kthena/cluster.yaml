# The revision labels of these Pods name no ControllerRevision.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: same, namespace: same, uid: same, generation: 2}
spec:
  schedulerName: default-scheduler
  plugins: [{name: lws-standard-labels}]
  template:
    roles:
    - name: a
      replicas: 1
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1"}]}}
status: {observedGeneration: 2, currentRevision: 67b8d4b8c7, updateRevision: 67b8d4b8c7}
---
apiVersion: v1
kind: Pod
metadata:
  name: same-0-a-0-0
  namespace: same
  uid: same-pod
  creationTimestamp: "2026-09-01T00:00:00Z"
  labels: {modelserving.volcano.sh/name: same, modelserving.volcano.sh/revision: 5d9c6f7b8}
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: same, uid: same, controller: true}]
spec: {nodeName: a, schedulerName: default-scheduler, containers: [{name: server, image: "llm:1", imagePullPolicy: IfNotPresent}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: behind, namespace: behind, uid: behind, generation: 2}
spec:
  schedulerName: default-scheduler
  plugins: [{name: lws-standard-labels}]
  template:
    roles:
    - name: a
      replicas: 1
      entryTemplate: {spec: {containers: [{name: server, image: "llm:2"}]}}
status: {observedGeneration: 2, currentRevision: 67b8d4b8c7, updateRevision: 67b8d4b8c7}
---
apiVersion: v1
kind: Pod
metadata:
  name: behind-0-a-0-0
  namespace: behind
  uid: behind-pod
  creationTimestamp: "2026-09-01T00:00:00Z"
  labels: {modelserving.volcano.sh/name: behind, modelserving.volcano.sh/revision: 5d9c6f7b8}
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: behind, uid: behind, controller: true}]
spec: {nodeName: a, schedulerName: default-scheduler, containers: [{name: server, image: "llm:1", imagePullPolicy: IfNotPresent}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: plain
  namespace: held
  uid: plain
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelBooster, name: booster, uid: booster}]
spec:
  schedulerName: default-scheduler
  rolloutStrategy: {rollingUpdateConfiguration: {partition: 1}}
  template:
    roles:
    - name: a
      entryTemplate: {spec: {containers: [{name: server, image: "llm:2"}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: plain-0-a-0-0
  namespace: held
  uid: plain-pod
  creationTimestamp: "2026-09-01T00:00:00Z"
  labels: {modelserving.volcano.sh/name: plain, modelserving.volcano.sh/revision: 5d9c6f7b8}
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: plain, uid: plain, controller: true}]
spec: {nodeName: a, schedulerName: default-scheduler, containers: [{name: server, image: "llm:1"}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: meshed
  namespace: held
  uid: meshed
  ownerReferences: [{apiVersion: leaderworkerset.x-k8s.io/v1, kind: LeaderWorkerSet, name: set, uid: set, controller: true}]
spec:
  schedulerName: default-scheduler
  rolloutStrategy: {rollingUpdateConfiguration: {partition: 1}}
  template:
    roles:
    - name: a
      entryTemplate: {spec: {containers: [{name: server, image: "llm:2"}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: meshed-0-a-0-0
  namespace: held
  uid: meshed-pod
  creationTimestamp: "2026-09-01T00:00:00Z"
  labels: {modelserving.volcano.sh/name: meshed, modelserving.volcano.sh/revision: 5d9c6f7b8}
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: meshed, uid: meshed, controller: true}]
spec: {nodeName: a, schedulerName: default-scheduler, containers: [{name: server, image: "llm:1"}, {name: mesh, image: "mesh:1"}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
