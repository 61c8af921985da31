package facts

import (
	"iter"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Observed holds the observed objects of a ServingGroup.
type Observed = state.Group

// Group holds the facts about a ServingGroup, which may not have any objects yet.
type Group struct {
	*Observed
	// Gangs are the gang scheduler objects that are deleted whenever the group is deleted. QuotaGangs are the gangs
	// that hold the group's quota, and that stay while the group is recreated. Gang is the group's main gang, of either
	// kind, or nil.
	Gangs, QuotaGangs []gang.Object
	Gang              gang.Object
	// Hash identifies the revision of the group's active Pods or, if it has none, of the Pods that it last had. It is
	// "" if no revision is known.
	Hash string
	// Recoveries are the group's entries in status.recoveries.
	Recoveries []workloadv1alpha1.RecoveryStatus
	// Serving is true if the group can serve requests. Remembered is true if the Memo has cached the group.
	Serving, Remembered bool
}

// ReadGroup returns the facts about a group.
func (m *Model) ReadGroup(observed *Observed) Group {
	g := Group{Observed: observed, Recoveries: m.recoveries[observed.Name], Serving: m.View.IsServing(observed, nil), Remembered: m.memo.has(observed)}
	g.Gangs, g.Gang = g.AllGangs, g.MainGang()
	if slices.ContainsFunc(g.Gangs, holdsQuota) {
		g.QuotaGangs = slices.DeleteFunc(slices.Clone(g.Gangs), func(o gang.Object) bool { return !holdsQuota(o) })
		g.Gangs = slices.DeleteFunc(slices.Clone(g.Gangs), holdsQuota)
	}
	switch {
	case g.ActivePods == 0:
		g.Hash = m.lastHash(&g)
	case g.Mixed:
		g.Hash = m.newestHash(observed)
	default:
		g.Hash = g.Revision
	}
	return g
}

func (m *Model) newestHash(g *Observed) string {
	newest := m.Revisions.Get(g.Revision)
	for _, r := range g.Replicas {
		if r.ActivePods > 0 {
			newest = Newer(newest, m.Revisions.Get(r.Revision))
		}
	}
	if newest == nil {
		return g.Revision
	}
	return newest.Hash
}

// lastHash returns the revision hash of a group without active Pods, based on its recovery records, its terminating
// Pods and its gang. It returns "" if none of them names a known revision.
func (m *Model) lastHash(g *Group) string {
	hashes := []string{""}
	for _, r := range g.Recoveries {
		if r.RoleID == "" || hashes[0] == "" {
			hashes[0] = m.Revisions.HashOf(r.Revision)
		}
	}
	for _, r := range g.Replicas {
		hashes = append(hashes, r.Revision)
	}
	for _, hash := range append(hashes, g.GangHash()) {
		if m.Revisions.Get(hash) != nil {
			return hash
		}
	}
	return ""
}

// GangHash returns the revision hash in the labels of the group's main gang, or "" if there is none.
func (g *Group) GangHash() string {
	if g.Gang == nil {
		return ""
	}
	return g.Gang.GetLabels()[names.LabelRevision]
}

// IsEnding reports whether one of a group's gangs is terminating and about to disappear. It is false for a deleted gang
// that stays in effect until its remaining Pods are gone.
func IsEnding(o gang.Object, g *Observed) bool {
	if o.GetDeletionTimestamp() == nil {
		return false
	}
	api := schedulers.APIOf(o)
	isMember := func(p *state.Pod) bool { return api.GangOf(p.Pod) == o.GetName() }
	return !api.State(o).OutlivesDeletion || !HasPod(g.Replicas, isMember)
}

// AllPods yields each of the group's Pods together with its role replica.
func (g *Group) AllPods() iter.Seq2[*state.Replica, *state.Pod] {
	return func(yield func(*state.Replica, *state.Pod) bool) {
		for _, r := range g.Replicas {
			for _, p := range r.Pods {
				if !yield(r, p) {
					return
				}
			}
		}
	}
}

// Count returns how many items meet a condition.
func Count[T any](items []T, is func(T) bool) (n int) {
	for _, item := range items {
		if is(item) {
			n++
		}
	}
	return n
}

// CountWhole returns the number of available replicas across all roles. It does not count the replicas that the gone
// argument selects.
func (g *Group) CountWhole(gone state.Gone) int {
	return Count(g.Replicas, func(r *state.Replica) bool { return r.IsWhole(gone) })
}

// HasPod reports whether any of the group's Pods meets a condition.
func (g *Group) HasPod(is func(*state.Pod) bool) bool {
	return HasPod(g.Replicas, is)
}

// HasPod reports whether any Pod of the given role replicas meets a condition.
func HasPod(replicas []*state.Replica, is func(*state.Pod) bool) bool {
	return slices.ContainsFunc(replicas, func(r *state.Replica) bool { return slices.ContainsFunc(r.Pods, is) })
}

// HasServed reports whether any of the group's current Pods has ever been Ready.
func (g *Group) HasServed() bool { return g.HasPod((*state.Pod).HasBeenReady) }

// IsUpdating reports whether the group has an unfinished in-place update.
func (g *Group) IsUpdating() bool {
	return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return r.Update != nil })
}

// IsUntroubled reports whether none of the group's Pods has failed, has restarted, or is being deleted or updated in
// place.
func (g *Group) IsUntroubled() bool {
	hasFailed := func(p *state.Pod) bool {
		return exitedcontainers.Pod(p) || HasRestarted(p.Status.ContainerStatuses) || HasRestarted(p.Status.InitContainerStatuses)
	}
	return g.TerminatingPods == 0 && !g.IsUpdating() && (g.Remembered || !g.HasPod(hasFailed))
}

// HasRestarted reports whether one of the containers has restarted.
func HasRestarted(containers []corev1.ContainerStatus) bool {
	for i := range containers {
		if containers[i].RestartCount > 0 {
			return true
		}
	}
	return false
}

// DescribeUnit returns how a message refers to a role replica, or to a group if roleID is "".
func DescribeUnit(group, roleID string) string {
	if roleID == "" {
		return "ServingGroup " + group
	}
	return "role replica " + group + "/" + roleID
}

// ScaleSelector returns the label selector for the scale subresource. It matches one Pod in each group: the entry Pod
// of the role's first replica.
func ScaleSelector(modelServing, role string) string {
	return labels.Set{
		names.LabelModelServing: modelServing,
		names.LabelRoleID:       names.RoleReplica(role, 0),
		names.LabelEntry:        names.EntryValue,
	}.String()
}
