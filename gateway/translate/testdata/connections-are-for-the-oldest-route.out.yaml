gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      tcp:
        attachedRoutes: 2
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: TCPRoute
    snapshot:
      backends:
      - name: Service/demo/a/80/TCP
        protocol: TCP
      endpoints:
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80/TCP
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - backends:
          - backend: Service/demo/a/80/TCP
            weight: 1
        port: 5432
routes:
  TCPRoute demo/newer:
  - conditions:
    - 'Accepted=True Accepted: The TCPRoute is accepted, but older routes receive
      the connections to these listeners: "tcp"'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
  TCPRoute demo/older:
  - conditions:
    - 'Accepted=True Accepted: The TCPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
