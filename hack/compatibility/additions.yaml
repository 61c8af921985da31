# The exported Go names that are new since the last release. Each must be kept for ever, so each needs a reason.
- names: [plan/route.Input.StillAliases]
  reason: The planners of both kinds know which names their Pods have, and only package route can write an alias.
- names: [plan/explain.Observed.Capacity, cmd/kubectl-gangway/observe.Model.Capacity]
  reason: The answers are pure, so the nodes and Pods that say why a model has no room must be a part of their input.
- names: [cmd/kubectl-gangway/preview.Object.Room]
  reason: The output of plan -o json has everything that the text has, and this type is its format.
- names: [gateway/source.Options.HTTPProxy, gateway/translate.Resources.HTTPProxy]
  reason: The flags of the control plane name the proxy, the source reads its Secret, and the translator gives it to data planes.
- names: ["proxy/routing.(*Model).Matches"]
  reason: Several routes match a shared alias, and Routes.Match returns only the first.
