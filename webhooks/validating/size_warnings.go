package validating

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/webhooks/internal/maxsequences"
)

// These rules warn about a limit that exceeds the engine's capacity. A lower limit does not get a warning, because it
// is a valid way to get faster responses.
var (
	warnQueueSize = newRule(Rule{
		ID: "queue-size", Effect: Warns, Field: "spec.queue.requestsPerServer (BackendLBPolicy)",
		Requirement: "requests will wait in the engine, which does not queue them fairly",
		Example:     "requestsPerServer: 32 with --max-num-seqs=8",
		Fix:         "remove that field",
	})
	warnTargetSize = newRule(Rule{
		ID: "autoscaler-size", Effect: Warns, Field: "spec.targetRequests (ModelAutoscaler)",
		Requirement: "requests will have to wait before the autoscaler adds a replica",
		Example:     "targetRequests: 200 with --parallel 4",
		Fix:         "remove that field",
	})
)

// ModelSize warns if a ModelServing's or VLLMService's engines run fewer concurrent sequences than its BackendLBPolicy
// or ModelAutoscalers assume. balancing can be nil. scalers is keyed by the role that each autoscaler scales, with ""
// for the whole model.
func ModelSize(model metav1.Object, balancing *gangwayv1alpha1.BackendLBPolicy, scalers map[string]*gangwayv1alpha1.ModelAutoscaler) []Warning {
	path, sizes := field.NewPath("spec"), maxsequences.Of(model)
	warnings := queueSizeWarnings(balancing, model, path)
	for _, role := range slices.Sorted(maps.Keys(scalers)) {
		warnings = append(warnings, targetSizeWarnings(scalers[role], sizes.Replica(role, requestsPerServer(balancing)), path)...)
	}
	return warnings
}

func balancingSizeWarnings(p *gangwayv1alpha1.BackendLBPolicy, s PolicyState) (warnings []Warning) {
	for i := range p.Spec.TargetRefs {
		warnings = append(warnings, queueSizeWarnings(p, s.Targets[i].Model, field.NewPath("spec", "queue", "requestsPerServer"))...)
	}
	return warnings
}

func autoscalerSizeWarnings(a *gangwayv1alpha1.ModelAutoscaler, s PolicyState) []Warning {
	target, role := s.Targets[0], ""
	if adapter, isAdapter := target.Object.(*gangwayv1alpha1.RoleScalingAdapter); isAdapter {
		role = adapter.Spec.Role
	}
	replica := maxsequences.Of(target.Model).Replica(role, requestsPerServer(s.Balancing))
	return targetSizeWarnings(a, replica, field.NewPath("spec", "targetRequests"))
}

func queueSizeWarnings(p *gangwayv1alpha1.BackendLBPolicy, model metav1.Object, path *field.Path) []Warning {
	server := maxsequences.Of(model).Server()
	if !server.IsKnown() || requestsPerServer(p) <= server.Slots {
		return nil
	}
	return []Warning{warnQueueSize.warn(path, "a server of %q has %d slots, %s, but BackendLBPolicy %q has requestsPerServer %d: %s",
		clip(model.GetName()), server.Slots, server.Origin.Describe(), clip(p.Name), requestsPerServer(p), warnQueueSize.Fix)}
}

func targetSizeWarnings(a *gangwayv1alpha1.ModelAutoscaler, replica demand.Size, path *field.Path) []Warning {
	if !replica.IsKnown() || int(a.Spec.TargetRequests) <= replica.Slots {
		return nil
	}
	return []Warning{warnTargetSize.warn(path, "a replica has %d slots, %s, but ModelAutoscaler %q has targetRequests %d: %s",
		replica.Slots, replica.Origin.Describe(), clip(a.Name), a.Spec.TargetRequests, warnTargetSize.Fix)}
}

// requestsPerServer returns the policy's queue.requestsPerServer, or 0 if p is nil or does not set it.
func requestsPerServer(p *gangwayv1alpha1.BackendLBPolicy) int {
	if p == nil || p.Spec.Queue == nil {
		return 0
	}
	return int(p.Spec.Queue.RequestsPerServer)
}
