# An image is unknown, or the behavior is image-pull-failure: the Pod is bound, and its phase remains Pending.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-image-pull-failure
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending]}
    - {key: '(.status.initContainerStatuses[]?, .status.containerStatuses[]?) | .state.waiting.reason', operator: NotIn, values: [ImagePullBackOff]}
    - key: '.metadata.annotations["test.gangway.dev/behavior"] == "image-pull-failure" or any(.spec.initContainers[]?, .spec.containers[]; .image | test("KNOWN_IMAGES") | not)'
      operator: In
      values: ["true"]
  next:
    event:
      type: Warning
      reason: Failed
      message: 'Failed to pull image: the simulated nodes have only the images of e2e/internal/simulatedimages'
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        {{ $now := Now }}
        {{ $all := eq (index (or .metadata.annotations dict) "test.gangway.dev/behavior" | default "") "image-pull-failure" }}
        {{ $initialized := true }}
        startTime: {{ $now | Quote }}
        {{ with .spec.initContainers }}
        initContainerStatuses:
        {{ range . }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: false
          restartCount: 0
          {{ if not $initialized }}
          state: {waiting: {reason: PodInitializing}}
          {{ else if regexMatch "KNOWN_IMAGES" .image }}
          state: {terminated: {exitCode: 0, reason: Completed, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
          {{ else }}
          {{ $initialized = false }}
          state: {waiting: {reason: ImagePullBackOff, message: {{ printf "Back-off pulling image %q" .image | Quote }}}}
          {{ end }}
        {{ end }}
        {{ end }}
        conditions:
        - {type: Initialized, status: {{ ternary "True" "False" $initialized | Quote }}, lastTransitionTime: {{ $now | Quote }}}
        - {type: ContainersReady, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now | Quote }}}
        - {type: Ready, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now | Quote }}}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: false
          started: false
          restartCount: 0
          {{ if not $initialized }}
          state: {waiting: {reason: PodInitializing}}
          {{ else if and (not $all) (regexMatch "KNOWN_IMAGES" .image) }}
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ else }}
          state: {waiting: {reason: ImagePullBackOff, message: {{ printf "Back-off pulling image %q" .image | Quote }}}}
          {{ end }}
        {{ end }}
        hostIP: {{ NodeIPWith .spec.nodeName | Quote }}
---
# behavior init-failure: the first init container always fails.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-init-failure
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Pending]}
    - {key: '.metadata.annotations["test.gangway.dev/behavior"]', operator: In, values: [init-failure]}
    - {key: '.status.initContainerStatuses[]?.state.waiting.reason', operator: NotIn, values: [CrashLoopBackOff]}
    - {key: 'all(.spec.initContainers[]?, .spec.containers[]; .image | test("KNOWN_IMAGES"))', operator: In, values: ["true"]}
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        {{ $now := Now }}
        startTime: {{ $now | Quote }}
        conditions:
        - {type: Initialized, status: "False", reason: ContainersNotInitialized, lastTransitionTime: {{ $now | Quote }}}
        - {type: ContainersReady, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now | Quote }}}
        - {type: Ready, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now | Quote }}}
        {{ with .spec.initContainers }}
        initContainerStatuses:
        {{ range $i, $c := . }}
        - name: {{ $c.name | Quote }}
          image: {{ $c.image | Quote }}
          imageID: ""
          ready: false
          started: false
          {{ if eq $i 0 }}
          restartCount: 1
          state: {waiting: {reason: CrashLoopBackOff, message: back-off restarting failed container}}
          lastState: {terminated: {exitCode: 1, reason: Error, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
          {{ else }}
          restartCount: 0
          state: {waiting: {reason: PodInitializing}}
          {{ end }}
        {{ end }}
        {{ end }}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: false
          started: false
          restartCount: 0
          state: {waiting: {reason: PodInitializing}}
        {{ end }}
        hostIP: {{ NodeIPWith .spec.nodeName | Quote }}
