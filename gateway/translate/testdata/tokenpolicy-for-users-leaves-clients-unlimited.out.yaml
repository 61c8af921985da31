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
          onLimit: reject
          requestsPerMinute: 10
          scope: user
        name: token-policy
        policy: TokenPolicy/demo/users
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
              policy: TokenPolicy/demo/users
            match:
              path:
                kind: Prefix
                value: /
            name: demo/chat/0/0
        name: "80"
policies:
  TokenPolicy demo/clients:
    demo/gateway:
    - 'Accepted=False Conflicted: spec.targetRefs[0]: TokenPolicy users takes precedence
      for the same target; attach "clients" to a narrower target, such as a listener
      (sectionName) or an HTTPRoute; merging would drop the limits of one scope'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/users:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Limits apply to each proxy
      Pod separately; set the Gateway''s parameter rateLimitStore to share them. Each
      user gets the full limit, and no policy limits the total of each client; keep
      keys and per-client limits in a policy with scope: apiKey, and put per-user
      limits in a second policy on a narrower target, such as a listener (sectionName)
      or an HTTPRoute.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
routes:
  demo/chat:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
