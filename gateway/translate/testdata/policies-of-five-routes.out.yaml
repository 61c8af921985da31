gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      inner:
        attachedRoutes: 3
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      public:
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
      raw:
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
      - name: Service/demo/a/80
        protocol: HTTP1
      - name: Service/demo/a/80/TCP
        protocol: TCP
      - balancing:
          type: Random
        name: Service/demo/b/80
        protocol: HTTP1
      endpoints:
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80/TCP
      - backend: Service/demo/b/80
      filters:
      - config:
          onLimit: reject
          requestsPerMinute: 1000
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/p1
      - config:
          apiKeys: true
          onLimit: reject
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/p2
      - config:
          onLimit: reject
          reservedOutputTokens: 4096
          scope: apiKey
          tokensPerMinute: 200
        name: token-policy
        policy: TokenPolicy/demo/p4
      - config:
          onLimit: reject
          reservedOutputTokens: 4096
          scope: apiKey
          tokensPerMinute: 300
        name: token-policy
        policy: TokenPolicy/demo/p5
      - config:
          apiKeys: true
          onLimit: reject
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/p6
      - config:
          apiKeys: true
          onLimit: reject
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/p7
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      - chains:
        - table: "81"
        port: 81
      - chains:
        - backends:
          - backend: Service/demo/a/80/TCP
            weight: 1
        port: 82
      tables:
      - hosts:
        - domain: '*'
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/p1
            - name: token-policy
              policy: TokenPolicy/demo/p2
            match:
              path:
                kind: Prefix
                value: /one
            name: demo/one/0/0
        name: "80"
      - hosts:
        - domain: '*'
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            closed: TokenPolicy demo/p6 cannot be enforced; see its status
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/p1
            - name: token-policy
              policy: TokenPolicy/demo/p5
            match:
              path:
                kind: Prefix
                value: /three
            name: demo/three/0/0
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            closed: TokenPolicy demo/p7 cannot be enforced; see its status
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/p1
            match:
              path:
                kind: Prefix
                value: /four
            name: demo/four/0/0
          - backends:
            - backend: Service/demo/b/80
              weight: 1
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/p1
            - name: token-policy
              policy: TokenPolicy/demo/p4
            match:
              path:
                kind: Prefix
                value: /two
            name: demo/two/0/0
        name: "81"
policies:
  BackendLBPolicy demo/p8:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendLBPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  BackendLBPolicy demo/p9:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendLBPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/p1:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Limits apply to each proxy
      Pod separately; set the Gateway''s parameter rateLimitStore to share them. All
      requests share one counter, unless a higher-level TokenPolicy has apiKeys.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/p2:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/p3:
    demo/gateway:
    - 'Accepted=False Conflicted: spec.targetRefs[0]: TokenPolicy p4 takes precedence
      for the same target; merge the two, or delete one'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/p4:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Limits apply to each proxy
      Pod separately; set the Gateway''s parameter rateLimitStore to share them. All
      requests share one counter, unless a higher-level TokenPolicy has apiKeys.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/p5:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Limits apply to each proxy
      Pod separately; set the Gateway''s parameter rateLimitStore to share them. All
      requests share one counter, unless a higher-level TokenPolicy has apiKeys.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/p6:
    demo/gateway:
    - 'Accepted=False Conflicted: spec.targetRefs[0]: TokenPolicy p5 takes precedence
      for the same target; merge the two, or delete one. Until then, its routes respond
      with status 503'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/p7:
    demo/gateway:
    - 'Accepted=False TargetNotFound: spec.targetRefs[0]: HTTPRoute four has no rule
      with the name "old"; correct or remove sectionName. Until then, its routes respond
      with status 503'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
routes:
  TCPRoute demo/five:
  - conditions:
    - 'Accepted=True Accepted: The TCPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
      sectionName: raw
  demo/four:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
      sectionName: inner
  demo/one:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
      sectionName: public
  demo/three:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
      sectionName: inner
  demo/two:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
      sectionName: inner
