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
        name: InferencePool/demo/pool/8000
        protocol: HTTP1
      endpoints:
      - backend: InferencePool/demo/pool/8000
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
            - backend: InferencePool/demo/pool/8000
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
        name: "80"
inferencePools:
  demo/pool:
  - conditions:
    - 'Accepted=False InvalidSelector: spec.selector.matchLabels: "app=vllm,model"
      is not a valid label key; use a label that the Pods have, such as app'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: demo
routes:
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
