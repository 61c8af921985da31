# Gangway attaches routes to existing Gateways and does not change them. On a cluster with a Gateway
# controller, set gatewayClassName to its class.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: llm-gateway
  namespace: ai-demo
spec:
  gatewayClassName: demo
  listeners:
  - name: http
    protocol: HTTP
    port: 80
