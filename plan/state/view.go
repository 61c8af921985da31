package state

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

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
	// Groups are the ServingGroups with at least one object, by ordinal.
	Groups []*Group
	// UnexpectedPods and UnexpectedPodGroups are owned objects whose names Gangway does not use.
	UnexpectedPods      []*corev1.Pod
	UnexpectedPodGroups []*schedulingv1beta1.PodGroup
	// RequestRole is the role whose entry Pods get requests: that of the gatewayRef, or the first one.
	RequestRole string

	byRole bool
	// pairs is nil, and prefillRole "", for a model without prefill and decode.
	pairs       *pairing.Rule
	prefillRole string
}

// Group holds the observed objects of a ServingGroup.
type Group struct {
	Ordinal int
	Name    string
	// Replicas are the role replicas with at least one object, by role and ordinal.
	Replicas []*Replica
	// PodGroup is Volcano's; nil for none.
	PodGroup *schedulingv1beta1.PodGroup
	// Removing is true if Gangway is deleting the whole group, and some of its objects still exist. Nothing is
	// created in the group until then.
	Removing bool
	// PodGroupRemoving is true if a gang of any scheduler is one of the objects that Gangway is deleting.
	PodGroupRemoving bool
	// TerminatingPods is the number of Pods for which Pod.IsTerminating is true, ActivePods that of the
	// others.
	ActivePods, TerminatingPods int
	// Revision is the hash of the first active Pod. Mixed: other active Pods have another one.
	Revision string
	Mixed    bool
	// HasUnknownPods is true if the labels of some active Pods do not show their revision.
	HasUnknownPods bool

	// gangs are PodGroup and the gangs of other schedulers.
	gangs []gang.Object
}

// Replica holds the observed objects of a role replica.
type Replica struct {
	Group   *Group
	Role    string
	Ordinal int
	// ID is unique in the group.
	ID string
	// Pods are sorted by index.
	Pods []*Pod
	// Service is the headless Service; nil for none.
	Service *corev1.Service
	// DiscoveryService is that of the plugin headless-service; nil for none.
	DiscoveryService *corev1.Service
	// Removing is true if Gangway is deleting the role replica or its group, and some of its objects still exist.
	Removing bool
	// ActivePods is as in Group.
	ActivePods int
	// Revision and RoleHash are those of the first active Pod or, without any, of the first Pod.
	Revision, RoleHash string
	// Complete is true if the entry and all workers that its revision wants exist, and none is terminating.
	Complete bool
	// Available is true if the role replica is whole: it is complete, and all of its Pods are Ready.
	Available bool
	// Update is its unfinished in-place update; nil for none.
	Update *workloadv1alpha1.InPlaceUpdateStatus
	// Cost is the sum of the Pods' deletion costs.
	Cost int64
}

// NewView sorts a snapshot.
func NewView(s Snapshot, revisions *Revisions) *View {
	v := &View{Snapshot: s, Revisions: revisions}
	ms := s.ModelServing
	removals, updates := indexRemovals(ms.Status.Removals), updatesByGroup(ms.Status.InPlaceUpdates)

	places := v.places()
	slices.SortFunc(v.UnexpectedPods, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	slices.SortFunc(v.UnexpectedPodGroups, func(a, b *schedulingv1beta1.PodGroup) int { return cmp.Compare(a.Name, b.Name) })
	v.RequestRole = engine.RequestRole(ms)
	v.byRole = ms.Spec.RolloutStrategy != nil && ms.Spec.RolloutStrategy.Type == workloadv1alpha1.RoleRollingUpdate
	v.readPairs()
	set := schedulers.Of(gang.Support(s.Gang))
	// A large model does not fit into the cache of the CPU, so each group is finished before the next.
	for _, ordinal := range slices.Sorted(maps.Keys(places)) {
		g := &Group{Ordinal: ordinal, Name: names.Group(ms.Name, ordinal)}
		v.Groups = append(v.Groups, g)
		g.addObjects(places[ordinal])
		g.gangs = set.OfGroup(g.Name, g.PodGroup)
		for _, r := range g.Replicas {
			r.markRemovals(removals)
		}
		g.resumeUpdates(updates[g.Name], revisions)
		g.findOrigins(revisions, v.byRole, ms.Status.Recoveries)
		g.summarize(revisions, removals)
	}
	return v
}

// Group returns nil for a group without objects.
func (v *View) Group(ordinal int) *Group {
	if i, ok := slices.BinarySearchFunc(v.Groups, ordinal, func(g *Group, ordinal int) int { return cmp.Compare(g.Ordinal, ordinal) }); ok {
		return v.Groups[i]
	}
	return nil
}

// HasPods reports whether the group has any Pods, including terminating ones.
func (g *Group) HasPods() bool { return g.ActivePods+g.TerminatingPods > 0 }

// Replica returns nil for a role replica without objects.
func (g *Group) Replica(role string, ordinal int) *Replica {
	for _, r := range g.Replicas {
		if r.Ordinal == ordinal && r.Role == role {
			return r
		}
	}
	return nil
}

// OfRole returns the role replicas of a role.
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

// UnreadyPod returns the first Pod that is not Ready but can become so; nil for none.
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
	if removing && slices.ContainsFunc(g.gangs, isInRemoval) {
		g.Removing, g.PodGroupRemoving = true, true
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

// markRemovals sets Removing.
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

// removals maps status.removals, without the times and reasons, to CreatedUntil: the creation time of the newest object
// in the removal.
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

// isRemoving reports whether Gangway is deleting a Pod, and whether it is deleting the role replica of the
// Pod. A newer Pod, which is not in the removal, does not end the removal of the role replica.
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
