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
      - balancing:
          healthCheck:
            healthyThreshold: 1
            interval: 10000000000
            path: /health
            timeout: 5000000000
            unhealthyThreshold: 3
          prefillDecode:
            minPromptBytes: 1024
            protocol: vLLM
            servers:
            - address: 10.0.0.1:8100
              group: llm-0
              role: prefill
            - address: 10.0.0.2:8000
              group: llm-0
              role: decode
        model: true
        name: ModelServing/demo/llm/8000
        protocol: HTTP1
        scaleToZero:
          hold: 300000000000
          idle: 900000000000
          maxHeld: 1000
          model: ModelServing/demo/llm
      - balancing:
          healthCheck:
            healthyThreshold: 1
            interval: 10000000000
            path: /health
            timeout: 5000000000
            unhealthyThreshold: 3
        model: true
        name: ModelServing/demo/llm/9090
        protocol: HTTP1
        scaleToZero:
          hold: 300000000000
          idle: 900000000000
          maxHeld: 1000
          model: ModelServing/demo/llm
      - balancing:
          healthCheck:
            healthyThreshold: 1
            interval: 10000000000
            path: /health
            timeout: 5000000000
            unhealthyThreshold: 3
          prefillDecode:
            minPromptBytes: 1024
            protocol: vLLM
            servers:
            - address: 10.0.0.1:8100
              group: llm-0
              role: prefill
            - address: 10.0.0.2:8000
              group: llm-0
              role: decode
        model: true
        name: Service/demo/llm/8000
        protocol: HTTP1
        scaleToZero:
          hold: 300000000000
          idle: 900000000000
          maxHeld: 1000
          model: ModelServing/demo/llm
      endpoints:
      - addresses:
        - address: 10.0.0.2
          port: 8000
        backend: ModelServing/demo/llm/8000
      - addresses:
        - address: 10.0.0.2
          port: 9090
        backend: ModelServing/demo/llm/9090
      - addresses:
        - address: 10.0.0.2
          port: 8000
        backend: Service/demo/llm/8000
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
            - backend: ModelServing/demo/llm/8000
              weight: 1
            - backend: ModelServing/demo/llm/9090
              weight: 1
            match:
              path:
                kind: Prefix
                value: /other
            name: demo/route/1/0
          - backends:
            - backend: Service/demo/llm/8000
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
        name: "80"
policies:
  BackendLBPolicy demo/model:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendLBPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
routes:
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
