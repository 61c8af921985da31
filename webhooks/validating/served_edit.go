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
type servedModel struct {
	// route contains the backend port, and the gatewayRef's model names and aliases.
	route route.Input
	// models lists gatewayRef.models, without the aliases. If it is empty, the route accepts requests for any model
	// name.
	models []string
	server *engine.Server
}

func (m servedModel) names() engine.Names { return m.server.NamesAt(m.route.Backend.Port) }

// routes reports whether the Gateway routes requests for the given model name to this model.
func (m servedModel) routes(name string) bool {
	return len(m.models) == 0 || slices.Contains(m.route.Models, name)
}

// requestedNames returns the model names that clients are known to request: the names in gatewayRef.models, or else the
// names that the engine serves.
func (m servedModel) requestedNames() []string {
	if len(m.models) > 0 {
		return m.models
	}
	return m.names().Base
}

// modelServingEditWarnings warns about an edit after which old and new Pods differ in their model names, port, weights
// or parser flags.
func modelServingEditWarnings(ms, old *workloadv1alpha1.ModelServing, s ClusterState) []Warning {
	ms, old = engineplugin.Expand(ms), engineplugin.Expand(old)
	servedModelOf := func(ms *workloadv1alpha1.ModelServing) (o servedModel) {
		if role, _ := findRole(ms, engine.RequestRole(ms)); role != nil && ms.Spec.GatewayRef != nil {
			o = servedModel{route.ForModelServing(ms), ptr.Deref(ms.Spec.GatewayRef.Models, nil), engine.ModelOf(ms).Entry(role)}
		}
		return o
	}
	return slices.Concat(editWarnings(servedModelOf(ms), servedModelOf(old), s), unpairedWeightsWarnings(ms, old, s), roleParserWarnings(ms, old))
}

// vllmServiceEditWarnings warns about an edit after which a VLLMService's old and new Pods differ in their model names,
// port or parser flags.
func vllmServiceEditWarnings(v, old *aiinfrav1alpha1.VLLMService, s ClusterState) []Warning {
	servedModelOf := func(v *aiinfrav1alpha1.VLLMService) (o servedModel) {
		if ref := v.Spec.GatewayRef; ref != nil {
			o = servedModel{route.ForVLLMService(v), ptr.Deref(ref.Models, nil), vllmServer(&v.Spec).Server}
		}
		return o
	}
	now, before := vllmServer(&v.Spec), vllmServer(&old.Spec)
	return append(editWarnings(servedModelOf(v), servedModelOf(old), s), parserWarnings(now.Server, before.Server, now.argsPath)...)
}

func editWarnings(now, before servedModel, s ClusterState) []Warning {
	switch {
	case now.server == nil || before.server == nil:
		return nil
	case s.hasForeignDataPlane():
		return append(otherGatewayNameWarnings(now, before), otherGatewayPortWarnings(now, before, s)...)
	default:
		return renameWarnings(now, before, s)
	}
}
