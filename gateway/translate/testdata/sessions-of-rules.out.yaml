gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      http:
        attachedRoutes: 2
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
      - name: Service/demo/a/80/H2C
        protocol: H2C
      endpoints:
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80/H2C
      filters:
      - name: stored-responses
        policy: Gateway/demo/gateway
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - hosts:
        - domain: grpc.example.com
          routes:
          - backends:
            - backend: Service/demo/a/80/H2C
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
            session:
              header: true
              name: x-chat
              seed: other
        - domain: http.example.com
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /invalid
            name: demo/route/5/0
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /chat
            name: demo/route/3/0
            session:
              name: chat
              path: /chat
              seed: uid
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /root
            name: demo/route/4/0
            session:
              name: root
              seed: uid
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            - backend: Service/demo/a/80
              weight: 0
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
            session:
              lifetime: 3600000000000
              name: gangway-session-62ecb3dc
              permanent: true
              seed: uid
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/1/0
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/2/0
        name: "80"
routes:
  GRPCRoute demo/route:
  - conditions:
    - 'Accepted=True Accepted: The GRPCRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    - 'gangway.dev/IgnoredFields=True UnsupportedField: spec.rules[1].sessionPersistence.cookie.name
      (sessionName before Gateway API 1.7): "a; Domain=example.com" is not a valid
      name, or has another meaning in HTTP; use one such as x-session; spec.rules[2].sessionPersistence.header.name
      (sessionName before Gateway API 1.7): "content-length" is not a valid name,
      or has another meaning in HTTP; use one such as x-session; spec.rules[5].sessionPersistence.cookie.path:
      "/; Domain=example.com" must start with a slash, and contain only printable
      ASCII other than semicolons; use a path such as /chat'
    parentRef:
      name: gateway
