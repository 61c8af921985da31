package change

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/state"
)

// versions holds three versions of a model: the version before a rollback, the target revision, and the rollback's
// result so far. The rollback compares them to decide which model names and port the gatewayRef needs.
type versions struct {
	// ms is the model with the target revision's template and settings, but still with the newer model names. The route
	// field is the route of ms, and the restored field is its version.
	ms       *workloadv1alpha1.ModelServing
	route    engine.Route
	restored version
	// newer is the version before the rollback.
	newer version
	// The earlier field is the version of the target revision. earlierRoute is the route from which an engine plugin
	// derived that revision's flags, or nil if the revision has no engine plugin.
	earlier      version
	earlierRoute *engine.Route
	// recorded is the gatewayRef that the target revision was last used with, or nil if the revision had none or did
	// not record it.
	recorded *workloadv1alpha1.GatewayReference
}

func aliasesOf(ms *workloadv1alpha1.ModelServing) []string {
	if ms.Spec.GatewayRef == nil {
		return nil
	}
	return ptr.Deref(ms.Spec.GatewayRef.Aliases, nil)
}

// hasOtherFlags reports whether an engine plugin would derive different flags for the restored template than the target
// revision has, because the route has changed since.
func (v versions) hasOtherFlags() bool {
	return v.earlierRoute != nil && !equality.Semantic.DeepEqual(*v.earlierRoute, v.route) &&
		!maps.Equal(v.restored.template.RoleHashes, v.earlier.template.RoleHashes)
}

// losesName reports whether, after the rollback, requests for a model name in the current gatewayRef would fail or be
// served by different weights.
func (v versions) losesName() bool {
	isLost := func(name string) bool {
		return v.isNewAdapter(name) || v.restored.names.Lacks(name, v.newer.names) && !v.newer.names.Lacks(name)
	}
	return slices.ContainsFunc(v.route.Models, isLost) || v.portOf(v.restored) != v.route.Port
}

// isNewerModel reports whether name refers to the base model of the newer version, as opposed to a LoRA adapter. A
// router does not list the names that it serves, so in that case a name that the earlier engine rejects also counts.
func (v versions) isNewerModel(name string) bool {
	return slices.Contains(v.newer.names.Base, name) || len(v.newer.names.Base) == 0 && v.earlier.names.Refuses(name) && !v.newer.names.Lacks(name)
}

func (v versions) isNewAdapter(name string) bool {
	_, newName := v.renamedAdapter()
	return name == newName || slices.Contains(v.newer.names.Adapters, name) && v.earlier.names.Lacks(name, v.newer.names)
}

// renamedAdapter detects a LoRA adapter that was renamed since the target revision, and returns its old and new names.
// Both are empty unless exactly one of the target's adapters is gone and the first name in gatewayRef.models is a new
// adapter.
func (v versions) renamedAdapter() (from, to string) {
	replaced := slices.DeleteFunc(slices.Clone(v.earlier.names.Adapters), v.newer.names.Lists)
	added := slices.DeleteFunc(slices.Clone(v.newer.names.Adapters), v.earlier.names.Lists)
	if len(replaced) != 1 || len(v.route.Models) == 0 || !slices.Contains(added, v.route.Models[0]) {
		return "", ""
	}
	return replaced[0], v.route.Models[0]
}

// portOf returns the value of gatewayRef.port that reaches the given version's server, or 0 if the field should not be
// set.
func (v versions) portOf(other version) int32 {
	if v.route.Port == 0 || v.recorded != nil {
		return v.route.Port // The default port works for every version, and a recorded port has already been restored.
	}
	return other.server.RequestPort(v.route.Port, v.newer.server)
}

// earlierFields returns the gatewayRef fields that must change to fit the target revision, as JSON values. A nil value
// means that the field must be removed.
func (v versions) earlierFields(observed state.Snapshot) (map[string]any, error) {
	models, aliases, err := v.earlierNames(observed)
	if err != nil {
		return nil, err
	}
	fields := map[string]any{}
	setList := func(field string, before, after []string) {
		if slices.Equal(before, after) {
			return
		}
		fields[field] = nil
		for _, name := range after {
			list, _ := fields[field].([]any)
			fields[field] = append(list, name)
		}
	}
	setList("models", v.route.Models, models)
	setList("aliases", aliasesOf(v.ms), aliases)
	if kept, isChanged := parametersFor(v.ms, slices.Concat(models, aliases)); isChanged {
		fields["requestParameters"] = kept
	}

	port := v.portOf(v.earlier)
	if v.earlierRoute != nil {
		port = v.earlierRoute.Port
	}
	switch port {
	case v.route.Port:
	case 0:
		fields["port"] = nil
	default:
		fields["port"] = int64(port)
	}
	return fields, nil
}

// parametersFor returns gatewayRef.requestParameters as a JSON value, without the model names that are not in served,
// which admission would reject. An entry that loses all its names is dropped, because it would then apply to all names.
func parametersFor(ms *workloadv1alpha1.ModelServing, served []string) (value any, isChanged bool) {
	var kept []workloadv1alpha1.RequestParameters
	for _, e := range ptr.Deref(ms.Spec.GatewayRef.RequestParameters, nil) {
		listed := len(e.Names)
		e.Names = slices.DeleteFunc(slices.Clone(e.Names), func(name string) bool { return !slices.Contains(served, name) })
		isChanged = isChanged || len(e.Names) < listed
		if len(e.Names) > 0 || listed == 0 {
			kept = append(kept, e)
		}
	}
	_ = json.Unmarshal([]byte(asJSON(kept)), &value) // The text has just been encoded.
	return value, isChanged
}

// earlierNames returns gatewayRef.models and gatewayRef.aliases for the target revision. The models are names that the
// target's engine knows. The aliases also include the newer names of the base model, so that clients can keep using
// them.
func (v versions) earlierNames(observed state.Snapshot) (models, aliases []string, err error) {
	if len(v.route.Models) == 0 {
		// If the edit that is being undone removed the model names, the engine plugin needs them back.
		return ptr.Deref(v.earlierRoute, engine.Route{}).Models, ptr.Deref(ptr.Deref(v.recorded, workloadv1alpha1.GatewayReference{}).Aliases, nil), nil
	}
	routedAliases := modelinfo.RoutedAliases(observed.Route.HTTPRoute, v.ms.UID)
	var staying, renamed, formerAliases []string
	for _, name := range v.route.Models {
		switch {
		case v.isNewAdapter(name) && routedAliases[name] != "":
			formerAliases = append(formerAliases, name)
		case v.isNewAdapter(name) && mayBeServed(name, observed.Pods):
			return nil, nil, fmt.Errorf("that revision does not have the adapter %q; to stop serving the adapter, remove it from gatewayRef.models first", name)
		case v.isNewAdapter(name): // The adapter never started serving, so it is dropped with its revision.
		case v.isNewerModel(name) && len(v.earlier.names.Base) > 0 && !v.earlier.names.Lists(name):
			renamed = append(renamed, name)
		default:
			staying = append(staying, name)
		}
	}
	for _, name := range slices.Concat(v.earlierModels(staying), staying) {
		if !slices.Contains(models, name) {
			models = append(models, name)
		}
	}
	// An alias resolves to the first name in models, so that name must be the base model.
	if len(models) == 0 || len(renamed) > 0 && !slices.Contains(v.earlier.names.Base, models[0]) {
		return nil, nil, errors.New("that revision has different adapters; apply the earlier manifest instead")
	}
	isModel := func(name string) bool { return slices.Contains(models, name) }
	return models, slices.DeleteFunc(slices.Concat(aliasesOf(v.ms), renamed, formerAliases), isModel), nil
}

// earlierModels returns the target revision's model names that belong in gatewayRef.models, in order. It does not bring
// back a LoRA adapter that the user has since removed from the gatewayRef.
func (v versions) earlierModels(staying []string) []string {
	base := v.earlier.names.Base
	// The earlier name of a renamed adapter is still wanted, because the user has not removed the adapter. The route
	// may no longer list that name, because it disappears with the last Pod that served it.
	renamed, _ := v.renamedAdapter()
	isWanted := func(name string) bool {
		isRouted := slices.Contains(v.route.Models, name) || v.ms.Status.Host != nil && slices.Contains(v.ms.Status.Host.Models, name)
		return isRouted || name == renamed
	}
	if v.earlierRoute != nil && len(v.earlierRoute.Models) > 0 {
		return slices.DeleteFunc(slices.Clone(v.earlierRoute.Models), func(name string) bool { return !isWanted(name) && !slices.Contains(base, name) })
	}
	// Without an engine plugin, a revision does not store its gatewayRef. However, the route still lists the names
	// under which the revision's Pods received requests.
	known := slices.DeleteFunc(slices.Concat(base, v.earlier.names.Adapters), func(name string) bool { return !isWanted(name) })
	switch first := v.route.Models[0]; {
	case slices.Contains(staying, first):
		return append([]string{first}, known...)
	case v.isNewerModel(first) && len(base) > 0 && (len(known) == 0 || !slices.Contains(base, known[0])):
		return append([]string{base[0]}, known...)
	default:
		return known
	}
}

// mayBeServed reports whether the model may currently be serving the given name. It returns false only if the model has
// Pods and no Ready Pod lists that name in its flags.
func mayBeServed(name string, pods []*corev1.Pod) bool {
	serves := func(p *corev1.Pod) bool { return podstate.IsReady(p) && engine.Read(&p.Spec).Names().Lists(name) }
	return len(pods) == 0 || slices.ContainsFunc(pods, serves)
}
