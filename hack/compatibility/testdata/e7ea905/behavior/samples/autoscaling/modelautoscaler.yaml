# Scales the ModelServing in config/samples/llama-cpp based on its request load. Requires Gangway's own Gateway.
# A ServingGroup has two servers, which run 4 requests each, so the autoscaler adds a group for every 6 requests.
#
#   kubectl apply -f config/samples/llama-cpp -f config/samples/autoscaling
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata:
  name: chat
spec:
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: chat}
  minReplicas: 1
  maxReplicas: 2
