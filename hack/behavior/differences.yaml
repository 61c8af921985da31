# What the chart and the samples of the last release do differently in the checkout. No user may have to act on any of it.
#
# - release: 0.8.0   # the next one; the entry expires with it
#   reason: Why this changes, and why no user has to act.
#   differences:     # lines that the test reports; * stands for any text
#     - 'sglang-pair: objects: Pod *: spec: containers: sglang: args: adds "--enable-metrics"'
- release: 0.8.0
  reason: Alert annotations use the standard terms. The names, expressions and labels of the alerts are unchanged.
  differences:
    - 'chart-everything: PrometheusRule gangway: spec: groups: *: rules: *: annotations: summary: was *'
    - 'chart-everything: PrometheusRule gangway: spec: groups: *: rules: *: annotations: description: was *'
    - 'chart-everything: PrometheusRule gangway-gateway: spec: groups: *: rules: *: annotations: summary: was *'
    - 'chart-everything: PrometheusRule gangway-gateway: spec: groups: *: rules: *: annotations: description: was *'
- release: 0.8.0
  reason: Dashboard titles, descriptions and legends use the standard terms. The queries are unchanged.
  differences:
    - 'chart-everything: ConfigMap gangway-dashboard: data: gangway.json: was "a long text with the hash *'
    - 'chart-everything: ConfigMap gangway-gateway-dashboard: data: gangway-gateway.json: was "a long text with the hash *'
- release: 0.8.0
  reason: The audit log has three new alerts. They cannot fire without auditLogEndpoint, because their metrics do not exist then.
  differences:
    - 'chart-everything: PrometheusRule gangway-gateway: spec: groups: gangway-gateway: rules: adds {"alert":"GangwayAuditLog*'
- release: 0.8.0
  reason: New Pod templates mount the compile cache of a hostPath without subPath. Existing Deployments keep their version.
  differences:
    - '*: objects: Deployment *: annotations: gangway.dev/pod-defaults: was "7", is "9"'
    - '*: objects: Deployment *: annotations: gangway.dev/pod-defaults: was "8", is "10"'
- release: 0.8.0
  reason: The roles can read Kueue's queues and DRA devices. The manager writes only the Workloads and labelled templates of its models.
  differences:
    - 'chart-*: ClusterRole gangway*: rules: adds {"apiGroups":["kueue.x-k8s.io"],*'
    - 'chart-*: ClusterRole gangway*: rules: adds {"apiGroups":["resource.k8s.io"],*'
- release: 0.8.0
  reason: New Pod templates probe every second for the same total time, and keep FlashInfer's kernels. Existing models keep their templates.
  differences:
    - '*: objects: *: startupProbe: periodSeconds: was 10, is 1'
    - '*: objects: *: startupProbe: failureThreshold: was 180, is 1800'
    - '*: objects: *: startupProbe: failureThreshold: was 360, is 3600'
    - '*: objects: *: env: adds {"name":"FLASHINFER_WORKSPACE_BASE",*'
    - '*: objects: Pod*: labels: modelserving.volcano.sh/revision: was *'
    - '*: objects: Pod *: labels: modelserving.volcano.sh/role-template-hash: was *'
