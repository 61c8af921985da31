# A reasoning model. Behind Gangway's own Gateway, rollouts and scale-downs wait up to 30 minutes for its responses.
# An eviction gives open requests two minutes to finish.
#
#   kubectl apply -f config/samples/llama-cpp/gateway.yaml -f config/samples/long-answers
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: long-answers
spec:
  replicas: 2
  gatewayRef:
    name: llm
    sectionName: http
    host: reasoning.example.local
    drainSeconds: 120
    maxDrainSeconds: 1800
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: server
            image: registry.example/llm:1
            ports:
            - containerPort: 8000
