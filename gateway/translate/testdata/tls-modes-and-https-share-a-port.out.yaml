gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=False ListenersNotResolved: These listeners have references that
      are not resolved: "invalid"; see their conditions'
    listeners:
      https:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        - 'OverlappingTLSConfig=True OverlappingHostnames: Listener "passthrough"
          has an overlapping hostname: requests on a connection for another listener
          fail with status 421'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      invalid:
        attachedRoutes: 1
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'Programmed=False Invalid: The listener has no valid certificate'
        - 'ResolvedRefs=False InvalidCertificateRef: tls.certificateRefs[0]: Secret
          demo/missing does not exist'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: TLSRoute
      passthrough:
        attachedRoutes: 1
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: TLSRoute
      terminate:
        attachedRoutes: 1
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: TLSRoute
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
        - secrets:
          - demo/certificate
          serverNames:
          - h.example.com
          table: 443/https
        - passthrough: true
          serverNames:
          - i.example.com
        - backends:
          - backend: Service/demo/a/80/TCP
            weight: 1
          passthrough: true
          serverNames:
          - '*.example.com'
        - backends:
          - backend: Service/demo/a/80/TCP
            weight: 1
          passthrough: true
          serverNames:
          - a.example.com
        - backends:
          - backend: Service/demo/a/80/TCP
            weight: 1
          secrets:
          - demo/certificate
          serverNames:
          - t.example.com
        port: 443
      secrets:
      - certificate: PEM
        key: PEM
        name: demo/certificate
      tables:
      - hosts:
        - domain: '*.example.com'
          routes:
          - match:
              path:
                kind: Prefix
                value: /
            name: misdirected
            status: 421
        - domain: h.example.com
          routes: []
        - domain: i.example.com
          routes:
          - match:
              path:
                kind: Prefix
                value: /
            name: misdirected
            status: 421
        - domain: t.example.com
          routes:
          - match:
              path:
                kind: Prefix
                value: /
            name: misdirected
            status: 421
        name: 443/https
routes:
  TLSRoute demo/all:
  - conditions:
    - 'Accepted=True Accepted: The TLSRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
