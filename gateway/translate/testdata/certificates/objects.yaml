# The test fills the Secret and the ConfigMap from each *.pem. These have certificates and keys that are only for tests.
apiVersion: v1
kind: Secret
metadata: {namespace: demo, name: tested}
---
apiVersion: v1
kind: ConfigMap
metadata: {namespace: demo, name: tested}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: gateway}
spec:
  gatewayClassName: gangway
  tls:
    backend: {clientCertificateRef: {name: tested}}
    frontend:
      default: {}
      perPort: [{port: 8443, tls: {validation: {caCertificateRefs: [{group: "", kind: ConfigMap, name: tested}]}}}]
  listeners:
  - {name: http, port: 80, protocol: HTTP}
  - {name: presents, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: tested}]}}
  - {name: validates, port: 8443, protocol: HTTPS, tls: {certificateRefs: [{name: certificate}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: route}
spec:
  parentRefs: [{name: gateway}]
  rules: [{backendRefs: [{name: a, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata: {namespace: demo, name: a}
spec:
  targetRefs: [{group: "", kind: Service, name: a}]
  validation: {hostname: a.example.com, caCertificateRefs: [{group: "", kind: ConfigMap, name: tested}]}
