package facts

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/drainhook"
	"github.com/gangway-serving/gangway/plan/internal/templatematch"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Strategy tells this package what it needs to know about the rollout type.
type Strategy interface {
	// RollsRoles reports whether a rollout updates a group's role replicas individually, rather than the whole group at
	// once.
	RollsRoles() bool
}

// recognizePods identifies the revision of Pods whose labels do not name a known revision, by comparing their content
// with the revisions' templates. Kthena leaves such Pods behind after a RoleRollingUpdate. Matching Pods get the labels
// of their revision, and Pods that match no revision count as outdated. It reports whether it recognized any Pods.
func (m *Model) recognizePods(strategy Strategy) (found bool) {
	for _, g := range m.View.Groups {
		if !g.HasUnknownPods {
			continue
		}
		origins := map[*state.Replica]*state.Revision{}
		for _, r := range g.Replicas {
			if slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return !p.IsTerminating() && m.Revisions.Get(p.Revision()) == nil }) {
				origins[r] = m.closestRevision(r)
			}
		}
		if strategy.RollsRoles() || m.explainsGroup(g, origins) {
			m.View.SetOrigins(g, origins)
			found = found || slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return origins[r] != nil })
		}
	}
	return found
}

// isHash reports whether a string has the format of the hashes that revision.Hash returns.
var isHash = regexp.MustCompile(`^[4-9bcdf]{1,10}$`).MatchString

// couldBeOf reports whether a Pod's labels are consistent with a revision's template. If a Pod has a value that the
// template lacks, the Pod's content does not show whether that value was removed from the template or added by
// admission. Gangway's template hash in the labels does show it. Once Gangway has taken over a model, all of the
// model's hashes are Gangway's.
func (m *Model) couldBeOf(r *state.Replica, p *state.Pod, rev *state.Revision) bool {
	hasOwnHashes := m.Status.PluginsRecorded && isHash(p.Revision()) && isHash(p.RoleHash())
	return !hasOwnHashes || rev.Matches(r.Role, p.Revision(), p.RoleHash())
}

// explainsGroup reports whether the revisions in the origins map account for the whole group: all replicas in the map
// were matched to a revision, and the group has every role that those revisions require. If that is not the case,
// assigning the revisions would make the group stop counting as serving.
func (m *Model) explainsGroup(g *state.Group, origins map[*state.Replica]*state.Revision) bool {
	for _, rev := range origins {
		if rev == nil || slices.ContainsFunc(rev.Template.Roles, func(r workloadv1alpha1.Role) bool {
			return len(g.OfRole(r.Name)) == 0 && m.View.NeedsRole(g, rev, r.Name)
		}) {
			return false
		}
	}
	return true
}

// closestRevision returns the revision that matches the most values in a role replica's Pods, preferring the newest in
// a tie. It returns nil if no revision matches.
func (m *Model) closestRevision(r *state.Replica) *state.Revision {
	best, most := m.Update, m.fit(r, m.Update)
	for _, o := range m.History.Objects {
		if rev := m.RevisionNamed(o.Name); rev != nil && rev != m.Update {
			if n := m.fit(r, rev); n > most || n == most && rev.Number > best.Number {
				best, most = rev, n
			}
		}
	}
	if most == 0 {
		return nil
	}
	return best
}

// fit scores how well a revision matches a role replica's Pods. It returns the number of values that the revision sets
// in the Pods, or 0 if any of those values differs.
func (m *Model) fit(r *state.Replica, rev *state.Revision) (values int) {
	if LacksWeights(rev) {
		return 0
	}
	for _, p := range r.Pods {
		if size := 1 + rev.Workers(r.Role); p.Index >= size || cmp.Or(p.GroupSize(), len(r.Pods)) != size || !m.couldBeOf(r, p, rev) {
			return 0
		}
		n := matchPod(r, p, rev)
		if n == 0 {
			return 0
		}
		values += n
	}
	return values
}

// matchPod returns the number of values that a revision sets in a Pod, or 0 if any of those values differs. It ignores
// the details of the weights, because any release may have created the Pod.
func matchPod(r *state.Replica, p *state.Pod, rev *state.Revision) int {
	wanted, actual := essentialPod(r, p, rev), p.Pod
	drainhook.Add(wanted, drainSeconds(actual, wanted)) // The hook has extended the template's grace period.
	if rev.Template.Weights != nil {
		actual = actual.DeepCopy()
		children.RemoveWeightsDetails(&wanted.Spec)
		children.RemoveWeightsDetails(&actual.Spec)
	}
	return templatematch.Match(wanted, actual)
}

// drainSeconds returns the duration of the drain hook that Gangway has added to a Pod, or 0. plain is the same Pod without
// that hook.
func drainSeconds(pod, plain *corev1.Pod) int64 {
	if !metav1.HasAnnotation(pod.ObjectMeta, names.AnnotationDrainHook) {
		return 0
	}
	preStop := func(c corev1.Container) *corev1.LifecycleHandler {
		return ptr.Deref(c.Lifecycle, corev1.Lifecycle{}).PreStop
	}
	for _, c := range pod.Spec.Containers {
		hadNoHook := slices.ContainsFunc(plain.Spec.Containers, func(own corev1.Container) bool { return own.Name == c.Name && preStop(own) == nil })
		if hook := preStop(c); hadNoHook && hook != nil && hook.Sleep != nil {
			return hook.Sleep.Seconds
		}
	}
	return 0
}

// essentialPod builds the Pod that a revision would produce, for comparison with an existing Pod. It omits the fields
// that Kthena sets differently, or only in some versions.
func essentialPod(r *state.Replica, p *state.Pod, rev *state.Revision) *corev1.Pod {
	t := rev.Template
	t.Plugins = slices.DeleteFunc(slices.Clone(t.Plugins), func(p workloadv1alpha1.PluginSpec) bool { return p.Name != plugins.PodTweaks })
	pod := children.Pod(&workloadv1alpha1.ModelServing{Namespace: p.Namespace}, t, "", children.PodID{Role: r.Role, Index: p.Index})
	maps.DeleteFunc(pod.Labels, func(key, _ string) bool { return slices.Contains(names.ReservedLabels(), key) })
	maps.DeleteFunc(pod.Annotations, func(key, _ string) bool { return slices.Contains(names.ReservedAnnotations(), key) })
	pod.Spec.Hostname, pod.Spec.Subdomain = "", ""
	templatematch.RemoveReservedEnv(&pod.Spec)
	return pod
}
