# The exported Go names that are new since the last release. Each must be kept for ever, so each needs a reason.
- names: [gateway/translate.Resources.Nodes]
  reason: The translation is pure, and only a Node shows that its Ready Pods are about to stop.
