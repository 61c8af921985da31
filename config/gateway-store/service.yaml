# While this Service exists, the control plane manages the Valkey users.
apiVersion: v1
kind: Service
metadata:
  name: gangway-gateway-store
  namespace: gangway-system
  labels:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway-store
spec:
  selector:
    app.kubernetes.io/name: gangway
    app.kubernetes.io/component: gateway-store
  ports:
  - name: valkey
    port: 6379
    targetPort: valkey
