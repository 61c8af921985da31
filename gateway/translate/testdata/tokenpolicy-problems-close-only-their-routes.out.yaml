gateways:
  demo/gateway:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      http:
        attachedRoutes: 4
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
          onLimit: reject
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/bad-entry
      - config:
          onLimit: reject
          reservedOutputTokens: 4096
          scope: apiKey
          tokensPerMinute: 100
        name: token-policy
        policy: TokenPolicy/demo/older
      - config:
          apiKeys: true
          onLimit: reject
          scope: apiKey
        name: token-policy
        policy: TokenPolicy/demo/younger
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
              policy: TokenPolicy/demo/bad-entry
            match:
              path:
                kind: Prefix
                value: /bad-entry
            name: demo/bad-entry/0/0
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            closed: TokenPolicy demo/no-secret cannot be enforced; see its status
            match:
              path:
                kind: Prefix
                value: /no-secret
            name: demo/no-secret/0/0
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            closed: TokenPolicy demo/younger cannot be enforced; see its status
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/older
            match:
              path:
                kind: Prefix
                value: /conflict
            name: demo/conflict/0/0
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /open
            name: demo/open/0/0
        name: "80"
policies:
  TokenPolicy demo/bad-entry:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted'
    - 'ResolvedRefs=False InvalidKeys: spec.apiKeys.secret: the Secret demo/bad-entry
      contains keys that are rejected with status 401 (1 of 1): the entry "bob" is
      empty; give it a key, or remove it'
  TokenPolicy demo/no-secret:
    demo/gateway:
    - 'Accepted=False Invalid: spec.apiKeys.secret: the Secret demo/missing does not
      exist; create it with an entry CLIENT=KEY for each client. Until then, its routes
      respond with status 503'
    - 'ResolvedRefs=False SecretNotFound: spec.apiKeys.secret: the Secret demo/missing
      does not exist; create it with an entry CLIENT=KEY for each client'
  TokenPolicy demo/no-target:
    demo/missing:
    - 'Accepted=False TargetNotFound: spec.targetRefs[0]: HTTPRoute demo/missing does
      not exist, or is not served by gangway.example/gateway; create it, or correct
      the name. The policy applies as soon as it is served'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/older:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Limits apply to each proxy
      Pod separately; set the Gateway''s parameter rateLimitStore to share them. All
      requests share one counter, unless a higher-level TokenPolicy has apiKeys.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/younger:
    demo/gateway:
    - 'Accepted=False Conflicted: spec.targetRefs[0]: TokenPolicy older takes precedence
      for the same target; merge the two, or delete one. Until then, its routes respond
      with status 503'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
routes:
  demo/bad-entry:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
  demo/conflict:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
  demo/no-secret:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
  demo/open:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
