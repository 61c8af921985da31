# cert-manager gets the certificate of gateway.yaml from Let's Encrypt, and renews it. docs/https.md explains it.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: letsencrypt}
spec:
  acme:
    server: https://acme-v02.api.letsencrypt.org/directory
    privateKeySecretRef: {name: letsencrypt-account}
    solvers:
    - http01:
        gatewayHTTPRoute:
          parentRefs: [{kind: Gateway, name: llm, sectionName: http}]
