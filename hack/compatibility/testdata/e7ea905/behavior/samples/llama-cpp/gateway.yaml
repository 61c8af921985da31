apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: llm
spec:
  gatewayClassName: gangway # or the class of another implementation
  listeners:
  - name: http
    protocol: HTTP
    port: 80
