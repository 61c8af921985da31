gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      http:
        attachedRoutes: 1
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
      backends:
      - name: Service/demo/a/80
        protocol: HTTP1
        tls:
          authorities: BackendTLSPolicy/demo/older
          serverName: older.example.com
      - name: Service/demo/ports/443
        protocol: HTTP1
        tls:
          authorities: BackendTLSPolicy/demo/x-port
          serverName: x-port.example.com
      endpoints:
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80
      - backend: Service/demo/ports/443
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      secrets:
      - authorities: PEM
        name: BackendTLSPolicy/demo/older
      - authorities: PEM
        name: BackendTLSPolicy/demo/x-port
      tables:
      - hosts:
        - domain: '*'
          routes:
          - backends:
            - backend: Service/demo/ports/443
              weight: 1
            match:
              path:
                kind: Prefix
                value: /ports-443
            name: demo/route/1/0
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /a-80
            name: demo/route/0/0
        name: "80"
policies:
  BackendTLSPolicy demo/older:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendTLSPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  BackendTLSPolicy demo/x-port:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendTLSPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  BackendTLSPolicy demo/y-port:
    demo/gateway:
    - 'Accepted=False Conflicted: spec.targetRefs[0]: BackendTLSPolicy x-port takes
      precedence for the same target; merge the two, or delete one'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  BackendTLSPolicy demo/younger:
    demo/gateway:
    - 'Accepted=False Conflicted: spec.targetRefs[0]: BackendTLSPolicy older takes
      precedence for the same target; merge the two, or delete one'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
routes:
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
