# Proxy Pods run in their Gateway's namespace. Their Services do not expose the metrics port.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gangway-proxy
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
spec:
  namespaceSelector:
    any: true
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: gangway
    matchExpressions:
    - {key: gateway.networking.k8s.io/gateway-name, operator: Exists}
  podMetricsEndpoints:
  - port: admin
    relabelings:
    - {action: replace, targetLabel: job, replacement: gangway-proxy}
    - {action: replace, targetLabel: gateway, sourceLabels: [__meta_kubernetes_pod_label_gateway_networking_k8s_io_gateway_name]}
