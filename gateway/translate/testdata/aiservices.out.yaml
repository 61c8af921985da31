gateways:
  demo/llm:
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
      - filter: provider/AIService/demo/claude
        model: true
        name: AIService/demo/claude/0
        protocol: HTTP1
      - model: true
        name: AIService/demo/unlabelled/0
        protocol: HTTP1
      - name: Service/demo/a/80
        protocol: HTTP1
      endpoints:
      - backend: AIService/demo/claude/0
      - backend: AIService/demo/unlabelled/0
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80
      filters:
      - config:
          backoff: 1000000
          drop:
          - top_p
          fallback: true
          format: anthropic
          header: X-Api-Key
          maxTokens: 4096
          model: haiku
          promptCache: 1h
          retries: 2
          set:
            metadata.user_id: "1"
            thinking:
              type: adaptive
          timeout: 1000000000
          url: https://api.example.com/v1
        name: provider
        policy: AIService/demo/claude
      gateway:
        Name: llm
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
            - backend: AIService/demo/claude/0
              weight: 0
            match:
              path:
                kind: Prefix
                value: /
            name: demo/chat/0/0
          - backends:
            - weight: 1
            - backend: AIService/demo/claude/0
              weight: 0
            match:
              path:
                kind: Prefix
                value: /
            name: demo/chat/1/0
          - backends:
            - backend: AIService/demo/claude/0
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/chat/2/0
          - backends:
            - backend: AIService/demo/unlabelled/0
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/chat/3/0
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/chat/4/0
            status: 500
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/chat/5/0
        name: "80"
  demo/web:
    conditions:
    - 'Accepted=True Accepted: The Gateway is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      http:
        attachedRoutes: 0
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
      gateway:
        Name: web
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - name: "80"
policies:
  AIService demo/claude:
    demo/llm:
    - 'Accepted=True Accepted: The AIService is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  AIService demo/unlabelled:
    demo/llm:
    - 'Accepted=False Invalid: spec.auth.secret: Secret certificate does not exist
      or is missing the label gangway.dev/ai-service; create it, and set the label
      to the endpoint''s host or to true'
    - 'ResolvedRefs=False InvalidSecretRef: spec.auth.secret: Secret certificate does
      not exist or is missing the label gangway.dev/ai-service; create it, and set
      the label to the endpoint''s host or to true'
  AIService demo/unused:
    demo/unused:
    - 'Accepted=False TargetNotFound: No route of a Gateway refers to the AIService;
      add it to a route''s backendRefs'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
routes:
  demo/chat:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=False BackendNotFound: spec.rules[1].backendRefs[0]: Service demo/deleted
      does not exist; spec.rules[4].backendRefs[0]: AIService other/claude is in another
      namespace; a ReferenceGrant there must allow HTTPRoutes of namespace demo; spec.rules[5].filters[0].requestMirror.backendRef:
      requests cannot be mirrored to an AIService; give it a weight in backendRefs;
      spec.rules[5].backendRefs[1]: AIService demo/deleted does not exist'
    parentRef:
      name: llm
