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
        name: InferencePool/demo/fail-close/8000
        protocol: HTTP1
      - model: true
        name: InferencePool/demo/fail-open/8000/H2C
        protocol: H2C
      - model: true
        name: InferencePool/demo/without-picker/8000
        protocol: HTTP1
      endpoints:
      - backend: InferencePool/demo/fail-close/8000
      - addresses:
        - address: 10.0.0.1
          port: 8000
        - address: 10.0.0.2
          port: 8000
        backend: InferencePool/demo/fail-open/8000/H2C
      - addresses:
        - address: 10.0.0.1
          port: 8000
        - address: 10.0.0.1
          port: 8001
        backend: InferencePool/demo/without-picker/8000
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
            - backend: InferencePool/demo/without-picker/8000
              weight: 1
            match:
              path:
                kind: Prefix
                value: /without-picker
            name: demo/route/0/0
          - backends:
            - backend: InferencePool/demo/fail-close/8000
              weight: 1
            match:
              path:
                kind: Prefix
                value: /fail-close
            name: demo/route/2/0
          - backends:
            - backend: InferencePool/demo/fail-open/8000/H2C
              weight: 1
            match:
              path:
                kind: Prefix
                value: /fail-open
            name: demo/route/1/0
          - match:
              path:
                kind: Prefix
                value: /missing
            name: demo/route/3/0
            status: 500
        name: "80"
inferencePools:
  demo/fail-close:
  - conditions:
    - 'Accepted=True Accepted: Requests fail with status 503 until the reference to
      the endpoint picker is valid, because endpointPickerRef.failureMode is FailClose'
    - 'ResolvedRefs=False InvalidExtensionRef: spec.endpointPickerRef: Service demo/picker
      does not exist'
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: demo
  demo/fail-open:
  - conditions:
    - 'Accepted=True Accepted: Each request is sent to the server with the fewest
      open requests'
    - 'ResolvedRefs=False InvalidExtensionRef: spec.endpointPickerRef: Service demo/picker
      does not exist'
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: demo
  demo/without-picker:
  - conditions:
    - 'Accepted=True Accepted: Each request is sent to the server with the fewest
      open requests'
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
    - 'ResolvedRefs=False BackendNotFound: spec.rules[3].backendRefs[0]: InferencePool
      demo/missing does not exist'
    parentRef:
      name: gateway
