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
      - model: true
        name: VLLMService/demo/loading/8000
        protocol: HTTP1
      - model: true
        name: VLLMService/demo/none/8000
        protocol: HTTP1
      - model: true
        name: VLLMService/demo/sleeping/8000
        protocol: HTTP1
      - model: true
        name: VLLMService/demo/stuck/8000
        protocol: HTTP1
      endpoints:
      - addresses:
        - address: 10.0.0.1
          draining: true
          port: 8000
        backend: VLLMService/demo/loading/8000
      - backend: VLLMService/demo/none/8000
      - addresses:
        - address: 10.0.0.4
          draining: true
          port: 8000
        backend: VLLMService/demo/sleeping/8000
      - backend: VLLMService/demo/stuck/8000
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - hosts:
        - domain: '*'
          routes:
          - backends:
            - backend: VLLMService/demo/loading/8000
              weight: 1
            - backend: VLLMService/demo/stuck/8000
              weight: 1
            - backend: VLLMService/demo/none/8000
              weight: 1
            - backend: VLLMService/demo/sleeping/8000
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
        name: "80"
routes:
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
