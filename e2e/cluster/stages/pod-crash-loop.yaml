# behavior crash-loop: the first container fails every test.gangway.dev/delay
# (default 10s). As with a real kubelet, lastTransitionTime changes only with the
# status of a condition.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-crash-loop
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending, Running]}
    - {key: '.metadata.annotations["test.gangway.dev/behavior"]', operator: In, values: [crash-loop]}
    - {key: '.status.containerStatuses[]?.state.waiting.reason', operator: NotIn, values: [CrashLoopBackOff]}
    - {key: 'all(.spec.initContainers[]?, .spec.containers[]; .image | test("KNOWN_IMAGES"))', operator: In, values: ["true"]}
  next:
    event:
      type: Warning
      reason: BackOff
      message: Back-off restarting failed container
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        {{ $now := Now }}
        {{ $root := . }}
        {{ $looping := eq (index (or .metadata.annotations dict) "test.gangway.dev/behavior" | default "") "crash-loop" }}
        phase: Running
        {{ $was := dict "Initialized" "" "ContainersReady" "" "Ready" "" }}
        {{ range (or .status.conditions list) }}{{ $was = set $was .type .status }}{{ end }}
        conditions:
        - {type: Initialized, status: "True"{{ if ne $was.Initialized "True" }}, lastTransitionTime: {{ $now | Quote }}{{ end }}}
        {{ range list "ContainersReady" "Ready" }}
        - {type: {{ . }}, status: "False", reason: ContainersNotReady{{ if ne (get $was .) "False" }}, lastTransitionTime: {{ $now | Quote }}{{ end }}}
        {{ end }}
        containerStatuses:
        {{ range $i, $c := .spec.containers }}
        {{ $old := dict "restartCount" 0 }}
        {{ range (or $root.status.containerStatuses list) }}{{ if eq .name $c.name }}{{ $old = . }}{{ end }}{{ end }}
        - name: {{ $c.name | Quote }}
          image: {{ $c.image | Quote }}
          imageID: {{ $c.image | Quote }}
          {{ if eq $i 0 }}
          ready: false
          started: false
          restartCount: {{ add $old.restartCount 1 }}
          {{ if $looping }}
          state: {waiting: {reason: CrashLoopBackOff, message: back-off restarting failed container}}
          {{ else }}
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ end }}
          lastState: {terminated: {exitCode: 1, reason: Error, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
          {{ else }}
          ready: true
          started: true
          restartCount: {{ $old.restartCount }}
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ end }}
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
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-crash-again
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending, Running]}
    - {key: '.metadata.annotations["test.gangway.dev/behavior"]', operator: In, values: [crash-loop]}
    - {key: '.status.containerStatuses[]?.state.waiting.reason', operator: In, values: [CrashLoopBackOff]}
  delay:
    durationMilliseconds: 10000
    durationFrom:
      expressionFrom: '.metadata.annotations["test.gangway.dev/delay"]'
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        {{ $now := Now }}
        {{ $root := . }}
        {{ $looping := eq (index (or .metadata.annotations dict) "test.gangway.dev/behavior" | default "") "crash-loop" }}
        phase: Running
        containerStatuses:
        {{ range $i, $c := .spec.containers }}
        {{ $old := dict "restartCount" 0 }}
        {{ range (or $root.status.containerStatuses list) }}{{ if eq .name $c.name }}{{ $old = . }}{{ end }}{{ end }}
        - name: {{ $c.name | Quote }}
          image: {{ $c.image | Quote }}
          imageID: {{ $c.image | Quote }}
          {{ if eq $i 0 }}
          ready: false
          started: false
          restartCount: {{ add $old.restartCount 1 }}
          {{ if $looping }}
          state: {waiting: {reason: CrashLoopBackOff, message: back-off restarting failed container}}
          {{ else }}
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ end }}
          lastState: {terminated: {exitCode: 1, reason: Error, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
          {{ else }}
          ready: true
          started: true
          restartCount: {{ $old.restartCount }}
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ end }}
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
