gateways:
  demo/gateway:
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
        - 'OverlappingTLSConfig=True OverlappingHostnames: Listener "rest" has an
          overlapping hostname: requests on a connection for another listener fail
          with status 421'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      rest:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        - 'OverlappingTLSConfig=True OverlappingHostnames: Listener "a" has an overlapping
          hostname: requests on a connection for another listener fail with status
          421'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
    snapshot:
      backends:
      - name: Service/demo/a/80
        protocol: HTTP1
      endpoints:
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - secrets:
          - demo/certificate
          serverNames:
          - a.example.com
          table: 443/a
        - secrets:
          - demo/certificate
          table: 443/rest
        port: 443
      secrets:
      - certificate: PEM
        key: PEM
        name: demo/certificate
      tables:
      - hosts:
        - domain: '*'
          routes:
          - match:
              path:
                kind: Prefix
                value: /
            name: misdirected
            status: 421
        - domain: a.example.com
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/a/0/0
        name: 443/a
      - hosts:
        - domain: a.example.com
          routes:
          - match:
              path:
                kind: Prefix
                value: /
            name: misdirected
            status: 421
        name: 443/rest
routes:
  demo/a:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
      sectionName: a
