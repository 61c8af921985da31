package state

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/pairing"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/names"
)

// View sorts the objects of a Snapshot into ServingGroups.
type View struct {
	Snapshot
	Revisions *Revisions
	// Groups are the ServingGroups that have at least one object, sorted by ordinal.
	Groups []*Group
	// UnexpectedPods and UnexpectedGangs are owned objects whose names do not follow Gangway's naming scheme.
	UnexpectedPods  []*corev1.Pod
	UnexpectedGangs []gang.Object
	// RequestRole is the role whose entry Pods receive requests: the role in the gatewayRef, or else the first role.
	RequestRole string

	byRole bool
	// pairs decides which prefill and decode replicas are compatible. For a model without those roles, pairs is nil and
	// prefillRole is "".
	pairs       *pairing.Rule
	prefillRole string
}

// Group holds the observed objects of a ServingGroup.
type Group struct {
	Ordinal int
	Name    string
	// Replicas are the role replicas that have at least one object, sorted by role and ordinal.
	Replicas []*Replica
	// AllGangs are the group's gangs of all schedulers, sorted by schedulers.Compare.
	AllGangs []gang.Object
	// Removing is true if Gangway is deleting the whole group, and some of its objects still exist. Nothing is created
	// in the group until they are gone.
	Removing bool
	// GangRemoving is true if the objects that Gangway is deleting include one of the group's gangs.
	GangRemoving bool
	// TerminatingPods counts the Pods for which Pod.IsTerminating is true, and ActivePods counts the other Pods.
	ActivePods, TerminatingPods int
	// Revision is the revision hash of the first active Pod. Mixed is true if other active Pods have a different
	// revision.
	Revision string
	Mixed    bool
	// HasUnknownPods is true if the labels of some active Pods do not show their revision.
	HasUnknownPods bool
}

// Replica holds the observed objects of a role replica.
type Replica struct {
	Group   *Group
	Role    string
	Ordinal int
	// ID identifies the role replica within its group, for example prefill-0.
	ID string
	// Pods are sorted by index.
	Pods []*Pod
	// Service is the entry Pod's headless Service, or nil if there is none.
	Service *corev1.Service
	// DiscoveryService is the Service that the headless-service plugin asks for, or nil if there is none.
	DiscoveryService *corev1.Service
	// Removing is true if Gangway is deleting the role replica or its group, and some of its objects still exist.
	Removing bool
	// ActivePods is the number of Pods that are not terminating.
	ActivePods int
	// Revision and RoleHash are the hashes of the first active Pod or, if no Pod is active, of the first Pod.
	Revision, RoleHash string
	// Complete is true if the entry Pod and all workers that the revision calls for exist, and none is terminating.
	// They need not be Ready.
	Complete bool
	// Available is true if Complete is true and all of the role replica's Pods are Ready.
	Available bool
	// Update is the role replica's unfinished in-place update, or nil if there is none.
	Update *workloadv1alpha1.InPlaceUpdateStatus
	// Cost is the sum of the Pods' deletion costs.
	Cost int64
}

// NewView sorts a snapshot's objects into ServingGroups and role replicas, and determines the revision and health of
// each.
func NewView(s Snapshot, revisions *Revisions) *View {
	v := &View{Snapshot: s, Revisions: revisions}
	ms := s.ModelServing
	removals, updates := indexRemovals(ms.Status.Removals), updatesByGroup(ms.Status.InPlaceUpdates)

	positioned := v.positionObjects()
	slices.SortFunc(v.UnexpectedPods, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	slices.SortFunc(v.UnexpectedGangs, schedulers.Compare)
	v.RequestRole = engine.RequestRole(ms)
	v.byRole = ms.Spec.RolloutStrategy != nil && ms.Spec.RolloutStrategy.Type == workloadv1alpha1.RoleRollingUpdate
	v.readPairs()
	// A large model does not fit into the CPU cache, so each group is processed completely before the next.
	for _, ordinal := range slices.Sorted(maps.Keys(positioned)) {
		g := &Group{Ordinal: ordinal, Name: names.Group(ms.Name, ordinal)}
		v.Groups = append(v.Groups, g)
		g.addObjects(positioned[ordinal], s.Blockers.Devices)
		for _, r := range g.Replicas {
			r.markRemovals(removals)
		}
		g.resumeUpdates(updates[g.Name], revisions)
		g.findOrigins(revisions, v.byRole, ms.Status.Recoveries)
		g.summarize(revisions, removals)
	}
	return v
}

// Group returns the ServingGroup with the given ordinal, or nil if that group has no objects.
func (v *View) Group(ordinal int) *Group {
	if i, ok := slices.BinarySearchFunc(v.Groups, ordinal, func(g *Group, ordinal int) int { return cmp.Compare(g.Ordinal, ordinal) }); ok {
		return v.Groups[i]
	}
	return nil
}

// MainGang returns the gang that has the group's name, or nil if there is none.
func (g *Group) MainGang() gang.Object {
	if len(g.AllGangs) == 0 || g.AllGangs[0].GetName() != g.Name {
		return nil
	}
	return g.AllGangs[0]
}

// HasPods reports whether the group has any Pods, including terminating ones.
func (g *Group) HasPods() bool { return g.ActivePods+g.TerminatingPods > 0 }

// Replica returns the role replica with the given role and ordinal, or nil if that replica has no objects.
func (g *Group) Replica(role string, ordinal int) *Replica {
	for _, r := range g.Replicas {
		if r.Ordinal == ordinal && r.Role == role {
			return r
		}
	}
	return nil
}

// OfRole returns the group's replicas of one role, sorted by ordinal.
func (g *Group) OfRole(role string) []*Replica {
	first := 0
	for first < len(g.Replicas) && g.Replicas[first].Role != role {
		first++
	}
	end := first
	for end < len(g.Replicas) && g.Replicas[end].Role == role {
		end++
	}
	return g.Replicas[first:end]
}

// HasPods reports whether the role replica has any Pods, including terminating ones.
func (r *Replica) HasPods() bool { return len(r.Pods) > 0 }

// UnreadyPod returns the first Pod that is not Ready but can still become Ready, or nil if there is none.
func (r *Replica) UnreadyPod() *Pod {
	for _, p := range r.Pods {
		isEnding := p.IsFinished() || p.IsTerminating() || p.AwaitsImages
		if !p.Ready && !isEnding {
			return p
		}
	}
	return nil
}

func (g *Group) summarize(revisions *Revisions, removals removals) {
	until, removing := removals.get(g.Name, "", "")
	isInRemoval := func(o gang.Object) bool {
		return !o.GetCreationTimestamp().After(until.Time) && !schedulers.HoldsQuota(o)
	}
	if removing && slices.ContainsFunc(g.AllGangs, isInRemoval) {
		g.Removing, g.GangRemoving = true, true
	}
	for _, r := range g.Replicas {
		r.summarize(revisions)
		g.ActivePods += r.ActivePods
		g.TerminatingPods += len(r.Pods) - r.ActivePods
		for _, p := range r.Pods {
			goesWithGroup := removing && p.Removing && !p.CreationTimestamp.After(until.Time)
			g.Removing = g.Removing || goesWithGroup
			if p.IsTerminating() {
				continue
			}
			if g.Revision == "" {
				g.Revision = p.Revision()
			}
			g.Mixed = g.Mixed || g.Revision != p.Revision()
		}
	}
	if g.Removing {
		for _, r := range g.Replicas {
			r.Removing = true
		}
	}
}

// markRemovals sets Removing on the role replica and on its Pods, according to status.removals.
func (r *Replica) markRemovals(removals removals) {
	if len(removals) == 0 {
		return
	}
	for _, p := range r.Pods {
		p.Removing, r.Removing = removals.isRemoving(r, p)
	}
}

func (r *Replica) summarize(revisions *Revisions) {
	ready, contiguous := 0, true
	var first *Pod
	for _, p := range r.Pods {
		r.Cost += deletionCost(p.Pod)
		if p.IsTerminating() {
			continue
		}
		if first == nil {
			first = p
		}
		contiguous = contiguous && p.Index == r.ActivePods
		r.ActivePods++
		if p.Ready {
			ready++
		}
	}
	if first == nil && len(r.Pods) > 0 {
		r.Revision, r.RoleHash = r.Pods[0].Revision(), r.Pods[0].RoleHash()
		return
	}
	if first == nil {
		return
	}
	r.Revision, r.RoleHash = first.Revision(), first.RoleHash()
	var size int
	if own := revisions.Get(r.Revision); own != nil {
		size = 1 + own.Workers(r.Role)
	} else {
		size = max(r.ActivePods, first.GroupSize())
	}
	r.Complete = contiguous && r.ActivePods >= size && r.ActivePods == len(r.Pods)
	r.Available = r.Complete && ready == r.ActivePods
}

// removals is an index of status.removals. Each key is an entry without its time and reason. The value is the entry's
// CreatedUntil, which is the creation time of the newest object in the removal.
type removals map[workloadv1alpha1.RemovalStatus]metav1.Time

func indexRemovals(list []workloadv1alpha1.RemovalStatus) removals {
	if len(list) == 0 {
		return nil
	}
	m := make(removals, len(list))
	for _, r := range list {
		key := r
		key.CreatedUntil, key.Reason = metav1.Time{}, ""
		m[key] = later(m[key], r.CreatedUntil)
	}
	return m
}

func (m removals) get(group, roleID, pod string) (until metav1.Time, ok bool) {
	until, ok = m[workloadv1alpha1.RemovalStatus{Group: group, RoleID: roleID, Pod: pod}]
	return until, ok
}

// isRemoving reports whether Gangway is deleting a Pod, and whether it is deleting the Pod's role replica. A newer Pod,
// which is not part of the removal, does not end the role replica's removal.
func (m removals) isRemoving(r *Replica, p *Pod) (pod, replica bool) {
	replica = r.Removing
	for _, key := range [...][2]string{{"", ""}, {r.ID, ""}, {r.ID, p.Name}} {
		until, ok := m.get(r.Group.Name, key[0], key[1])
		if !ok || p.CreationTimestamp.After(until.Time) {
			continue
		}
		pod = true
		replica = replica || key[1] == ""
	}
	return pod, replica
}
