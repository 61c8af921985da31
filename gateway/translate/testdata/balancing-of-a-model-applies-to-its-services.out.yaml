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
          hashHeader: x-user
          hashKey: Header
          queue:
            maxWaiting: 2000
            requestsPerServer: 4
            reservedFor: 1
            reservedPercent: 25
            timeout: 300000000000
          session:
            name: gangway-session-c40af511
            seed: uid
          type: ConsistentHash
        model: true
        name: Service/demo/llm-entry/80
        protocol: HTTP1
      - balancing:
          connectTimeout: 3000000000
          healthCheck:
            healthyThreshold: 4
            interval: 1000000000
            path: /health
            timeout: 2000000000
            unhealthyThreshold: 5
          idleTimeout: 9000000000
          maxInflight: 8
          outliers:
            baseEjection: 8000000000
            failures: 6
            interval: 7000000000
            maxPercent: 0
          queue:
            maxWaiting: 13
            requestsPerServer: 12
            reservedPercent: 15
            timeout: 14000000000
          slowStart: 60000000000
          timeouts:
            betweenTokens: 11000000000
            firstToken: 10000000000
          type: RoundRobin
        model: true
        name: Service/demo/llm-entry/81
        protocol: HTTP1
      - balancing:
          hashHeader: x-user
          hashKey: Header
          queue:
            maxWaiting: 2000
            requestsPerServer: 4
            reservedFor: 1
            reservedPercent: 25
            timeout: 300000000000
          session:
            name: gangway-session-dca3264f
            seed: uid
          sizing: {}
          type: ConsistentHash
        model: true
        name: VLLMService/demo/llm/8000
        protocol: HTTP1
      endpoints:
      - backend: Service/demo/llm-entry/80
      - backend: Service/demo/llm-entry/81
      - backend: VLLMService/demo/llm/8000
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
            - backend: Service/demo/llm-entry/80
              weight: 1
            - backend: Service/demo/llm-entry/81
              weight: 1
            - backend: VLLMService/demo/llm/8000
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
    demo/missing:
    - 'Accepted=False TargetNotFound: spec.targetRefs[1]: Service demo/missing does
      not exist, or is not served by gangway.example/gateway; create it, or correct
      the name. The policy applies as soon as it is served'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  BackendLBPolicy demo/port:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendLBPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  BackendLBPolicy demo/second:
    demo/gateway:
    - 'Accepted=False Conflicted: spec.targetRefs[0]: BackendLBPolicy model takes
      precedence for the same target; merge the two, or delete one'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
routes:
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
