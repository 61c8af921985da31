package admission

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// ModelServing returns the errors and warnings that Gangway's validating webhook would report for a new ModelServing
// or, if old is not nil, for an update. It does not check the Pod templates, because only the API server has the rules
// for them.
func ModelServing(ms, old *workloadv1alpha1.ModelServing, observed route.Input, volcano bool) (field.ErrorList, []validating.Warning) {
	state := clusterState(observed)
	if state.Volcano = validating.Absent; volcano {
		state.Volcano = validating.Present
	}
	if old == nil {
		return withoutUnknownFallback(validating.ModelServing(ms, state))
	}
	return withoutUnknownFallback(validating.ModelServingUpdate(ms, old, state))
}

// VLLMService returns the errors and warnings that Gangway's validating webhook would report for a new VLLMService or,
// if old is not nil, for an update.
func VLLMService(v, old *aiinfrav1alpha1.VLLMService, observed route.Input) (field.ErrorList, []validating.Warning) {
	if old == nil {
		return withoutUnknownFallback(validating.VLLMService(v, clusterState(observed)))
	}
	return withoutUnknownFallback(validating.VLLMServiceUpdate(v, old, clusterState(observed)))
}

// withoutUnknownFallback drops the warning about an unknown fallback model, which may be wrong here: a user's own
// HTTPRoute can serve that model name, and the plugin does not read those HTTPRoutes.
func withoutUnknownFallback(errs field.ErrorList, warnings []validating.Warning) (field.ErrorList, []validating.Warning) {
	return errs, slices.DeleteFunc(warnings, func(w validating.Warning) bool { return w.Rule == "fallback-unknown" })
}

// installedClass is the name of the GatewayClass that is installed with Gangway.
const installedClass = "gangway"

func clusterState(observed route.Input) validating.ClusterState {
	state := validating.ClusterState{GatewayAPI: validating.Present, NamespaceLabels: observed.NamespaceLabels, Claims: observed.Claims}
	// A Gateway that was not found may still exist, because manifest files can be incomplete and users may not be
	// allowed to read every Gateway. The preview then assumes a Gateway without a name, which says nothing about the
	// real Gateway.
	if observed.Gateway == nil || observed.Gateway.Name == "" {
		state.GatewayHidden = true
		return state
	}
	state.Gateway, state.ControllerName = observed.Gateway, observed.ControllerName
	// The controller is inferred from the class name, because the GatewayClass is rarely among a team's manifests and
	// many users are not allowed to read it.
	if state.ControllerName == "" && observed.Gateway.Spec.GatewayClassName == installedClass {
		state.ControllerName = names.GatewayController
	}
	return state
}
