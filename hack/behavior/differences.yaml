# What the chart and the samples of the last release do differently in the checkout. No user may have to act on any of it.
#
# - release: 0.7.0   # the next one; the entry expires with it
#   reason: Why this changes, and why no user has to act.
#   differences:     # lines that the test reports; * stands for any text
#     - 'sglang-pair: objects: Pod *: spec: containers: sglang: args: adds "--enable-metrics"'
- release: 0.7.0
  reason: Turns on GPUs count quotas and queues. The upgrade of the chart grants these permissions, which only read.
  differences:
    - 'chart-everything: ClusterRole gangway-gateway: rules: adds {"apiGroups":[""],"resources":["limitranges","resourcequotas"],"verbs":["list"]}'
    - 'chart-everything: ClusterRole gangway-gateway: rules: adds {"apiGroups":["scheduling.volcano.sh"],"resources":["podgroups","queues"],"verbs":["list"]}'
- release: 0.7.0
  reason: The new alert fires only for a version that fails requests which the old version answers.
  differences:
    - 'chart-everything: PrometheusRule gangway: spec: groups: *: rules: adds {"alert":"ModelNewRevisionFails",*'
- release: 0.7.0
  reason: The download's script fetches additional repositories, and trusts authorities as curl does. Existing Pods and Deployments keep their script.
  differences:
    - '*: objects: Job *: containers: download: command: drops "a long text with the hash *"'
    - '*: objects: Job *: containers: download: command: adds "a long text with the hash *"'
    - '*: objects: *: initContainers: gangway-weights: command: drops "a long text with the hash *"'
    - '*: objects: *: initContainers: gangway-weights: command: adds "a long text with the hash *"'
