# Permissions for the leader election Lease and its Events.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gangway-gateway-leader-election
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [gangway-gateway]
  verbs: [get, update]
- apiGroups: [""]
  resources: [events]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gangway-gateway-leader-election
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: gangway-gateway-leader-election
subjects:
- kind: ServiceAccount
  name: gangway-gateway
  namespace: gangway-system
