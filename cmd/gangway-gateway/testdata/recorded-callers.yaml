# The input of TestRecordSaltsAndAuditLog. Objects with a uid are written to etcd as they are.
---
apiVersion: v1
kind: ConfigMap
metadata: {namespace: default, name: class-parameters}
data:
  auditLogEndpoint: http://127.0.99.7:28001
  auditLogSecret: audit-log
  auditLogOnFailure: Reject
  auditLogMaxRecordSize: 32Ki
  auditLogBufferSize: 8Mi
  auditLogExcludeModels: sandbox/*, default/excluded
  auditLogExcludeClients: default/load-test
---
apiVersion: v1
kind: Secret
metadata: {namespace: default, name: audit-log}
stringData: {Authorization: Basic of-the-audit-log}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: gangway}
spec:
  controllerName: gangway.dev/gateway-controller
  parametersRef: {group: "", kind: ConfigMap, namespace: default, name: class-parameters}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: default, name: llm}
spec:
  gatewayClassName: gangway
  listeners: [{name: http, port: 28080, protocol: HTTP}]
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: default, name: audited, uid: audited}
spec:
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {namespace: default, name: excluded, uid: excluded}
spec:
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: default, name: by-client}
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [by-client.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: audited, port: 28001}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: default, name: by-user}
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [by-user.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: audited, port: 28001}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: default, name: excluded}
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [excluded.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: excluded, port: 28001}]}]
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: default, name: clients}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}]
  apiKeys: {secret: api-keys}
  jwt: [{issuer: "https://127.0.99.1:28001", audiences: [llm]}]
  cacheIsolation: Client
  clients:
  - {name: chat-page, userHeader: X-User}
  - {name: batch, claimValues: ["system:serviceaccount:default:batch"]}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: default, name: users}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: by-user}]
  cacheIsolation: User
