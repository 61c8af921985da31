gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=False ListenersNotResolved: These listeners have references that
      are not resolved: "https"; see their conditions'
    listeners:
      https:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'Programmed=False Invalid: The listener has no valid certificate'
        - 'ResolvedRefs=False InvalidCertificateRef: tls.certificateRefs[0]: Vault
          demo/certificate is in the API group "example.com", which is not supported
          for this kind; use a Secret'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
    snapshot:
      gateway:
        Name: gateway
        Namespace: demo
routes: {}
