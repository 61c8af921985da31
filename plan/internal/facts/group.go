package facts

import (
	"iter"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Observed are the objects of a ServingGroup.
type Observed = state.Group

// Group is what is known of a ServingGroup, which need not have any objects.
type Group struct {
	*Observed
	// Gangs are the objects of gang schedulers that are deleted whenever the group is. QuotaGangs hold its quota, and stay while
	// the group is recreated. Gang is the main one of either kind, or nil.
	Gangs, QuotaGangs []gang.Object
	Gang              gang.Object
	// Hash is that of the revision of its active Pods or, without any, of the Pods that it had; "" for none.
	Hash string
	// Recoveries are its entries of status.recoveries.
	Recoveries []workloadv1alpha1.RecoveryStatus
	// Serving: it can answer requests. Remembered: the Memo has it.
	Serving, Remembered bool
}

// ReadGroup returns the facts about a group.
func (m *Model) ReadGroup(observed *Observed) Group {
	g := Group{Observed: observed, Recoveries: m.recoveries[observed.Name], Serving: m.View.IsServing(observed, nil), Remembered: m.memo.has(observed)}
	g.Gangs, g.Gang = m.Schedulers.OfGroup(g.Name, g.PodGroup), m.Schedulers.Main(g.Name, g.PodGroup)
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

// lastHash looks for the revision of a group in its recoveries, its terminating Pods and its gang.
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

// GangHash returns the hash of the revision that the main gang names; "" for none.
func (g *Group) GangHash() string {
	if g.Gang == nil {
		return ""
	}
	return g.Gang.GetLabels()[names.LabelRevision]
}

// UnexpectedGangs returns the gangs whose names belong to no group.
func (m *Model) UnexpectedGangs() []gang.Object {
	return append(schedulers.Gangs(m.View.UnexpectedPodGroups, nil), slices.DeleteFunc(slices.Clone(m.Schedulers.Others), func(o gang.Object) bool {
		_, expected := podmeta.GroupOfGang(m.Name, o.GetName())
		return expected
	})...)
}

// IsEnding reports whether a gang of a group is terminating, and does not just wait for its members to end.
func IsEnding(o gang.Object, g *Observed) bool {
	if o.GetDeletionTimestamp() == nil {
		return false
	}
	api := schedulers.APIOf(o)
	isMember := func(p *state.Pod) bool { return api.GangOf(p.Pod) == o.GetName() }
	return !api.State(o).OutlivesDeletion || !HasPod(g.Replicas, isMember)
}

// AllPods returns the Pods of the group with their role replicas.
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

// CountWhole returns the number of whole replicas of all roles.
func (g *Group) CountWhole(gone state.Gone) int {
	return Count(g.Replicas, func(r *state.Replica) bool { return r.IsWhole(gone) })
}

// HasPod reports whether some Pod of the group meets a condition.
func (g *Group) HasPod(is func(*state.Pod) bool) bool {
	return HasPod(g.Replicas, is)
}

// HasPod reports whether some Pod of some role replicas meets a condition.
func HasPod(replicas []*state.Replica, is func(*state.Pod) bool) bool {
	return slices.ContainsFunc(replicas, func(r *state.Replica) bool { return slices.ContainsFunc(r.Pods, is) })
}

// HasServed reports whether a Pod of the group has ever been Ready.
func (g *Group) HasServed() bool { return g.HasPod((*state.Pod).HasBeenReady) }

// IsUpdating reports whether the group has an unfinished in-place update.
func (g *Group) IsUpdating() bool {
	return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return r.Update != nil })
}

// IsUntroubled reports whether no Pod of the group has failed or restarted, or is being deleted or updated.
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

// DescribeUnit names a role replica or, with roleID "", a group in a message.
func DescribeUnit(group, roleID string) string {
	if roleID == "" {
		return "ServingGroup " + group
	}
	return "role replica " + group + "/" + roleID
}

// ScaleSelector selects the entry Pod of the first replica of a role in each group.
func ScaleSelector(modelServing, role string) string {
	return labels.Set{
		names.LabelModelServing: modelServing,
		names.LabelRoleID:       names.RoleReplica(role, 0),
		names.LabelEntry:        names.EntryValue,
	}.String()
}
