GatewayAPIInferenceExtensionVersion: v1.6.2
apiVersion: gateway.networking.k8s.io/v1
date: "2027-01-10T04:05:28Z"
gatewayAPIChannel: standard
gatewayAPIVersion: v1.7.1
implementation:
  contact:
  - https://github.com/gangway-serving/gangway
  organization: gangway-serving
  project: gangway
  url: https://github.com/gangway-serving/gangway
  version: v0.10.0-dev
kind: ConformanceReport
mode: default
profiles:
- core:
    result: success
    statistics:
      Failed: 0
      Passed: 14
      Skipped: 0
  name: Gateway
  summary: Core tests succeeded.
