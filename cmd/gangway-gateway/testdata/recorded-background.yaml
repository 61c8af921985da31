# The clients of TestRecordBackgroundResponses.
---
apiVersion: v1
kind: Secret
metadata: {namespace: default, name: api-keys}
stringData: {early: key-of-early, late: key-of-late}
---
# Each answer has a million tokens of output, so two answers spend the budget.
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: default, name: clients}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}]
  apiKeys: {secret: api-keys}
  prices: [{model: priced, input: "0.20", output: "1.000001"}]
  budget: {per: Day, tokens: 1500000}
  userBudget: {per: Day, tokens: 1500000}
