# The VLLMService of TestRecordKueueWorkloads. Objects with a uid are written to etcd as they are.
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {namespace: default, name: models, uid: models}
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}, volumeName: models}
status: {phase: Bound}
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  namespace: default
  name: deployment
  labels: {kueue.x-k8s.io/queue-name: team, kueue.x-k8s.io/priority-class: serving}
spec:
  image: vllm/vllm-openai:v0.36.0
  modelPath: /models/qwen
  modelName: qwen
  resources: {limits: {nvidia.com/gpu: 1}}
  storage: {pvcName: models, mountPath: /models}
