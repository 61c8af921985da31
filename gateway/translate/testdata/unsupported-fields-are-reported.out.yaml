gateways:
  demo/gateway:
    attachedListenerSets: 1
    conditions:
    - 'Accepted=True ListenersNotValid: These listeners are not accepted: "filtered";
      see their conditions'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    - 'gangway.dev/IgnoredFields=True UnsupportedField: spec.listeners[0].tls.options
      is not supported; remove it; spec.listeners[1].tls.certificateRefs has no effect
      with the mode Passthrough; remove it, or use Terminate; spec.tls.frontend of
      the Gateway has no effect on spec.listeners[2], so its clients do not need a
      certificate; use the protocol HTTPS; spec.defaultScope is not supported; routes
      must list the Gateway in spec.parentRefs'
    listeners:
      filtered:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False UnsupportedValue: filters: "ExtensionRef" is not supported,
          so the listener is not served; remove all filters, and use a TokenPolicy
          to authenticate clients'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      https:
        attachedRoutes: 2
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      passthrough:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: TLSRoute
      terminate:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: TLSRoute
    snapshot:
      backends:
      - name: Service/demo/a/80
        protocol: HTTP1
        tls:
          serverName: example.com
      - name: Service/demo/a/80/H2C
        protocol: H2C
        tls:
          serverName: example.com
      - model: true
        name: VLLMService/demo/qwen/8000
        protocol: HTTP1
      endpoints:
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: Service/demo/a/80/H2C
      - backend: VLLMService/demo/qwen/8000
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - clientValidation:
            authorities: tls/frontend/default
          secrets:
          - demo/certificate
          table: 443/https
        port: 443
      - chains:
        - passthrough: true
        port: 444
      - chains:
        - secrets:
          - demo/certificate
        port: 445
      - chains:
        - clientValidation:
            authorities: tls/frontend/default
          secrets:
          - demo/certificate
          table: 8443/demo/more/https
        port: 8443
      secrets:
      - certificate: PEM
        key: PEM
        name: demo/certificate
      - authorities: PEM
        name: tls/frontend/default
      tables:
      - hosts:
        - domain: grpc.example.com
          routes:
          - backends:
            - backend: Service/demo/a/80/H2C
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/route/1/0
            status: 503
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/route/2/0
            status: 503
        - domain: http.example.com
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/route/1/0
            status: 500
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/route/2/0
            status: 500
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/route/3/0
            status: 500
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/route/4/0
            status: 500
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/route/5/0
            status: 500
          - match:
              path:
                kind: Prefix
                value: /
            name: demo/route/6/0
            status: 500
          - backends:
            - backend: VLLMService/demo/qwen/8000
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/7/0
        name: 443/https
      - name: 8443/demo/more/https
listenerSets:
  demo/more:
    conditions:
    - 'Accepted=True ListenersNotValid: These listeners are not valid: "filtered";
      see their conditions'
    - 'gangway.dev/IgnoredFields=True UnsupportedField: spec.listeners[0].tls.options
      is not supported; remove it'
    listeners:
      filtered:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False UnsupportedValue: filters: "ExtensionRef" is not supported,
          so the listener is not served; remove all filters, and use a TokenPolicy
          to authenticate clients'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      https:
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
policies:
  BackendTLSPolicy demo/model:
    demo/gateway:
    - 'Accepted=False Invalid: spec.targetRefs has no Service; other kinds are not
      supported'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    - 'gangway.dev/IgnoredFields=True UnsupportedField: spec.targetRefs[0]: the kind
      VLLMService is not supported, so connections to qwen do not use TLS; use a Service'
  BackendTLSPolicy demo/options:
    demo/gateway:
    - 'Accepted=True Accepted: The BackendTLSPolicy is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    - 'gangway.dev/IgnoredFields=True UnsupportedField: spec.options is not supported;
      remove it'
routes:
  GRPCRoute demo/route:
  - conditions:
    - 'Accepted=True Accepted: The GRPCRoute is accepted'
    - 'ResolvedRefs=False InvalidKind: spec.rules[1].filters[0].extensionRef: filters
      of the kind Filter in group example.com are not supported, so requests fail
      with status 500; remove the filter; spec.rules[2].backendRefs[0].filters[0].extensionRef:
      filters of the kind Filter in group example.com are not supported, so requests
      fail with status 500; remove the filter'
    - 'gangway.dev/IgnoredFields=True UnsupportedField: spec.useDefaultGateways is
      not supported; list each Gateway in spec.parentRefs'
    parentRef:
      name: gateway
      sectionName: https
  TCPRoute demo/route:
  - conditions:
    - 'Accepted=False UnsupportedValue: spec.useDefaultGateways is not supported;
      list each Gateway in spec.parentRefs'
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: demo
  TLSRoute demo/route:
  - conditions:
    - 'Accepted=False UnsupportedValue: spec.useDefaultGateways is not supported;
      list each Gateway in spec.parentRefs'
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: demo
  UDPRoute demo/route:
  - conditions:
    - 'Accepted=False UnsupportedValue: spec.useDefaultGateways is not supported;
      list each Gateway in spec.parentRefs'
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: demo
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=False InvalidKind: spec.rules[1].filters[0].extensionRef: filters
      of the kind Filter in group example.com are not supported, so requests fail
      with status 500; remove the filter; spec.rules[2].backendRefs[0].filters[0].extensionRef:
      filters of the kind Filter in group example.com are not supported, so requests
      fail with status 500; remove the filter'
    - 'PartiallyInvalid=True UnsupportedValue: Dropped Rule 3, 4, 5, 6 (matching requests
      fail with status 500): spec.rules[3].filters[0].type: "ExternalAuth" is not
      supported; remove the filter; spec.rules[4].backendRefs[0].filters[0].type:
      "ExternalAuth" is not supported; remove the filter; spec.rules[5].backendRefs[0].filters:
      CORS is not supported in backendRefs; use the filters of the rule; spec.rules[6].backendRefs[0].filters:
      RequestRedirect is not supported in backendRefs; use the filters of a rule without
      backendRefs'
    - 'gangway.dev/IgnoredFields=True UnsupportedField: spec.useDefaultGateways is
      not supported; list each Gateway in spec.parentRefs'
    parentRef:
      name: gateway
      sectionName: https
