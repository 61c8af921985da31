apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: gateway}
spec:
  gatewayClassName: gangway
  defaultScope: All
  allowedListeners: {namespaces: {from: Same}}
  tls: {frontend: {default: {validation: {caCertificateRefs: [{group: "", kind: ConfigMap, name: ca}]}}}}
  listeners:
  - {name: https, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: certificate}], options: {example.com/minimum: "1.3"}}}
  - {name: passthrough, port: 444, protocol: TLS, tls: {mode: Passthrough, certificateRefs: [{name: certificate}]}}
  - {name: terminate, port: 445, protocol: TLS, tls: {mode: Terminate, certificateRefs: [{name: certificate}]}}
  - {name: filtered, port: 80, protocol: HTTP, filters: {requests: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Filter, name: a}}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: ListenerSet
metadata: {namespace: demo, name: more}
spec:
  parentRef: {name: gateway}
  listeners:
  - {name: https, port: 8443, protocol: HTTPS, tls: {certificateRefs: [{name: certificate}], options: {example.com/minimum: "1.3"}}}
  - {name: filtered, port: 8080, protocol: HTTP, filters: {requests: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Filter, name: a}}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: route}
spec:
  parentRefs: [{name: gateway, sectionName: https}]
  hostnames: [http.example.com]
  useDefaultGateways: All
  rules:
  - backendRefs: [{name: a, port: 80}]
  - filters: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Filter, name: a}}]
  - backendRefs: [{name: a, port: 80, filters: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Filter, name: a}}]}]
  - filters: [{type: ExternalAuth, externalAuth: {protocol: HTTP, backendRef: {name: a, port: 80}}}]
  - backendRefs: [{name: a, port: 80, filters: [{type: ExternalAuth, externalAuth: {protocol: HTTP, backendRef: {name: a, port: 80}}}]}]
  - backendRefs: [{name: a, port: 80, filters: [{type: CORS, cors: {}}]}]
  - backendRefs: [{name: a, port: 80, filters: [{type: RequestRedirect, requestRedirect: {}}]}]
  - backendRefs: [{group: aiinfra.example.com, kind: VLLMService, name: qwen}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata: {namespace: demo, name: route}
spec:
  parentRefs: [{name: gateway, sectionName: https}]
  hostnames: [grpc.example.com]
  useDefaultGateways: All
  rules:
  - backendRefs: [{name: a, port: 80}]
  - filters: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Filter, name: a}}]
  - backendRefs: [{name: a, port: 80, filters: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Filter, name: a}}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: TLSRoute
metadata: {namespace: demo, name: route}
spec:
  useDefaultGateways: All
  rules:
  - backendRefs: [{name: a, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: TCPRoute
metadata: {namespace: demo, name: route}
spec:
  useDefaultGateways: All
  rules:
  - backendRefs: [{name: a, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: UDPRoute
metadata: {namespace: demo, name: route}
spec:
  useDefaultGateways: All
  rules:
  - backendRefs: [{name: a, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata: {namespace: demo, name: options}
spec:
  targetRefs: [{group: "", kind: Service, name: a}]
  options: {example.com/minimum: "1.3"}
  validation: {hostname: example.com, wellKnownCACertificates: System}
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata: {namespace: demo, name: model}
spec:
  targetRefs: [{group: aiinfra.example.com, kind: VLLMService, name: qwen}]
  validation: {hostname: example.com, wellKnownCACertificates: System}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: demo, name: qwen}
