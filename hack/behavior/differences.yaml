# What the chart and the samples of the last release do differently in the checkout. No user may have to act on any of it.
#
# - release: 0.6.0   # the next one; the entry expires with it
#   reason: Why this changes, and why no user has to act.
#   differences:     # lines that the test reports; * stands for any text
#     - 'sglang-pair: objects: Pod *: spec: containers: sglang: args: adds "--enable-metrics"'
- release: 0.6.0
  reason: >-
    The init container for compile caches no longer needs a shell in the engine's image. A model that exists keeps its Pods until
    the user changes them.
  differences:
    - '*: objects: Deployment *: annotations: gangway.dev/pod-defaults: was "5", is "7"'
    - '*: objects: Deployment *: annotations: gangway.dev/pod-defaults: was "6", is "8"'
    - 'vllm: objects: Deployment smollm: spec: template: spec: initContainers: gangway-caches: command: drops *'
    - 'vllm: objects: Deployment smollm: spec: template: spec: initContainers: gangway-caches: command: adds *'
    - 'data-parallel: objects: Pod *: spec: initContainers: gangway-caches: command: drops *'
    - 'data-parallel: objects: Pod *: spec: initContainers: gangway-caches: command: adds *'
- release: 0.6.0
  reason: >-
    No model gives way to one of a lower priority, and a model that sleeps has no Pod that shows its priority. The chart and the
    kustomization grant the right with the upgrade, and only models with yieldSeconds need it.
  differences:
    - 'chart-everything: ClusterRole gangway-gateway: rules: adds {"apiGroups":["scheduling.k8s.io"],"resources":["priorityclasses"],"verbs":["list"]}'
- release: 0.6.0
  reason: >-
    The script of a download is packed into a quarter of its size. Only new Pods and Jobs get it, since no comparison includes it.
  differences:
    - '*: objects: Job *: containers: download: command: drops "a long text with the hash *"'
    - '*: objects: Job *: containers: download: command: adds "a long text with the hash *"'
    - '*: objects: *: initContainers: gangway-weights: command: drops "a long text with the hash *"'
    - '*: objects: *: initContainers: gangway-weights: command: adds "a long text with the hash *"'
