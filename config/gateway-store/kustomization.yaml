# Same as config/gateway, with Valkey for the Gateways' rate limits, budgets and usage. It needs a default StorageClass:
#
#   kubectl apply -k config/gateway-store
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../gateway
- parameters.yaml
- claim.yaml
- service.yaml
- statefulset.yaml
patches:
- patch: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: GatewayClass
    metadata: {name: gangway}
    spec:
      parametersRef: {group: "", kind: ConfigMap, name: gangway-gateway-parameters, namespace: gangway-system}
