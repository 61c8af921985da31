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
      tcp:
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
      - name: EndpointPicker/demo/picker/9002/H2C
        protocol: H2C
        tls:
          unverified: true
      - name: EndpointPicker/demo/picker/9003/H2C
        protocol: H2C
      - model: true
        name: InferencePool/demo/plain/8000
        picked: true
        protocol: HTTP1
      - model: true
        name: InferencePool/demo/secure/8000
        picked: true
        protocol: HTTP1
      - model: true
        name: InferencePool/demo/secure/8000/TCP
        protocol: TCP
      endpoints:
      - addresses:
        - address: 10.0.0.9
          port: 9002
        backend: EndpointPicker/demo/picker/9002/H2C
      - addresses:
        - address: 10.0.0.9
          port: 9003
        backend: EndpointPicker/demo/picker/9003/H2C
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: InferencePool/demo/plain/8000
      - addresses:
        - address: 10.0.0.1
          port: 8000
        backend: InferencePool/demo/secure/8000
      - backend: InferencePool/demo/secure/8000/TCP
      gateway:
        Name: gateway
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      - chains:
        - backends:
          - backend: InferencePool/demo/secure/8000/TCP
            weight: 1
        port: 81
      tables:
      - hosts:
        - domain: '*'
          routes:
          - backends:
            - backend: InferencePool/demo/secure/8000
              picker:
                backend: EndpointPicker/demo/picker/9002/H2C
              weight: 1
            match:
              path:
                kind: Prefix
                value: /secure
            name: demo/route/0/0
          - backends:
            - backend: InferencePool/demo/plain/8000
              picker:
                backend: EndpointPicker/demo/picker/9003/H2C
                failOpen: true
              weight: 1
            match:
              path:
                kind: Prefix
                value: /plain
            name: demo/route/1/0
        name: "80"
inferencePools:
  demo/plain:
  - conditions:
    - 'Accepted=True Accepted: The endpoint picker selects the server for each request'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: demo
  demo/secure:
  - conditions:
    - 'Accepted=True Accepted: The endpoint picker selects the server for each request'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
      namespace: demo
routes:
  TCPRoute demo/tcp:
  - conditions:
    - 'Accepted=True Accepted: The TCPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
      sectionName: tcp
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
      sectionName: http
