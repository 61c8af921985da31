# This collector confirms a record only after the destination has confirmed it. It must not have a batch processor.
receivers:
  otlp:
    protocols:
      http:
        endpoint: ${env:HTTP_ADDRESS}
exporters:
  otlp_http:
    endpoint: ${env:DESTINATION}
    # The default queue confirms records while they are only in the collector's memory.
    sending_queue: {enabled: false}
    # The Gateway retries, and reports the failure in its status.
    retry_on_failure: {enabled: false}
    # The Gateway waits 30 seconds for a response.
    timeout: 20s
service:
  pipelines:
    traces:
      receivers: [otlp]
      exporters: [otlp_http]
