# docs/flags.md describes all fields. The control plane reads them at startup.
apiVersion: v1
kind: ConfigMap
metadata:
  name: gangway-gateway
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway
data:
  config.yaml: |
    dataPlane:
      replicas: 2
