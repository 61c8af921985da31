package forecast

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// A rollout of a thousand ServingGroups, one after the other, needs thousands of plans, and the time for a plan is
// proportional to the number of Pods. But the planner treats equal groups equally. Two steps replace a set of groups: one
// deletes them, and one creates them again. When the same has happened twice in a row, with only the ordinals being
// different, repeatRollout repeats it for the next equal groups without the planner.

// round is one plan that was carried out.
type round struct {
	step   Step
	writes []action.Action
}

// repeatRollout returns the additional steps after the given rounds. It returns none unless the last four rounds
// replaced equal sets of groups.
func (c *cluster) repeatRollout(rounds []round) []Step {
	if len(rounds) < 4 {
		return nil
	}
	first, last := rounds[len(rounds)-4:len(rounds)-2], rounds[len(rounds)-2:]
	groups := last[0].step.Groups
	state, equal := c.observedState(last[0].writes)
	for i := range last {
		names, ok := newNames(first[0].step.Groups, groups)
		if !ok || !equal || !first[i].step.rename(names).equals(last[i].step) || !last[i].replaces(groups, i == 1) {
			return nil
		}
	}
	next := c.groupsBelow(groups[0], state)
	var steps []Step
	for len(next) >= 2*len(groups) { // The planner itself replaces the last ones.
		set := next[:len(groups)]
		next = next[len(groups):]
		slices.Reverse(set)
		names, _ := newNames(groups, set)
		for _, r := range last {
			steps = append(steps, r.step.rename(names))
			for _, a := range r.writes {
				a.Object = renameObject(a.Object, names)
				c.write(a)
			}
		}
	}
	c.advancePods()
	return steps
}

// replaces reports whether a round only deletes or creates objects of these groups.
func (r round) replaces(groups []string, create bool) bool {
	return slices.Equal(r.step.Groups, groups) && !slices.ContainsFunc(r.writes, func(a action.Action) bool {
		return a.Verb != action.Delete && a.Verb != action.Create || create != (a.Verb == action.Create) || !slices.Contains(groups, a.Object.GetLabels()[names.LabelGroup])
	})
}

// observedState returns the state in which groups were deleted. ok is false if they had different ones.
func (c *cluster) observedState(writes []action.Action) (state string, ok bool) {
	pods := map[string][]*corev1.Pod{}
	for _, a := range writes {
		if p, isPod := a.Object.(*corev1.Pod); isPod {
			pods[p.Labels[names.LabelGroup]] = append(pods[p.Labels[names.LabelGroup]], p)
		}
	}
	for group, all := range pods {
		if s := stateOf(group, all); state == "" {
			state = s
		} else if s != state {
			return "", false
		}
	}
	return state, state != ""
}

// stateOf returns the Pods of a group with their revisions and images; "" if one is not Ready.
func stateOf(group string, pods []*corev1.Pod) string {
	lines := make([]string, len(pods))
	for i, p := range pods {
		if !state.IsReady(p) || p.DeletionTimestamp != nil {
			return ""
		}
		lines[i] = strings.Join([]string{strings.TrimPrefix(p.Name, group), p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash]}, " ")
		for j := range p.Spec.Containers {
			lines[i] += " " + p.Spec.Containers[j].Image // A Pod with another image than its template is not updated in place.
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// groupsBelow returns the groups that a rollout replaces after a group, in this order, up to the first one that is in
// another state.
func (c *cluster) groupsBelow(group, state string) []string {
	ms := c.modelServing
	limits, err := rollout.GroupLimits(&ms.Spec, int(ptr.Deref(ms.Spec.Replicas, 1)))
	if err != nil {
		return nil
	}
	pods := map[int][]*corev1.Pod{}
	highest, _ := names.GroupOrdinal(ms.Name, group)
	for _, p := range c.pods.list {
		if g, _, _, _, ok := names.ParsePod(ms.Name, p.Name); ok && g < highest && g >= limits.Partition {
			pods[g] = append(pods[g], p)
		}
	}
	var groups []string
	for _, g := range slices.Backward(slices.Sorted(maps.Keys(pods))) {
		name := names.Group(ms.Name, g)
		if stateOf(name, pods[g]) != state {
			break
		}
		groups = append(groups, name)
	}
	return groups
}

// newNames maps the names of groups to those of other groups, in their order.
func newNames(from, to []string) (names map[string]string, ok bool) {
	if len(from) != len(to) || len(from) == 0 {
		return nil, false
	}
	names = make(map[string]string, len(from))
	for i := range from {
		names[from[i]] = to[i]
	}
	return names, true
}

// renamed returns the name of an object after its group was renamed.
func renamed(name string, groups map[string]string) string {
	for from, to := range groups {
		if rest, ok := strings.CutPrefix(name, from); ok && (rest == "" || rest[0] == '-') {
			return to + rest
		}
	}
	return name
}

// rename returns the step for other groups.
func (s Step) rename(groups map[string]string) Step {
	s.Writes, s.Groups = slices.Clone(s.Writes), slices.Clone(s.Groups)
	for i := range s.Writes {
		s.Writes[i].Name = renamed(s.Writes[i].Name, groups)
	}
	for i := range s.Groups {
		s.Groups[i] = renamed(s.Groups[i], groups)
	}
	return s
}

func (s Step) equals(other Step) bool {
	return s.Available == other.Available && slices.Equal(s.Groups, other.Groups) && slices.Equal(s.Writes, other.Writes)
}

// renameObject returns an equal object of another group. Labels, annotations and selectors contain the name of the group.
func renameObject(o action.Object, groups map[string]string) action.Object {
	values := func(old map[string]string) map[string]string {
		updated := maps.Clone(old)
		for k, v := range updated {
			if to, ok := groups[v]; ok {
				updated[k] = to
			}
		}
		return updated
	}
	var out action.Object
	switch o := o.(type) {
	case *corev1.Pod:
		pod := *o
		out = &pod
	case *corev1.Service:
		service := *o
		service.Spec.Selector = values(o.Spec.Selector)
		out = &service
	default:
		out = o.DeepCopyObject().(action.Object)
	}
	out.SetName(renamed(o.GetName(), groups))
	out.SetLabels(values(o.GetLabels()))
	out.SetAnnotations(values(o.GetAnnotations()))
	return out
}
