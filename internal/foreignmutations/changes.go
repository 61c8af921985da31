package foreignmutations

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// separator joins the keys of a field path. It cannot be a dot or a slash, because label keys contain those characters.
const separator = "\x00"

// changes maps the path of each field that differs to its sent and stored values. A value is nil if the field is
// absent. A list counts as a single field.
type changes map[string]change

type change struct{ sent, stored any }

// compare returns the fields that differ between the sent and the stored object. It ignores the status, and the
// metadata that the API server maintains.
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

// KindHarmfulChange is the failure kind that is reported for a write that resulted in a HarmfulChange.
const KindHarmfulChange = "Defeated"

// HarmfulChange is the error for a mutation by an admission webhook or policy that keeps an object from doing its job,
// such as a changed Service selector.
type HarmfulChange struct{ Kind, Name, Field string }

func (c *HarmfulChange) Error() string {
	return fmt.Sprintf("an admission webhook or policy changes %s of %s %q, which only works with the value that Gangway sets; exclude the object from that webhook or policy", c.Field, c.Kind, c.Name)
}

// essentialFields lists, by kind, the fields for which every sent value must also be stored, or the object does not
// work. A path can pass through lists, and an admission policy may add items to those lists.
var essentialFields = map[string][]string{
	"Service":             {"spec.selector", "spec.ports.port", "spec.publishNotReadyAddresses"},
	"HTTPRoute":           {"spec.parentRefs.name", "spec.parentRefs.namespace", "spec.parentRefs.sectionName", "spec.hostnames", "spec.rules.backendRefs.name", "spec.rules.backendRefs.port"},
	"Deployment":          {"spec.replicas", "spec.template.spec.containers.name"},
	"PodGroup":            {"spec.minMember", "spec.schedulingPolicy.gang.minCount"},
	"ServiceMonitor":      {"spec.selector", "spec.endpoints.port"},
	"PodDisruptionBudget": {"spec.selector"},
}

// protectedPrefixes lists field path prefixes by kind. If admission changes or removes any value that was sent under
// one of these prefixes, that is a HarmfulChange.
var protectedPrefixes = map[string][]string{
	"Secret": {"data."},
	"Pod": {
		"metadata.labels.gangway.dev/", "metadata.labels.modelserving.volcano.sh/",
		"metadata.annotations.gangway.dev/", "metadata.annotations.scheduling.k8s.io/group-name",
	},
}

// harmfulField returns the first field whose mutation keeps the object from working, or "" if there is none.
func harmfulField(kind string, sent, stored map[string]any, all changes) string {
	for _, path := range essentialFields[kind] {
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
		if all[path].sent != nil && slices.ContainsFunc(protectedPrefixes[kind], func(prefix string) bool { return strings.HasPrefix(field, prefix) }) {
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
