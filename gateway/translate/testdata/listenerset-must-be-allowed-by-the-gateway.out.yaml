gateways:
  demo/default:
    attachedListenerSets: 0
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
        Name: default
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      tables:
      - name: "80"
  demo/not-accepted:
    attachedListenerSets: 0
    conditions:
    - 'Accepted=False ListenersNotValid: These listeners are not accepted: "http";
      see their conditions'
    - 'Programmed=False Invalid: No listener is accepted'
    - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    listeners:
      http:
        attachedRoutes: 0
        conditions:
        - 'Conflicted=False NoConflicts: No other listener conflicts'
        - 'Accepted=False PortUnavailable: Proxy Pods use port 18083 for their probes
          and metrics; use another port'
        - 'Programmed=False Invalid: The listener is not accepted'
        - 'ResolvedRefs=True ResolvedRefs: All references are resolved'
    snapshot:
      gateway:
        Name: not-accepted
        Namespace: demo
  demo/selector:
    attachedListenerSets: 1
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
        Name: selector
        Namespace: demo
      listeners:
      - chains:
        - table: "80"
        port: 80
      - chains:
        - table: "82"
        port: 82
      tables:
      - name: "80"
      - name: "82"
listenerSets:
  demo/default:
    conditions:
    - 'Accepted=False NotAllowed: spec.allowedListeners of the Gateway does not allow
      the ListenerSet: from is "None"'
    - 'Programmed=False NotAllowed: spec.allowedListeners of the Gateway does not
      allow the ListenerSet: from is "None"'
    listeners: {}
  demo/not-accepted:
    conditions:
    - 'Accepted=False ParentNotAccepted: The Gateway is not accepted; see its conditions'
    - 'Programmed=False ParentNotAccepted: The Gateway is not accepted; see its conditions'
    listeners: {}
  demo/selector:
    conditions:
    - 'Accepted=False NotAllowed: spec.allowedListeners of the Gateway does not allow
      the ListenerSet: the selector "team=web" does not match the namespace''s labels'
    - 'Programmed=False NotAllowed: spec.allowedListeners of the Gateway does not
      allow the ListenerSet: the selector "team=web" does not match the namespace''s
      labels'
    listeners: {}
  other/selector:
    conditions:
    - 'Accepted=True Accepted: The ListenerSet is accepted'
    listeners:
      a:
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
routes: {}
