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
      - filter: provider/AIService/demo/priced-above
        model: true
        name: AIService/demo/priced-above/0
        protocol: HTTP1
      - filter: provider/AIService/demo/priced-below
        model: true
        name: AIService/demo/priced-below/0
        protocol: HTTP1
      - filter: provider/AIService/demo/reserve
        model: true
        name: AIService/demo/reserve/0
        protocol: HTTP1
      - name: Service/demo/engine/80
        protocol: HTTP1
      - name: Service/demo/web/80
        protocol: HTTP1
      endpoints:
      - backend: AIService/demo/priced-above/0
      - backend: AIService/demo/priced-below/0
      - backend: AIService/demo/reserve/0
      - backend: Service/demo/engine/80
      - backend: Service/demo/web/80
      filters:
      - config:
          model: a
          url: https://api.example.com/v1
        name: provider
        policy: AIService/demo/priced-above
      - config:
          model: b
          url: https://api.example.com/v1
        name: provider
        policy: AIService/demo/priced-below
      - config:
          fallback: true
          model: c
          url: https://api.example.com/v1
        name: provider
        policy: AIService/demo/reserve
      - config:
          onLimit: reject
          scope: apiKey
          spending:
            budget:
              cost: "500"
              onLimit: reject
              per: Month
            gateway: demo/gateway
            prices:
              priced-above:
                cachedInput: "0.2"
                input: "0.2"
                output: "0.8"
        name: token-policy
        policy: TokenPolicy/demo/gateway
      - config:
          onLimit: reject
          scope: apiKey
          spending:
            gateway: demo/gateway
        name: token-policy
        policy: TokenPolicy/demo/only-usage
      - config:
          clients:
            alice: {}
          onLimit: reject
          scope: apiKey
          spending:
            clientBudgets:
              alice:
                cost: "5"
                onLimit: warn
                per: Day
            gateway: demo/gateway
            prices:
              demo/priced-below:
                input: "3"
        name: token-policy
        policy: TokenPolicy/demo/providers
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
            - backend: Service/demo/web/80
              weight: 1
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/gateway
            match:
              path:
                kind: Prefix
                value: /page
            name: demo/chat/1/0
          - backends:
            - backend: AIService/demo/priced-above/0
              weight: 1
            - backend: AIService/demo/priced-below/0
              weight: 1
            - backend: AIService/demo/reserve/0
              weight: 0
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/gateway
            - name: token-policy
              optional: true
              policy: TokenPolicy/demo/providers
            match:
              path:
                kind: Prefix
                value: /v1
            name: demo/chat/0/0
          - backends:
            - backend: Service/demo/engine/80
              weight: 1
            filters:
            - name: token-policy
              policy: TokenPolicy/demo/gateway
            - name: token-policy
              optional: true
              policy: TokenPolicy/demo/only-usage
            match:
              headers:
              - kind: Exact
                name: x-gateway-model-name
                value: qwen
              path:
                kind: Prefix
                value: /
            name: demo/chat/2/0
        name: "80"
policies:
  AIService demo/priced-above:
    demo/gateway:
    - 'Accepted=True Accepted: The AIService is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  AIService demo/priced-below:
    demo/gateway:
    - 'Accepted=True Accepted: The AIService is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  AIService demo/reserve:
    demo/gateway:
    - 'Accepted=True Accepted: The AIService is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/gateway:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Each proxy Pod counts
      usage only since it started; set the Gateway''s parameter rateLimitStore to
      persist usage. All requests share one budget, unless a higher-level TokenPolicy
      has apiKeys or jwt.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    - 'gangway.dev/UsageAtRisk=True NoStore: The Gateway has no rateLimitStore, so
      each proxy Pod grants each client the full budget and resets the amount spent
      when it restarts; set the Gateway parameter rateLimitStore, or the chart value
      gateway.store.enabled'
    - 'gangway.dev/UnpricedModels=True NoPrice: These models have no price, so they
      do not count toward cost budgets: AIService/demo/priced-below, AIService/demo/reserve,
      demo/engine. Add them to spec.prices, with input: "0" if they are free'
  TokenPolicy demo/only-usage:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Each proxy Pod counts
      usage only since it started; set the Gateway''s parameter rateLimitStore to
      persist usage.'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  TokenPolicy demo/providers:
    demo/gateway:
    - 'Accepted=True Accepted: The TokenPolicy is accepted. Each proxy Pod counts
      usage only since it started; set the Gateway''s parameter rateLimitStore to
      persist usage.'
    - 'ResolvedRefs=False UnknownClient: spec.clients: no request can be attributed
      to "alice", because no policy requires an API key or a token; add apiKeys or
      jwt to this policy, or to a policy above it'
    - 'gangway.dev/UsageAtRisk=True NoStore: The Gateway has no rateLimitStore, so
      each proxy Pod grants each client the full budget and resets the amount spent
      when it restarts; set the Gateway parameter rateLimitStore, or the chart value
      gateway.store.enabled'
    - 'gangway.dev/UnpricedModels=True NoPrice: These models have no price, so they
      do not count toward cost budgets: AIService/demo/reserve. Add them to spec.prices,
      with input: "0" if they are free'
routes:
  demo/chat:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
