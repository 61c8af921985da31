# What the checkout does differently from the last release. The section "manifests" is for the chart and the samples, and
# "edits" is for the Pods that an edit replaces. Each entry quotes its step from the next release in CHANGELOG.md, and lists
# the lines that the test reports. In those lines, * stands for any text.
manifests:
- step: The annotation `gangway.dev/pod-defaults` and the field `status.podDefaults` are no longer written, so remove them from scripts
  differences:
  - '*: objects: Deployment *: annotations: gangway.dev/pod-defaults: drops *'
