# The containers of a running Pod whose images have changed are killed and restart, after test.gangway.dev/stop-delay.
# As with a real kubelet, the Pod is Ready until then, and no restart is counted while the new image cannot be pulled.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-new-image
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: .status.phase, operator: In, values: [Running]}
    - {key: '.metadata.annotations["test.gangway.dev/behavior"]', operator: NotIn, values: [external]}
    - {key: '[.spec.containers[].image] != [.status.containerStatuses[]?.image]', operator: In, values: ["true"]}
  delay:
    durationMilliseconds: 200
    durationFrom:
      expressionFrom: '.metadata.annotations["test.gangway.dev/stop-delay"]'
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        {{ $now := Now }}
        {{ $root := . }}
        conditions:
        - {type: ContainersReady, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now | Quote }}}
        - {type: Ready, status: "False", reason: ContainersNotReady, lastTransitionTime: {{ $now | Quote }}}
        containerStatuses:
        {{ range $i, $c := .spec.containers }}
        {{ $old := index $root.status.containerStatuses $i }}
        {{ if eq $old.image $c.image }}
        - {{ toJson $old }}
        {{ else }}
        - name: {{ $c.name | Quote }}
          image: {{ $c.image | Quote }}
          imageID: {{ $c.image | Quote }}
          ready: false
          started: false
          {{ if regexMatch "KNOWN_IMAGES" $c.image }}
          restartCount: {{ add $old.restartCount 1 }}
          state: {running: {startedAt: {{ $now | Quote }}}}
          {{ else }}
          restartCount: {{ $old.restartCount }}
          state: {waiting: {reason: ImagePullBackOff, message: {{ printf "Back-off pulling image %q" $c.image | Quote }}}}
          {{ end }}
          lastState: {terminated: {exitCode: 137, reason: Error, startedAt: {{ $now | Quote }}, finishedAt: {{ $now | Quote }}}}
        {{ end }}
        {{ end }}
