# Adds permissions for ModelServings, VLLMServices and RoleScalingAdapters to the ClusterRoles view, edit and admin.
# Users who can view a model can also view the objects that Gangway creates for it, because kubectl gangway reads them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gangway-view
  labels:
    app.kubernetes.io/name: gangway
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [workload.serving.volcano.sh]
  resources: [modelservings, modelservings/status, modelservings/scale]
  verbs: [get, list, watch]
- apiGroups: [aiinfra.example.com]
  resources: [vllmservices, vllmservices/status, vllmservices/scale]
  verbs: [get, list, watch]
- apiGroups: [gangway.dev]
  resources: [aiservices, aiservices/status, backendlbpolicies, modelautoscalers, modelautoscalers/status, wasmplugins, wasmplugins/status]
  verbs: [get, list, watch]
- apiGroups: [gangway.dev]
  resources: [rolescalingadapters, rolescalingadapters/status, rolescalingadapters/scale, tokenpolicies]
  verbs: [get, list, watch]
- apiGroups: [scheduling.k8s.io, scheduling.volcano.sh]
  resources: [podgroups]
  verbs: [get, list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [gateways, httproutes]
  verbs: [get, list, watch]
- apiGroups: [monitoring.coreos.com]
  resources: [servicemonitors]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gangway-edit
  labels:
    app.kubernetes.io/name: gangway
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [workload.serving.volcano.sh]
  resources: [modelservings, modelservings/scale]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [gangway.dev]
  resources: [aiservices, backendlbpolicies, modelautoscalers, wasmplugins]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [aiinfra.example.com]
  resources: [vllmservices, vllmservices/scale]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [gangway.dev]
  resources: [rolescalingadapters, rolescalingadapters/scale, tokenpolicies]
  verbs: [create, update, patch, delete, deletecollection]
