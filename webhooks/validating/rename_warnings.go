package validating

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/plan/route"
)

var warnNameDropped = newRule(Rule{
	ID: "rename-drops-name", Effect: Warns, Field: "spec.gatewayRef.aliases",
	Requirement: "the edit renames the model, so requests for the old name return 404 by the end of the rollout",
	Example:     "models: [qwen-2] becomes models: [qwen-3]",
	Fix:         "list the new name first in models, and keep the old one in aliases",
})

// renameWarnings warns if an edit gives a model a new name and drops a name that its Pods currently serve. It does not
// warn if a name is only removed, or if another model takes over the name.
func renameWarnings(now, before servedModel, s ClusterState) []Warning {
	oldNames, newNames := before.names(), now.names()
	// Also consider the engine's own names. An edit can rename the engine without changing the gatewayRef, whose names
	// the engine then rejects.
	candidates := slices.Concat(now.requestedNames(), newNames.Base)
	i := slices.IndexFunc(candidates, func(name string) bool {
		return !newNames.Refuses(name) && (oldNames.Refuses(name) || len(before.models) > 0 && slices.Contains(now.models, name) && !before.routes(name))
	})
	if i < 0 {
		return nil
	}
	for _, name := range before.requestedNames() {
		isAlias := len(now.models) > 0 && now.routes(name) && !slices.Contains(now.models, name)
		stillServes := isAlias || now.routes(name) && !newNames.Refuses(name)
		moves := slices.ContainsFunc(s.Claims, func(c route.Claim) bool { return slices.Contains(c.Models, name) })
		if !oldNames.Refuses(name) && !stillServes && !moves {
			return []Warning{warnNameDropped.warn(field.NewPath("spec", "gatewayRef", "aliases"),
				"list %q first in models, and keep %q in aliases", clip(candidates[i]), clip(name))}
		}
	}
	return nil
}
