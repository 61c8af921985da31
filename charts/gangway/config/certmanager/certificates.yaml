apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: gangway-ca
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
spec:
  isCA: true
  commonName: gangway-webhook-ca
  secretName: gangway-webhook-ca
  duration: 87600h # ten years
  renewBefore: 8760h
  privateKey:
    algorithm: ECDSA
    size: 256
    # With the same key, existing certificates stay valid after a renewal of the CA.
    rotationPolicy: Never
  issuerRef:
    kind: Issuer
    name: gangway-selfsigned
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: gangway-serving
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
spec:
  # This Secret differs from the one in self-managed mode, so that you can switch modes.
  secretName: gangway-webhook-cert
  duration: 2160h # ninety days
  renewBefore: 720h
  dnsNames:
  - gangway-webhook.gangway-system.svc
  - gangway-webhook.gangway-system.svc.cluster.local
  - gangway-metrics.gangway-system.svc
  usages: [digital signature, server auth]
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  issuerRef:
    kind: Issuer
    name: gangway-ca
