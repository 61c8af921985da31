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
        name: ModelServing/demo/loading/8000
        protocol: HTTP1
        scaleToZero:
          hold: 300000000000
          idle: 900000000000
          maxHeld: 1000
          model: ModelServing/demo/loading
      - model: true
        name: ModelServing/demo/stuck/8000
        protocol: HTTP1
        scaleToZero:
          hold: 300000000000
          idle: 900000000000
          maxHeld: 1000
          model: ModelServing/demo/stuck
          unschedulable: true
      - model: true
        name: VLLMService/demo/stuck/8000
        protocol: HTTP1
        scaleToZero:
          hold: 300000000000
          idle: 900000000000
          maxHeld: 1000
          model: VLLMService/demo/stuck
          unschedulable: true
      endpoints:
      - backend: ModelServing/demo/loading/8000
      - backend: ModelServing/demo/stuck/8000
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
            - backend: ModelServing/demo/stuck/8000
              weight: 1
            - backend: ModelServing/demo/loading/8000
              weight: 1
            - backend: VLLMService/demo/stuck/8000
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
