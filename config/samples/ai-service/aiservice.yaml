# Anthropic serves the model claude, and is the fallback when the ModelServing in ../llama-cpp cannot serve a request.
#
#   kubectl create secret generic anthropic --from-literal=apiKey="$ANTHROPIC_API_KEY"
#   kubectl label secret anthropic gangway.dev/ai-service=api.anthropic.com
#   kubectl apply -f config/samples/llama-cpp -f config/samples/ai-service
#   kubectl patch ms/chat --type=merge -p 'spec: {gatewayRef: {fallback: claude}}'
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata:
  name: claude
spec:
  provider: anthropic
  model: claude-haiku-4-5
  endpoint: https://api.anthropic.com
  auth: {secret: anthropic}
  # This model rejects the parameter. Without this line, a request that contains it would be sent twice.
  parameters: {drop: [reasoning_effort]}
  retry: {maxRetries: 2}
