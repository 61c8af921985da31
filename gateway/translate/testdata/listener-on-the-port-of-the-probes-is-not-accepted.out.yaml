gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True ListenersNotValid: These listeners are not accepted: "probes";
      see their conditions'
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
      probes:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False PortUnavailable: Proxy Pods use port 18083 for their probes
          and metrics; use another port'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    snapshot:
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - name: "80"
routes: {}
