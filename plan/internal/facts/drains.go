package facts

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// ReasonReplacement is the reason in status.removals for a replica that a replacement has taken over from, or for a
// replacement that is no longer needed. The control plane also reads it, to learn that the replica's capacity will
// become free.
const ReasonReplacement = modelinfo.RemovalReasonReplacement

// isDrained reports whether a Pod must leave a cordoned or deleted node. The Pod must leave if its eviction was
// rejected recently, or if its node equals the recorded argument, which is the node in status.standIns. That record
// lets a replacement replica keep loading after kubectl drain times out.
func (m *Model) isDrained(p *state.Pod, recorded string) bool {
	refused := func(d workloadv1alpha1.DrainStatus) bool {
		return d.Node == p.Spec.NodeName && slices.Contains(d.Refused, p.Name) && m.Clock.Now.Before(d.Time.Add(EvictionTimeout))
	}
	mustLeave := p.Spec.NodeName == recorded || slices.ContainsFunc(m.Status.Drains, refused)
	node := m.View.Nodes[p.Spec.NodeName]
	return mustLeave && (node == nil || nodestate.IsCordoned(node))
}

// IsDismissed reports whether an earlier plan has begun to delete a group or role replica because another group or
// replica occupies its position. That happens to the original when its replacement takes over, and to a replacement
// that is no longer needed.
func (m *Model) IsDismissed(name UnitName) bool {
	return slices.ContainsFunc(m.Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Reason == ReasonReplacement && name == UnitName{r.Group, r.RoleID}
	})
}

// PendingReplacements maps each group or role replica that has to leave a node to the replacement that is waiting to
// take over from it.
func (m *Model) PendingReplacements() map[UnitName]UnitName {
	all := map[UnitName]UnitName{}
	for _, s := range m.Status.StandIns {
		if s.Node == "" || m.IsDismissed(UnitName{s.Group, s.RoleID}) {
			continue
		}
		drained := UnitName{Group: names.Group(m.Name, int(s.Position))}
		if s.RoleID != "" {
			drained = UnitName{s.Group, names.RoleReplica(names.RoleOf(s.RoleID), int(s.Position))}
		}
		for _, other := range m.Status.StandIns {
			// The replica that has to leave may itself be a replacement from an earlier node drain.
			if inSamePool(s, other) && other.Position == s.Position && other.Node == "" && !m.IsDismissed(UnitName{other.Group, other.RoleID}) {
				drained = UnitName{other.Group, other.RoleID}
			}
		}
		all[drained] = UnitName{s.Group, s.RoleID}
	}
	return all
}

func inSamePool(a, b workloadv1alpha1.StandInStatus) bool {
	if a.RoleID == "" || b.RoleID == "" {
		return a.RoleID == b.RoleID
	}
	return a.Group == b.Group && names.RoleOf(a.RoleID) == names.RoleOf(b.RoleID)
}

// unitServes reports whether the named group is serving, or the named role replica is available. It leaves out the
// replicas that the gone function selects.
func (m *Model) unitServes(name UnitName, gone state.Gone) bool {
	g, replicas := m.FindUnit(name)
	switch {
	case len(replicas) == 0:
		return false
	case name.RoleID == "":
		return m.View.IsServing(g, gone)
	default:
		return replicas[0].IsWhole(gone)
	}
}

// IsReliable reports whether a group or role replica has served for minReadySeconds, and has no role replica that is
// new, failing or about to stop.
func (m *Model) IsReliable(name UnitName) bool {
	_, replicas := m.FindUnit(name)
	doomed := m.DoomedReplicas()
	return m.unitServes(name, nil) && !slices.ContainsFunc(replicas, func(r *state.Replica) bool {
		return doomed[r] || r.Update != nil || m.IsFresh(r) || m.FailsRequests(r) || m.NeedsOtherNode(r)
	})
}

// IsFreeingCapacity reports whether a replaced replica or an unneeded replacement is being deleted, so that its
// capacity will be free soon. It is still true in the first plan after the Pods are gone, because pending Pods have not
// had a chance to use that capacity yet. A replica on an unreachable node does not count, because its deletion takes
// minutes.
func (m *Model) IsFreeingCapacity() bool {
	isUnreachable := func(p *state.Pod) bool {
		node := m.View.Nodes[p.Spec.NodeName]
		return node != nil && nodestate.IsUnreachable(node)
	}
	return slices.ContainsFunc(m.Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		_, replicas := m.FindUnit(UnitName{r.Group, r.RoleID})
		return r.Reason == ReasonReplacement && !HasPod(replicas, isUnreachable)
	})
}

// FindUnit returns the group that name refers to, with all of its role replicas, or only the named replica if name has
// a RoleID. It returns nil if the group has no objects.
func (m *Model) FindUnit(name UnitName) (*Observed, []*state.Replica) {
	ordinal, ok := names.GroupOrdinal(m.Name, name.Group)
	g := m.View.Group(ordinal)
	if !ok || g == nil {
		return nil, nil
	}
	return g, slices.DeleteFunc(slices.Clone(g.Replicas), func(r *state.Replica) bool { return name.RoleID != "" && r.ID != name.RoleID })
}

// UncountedReplicas returns the role replicas that may be serving, but do not count toward any minimum. There are three
// kinds. The first have not been available for minReadySeconds yet. The second are prefill or decode replicas that are
// in a working group but have no partner. The third have a replacement that counts instead, because only one of the two
// will stay.
func (m *Model) UncountedReplicas(doomed map[*state.Replica]bool) map[*state.Replica]bool {
	uncounted := map[*state.Replica]bool{}
	for _, g := range m.View.Groups {
		for _, r := range g.Replicas {
			if m.IsFresh(r) {
				uncounted[r] = true
			}
		}
	}
	gone := func(r *state.Replica) bool { return doomed[r] || m.IsFresh(r) }
	for _, g := range m.View.Groups {
		if unpaired := m.Unpaired(g, gone); len(unpaired) > 0 && m.IsGroupLoaded(g, nil) {
			for _, r := range unpaired {
				uncounted[r] = true
			}
		}
	}
	for drained, replacement := range m.PendingReplacements() {
		if !m.unitServes(replacement, gone) {
			continue
		}
		_, replicas := m.FindUnit(drained)
		for _, r := range replicas {
			uncounted[r] = true
		}
	}
	return uncounted
}
