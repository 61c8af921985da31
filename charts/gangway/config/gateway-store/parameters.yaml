# The control plane recognizes this address and creates a Valkey user for each Gateway that uses it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: gangway-gateway-parameters
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway
data:
  rateLimitStore: redis://gangway-gateway-store.gangway-system.svc:6379
