package foreignmutations

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// separator joins the keys of a path. Those of labels contain dots and slashes.
const separator = "\x00"

// changes maps the path of each field that differs to its values; nil for none. A list is one field.
type changes map[string]change

type change struct{ sent, stored any }

// compare leaves out the status, and the metadata that the API server maintains.
func compare(sent, stored map[string]any) changes {
	all := changes{}
	for _, key := range keysOf(sent, stored) {
		switch key {
		case "apiVersion", "kind", "status":
		case "metadata":
			a, _ := sent[key].(map[string]any)
			b, _ := stored[key].(map[string]any)
			for _, field := range [...]string{"labels", "annotations", "ownerReferences", "finalizers"} {
				all.add(key+separator+field, a[field], b[field])
			}
		default:
			all.add(key, sent[key], stored[key])
		}
	}
	return all
}

func (all changes) add(path string, sent, stored any) {
	a, sentIsMap := sent.(map[string]any)
	b, storedIsMap := stored.(map[string]any)
	if len(a)+len(b) > 0 && (sentIsMap || sent == nil) && (storedIsMap || stored == nil) {
		for _, key := range keysOf(a, b) {
			all.add(path+separator+key, a[key], b[key])
		}
	} else if !reflect.DeepEqual(sent, stored) {
		all[path] = change{sent, stored}
	}
}

func keysOf(a, b map[string]any) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}

// KindHarmfulChange is the kind of the fault for a HarmfulChange.
const KindHarmfulChange = "Defeated"

// HarmfulChange is a change after which an object cannot do its job.
type HarmfulChange struct{ Kind, Name, Field string }

func (d *HarmfulChange) Error() string {
	return fmt.Sprintf("an admission webhook or policy changes %s of %s %q, which only works with the value that Gangway sets; exclude the object from that webhook or policy", d.Field, d.Kind, d.Name)
}

// purposes has, by kind, the fields whose values must all be stored. A path leads through lists, to which a policy may add.
var purposes = map[string][]string{
	"Service":             {"spec.selector", "spec.ports.port", "spec.publishNotReadyAddresses"},
	"HTTPRoute":           {"spec.parentRefs.name", "spec.parentRefs.namespace", "spec.parentRefs.sectionName", "spec.hostnames", "spec.rules.backendRefs.name", "spec.rules.backendRefs.port"},
	"Deployment":          {"spec.replicas", "spec.template.spec.containers.name"},
	"PodGroup":            {"spec.minMember", "spec.schedulingPolicy.gang.minCount"},
	"ServiceMonitor":      {"spec.selector", "spec.endpoints.port"},
	"PodDisruptionBudget": {"spec.selector"},
}

// guarded has, by kind, the beginnings of the paths below which nothing that is sent may change.
var guarded = map[string][]string{
	"Secret": {"data."},
	"Pod": {
		"metadata.labels.gangway.dev/", "metadata.labels.modelserving.volcano.sh/",
		"metadata.annotations.gangway.dev/", "metadata.annotations.scheduling.k8s.io/group-name",
	},
}

// defeatedField returns the first field whose change defeats the purpose of an object; "" for none.
func defeatedField(kind string, sent, stored map[string]any, all changes) string {
	for _, path := range purposes[kind] {
		keys := strings.Split(path, ".")
		kept := valuesAt(stored, keys)
		for _, value := range valuesAt(sent, keys) {
			if !slices.ContainsFunc(kept, func(v any) bool { return reflect.DeepEqual(v, value) }) {
				return path
			}
		}
	}
	for _, path := range slices.Sorted(maps.Keys(all)) {
		field := strings.ReplaceAll(path, separator, ".")
		if all[path].sent != nil && slices.ContainsFunc(guarded[kind], func(prefix string) bool { return strings.HasPrefix(field, prefix) }) {
			return field
		}
	}
	return ""
}

func valuesAt(value any, keys []string) (values []any) {
	if items, isList := value.([]any); isList {
		for _, item := range items {
			values = append(values, valuesAt(item, keys)...)
		}
		return values
	}
	switch fields, _ := value.(map[string]any); {
	case value == nil:
		return nil
	case len(keys) == 0:
		return []any{value}
	default:
		return valuesAt(fields[keys[0]], keys[1:])
	}
}
