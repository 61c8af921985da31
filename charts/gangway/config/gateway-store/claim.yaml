# This claim is not a volumeClaimTemplate, because an upgrade cannot change the size of a template.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: gangway-gateway-store
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway-store
  annotations:
    # Usage data is retained when Gangway is uninstalled.
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 8Gi
