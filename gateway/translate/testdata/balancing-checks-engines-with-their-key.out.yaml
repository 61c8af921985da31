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
            generate: true
            healthyThreshold: 1
            interval: 10000000000
            model: qwen
            path: ""
            replaceAfter: 300000000000
            timeout: 5000000000
            unhealthyThreshold: 3
        filter: health-check-key/BackendLBPolicy/demo/a
        model: true
        name: VLLMService/demo/a/8000
        protocol: HTTP1
      - balancing:
          healthCheck:
            generate: true
            healthyThreshold: 1
            interval: 10000000000
            path: ""
            replaceAfter: 300000000000
            timeout: 5000000000
            unhealthyThreshold: 3
        model: true
        name: VLLMService/demo/b/8000
        protocol: HTTP1
      endpoints:
      - backend: VLLMService/demo/a/8000
      - backend: VLLMService/demo/b/8000
      filters:
      - name: health-check-key
        policy: BackendLBPolicy/demo/a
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
            - backend: VLLMService/demo/a/8000
              weight: 1
            - backend: VLLMService/demo/b/8000
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
        name: "80"
policies:
  BackendLBPolicy demo/a:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendLBPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
  BackendLBPolicy demo/b:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendLBPolicy is accepted. spec.healthCheck.replaceAfter
      has no effect for VLLMService b; give it a gatewayRef'
    - 'ResolvedRefs=False InvalidSecretRef: spec.healthCheck.apiKeySecret: Secret
      other does not exist or is missing the label gangway.dev/health-check=true;
      create and label it'
routes:
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
