# Scales the model qwen by its requests. It needs the Gateway of Gangway:
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/one-url -f config/samples/autoscaling
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata:
  name: qwen
spec:
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: qwen}
  minReplicas: 1
  maxReplicas: 8
  targetRequests: 24   # open and waiting requests for each replica
