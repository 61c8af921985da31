# This file is not generated: controller-gen supports neither selectors nor match conditions.
#
# Only objects of Gangway depend on these webhooks. kube-system, which a cluster needs to
# start, and the namespace of Gangway are exempt.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: gangway-validating
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: webhook
webhooks:
- name: modelserving.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /validate-workload-serving-volcano-sh-v1alpha1-modelserving
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 5
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  # The deletion of an object completes while the webhook is not available.
  matchConditions:
  - name: not-being-deleted
    expression: "!has(object.metadata.deletionTimestamp)"
  rules:
  - apiGroups: [workload.serving.volcano.sh]
    apiVersions: [v1alpha1]
    resources: [modelservings]
    operations: [CREATE, UPDATE]
    scope: Namespaced
- name: modelserving-scale.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /validate-scale
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 5
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  # Only scaling up can make names too long. A Scale with 0 replicas has no replicas field.
  matchConditions:
  - name: scales-up
    expression: "has(object.spec.replicas) && (!has(oldObject.spec.replicas) || object.spec.replicas > oldObject.spec.replicas)"
  rules:
  - apiGroups: [workload.serving.volcano.sh]
    apiVersions: [v1alpha1]
    resources: [modelservings/scale]
    operations: [UPDATE]
    scope: Namespaced
- name: vllmservice.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /validate-aiinfra-example-com-v1alpha1-vllmservice
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 5
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  matchConditions:
  - name: not-being-deleted
    expression: "!has(object.metadata.deletionTimestamp)"
  rules:
  - apiGroups: [aiinfra.example.com]
    apiVersions: [v1alpha1]
    resources: [vllmservices]
    operations: [CREATE, UPDATE]
    scope: Namespaced
- name: eviction.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /validate-eviction
      port: 443
  # Nodes can be drained while the webhook is not available.
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: NoneOnDryRun
  timeoutSeconds: 5
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  # An Eviction does not have the labels of its Pod. The name is MODEL-GROUP-ROLE-REPLICA-INDEX.
  matchConditions:
  - name: named-like-a-role-pod
    expression: "request.name.matches('^.+-[0-9]+-[0-9]*[a-z][-a-z0-9]*-[0-9]+-[0-9]+$')"
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods/eviction]
    operations: [CREATE]
    scope: Namespaced
- name: policy.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /validate-policy
      port: 443
  # This webhook only warns.
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 5
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  rules:
  - apiGroups: [gangway.dev]
    apiVersions: [v1alpha1]
    resources: [aiservices, backendlbpolicies, modelautoscalers, tokenpolicies, wasmplugins]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [gateway.networking.k8s.io]
    apiVersions: [v1]
    resources: [backendtlspolicies]
    operations: [CREATE, UPDATE]
    scope: Namespaced
- name: guards.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /validate-guards
      port: 443
  # This webhook only warns.
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 5
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  matchConditions:
  - name: not-being-deleted
    expression: "!has(object.metadata.deletionTimestamp)"
  - name: model-gets-a-new-route
    expression: >-
      !(object.kind in ['ModelServing', 'VLLMService']) || has(object.spec.gatewayRef) &&
      (oldObject == null || !has(oldObject.spec.gatewayRef) || object.spec.gatewayRef != oldObject.spec.gatewayRef)
  - name: route-of-a-user-leads-to-a-model
    expression: >-
      object.kind != 'HTTPRoute' ||
      request.userInfo.username != 'system:serviceaccount:gangway-system:gangway' &&
      object.spec.rules.exists(rule, has(rule.backendRefs) &&
      rule.backendRefs.exists(backend, backend.kind in ['ModelServing', 'VLLMService', 'AIService', 'InferencePool']))
  - name: issuer-solves-challenges
    expression: "!object.kind.endsWith('Issuer') || has(object.spec.acme)"
  rules:
  - apiGroups: [gateway.networking.k8s.io]
    apiVersions: [v1]
    resources: [gateways, httproutes]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [gangway.dev]
    apiVersions: [v1alpha1]
    resources: [tokenpolicies]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [workload.serving.volcano.sh]
    apiVersions: [v1alpha1]
    resources: [modelservings]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [aiinfra.example.com]
    apiVersions: [v1alpha1]
    resources: [vllmservices]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [cert-manager.io]
    apiVersions: [v1]
    resources: [issuers, clusterissuers]
    operations: [CREATE, UPDATE]
    scope: "*"
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: gangway-mutating
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: webhook
webhooks:
- name: pod.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /mutate--v1-pod
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  sideEffects: None
  # After this time, Gangway creates its Pods without the webhook.
  timeoutSeconds: 2
  reinvocationPolicy: IfNeeded
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  # Only Pods of ServingGroups have both labels. The API server does not call this webhook for other Pods.
  objectSelector:
    matchExpressions:
    - key: modelserving.volcano.sh/name
      operator: Exists
    - key: modelserving.volcano.sh/group-name
      operator: Exists
  # The complete Pods of Gangway skip the webhook, so that they can be created while it is not available.
  matchConditions:
  - name: gated-or-not-created-by-gangway
    expression: >-
      request.userInfo.username != 'system:serviceaccount:gangway-system:gangway' ||
      has(object.metadata.annotations) && object.metadata.annotations.exists(key, key.startsWith('gangway.dev/inject='))
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods]
    operations: [CREATE]
    scope: Namespaced
- name: role-replicas.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /mutate-role-replicas
      port: 443
  # Without the webhook, the controller restores the number.
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 5
  reinvocationPolicy: IfNeeded
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  matchConditions:
  - name: not-being-deleted
    expression: "!has(object.metadata.deletionTimestamp)"
  - name: changes-role-replicas
    expression: >-
      object.spec.template.roles.exists(role,
      oldObject.spec.template.roles.exists(old, old.name == role.name && old.replicas != role.replicas))
  rules:
  - apiGroups: [workload.serving.volcano.sh]
    apiVersions: [v1alpha1]
    resources: [modelservings]
    operations: [UPDATE]
    scope: Namespaced
- name: replicas.gangway.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: gangway-webhook
      namespace: gangway-system
      path: /mutate-replicas
      port: 443
  # Without the webhook, the autoscaler adds the replicas again.
  failurePolicy: Ignore
  matchPolicy: Equivalent
  sideEffects: None
  timeoutSeconds: 5
  reinvocationPolicy: IfNeeded
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values: [kube-system, gangway-system]
  matchConditions:
  - name: not-being-deleted
    expression: "!has(object.metadata.deletionTimestamp)"
  - name: changes-replicas
    expression: "has(oldObject.spec.replicas) && (!has(object.spec.replicas) || object.spec.replicas != oldObject.spec.replicas)"
  - name: not-scaled-by-others
    expression: "object.kind != 'Scale' || has(request.options.fieldManager) && request.options.fieldManager == 'gangway-autoscaler'"
  rules:
  - apiGroups: [workload.serving.volcano.sh]
    apiVersions: [v1alpha1]
    resources: [modelservings, modelservings/scale]
    operations: [UPDATE]
    scope: Namespaced
  - apiGroups: [aiinfra.example.com]
    apiVersions: [v1alpha1]
    resources: [vllmservices, vllmservices/scale]
    operations: [UPDATE]
    scope: Namespaced
  - apiGroups: [gangway.dev]
    apiVersions: [v1alpha1]
    resources: [rolescalingadapters, rolescalingadapters/scale]
    operations: [UPDATE]
    scope: Namespaced
