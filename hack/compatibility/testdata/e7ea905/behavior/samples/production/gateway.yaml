# A Gateway with HTTPS, on which all models require an API key. See docs/external-access.md. Replace llm.example.com with your host.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: llm
  annotations: {cert-manager.io/issuer: letsencrypt}
spec:
  gatewayClassName: gangway
  listeners:
  - name: http # Only for the redirect, and for Let's Encrypt challenges.
    protocol: HTTP
    port: 80
  - name: https
    protocol: HTTPS
    port: 443
    hostname: llm.example.com
    tls:
      certificateRefs: [{name: llm-tls}] # cert-manager writes this Secret.
---
# Requiring keys on the whole Gateway would also block Let's Encrypt, so this policy targets one listener.
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {name: keys}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm, sectionName: https}]
  apiKeys: {secret: api-keys}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: redirect-to-https}
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [llm.example.com] # Without the host, cert-manager's route would hide the redirect during each challenge.
  rules:
  - filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301}}]
