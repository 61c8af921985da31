# The exported Go names that are new since the last release. Each must be kept for ever, so each needs a reason.
- names: [plan/route.Input.StillAliases]
  reason: The planners of both kinds know which names their Pods have, and only package route can write an alias.
