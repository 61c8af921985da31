# What each cluster of startReleasedCluster begins with. Objects with a uid are written to etcd as they are.
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: gangway}
spec: {controllerName: gangway.dev/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: default, name: llm}
spec:
  gatewayClassName: gangway
  listeners: [{name: http, port: 28080, protocol: HTTP}]
---
apiVersion: v1
kind: Pod
metadata:
  namespace: default
  name: data-plane
  uid: data-plane
  labels: {gateway.networking.k8s.io/gateway-name: llm, gateway.networking.k8s.io/gateway-class-name: gangway, app.kubernetes.io/managed-by: gangway}
spec:
  containers: [{name: proxy, image: "gangway:released"}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
