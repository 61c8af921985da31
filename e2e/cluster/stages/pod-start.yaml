# A Pod that is bound to a node starts and is Ready immediately, if its images can be pulled.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-start
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending]}
    - key: '.metadata.annotations["test.gangway.dev/behavior"]'
      operator: NotIn
      values: [image-pull-failure, init-failure, crash-loop, never-ready, slow-start, external]
    - {key: 'all(.spec.initContainers[]?, .spec.containers[]; .image | test("KNOWN_IMAGES"))', operator: In, values: ["true"]}
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        {{ $now := Now }}
        phase: Running
        startTime: {{ $now | Quote }}
        conditions:
        - {type: Initialized, status: "True", lastTransitionTime: {{ $now | Quote }}}
        - {type: ContainersReady, status: "True", reason: "", lastTransitionTime: {{ $now | Quote }}}
        {{ if .spec.readinessGates }}
        - {type: Ready, status: "False", reason: ReadinessGatesNotReady, lastTransitionTime: {{ $now | Quote }}}
        {{ else }}
        - {type: Ready, status: "True", reason: "", lastTransitionTime: {{ $now | Quote }}}
        {{ end }}
        {{ with .spec.initContainers }}
        initContainerStatuses:
        {{ range . }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: {{ .image | Quote }}
          ready: true
          restartCount: 0
          {{ if eq (.restartPolicy | default "") "Always" }}
          started: true
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ else }}
          started: false
          state: {terminated: {exitCode: 0, reason: Completed, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
          {{ end }}
        {{ end }}
        {{ end }}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: {{ .image | Quote }}
          ready: true
          started: true
          restartCount: 0
          state: {running: {startedAt: {{ $now | Quote }}}}
        {{ end }}
        hostIP: {{ NodeIPWith .spec.nodeName | Quote }}
        {{ if not .status.podIP }}
        {{ $ips := PodIPsWith .spec.nodeName (or .spec.hostNetwork false) (or .metadata.uid "") (or .metadata.name "") (or .metadata.namespace "") }}
        podIP: {{ index $ips 0 | Quote }}
        podIPs:
        {{ range $ips }}
        - ip: {{ . | Quote }}
        {{ end }}
        {{ end }}
---
# A kubelet reports the end of a terminating Pod before it deletes the Pod. Only a finalizer makes that visible, and
# Kueue's decisions depend on it. The containers exit with code 0, as an engine does at SIGTERM.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-stop
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: Exists}
    - {key: '.metadata.annotations["test.gangway.dev/behavior"]', operator: NotIn, values: [external]}
    - {key: '.status.phase == "Running" and any(.metadata.finalizers[]?; . == "kueue.x-k8s.io/managed")', operator: In, values: ["true"]}
  delay:
    durationMilliseconds: 0
    durationFrom:
      expressionFrom: '.metadata.annotations["test.gangway.dev/stop-delay"]'
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        {{ $now := Now }}
        phase: Succeeded
        conditions:
        - {type: ContainersReady, status: "False", reason: PodCompleted, lastTransitionTime: {{ $now | Quote }}}
        - {type: Ready, status: "False", reason: PodCompleted, lastTransitionTime: {{ $now | Quote }}}
        containerStatuses:
        {{ range .status.containerStatuses }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: {{ .image | Quote }}
          ready: false
          started: false
          restartCount: {{ .restartCount }}
          state: {terminated: {exitCode: 0, reason: Completed, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
        {{ end }}
---
# Deletes a terminating Pod after test.gangway.dev/stop-delay.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-delete
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: Exists}
    - {key: '.metadata.annotations["test.gangway.dev/behavior"]', operator: NotIn, values: [external]}
    - {key: '.status.phase == "Running" and any(.metadata.finalizers[]?; . == "kueue.x-k8s.io/managed")', operator: In, values: ["false"]}
  delay:
    durationMilliseconds: 0
    durationFrom:
      expressionFrom: '.metadata.annotations["test.gangway.dev/stop-delay"]'
  next:
    delete: true
