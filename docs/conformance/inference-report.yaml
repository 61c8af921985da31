GatewayAPIInferenceExtensionVersion: v1.5.0
apiVersion: gateway.networking.k8s.io/v1
date: "2026-12-27T05:51:17Z"
gatewayAPIChannel: standard
gatewayAPIVersion: v1.5.1
implementation:
  contact:
  - https://github.com/gangway-serving/gangway
  organization: gangway-serving
  project: gangway
  url: https://github.com/gangway-serving/gangway
  version: v0.0.0-20261227053559-e0fa75369d28
kind: ConformanceReport
mode: default
profiles:
- core:
    result: success
    statistics:
      Failed: 0
      Passed: 13
      Skipped: 0
  name: Gateway
  summary: Core tests succeeded.
