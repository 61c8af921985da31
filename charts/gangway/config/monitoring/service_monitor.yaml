# Prometheus requires permission to read the metrics, see docs/security.md.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: gangway
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gangway
      app.kubernetes.io/component: metrics
  endpoints:
  - port: metrics
    scheme: https
    # The namespace label refers to the ModelServing's namespace.
    honorLabels: true
    bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
    tlsConfig:
      serverName: gangway-metrics.gangway-system.svc
      ca:
        secret:
          name: gangway-webhook-tls # with cert-manager: gangway-webhook-cert
          key: ca.crt
