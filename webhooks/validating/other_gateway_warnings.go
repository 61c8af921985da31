package validating

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/rollout"
)

// These rules warn about rollouts that change a model's served names, port or weights. Gangway's own Gateway tracks
// these for each Pod. Another Gateway, or a router, treats all of a model's Pods as interchangeable, which they are not
// during such a rollout.

var (
	warnOtherGatewayNames = newRule(Rule{
		ID: "other-gateway-names", Effect: Warns, Field: "spec.gatewayRef",
		Requirement: "old and new Pods serve different model names, and this Gateway routes to both, so some requests return 404",
		Example:     "a new --served-model-name behind an Istio Gateway",
		Fix:         "first roll out both names in --served-model-name, then move the route and the clients to the new one, and only then drop the old one",
	})
	warnOtherGatewayPort = newRule(Rule{
		ID: "other-gateway-port", Effect: Warns, Field: "spec.gatewayRef",
		Requirement: "old and new Pods use different ports, but this Gateway supports only one, so requests can fail during the rollout",
		Example:     "a new port behind an Istio Gateway",
		Fix:         "keep the port, or first create a copy of the model with the new one, wait until it is available, and then delete this one",
	})
	warnUnpairedWeights = newRule(Rule{
		ID: "other-gateway-weights", Effect: Warns, Field: "spec.rolloutStrategy.type",
		Requirement: "RoleRollingUpdate mixes old and new weights in a ServingGroup, " +
			"and only Gangway's own data plane avoids pairing mismatched prefill and decode servers",
		Example: "new prefill and decode weights behind a router or an Istio Gateway",
		Fix:     "first change the type to ServingGroupRollingUpdate, and then the weights",
	})
)

// otherGatewayNameWarnings warns if clients request a model name that either the old or the new Pods reject. Without
// gatewayRef.models, the requested names are unknown, so it warns only if the edit both adds and drops a name, which
// leaves clients without a safe choice.
func otherGatewayNameWarnings(now, before servedModel) []Warning {
	oldNames, newNames := before.names(), now.names()
	added := slices.IndexFunc(now.requestedNames(), func(name string) bool { return oldNames.Refuses(name) && !newNames.Refuses(name) })
	dropped := slices.IndexFunc(before.requestedNames(), func(name string) bool {
		return newNames.Refuses(name) && !oldNames.Refuses(name) && now.routes(name)
	})
	isSafe := added < 0 && dropped < 0
	if len(now.models) == 0 {
		isSafe = added < 0 || dropped < 0
	}
	if isSafe {
		return nil
	}
	return []Warning{warnOtherGatewayNames.warn(field.NewPath("spec", "gatewayRef"), "%s", warnOtherGatewayNames.Fix)}
}

// otherGatewayPortWarnings warns if the route moves to a port that the old Pods do not listen on. It does not warn for
// a Gangway Gateway that runs Envoy, because Gangway's control plane still configures each Pod's port.
func otherGatewayPortWarnings(now, before servedModel, s ClusterState) []Warning {
	port := now.route.Backend.Port
	oldPodsHaveIt := port == before.route.Backend.Port || before.server.RequestPort(port, now.server) == port
	if oldPodsHaveIt || s.ControllerName == names.GatewayController {
		return nil
	}
	return []Warning{warnOtherGatewayPort.warn(field.NewPath("spec", "gatewayRef"),
		"keep port %d, or first create a copy of the model with port %d, wait until it is available, and then delete this one", before.route.Backend.Port, port)}
}

// unpairedWeightsWarnings warns if a RoleRollingUpdate would mix incompatible old and new prefill and decode servers in
// a ServingGroup, and something other than Gangway's proxy pairs them. The engine plugins must already have expanded
// both objects.
func unpairedWeightsWarnings(ms, old *workloadv1alpha1.ModelServing, s ClusterState) []Warning {
	isPairedByGangway := prefilldecode.Of(ms).Protocol != "" && !s.hasForeignDataPlane()
	if isPairedByGangway || !rollout.IsRoleRollingUpdate(&ms.Spec) {
		return nil
	}
	roles := kvTransferRoles(ms)
	if len(roles) < 2 {
		return nil
	}
	revisions := map[string]*pairing.Revision{
		"old": {Model: engine.ModelOf(old), RoleHashes: revision.TemplateOf(old).RoleHashes},
		"new": {Model: engine.ModelOf(ms), RoleHashes: revision.TemplateOf(ms).RoleHashes},
	}
	rule := pairing.New(nil, func(hash string) *pairing.Revision { return revisions[hash] })
	origin := func(role, hash string) pairing.Origin {
		return pairing.Origin{Role: role, Revision: hash, RoleHash: revisions[hash].RoleHashes[role]}
	}
	for _, a := range roles {
		if slices.ContainsFunc(roles, func(b string) bool { return a != b && !rule.Pairs(origin(a, "old"), origin(b, "new")) }) {
			return []Warning{warnUnpairedWeights.warn(field.NewPath("spec", "rolloutStrategy", "type"), "%s", warnUnpairedWeights.Fix)}
		}
	}
	return nil
}

// kvTransferRoles returns the roles whose engines transfer KV caches to each other.
func kvTransferRoles(ms *workloadv1alpha1.ModelServing) (roles []string) {
	model := engine.ModelOf(ms)
	for i := range model.Roles {
		if server := model.Entry(&model.Roles[i]); server.Phase != "" || server.Has("--kv-transfer-config", "--disaggregation-mode") {
			roles = append(roles, server.Role)
		}
	}
	return roles
}
