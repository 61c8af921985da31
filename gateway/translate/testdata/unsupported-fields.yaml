# The fields of spec that are reported in the status instead of being translated.
# docs/conformance/README.md has this list.
Gateway: [defaultScope, listeners.filters, listeners.tls.options]
ListenerSet: [listeners.filters, listeners.tls.options]
HTTPRoute:
- useDefaultGateways
- rules.filters.extensionRef
- rules.filters.externalAuth
- rules.backendRefs.filters.cors
- rules.backendRefs.filters.extensionRef
- rules.backendRefs.filters.externalAuth
- rules.backendRefs.filters.requestRedirect
GRPCRoute: [useDefaultGateways, rules.filters.extensionRef, rules.backendRefs.filters.extensionRef]
TLSRoute: [useDefaultGateways]
TCPRoute: [useDefaultGateways]
UDPRoute: [useDefaultGateways]
BackendTLSPolicy: [options]
