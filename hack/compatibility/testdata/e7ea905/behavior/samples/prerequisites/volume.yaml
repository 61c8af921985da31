# The claim that contains the model, and a volume in a directory of the node. On a cluster with dynamic
# provisioning, remove the volume and set storageClassName instead of volumeName.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: qwen-model-pvc
  namespace: ai-demo
spec:
  storageClassName: ""
  volumeName: qwen-model
  accessModes: [ReadOnlyMany]
  resources:
    requests:
      storage: 10Gi
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: qwen-model
spec:
  storageClassName: ""
  capacity:
    storage: 10Gi
  accessModes: [ReadOnlyMany]
  persistentVolumeReclaimPolicy: Retain
  hostPath:
    path: /data/models
