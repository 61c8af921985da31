package facts

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/compilecache"
	"github.com/gangway-serving/gangway/plan/internal/templatematch"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Strategy is what the facts need to know of the type of rollout.
type Strategy interface {
	// RollsRoles reports whether the role replicas of a group get their revisions one by one.
	RollsRoles() bool
}

// recognizePods finds the revision of Pods whose labels name none, by their content. Kthena leaves such Pods after a
// RoleRollingUpdate. They get the labels of that revision. Those that fit none are outdated. It reports whether it found any.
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

// isHash matches what revision.Hash returns.
var isHash = regexp.MustCompile(`^[4-9bcdf]{1,10}$`).MatchString

// couldBeOf reports whether the labels of a Pod leave it open that it has the template of a revision. The content cannot
// tell a value that the template has lost from one that admission has added, but Gangway's hash of the template can. All
// hashes are Gangway's once it has taken the model over.
func (m *Model) couldBeOf(r *state.Replica, p *state.Pod, rev *state.Revision) bool {
	hasOwnHashes := m.Status.PluginsRecorded && isHash(p.Revision()) && isHash(p.RoleHash())
	return !hasOwnHashes || rev.Matches(r.Role, p.Revision(), p.RoleHash())
}

// explainsGroup reports whether all replicas were recognized, and the group has all roles that it needs in their revisions.
// If not, it would stop counting as one that serves.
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

// closestRevision returns the newest of the revisions that explain most of the Pods of a role replica; nil if none fits.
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

// fit returns how many values a revision sets in the Pods of a role replica; 0 if one of them differs.
func (m *Model) fit(r *state.Replica, rev *state.Revision) (values int) {
	if LacksWeights(rev) {
		return 0
	}
	for _, p := range r.Pods {
		if size := 1 + rev.Workers(r.Role); p.Index >= size || cmp.Or(p.GroupSize(), len(r.Pods)) != size || !m.couldBeOf(r, p, rev) {
			return 0
		}
		n := templatematch.Match(essentialPod(r, p, rev), p.Pod)
		if n == 0 {
			return 0
		}
		values += n
	}
	return values
}

// essentialPod returns the Pod of a revision without what Kthena sets in another way, or only in some versions.
func essentialPod(r *state.Replica, p *state.Pod, rev *state.Revision) *corev1.Pod {
	t := rev.Template
	t.Plugins = slices.DeleteFunc(slices.Clone(t.Plugins), func(p workloadv1alpha1.PluginSpec) bool { return p.Name != plugins.PodTweaks })
	pod := children.Pod(&workloadv1alpha1.ModelServing{ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace}}, t, "", children.PodID{Role: r.Role, Index: p.Index})
	if compilecache.IsPreparedForUpdates(p.Pod) {
		compilecache.PrepareForUpdates(pod)
	}
	maps.DeleteFunc(pod.Labels, func(key, _ string) bool { return slices.Contains(names.ReservedLabels(), key) })
	maps.DeleteFunc(pod.Annotations, func(key, _ string) bool { return slices.Contains(names.ReservedAnnotations(), key) })
	pod.Spec.Hostname, pod.Spec.Subdomain = "", ""
	templatematch.RemoveReservedEnv(&pod.Spec)
	return pod
}
