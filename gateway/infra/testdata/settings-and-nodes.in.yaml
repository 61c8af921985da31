apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: llm, namespace: ai, uid: llm-uid}
spec:
  gatewayClassName: gangway
  listeners:
  - {name: http, port: 80, protocol: HTTP}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: edge, namespace: gangway-system}
data:
  drainTimeout: 30m
  trustedHops: "1"
  trustedRanges: 10.0.0.0/8, fd00::/8
  proxyProtocol: "true"
  maxHeaderSize: 128Ki
  maxBodySize: 100Mi
  maxBufferedBodySize: 1.5Mi
  bodyBufferBudget: 1G
  maxConnections: "1000"
  clientTimeout: 90s
  upstreamIdleTimeout: 1s
  rateLimitStore: redis://valkey.ai.svc:6379/1
  rateLimitStoreSecret: valkey
  tracingEndpoint: grpc://collector.monitoring.svc:4317
  tracingSampleRatio: "0.1"
  auditLogEndpoint: https://langfuse.example.com/api/public/otel
  auditLogSecret: langfuse
  auditLogOnFailure: Reject
  auditLogMaxRecordSize: 2Mi
  auditLogBufferSize: 8Mi
  auditLogExcludeModels: team-a/chat, sandbox/*
  auditLogExcludeClients: ai/probe
  externalTrafficPolicy: Local
  imagePullSecrets: registry, mirror, registry
  priorityClassName: edge
  nodeSelector: "pool: edge"
  tolerations: "[{key: edge, operator: Exists}]"
  affinity: |
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: nvidia.com/gpu.present, operator: DoesNotExist}]}]
