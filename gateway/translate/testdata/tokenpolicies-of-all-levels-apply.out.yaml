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
      endpoints:
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80
      filters:
      - config:
          apiKeys: true
          clients:
            alice:
              maxOpenRequests: 2
              priority: -1
            typo:
              priority: 1
          onLimit: reject
          priority: 0
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/keys
      - config:
          burst: 1.5
          onLimit: reject
          requestsPerMinute: 10
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/listener
      - config:
          maxOpenRequests: 4
          onLimit: reject
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/open
      - config:
          onLimit: queue
          queueLength: 100
          queueSeconds: 60
          reservedOutputTokens: 4096
          scope: model
          tokensPerMinute: 100
        name: token-policy
        policy: TokenPolicy/demo/route
      - config:
          onLimit: warn
          reservedOutputTokens: 4096
          scope: user
          tokensPerHour: 100
        name: token-policy
        policy: TokenPolicy/demo/rule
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
            - backend: Service/demo/a/80
              weight: 1
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/keys
            - name: token-policy
              policy: TokenPolicy/demo/listener
            - name: token-policy
              policy: TokenPolicy/demo/route
            - name: token-policy
              optional: true
              policy: TokenPolicy/demo/rule
            match:
              path:
                kind: Prefix
                value: /chat
            name: demo/chat/0/0
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/keys
            - name: token-policy
              policy: TokenPolicy/demo/listener
            - name: token-policy
              policy: TokenPolicy/demo/route
            - name: token-policy
              policy: TokenPolicy/demo/open
            match:
              path:
                kind: Prefix
                value: /open
            name: demo/chat/1/0
        name: "80"
policies:
  TokenPolicy demo/keys:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. maxOpenRequests applies
      to each proxy Pod separately.'
    - 'ResolvedRefs=False UnknownClient: spec.clients[1].name: the Secret demo/keys
      has no entry "typo"; add it there, or correct the name'
  TokenPolicy demo/listener:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Limits apply to each proxy
      Pod separately; set the Gateway''s parameter rateLimitStore to share them. All
      requests share one counter, unless a higher-level TokenPolicy has apiKeys.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/open:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. maxOpenRequests applies
      to each proxy Pod separately. All requests share one counter, unless a higher-level
      TokenPolicy has apiKeys.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/route:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Limits apply to each proxy
      Pod separately; set the Gateway''s parameter rateLimitStore to share them.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/rule:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Limits apply to each proxy
      Pod separately; set the Gateway''s parameter rateLimitStore to share them.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
routes:
  demo/chat:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
