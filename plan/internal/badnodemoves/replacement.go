package badnodemoves

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// replacementUnit describes the group or role replica that was added as a replacement for a replica that fails to
// start. It is zero if there is no replacement.
type replacementUnit struct {
	// node is the node that the failing replica should leave.
	node string
	// isScheduled is true if all of the replacement's Pods have nodes. isInUse is true if any of its role replicas is
	// available.
	isScheduled, isInUse bool
}

// replacementOf returns the replacement that was added for a failing role replica or for its group. r may be nil.
func replacementOf(m *target.Model, r *target.Replica) replacementUnit {
	if r == nil || len(m.Replacements) == 0 {
		return replacementUnit{}
	}
	i, _ := m.Index(r.Group.Ordinal)
	group := m.Groups[i]
	replaces := func(u, original *target.Unit) bool {
		return u != original && u.ReplacementFor.FailsToStart && u.Pool == original.Pool && u.Position == original.Position && !original.Extra
	}
	for other := range group.WantedReplicas() {
		if replaces(&other.Unit, &r.Unit) {
			return describeReplacement(&other.Unit, other)
		}
	}
	for _, other := range m.Groups {
		if replaces(&other.Unit, &group.Unit) {
			return describeReplacement(&other.Unit, slices.Collect(other.WantedReplicas())...)
		}
	}
	return replacementUnit{}
}

func describeReplacement(u *target.Unit, replicas ...*target.Replica) replacementUnit {
	return replacementUnit{
		node:        u.ReplacementFor.Node,
		isScheduled: len(replicas) > 0 && !slices.ContainsFunc(replicas, func(r *target.Replica) bool { return !facts.IsScheduled(r.Replica) }),
		isInUse:     slices.ContainsFunc(replicas, func(r *target.Replica) bool { return r.Available }),
	}
}

// moveToReplacement returns the move to record if a failing replica's replacement has just taken over.
func (e *Entry) moveToReplacement(m *target.Model) (move workloadv1alpha1.MoveStatus, hasMoved bool) {
	if e.Replica != nil || !modelinfo.HasFailedEnough(&e.Record) {
		return move, false
	}
	r := supersededReplica(m, &e.Record)
	suspects := modelinfo.SuspectedNodes(e.Record.Nodes, m.Status.AvoidedNodes)
	i := slices.IndexFunc(m.Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool {
		isItself := s.Group == e.Record.Group && (s.RoleID == "" || s.RoleID == e.Record.RoleID)
		return !isItself && slices.Contains(suspects, s.Node)
	})
	if r == nil || r.Available || i < 0 {
		return move, false
	}
	node := m.Status.StandIns[i].Node
	return newMove(node, lastExitOn(node, r), m.Clock.Now), true
}

// supersededReplica returns the role replica that a record refers to, but only if a replacement has taken over the
// position of that replica or of its group. Otherwise it returns nil.
func supersededReplica(m *target.Model, record *workloadv1alpha1.FailedStartsStatus) *state.Replica {
	ordinal, _ := names.GroupOrdinal(m.Name, record.Group)
	i, found := m.Index(ordinal)
	if !found {
		return nil
	}
	g := m.Groups[i]
	for _, r := range g.Replicas {
		isSuperseded := func(s *target.Replica) bool { return s.Replica == r && s.Pool != nil && s.Pool.IsSuperseded(r.Ordinal) }
		if r.ID == record.RoleID && (m.Pool.IsSuperseded(ordinal) || slices.ContainsFunc(g.Surplus, isSuperseded)) {
			return r
		}
	}
	return nil
}
