# Simulates the kubelet's updates of the Node status. kwok renews the Lease of the
# Node without a stage.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-start
spec:
  resourceRef: {apiGroup: v1, kind: Node}
  selector:
    matchExpressions:
    - {key: '.metadata.annotations["test.gangway.dev/lost"]', operator: DoesNotExist}
    - {key: '.status.conditions[]? | select(.type == "Ready") | .status', operator: NotIn, values: ["True"]}
    - {key: '.status.conditions[]? | select(.type == "Ready") | .message', operator: NotIn, values: ["node is shutting down"]}
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        {{ $now := Now }}
        phase: Running
        conditions:
        {{ range NodeConditions }}
        - type: {{ .type | Quote }}
          status: {{ .status | Quote }}
          reason: {{ .reason | Quote }}
          message: {{ .message | Quote }}
          lastHeartbeatTime: {{ $now | Quote }}
          lastTransitionTime: {{ $now | Quote }}
        {{ end }}
        addresses:
        - {type: InternalIP, address: {{ NodeIP | Quote }}}
        - {type: Hostname, address: {{ .metadata.name | Quote }}}
        daemonEndpoints:
          kubeletEndpoint: {Port: {{ NodePort }}}
        nodeInfo:
          architecture: amd64
          operatingSystem: linux
          kernelVersion: simulated
          osImage: simulated
          containerRuntimeVersion: kwok://{{ Version }}
          kubeletVersion: kwok-{{ Version }}
          kubeProxyVersion: ""
          bootID: ""
          machineID: ""
          systemUUID: ""
---
# Simulates a machine that has failed: the Ready condition is Unknown. The node
# lifecycle controller then adds taints and evicts the Pods.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-lost
spec:
  resourceRef: {apiGroup: v1, kind: Node}
  selector:
    matchExpressions:
    - {key: '.metadata.annotations["test.gangway.dev/lost"]', operator: Exists}
    - {key: '.status.conditions[]? | select(.type == "Ready") | .status', operator: NotIn, values: ["Unknown"]}
  next:
    patches:
    - subresource: status
      root: status
      type: strategic
      template: |
        conditions:
        - type: Ready
          status: "Unknown"
          reason: NodeStatusUnknown
          message: simulated loss of the node
          lastTransitionTime: {{ Now | Quote }}
