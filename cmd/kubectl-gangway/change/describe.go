package change

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/fields"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/revision"
)

// maxValueLength is the maximum combined length of the old and the new value that the description of a change shows.
// Longer values are left out.
const maxValueLength = 100

// describeChanges describes the differences between two templates in short phrases. A change that was made to several
// roles is listed once, with the names of those roles.
func describeChanges(from, to revision.Template) []string {
	c := &changes{places: map[string][]string{}}
	if from.SchedulerName != to.SchedulerName {
		c.add(fmt.Sprintf("schedulerName %s -> %s", from.SchedulerName, to.SchedulerName), "")
	}
	c.compareWeights(from.Weights, to.Weights)
	for i := range to.Roles {
		role := &to.Roles[i]
		if old, ok := from.Role(role.Name); ok {
			c.compareRole(&old, role)
		} else {
			c.add("role "+role.Name+" added", "")
		}
	}
	for i := range from.Roles {
		if _, ok := to.Role(from.Roles[i].Name); !ok {
			c.add("role "+from.Roles[i].Name+" removed", "")
		}
	}
	// A change of order is reported even if there are other changes, because the first role receives requests by
	// default.
	if isReordered(roleNames(from.Roles), roleNames(to.Roles)) {
		c.add("role order", "")
	}
	c.comparePlugins(from.Plugins, to.Plugins)
	all := make([]string, 0, len(c.texts))
	for _, text := range c.texts {
		if places := slices.DeleteFunc(c.places[text], func(p string) bool { return p == "" }); len(places) > 0 {
			text += " (" + strings.Join(places, ", ") + ")"
		}
		all = append(all, text)
	}
	return all
}

func roleNames(roles []workloadv1alpha1.Role) []string {
	all := make([]string, 0, len(roles))
	for i := range roles {
		all = append(all, roles[i].Name)
	}
	return all
}

// isReordered reports whether the names that two lists have in common are in a different order.
func isReordered(from, to []string) bool {
	common := func(list, other []string) []string {
		return slices.DeleteFunc(slices.Clone(list), func(name string) bool { return !slices.Contains(other, name) })
	}
	return !slices.Equal(common(from, to), common(to, from))
}

// changes collects the descriptions of template changes, in order. For each description, it records the roles, or the
// parts of roles, in which the change was made.
type changes struct {
	texts  []string
	places map[string][]string
}

func (c *changes) add(text, place string) {
	if _, ok := c.places[text]; !ok {
		c.texts = append(c.texts, text)
	}
	c.places[text] = append(c.places[text], place)
}

func (c *changes) comparePlugins(from, to []workloadv1alpha1.PluginSpec) {
	// A plugin can be listed several times, with different scopes.
	group := func(all []workloadv1alpha1.PluginSpec) (names []string, byName map[string][]workloadv1alpha1.PluginSpec) {
		byName = map[string][]workloadv1alpha1.PluginSpec{}
		for _, p := range all {
			if byName[p.Name] == nil {
				names = append(names, p.Name)
			}
			byName[p.Name] = append(byName[p.Name], p)
		}
		return names, byName
	}
	oldNames, before := group(from)
	newNames, after := group(to)
	for _, name := range newNames {
		if before[name] == nil {
			c.add("plugin "+name+" added", "")
		} else if !fields.Equal(before[name], after[name]) {
			c.add("plugin "+name+" changed", "")
		}
	}
	for _, name := range oldNames {
		if after[name] == nil {
			c.add("plugin "+name+" removed", "")
		}
	}
	if isReordered(oldNames, newNames) {
		c.add("plugin order", "")
	}
}

func (c *changes) compareRole(from, to *workloadv1alpha1.Role) {
	if from.WorkerReplicas != to.WorkerReplicas {
		c.add(fmt.Sprintf("workerReplicas %d -> %d", from.WorkerReplicas, to.WorkerReplicas), to.Name)
	}
	entry := compareTemplates(&from.EntryTemplate, &to.EntryTemplate)
	var worker []string
	if from.WorkerTemplate != nil && to.WorkerTemplate != nil {
		worker = compareTemplates(from.WorkerTemplate, to.WorkerTemplate)
	}
	for _, text := range entry {
		if to.WorkerTemplate == nil || slices.Contains(worker, text) {
			c.add(text, to.Name)
		} else {
			c.add(text, to.Name+" entry")
		}
	}
	for _, text := range worker {
		if !slices.Contains(entry, text) {
			c.add(text, to.Name+" workers")
		}
	}
}

func compareTemplates(from, to *workloadv1alpha1.PodTemplateSpec) []string {
	a, errA := runtime.DefaultUnstructuredConverter.ToUnstructured(from)
	b, errB := runtime.DefaultUnstructuredConverter.ToUnstructured(to)
	if errA != nil || errB != nil {
		return []string{"template changed"}
	}
	all := describeFields("", a, b)
	if len(to.Spec.Containers) == 1 {
		// The container's name is left out if the Pod has only one container.
		only := "containers[" + to.Spec.Containers[0].Name + "]."
		for i := range all {
			all[i] = strings.TrimPrefix(all[i], only)
		}
	}
	return all
}

// describeFields describes each difference between two JSON values with a short path and the old and new values. If an
// object that is not a list item exists on only one side, its fields are described individually.
func describeFields(path string, from, to any) []string {
	var all []string
	for _, c := range fields.Compare(path, from, to) {
		_, removed := c.From.(map[string]any)
		_, added := c.To.(map[string]any)
		switch isItem := strings.HasSuffix(c.Field, "]"); {
		case !isItem && added && c.From == nil:
			all = append(all, describeFields(c.Field, map[string]any{}, c.To)...)
		case !isItem && removed && c.To == nil:
			all = append(all, describeFields(c.Field, c.From, map[string]any{})...)
		default:
			all = append(all, describeValues(c))
		}
	}
	return all
}

func describeValues(c fields.Change) string {
	path := strings.TrimPrefix(strings.TrimPrefix(c.Field, ".spec."), ".metadata.")
	if path == "annotations["+podmeta.AnnotationRestartedAt+"]" && c.To != nil {
		return "restarted"
	}
	from, to := fmt.Sprint(c.From), fmt.Sprint(c.To)
	isLong := len(from)+len(to) > maxValueLength || strings.Contains(from+to, "\n")
	switch {
	case c.From == nil && (isLong || !isScalar(c.To)):
		return path + " added"
	case c.From == nil:
		return path + " " + to + " added"
	case c.To == nil:
		return path + " removed"
	case isLong || !isScalar(c.From) || !isScalar(c.To):
		return path + " changed"
	}
	return fmt.Sprintf("%s %s -> %s", path, from, to)
}

func isScalar(v any) bool {
	switch v.(type) {
	case map[string]any, []any:
		return false
	}
	return true
}
