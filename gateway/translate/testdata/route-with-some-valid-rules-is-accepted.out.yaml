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
          - match:
              path:
                kind: Prefix
                value: /bad
            name: demo/a/0/0
            status: 500
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/a/1/0
        name: "80"
routes:
  demo/a:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    - 'PartiallyInvalid=True UnsupportedValue: Dropped Rule 0 (matching requests fail
      with status 500): spec.rules[0].filters[0].type: "ExternalAuth" is not supported;
      remove the filter'
    parentRef:
      name: gateway
