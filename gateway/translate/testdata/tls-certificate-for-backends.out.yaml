gateways:
  demo/grant:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=False RefNotPermitted: spec.tls.backend.clientCertificateRef:
      Secret other/certificate is in another namespace; a ReferenceGrant there must
      allow Gateways of namespace demo'
    listeners:
      http:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
    snapshot:
      gateway:
        Name: grant
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - name: "80"
  demo/kind:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=False InvalidClientCertificateRef: spec.tls.backend.clientCertificateRef:
      ConfigMap demo/certificate is in the API group "", which is not supported for
      this kind; use a Secret'
    listeners:
      http:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
    snapshot:
      gateway:
        Name: kind
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - name: "80"
  demo/malformed:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=False InvalidClientCertificateRef: spec.tls.backend.clientCertificateRef:
      Secret demo/malformed must have a certificate in tls.crt and its private key
      in tls.key: tls: failed to find any PEM data in key input'
    listeners:
      http:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
    snapshot:
      gateway:
        Name: malformed
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - name: "80"
  demo/missing:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=False InvalidClientCertificateRef: spec.tls.backend.clientCertificateRef:
      Secret demo/missing does not exist'
    listeners:
      http:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
    snapshot:
      gateway:
        Name: missing
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - name: "80"
  demo/valid:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      http:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
    snapshot:
      clientCertificate: demo/certificate
      gateway:
        Name: valid
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      secrets:
      - certificate: PEM
        key: PEM
        name: demo/certificate
      tables:
      - name: "80"
routes: {}
