# The input of TestRecordClients. Objects with a uid are written to etcd as they are.
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: gangway}
spec: {controllerName: gangway.dev/gateway-controller}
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
metadata: {namespace: default, name: priced, uid: priced}
spec:
  gatewayRef: {name: llm, sectionName: http, host: policies.example.com}
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: "llm:1", ports: [{containerPort: 28001}]}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: default
  name: priced
  ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: priced, uid: priced, controller: true}]
spec:
  parentRefs: [{name: llm, sectionName: http}]
  hostnames: [policies.example.com]
  rules: [{backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: priced}]}]
---
# Each answer has a million tokens of output. One answer spends the budgets of daily and monthly.
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: default, name: clients}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}]
  apiKeys: {secret: api-keys}
  jwt: [{issuer: "https://127.0.99.1:28001", audiences: [llm], userClaim: sub}]
  maxOutputTokens: 4096
  prices: [{model: priced, input: "0.20", output: "1.000001"}]
  clients:
  - {name: daily, budget: {per: Day, tokens: 1000000}}
  - {name: monthly, budget: {per: Month, cost: "1", allowFreeModels: true}}
  # Each user of these two clients spends their budget with three responses, except for erin, who needs only one.
  - {name: team, userBudget: {per: Day, tokens: 2500000}, users: [{name: erin, budget: {per: Day, tokens: 1000000}}]}
  - {name: chat-page, userHeader: X-User, userBudget: {per: Month, cost: "2.5"}}
  - {name: batch, claimValues: ["system:serviceaccount:default:batch"]}
