package validating

import (
	"slices"

	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/route"
)

// servedModel describes what one version of a ModelServing or VLLMService serves to clients: its route, its model names
// and its engine.
type offer struct {
	// route contains the backend port, and the gatewayRef's model names and aliases.
	route route.Input
	// models lists gatewayRef.models, without the aliases. If it is empty, the route accepts requests for any model
	// name.
	models []string
	server *engine.Server
}

func (o offer) names() engine.Names { return o.server.NamesAt(o.route.Backend.Port) }

// routes reports whether the Gateway routes requests for the given model name to this model.
func (o offer) routes(name string) bool {
	return len(o.models) == 0 || slices.Contains(o.route.Models, name)
}

// requestedNames returns the model names that clients are known to request: the names in gatewayRef.models, or else the
// names that the engine serves.
func (o offer) asked() []string {
	if len(o.models) > 0 {
		return o.models
	}
	return o.names().Base
}

// modelServingEditWarnings warns about an edit after which old and new Pods differ in their model names, port, weights
// or parser flags.
func modelServingEditWarnings(ms, old *workloadv1alpha1.ModelServing, s ClusterState) []Warning {
	ms, old = engineplugin.Expand(ms), engineplugin.Expand(old)
	offerOf := func(ms *workloadv1alpha1.ModelServing) (o offer) {
		if role, _ := findRole(ms, engine.RequestRole(ms)); role != nil && ms.Spec.GatewayRef != nil {
			o = offer{route.ForModelServing(ms), ptr.Deref(ms.Spec.GatewayRef.Models, nil), engine.ModelOf(ms).Entry(role)}
		}
		return o
	}
	return slices.Concat(editWarnings(offerOf(ms), offerOf(old), s), unpairedWeightsWarnings(ms, old, s), roleParserWarnings(ms, old))
}

// vllmServiceEditWarnings warns about an edit after which a VLLMService's old and new Pods differ in their model names,
// port or parser flags.
func vllmServiceEditWarnings(v, old *aiinfrav1alpha1.VLLMService, s ClusterState) []Warning {
	offerOf := func(v *aiinfrav1alpha1.VLLMService) (o offer) {
		if ref := v.Spec.GatewayRef; ref != nil {
			o = offer{route.ForVLLMService(v), ptr.Deref(ref.Models, nil), vllmServer(&v.Spec).Server}
		}
		return o
	}
	now, before := vllmServer(&v.Spec), vllmServer(&old.Spec)
	return append(editWarnings(offerOf(v), offerOf(old), s), parserWarnings(now.Server, before.Server, now.argsPath)...)
}

func editWarnings(now, before offer, s ClusterState) []Warning {
	switch {
	case now.server == nil || before.server == nil:
		return nil
	case s.hasForeignDataPlane():
		return append(otherGatewayNameWarnings(now, before), otherGatewayPortWarnings(now, before, s)...)
	default:
		return renameWarnings(now, before, s)
	}
}
