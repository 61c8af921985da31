# A Pod with readiness gates is Ready while its containers are ready and the condition of each gate is True. Whoever
# reports ready containers leaves it with the reason ReadinessGatesNotReady, which tells it from a Pod on a lost node.
# With their weight, these stages go before those that have a delay.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-gates-open
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  weight: 1
  selector:
    matchExpressions:
    - {key: '.status.conditions[]? | select(.type == "Ready") | .reason', operator: In, values: [ReadinessGatesNotReady]}
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - key: '[.spec.readinessGates[].conditionType, "ContainersReady"] - [.status.conditions[] | select(.status == "True") | .type] | length == 0'
      operator: In
      values: ["true"]
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        conditions:
        - {type: Ready, status: "True", reason: "", lastTransitionTime: {{ Now | Quote }}}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-gates-close
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  weight: 1
  selector:
    matchExpressions:
    - {key: .spec.readinessGates, operator: Exists}
    - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
    - {key: '.status.conditions[]? | select(.type == "Ready") | .status', operator: In, values: ["True"]}
    - key: '[.spec.readinessGates[].conditionType, "ContainersReady"] - [.status.conditions[] | select(.status == "True") | .type] | length > 0'
      operator: In
      values: ["true"]
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        conditions:
        - {type: Ready, status: "False", reason: ReadinessGatesNotReady, lastTransitionTime: {{ Now | Quote }}}
