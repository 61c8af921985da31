gateways:
  demo/gateway:
    attachedListenerSets: 1
    conditions:
    - 'Accepted=True ListenersNotValid: These listeners are not accepted: "http-private",
      "https-private"; see their conditions'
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
      http-private:
        attachedRoutes: 1
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False UnsupportedValue: filters: "ExternalAuth" is not supported,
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
        attachedRoutes: 1
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=True Accepted: The listener is accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        - 'OverlappingTLSConfig=True OverlappingHostnames: Listener "https-private"
          has an overlapping hostname: requests on a connection for another listener
          fail with status 421'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      https-private:
        attachedRoutes: 1
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False UnsupportedValue: filters: "ExtensionRef" is not supported,
          so the listener is not served; remove all filters, and use a TokenPolicy
          to authenticate clients'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        - 'OverlappingTLSConfig=True OverlappingHostnames: Listener "https" has an
          overlapping hostname: requests on a connection for another listener fail
          with status 421'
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
      - chains:
        - secrets:
          - demo/certificate
          serverNames:
          - '*.example.com'
          table: 443/https
        - passthrough: true
          serverNames:
          - private.example.com
        port: 443
      secrets:
      - certificate: PEM
        key: PEM
        name: demo/certificate
      tables:
      - hosts:
        - domain: '*.example.com'
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
        - domain: a.team.example.com
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
        - domain: private.example.com
          routes:
          - match:
              path:
                kind: Prefix
                value: /
            name: misdirected
            status: 421
        name: 443/https
      - hosts:
        - domain: '*.example.com'
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
        - domain: '*.team.example.com'
          routes: []
        - domain: private.example.com
          routes: []
        - domain: public.team.example.com
          routes:
          - backends:
            - backend: Service/demo/a/80
              weight: 1
            match:
              path:
                kind: Prefix
                value: /
            name: demo/route/0/0
        name: "80"
listenerSets:
  demo/team:
    conditions:
    - 'Accepted=True ListenersNotValid: These listeners are not valid: "private";
      see their conditions'
    listeners:
      private:
        attachedRoutes: 1
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False UnsupportedValue: filters: "ExternalAuth" is not supported,
          so the listener is not served; remove all filters, and use a TokenPolicy
          to authenticate clients'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
        supportedKinds:
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: gateway.networking.k8s.io
          kind: GRPCRoute
      public:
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
routes:
  demo/route:
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      name: gateway
  - conditions:
    - 'Accepted=True Accepted: The HTTPRoute is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    parentRef:
      kind: ListenerSet
      name: team
