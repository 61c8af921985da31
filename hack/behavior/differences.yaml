# What the checkout does differently from the last release. Each entry quotes its step from the next release in CHANGELOG.md.
# The section "manifests" is for the chart and the samples, and "edits" is for the Pods that an edit replaces.
#
# manifests:
# - step: To turn off SGLang's metrics, set
#   differences:     # lines that the test reports; * stands for any text
#   - 'sglang-pair: objects: Pod *: spec: containers: sglang: args: adds "--enable-metrics"'
