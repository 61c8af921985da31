gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True ListenersNotValid: These listeners are not accepted: "missing",
      "kind", "grant", "malformed"; see their conditions'
    - 'ResolvedRefs=False ListenersNotResolved: These listeners have references that
      are not resolved: "missing", "kind", "grant", "malformed", "one-is-valid"; see
      their conditions'
    listeners:
      grant:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False NoValidCACertificate: Client certificates cannot be validated:
          spec.tls.frontend of the Gateway: caCertificateRefs[0]: ConfigMap other/ca
          is in another namespace; a ReferenceGrant there must allow Gateways of namespace
          demo'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=False RefNotPermitted: spec.tls.frontend of the Gateway: caCertificateRefs[0]:
          ConfigMap other/ca is in another namespace; a ReferenceGrant there must
          allow Gateways of namespace demo'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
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
      kind:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False NoValidCACertificate: Client certificates cannot be validated:
          spec.tls.frontend of the Gateway: caCertificateRefs[0]: The kind "Service"
          of group "" is not supported; use a ConfigMap or Secret'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=False InvalidCACertificateKind: spec.tls.frontend of the Gateway:
          caCertificateRefs[0]: The kind "Service" of group "" is not supported; use
          a ConfigMap or Secret'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      malformed:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False NoValidCACertificate: Client certificates cannot be validated:
          spec.tls.frontend of the Gateway: caCertificateRefs[0]: Secret demo/malformed
          must contain CA certificates in ca.crt: it contains no PEM certificate'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=False InvalidCACertificateRef: spec.tls.frontend of the Gateway:
          caCertificateRefs[0]: Secret demo/malformed must contain CA certificates
          in ca.crt: it contains no PEM certificate'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      missing:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False NoValidCACertificate: Client certificates cannot be validated:
          spec.tls.frontend of the Gateway: caCertificateRefs[0]: ConfigMap demo/missing
          does not exist'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=False InvalidCACertificateRef: spec.tls.frontend of the Gateway:
          caCertificateRefs[0]: ConfigMap demo/missing does not exist'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      one-is-valid:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=False InvalidCACertificateRef: spec.tls.frontend of the Gateway:
          caCertificateRefs[0]: ConfigMap demo/missing does not exist'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
    snapshot:
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      - chains:
        - clientValidation:
            authorities: tls/frontend/4443
          secrets:
          - demo/certificate
          table: 4443/one-is-valid
        port: 4443
      secrets:
      - certificate: PEM
        key: PEM
        name: demo/certificate
      - authorities: PEM
        name: tls/frontend/4443
      tables:
      - name: 4443/one-is-valid
      - name: "80"
routes: {}
