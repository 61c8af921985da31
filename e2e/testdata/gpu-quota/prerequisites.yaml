# What kubectl gangway serve requires. No controller implements the Gateway.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: models
spec:
  accessModes: [ReadOnlyMany]
  resources: {requests: {storage: 100Gi}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: gpu-quota
spec:
  controllerName: gangway.dev/gateway-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: llm
spec:
  gatewayClassName: gpu-quota
  listeners:
  - {name: http, port: 80, protocol: HTTP}
---
apiVersion: v1
kind: Service
metadata:
  name: llm
  labels: {gateway.networking.k8s.io/gateway-name: llm}
spec:
  clusterIP: None
  ports: [{port: 80}]
