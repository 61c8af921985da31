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

// ModelServing returns the errors and warnings of Gangway's webhook for a new ModelServing or, if old is not nil, an
// update. The Pod templates are not checked, because the rules for them are those of the API server.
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

// VLLMService is ModelServing for VLLMServices.
func VLLMService(v, old *aiinfrav1alpha1.VLLMService, observed route.Input) (field.ErrorList, []validating.Warning) {
	if old == nil {
		return withoutUnknownFallback(validating.VLLMService(v, clusterState(observed)))
	}
	return withoutUnknownFallback(validating.VLLMServiceUpdate(v, old, clusterState(observed)))
}

// withoutUnknownFallback drops a warning that may be wrong: the HTTPRoutes of users, which can have the name, are not observed.
func withoutUnknownFallback(errs field.ErrorList, warnings []validating.Warning) (field.ErrorList, []validating.Warning) {
	return errs, slices.DeleteFunc(warnings, func(w validating.Warning) bool { return w.Rule == "fallback-unknown" })
}

// installedClass is the name of the GatewayClass that is installed with Gangway.
const installedClass = "gangway"

func clusterState(observed route.Input) validating.ClusterState {
	state := validating.ClusterState{GatewayAPI: validating.Present, NamespaceLabels: observed.NamespaceLabels, Claims: observed.Claims}
	// A Gateway that was not found may exist: files are incomplete, and users may not read all Gateways. The forecast then
	// gets an assumed Gateway without a name, which says nothing about the real one.
	if observed.Gateway == nil || observed.Gateway.Name == "" {
		state.GatewayHidden = true
		return state
	}
	state.Gateway, state.ControllerName = observed.Gateway, observed.ControllerName
	// The GatewayClass is rarely among a team's manifests, and many users may not read it.
	if state.ControllerName == "" && observed.Gateway.Spec.GatewayClassName == installedClass {
		state.ControllerName = names.GatewayController
	}
	return state
}
