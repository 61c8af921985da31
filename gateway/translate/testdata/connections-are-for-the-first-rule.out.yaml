gateways:
  demo/llm:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      a:
        attachedRoutes: 1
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
        Name: llm
        Namespace: demo
      listeners:
      - chains:
        - backends:
          - backend: Service/demo/a/80/TCP
            weight: 1
        port: 80
routes:
  TCPRoute demo/a:
  - conditions:
    - 'Accepted=True Accepted: The TCPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    - 'gangway.dev/IgnoredFields=True UnsupportedField: spec.rules[1] has no effect,
      because the first rule receives all connections; move its backendRefs there'
    parentRef:
      name: llm
