# Same as config/gateway, but cert-manager issues the data plane's CA. The cert-manager CRDs must be installed first:
#
#   kubectl apply -k config/gateway-certmanager
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../gateway
- authority.yaml
