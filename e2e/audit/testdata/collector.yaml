# Only the addresses and the path are set, so every limit has its default.
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: ${env:GRPC_ADDRESS}
      http:
        endpoint: ${env:HTTP_ADDRESS}
exporters:
  file:
    path: ${env:AUDIT_FILE}
service:
  pipelines:
    traces:
      receivers: [otlp]
      exporters: [file]
