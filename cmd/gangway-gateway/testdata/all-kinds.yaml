# All routes need the ReferenceGrant. Newer CRDs drop frontendValidation, backendTLS and idleTimeout, and
# each version keeps its own spelling of the session settings.
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: $ROUTES}
spec:
  controllerName: gangway.dev/gateway-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: $ROUTES, name: a}
spec:
  gatewayClassName: $ROUTES
  backendTLS: {clientCertificateRef: {name: a}}
  listeners:
  - {name: http, port: 80, protocol: HTTP}
  - {name: grpc, port: 81, protocol: HTTP}
  - {name: tls, port: 82, protocol: TLS, tls: {mode: Passthrough, frontendValidation: {caCertificateRefs: [{group: "", kind: ConfigMap, name: a}]}}}
  - {name: tcp, port: 83, protocol: TCP}
  - {name: udp, port: 84, protocol: UDP}
  - {name: mutual, port: 85, protocol: HTTPS, tls: {certificateRefs: [{name: a}], frontendValidation: {caCertificateRefs: [{group: "", kind: ConfigMap, name: a}]}}}
---
apiVersion: v1
kind: Service
metadata: {namespace: $BACKENDS, name: a}
spec:
  ports: [{name: tcp, port: 80}, {name: udp, port: 80, protocol: UDP}]
---
apiVersion: gateway.networking.k8s.io/$GRANT
kind: ReferenceGrant
metadata: {namespace: $BACKENDS, name: a}
spec:
  to: [{group: "", kind: Service}]
  from:
  - {group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: $ROUTES}
  - {group: gateway.networking.k8s.io, kind: GRPCRoute, namespace: $ROUTES}
  - {group: gateway.networking.k8s.io, kind: TLSRoute, namespace: $ROUTES}
  - {group: gateway.networking.k8s.io, kind: TCPRoute, namespace: $ROUTES}
  - {group: gateway.networking.k8s.io, kind: UDPRoute, namespace: $ROUTES}
---
apiVersion: gateway.networking.k8s.io/$POLICY
kind: BackendTLSPolicy
metadata: {namespace: $BACKENDS, name: a}
spec:
  targetRefs: [{group: "", kind: Service, name: a}]
  validation: {hostname: example.com, wellKnownCACertificates: System}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: $ROUTES, name: a}
spec:
  parentRefs: [{name: a, sectionName: http}]
  rules: [{sessionPersistence: {idleTimeout: 1m, sessionName: a, cookieConfig: {}, cookie: {name: a}}, backendRefs: [{namespace: $BACKENDS, name: a, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata: {namespace: $ROUTES, name: a}
spec:
  parentRefs: [{name: a, sectionName: grpc}]
  rules: [{sessionPersistence: {idleTimeout: 1m, sessionName: a, cookieConfig: {}, cookie: {name: a}}, backendRefs: [{namespace: $BACKENDS, name: a, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/$TLS
kind: TLSRoute
metadata: {namespace: $ROUTES, name: a}
spec:
  parentRefs: [{name: a, sectionName: tls}]
  hostnames: [example.com]
  rules: [{backendRefs: [{namespace: $BACKENDS, name: a, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/$TCP
kind: TCPRoute
metadata: {namespace: $ROUTES, name: a}
spec:
  parentRefs: [{name: a, sectionName: tcp}]
  rules: [{backendRefs: [{namespace: $BACKENDS, name: a, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/$TCP
kind: UDPRoute
metadata: {namespace: $ROUTES, name: a}
spec:
  parentRefs: [{name: a, sectionName: udp}]
  rules: [{backendRefs: [{namespace: $BACKENDS, name: a, port: 80}]}]
