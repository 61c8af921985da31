# The clients of TestRecordAliases.
---
apiVersion: v1
kind: Secret
metadata: {namespace: default, name: api-keys}
stringData: {member: key-of-member, outsider: key-of-outsider}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: default, name: clients}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}]
  apiKeys: {secret: api-keys}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: default, name: private}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: private}]
  allowedClients: [member]
