apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: gangway-gateway-selfsigned
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway
spec:
  selfSigned: {}
---
# The control plane issues the proxy Pods' certificates itself. See docs/certificates.md.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: gangway-gateway-ca
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway
spec:
  isCA: true
  # This name matches the CA that Gangway issues itself, so that existing certificates stay valid.
  commonName: gangway-gateway-ca
  subject:
    organizations: [gangway]
  secretName: gangway-gateway-ca
  duration: 87600h # ten years
  renewBefore: 8760h
  privateKey:
    algorithm: ECDSA
    size: 256
    # With the same key, existing certificates stay valid after a renewal of the CA.
    rotationPolicy: Never
  issuerRef:
    kind: Issuer
    name: gangway-gateway-selfsigned
