package change

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/state"
)

// versions are those between which an undo decides.
type versions struct {
	// ms has the target's template and settings, but still the newer model names. route is its route, and restored its version.
	ms       *workloadv1alpha1.ModelServing
	route    engine.Route
	restored version
	// newer is the version before the undo.
	newer version
	// earlier is the target. earlierRoute is what a plugin has derived its flags from, or nil.
	earlier      version
	earlierRoute *engine.Route
	// recorded is the gatewayRef that the target was last used with, or nil if it had none or did not record it.
	recorded *workloadv1alpha1.GatewayReference
}

func aliasesOf(ms *workloadv1alpha1.ModelServing) []string {
	if ms.Spec.GatewayRef == nil {
		return nil
	}
	return ptr.Deref(ms.Spec.GatewayRef.Aliases, nil)
}

// hasOtherFlags reports whether a plugin would give the restored template other flags than the target has.
func (v versions) hasOtherFlags() bool {
	return v.earlierRoute != nil && !equality.Semantic.DeepEqual(*v.earlierRoute, v.route) &&
		!maps.Equal(v.restored.template.RoleHashes, v.earlier.template.RoleHashes)
}

// losesName reports whether a name of today's gatewayRef would fail after the undo, or be answered by other weights.
func (v versions) losesName() bool {
	isLost := func(name string) bool {
		return v.isNewAdapter(name) || v.restored.names.Lacks(name, v.newer.names) && !v.newer.names.Lacks(name)
	}
	return slices.ContainsFunc(v.route.Models, isLost) || v.portOf(v.restored) != v.route.Port
}

// isNewerModel reports whether a name stands for the newer model itself. A router does not list its names, so a name that the
// earlier engine refuses also counts.
func (v versions) isNewerModel(name string) bool {
	return slices.Contains(v.newer.names.Base, name) || len(v.newer.names.Base) == 0 && v.earlier.names.Refuses(name) && !v.newer.names.Lacks(name)
}

func (v versions) isNewAdapter(name string) bool {
	_, newName := v.renamedAdapter()
	return name == newName || slices.Contains(v.newer.names.Adapters, name) && v.earlier.names.Lacks(name, v.newer.names)
}

// renamedAdapter returns empty names unless the first of today's models has replaced one adapter in the flags of the target.
func (v versions) renamedAdapter() (from, to string) {
	replaced := slices.DeleteFunc(slices.Clone(v.earlier.names.Adapters), v.newer.names.Lists)
	added := slices.DeleteFunc(slices.Clone(v.newer.names.Adapters), v.earlier.names.Lists)
	if len(replaced) != 1 || len(v.route.Models) == 0 || !slices.Contains(added, v.route.Models[0]) {
		return "", ""
	}
	return replaced[0], v.route.Models[0]
}

// portOf returns the gatewayRef.port that reaches a version; 0 for none.
func (v versions) portOf(other version) int32 {
	if v.route.Port == 0 || v.recorded != nil {
		return v.route.Port // The default fits every version, and a recorded port is already restored.
	}
	return other.server.RequestPort(v.route.Port, v.newer.server)
}

// earlierFields returns the fields of the gatewayRef that must change for the target, as JSON values. nil removes one.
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

// earlierNames returns the models that the target knows, and aliases that also have the newer names of the model itself.
func (v versions) earlierNames(observed state.Snapshot) (models, aliases []string, err error) {
	if len(v.route.Models) == 0 {
		// If the edit removed the names, the plugin needs them again.
		return ptr.Deref(v.earlierRoute, engine.Route{}).Models, ptr.Deref(ptr.Deref(v.recorded, workloadv1alpha1.GatewayReference{}).Aliases, nil), nil
	}
	routedAliases := modelinfo.RoutedAliases(observed.Route.HTTPRoute, v.ms.UID)
	var staying, renamed, formerAliases []string
	for _, name := range v.route.Models {
		switch {
		case v.isNewAdapter(name) && routedAliases[name] != "":
			formerAliases = append(formerAliases, name)
		case v.isNewAdapter(name) && mayBeAnswered(name, observed.Pods):
			return nil, nil, fmt.Errorf("that revision does not have the adapter %q; to stop serving the adapter, remove it from gatewayRef.models first", name)
		case v.isNewAdapter(name): // It has never started, and goes with its revision.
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
	// An alias stands for the first of the models.
	if len(models) == 0 || len(renamed) > 0 && !slices.Contains(v.earlier.names.Base, models[0]) {
		return nil, nil, errors.New("that revision has different adapters; apply the earlier manifest instead")
	}
	isModel := func(name string) bool { return slices.Contains(models, name) }
	return models, slices.DeleteFunc(slices.Concat(aliasesOf(v.ms), renamed, formerAliases), isModel), nil
}

// earlierModels returns the names of the target that belong into gatewayRef.models, in their order. An adapter that the user
// has withdrawn since does not come back.
func (v versions) earlierModels(staying []string) []string {
	base := v.earlier.names.Base
	// The route forgets the earlier name of an adapter with its last Pod, although the user has not withdrawn the adapter.
	renamed, _ := v.renamedAdapter()
	isWanted := func(name string) bool {
		isRouted := slices.Contains(v.route.Models, name) || v.ms.Status.Host != nil && slices.Contains(v.ms.Status.Host.Models, name)
		return isRouted || name == renamed
	}
	if v.earlierRoute != nil && len(v.earlierRoute.Models) > 0 {
		return slices.DeleteFunc(slices.Clone(v.earlierRoute.Models), func(name string) bool { return !isWanted(name) && !slices.Contains(base, name) })
	}
	// Without a plugin, a revision does not store its gatewayRef. The route still has the names that its Pods were asked for.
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

// mayBeAnswered is false if a model has Pods, and none that is Ready has a name.
func mayBeAnswered(name string, pods []*corev1.Pod) bool {
	answers := func(p *corev1.Pod) bool { return state.IsReady(p) && engine.Read(&p.Spec).Names().Lists(name) }
	return len(pods) == 0 || slices.ContainsFunc(pods, answers)
}
