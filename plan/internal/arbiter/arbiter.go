// Package arbiter rules on proposals. It alone allows a disruption (gates.go, hangs.go, eviction.go) and names what a unit waits for
// (waits.go). Its rulings are the Outcome, which other packages only read.
package arbiter

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/recovery"
)

// Verb is what a Proposal asks for.
type Verb uint8

const (
	// Keep the unit, and only note the state of its recovery.
	Keep Verb = iota
	// Delete the Pods of the unit. If it is wanted, a later plan creates them again.
	Delete
	// Replace the unit by one of the update revision: in place if possible, or else like Delete.
	Replace
	// Withhold the missing Pods of the unit.
	Withhold
	// DeletePod deletes only Proposal.Pod.
	DeletePod
)

// Reasons of proposals, and so of deletions. Package propose says when each applies.
const (
	ReasonScaleDown  = "ScaleDown"
	ReasonStandIn    = "StandIn"
	ReasonRecovery   = "Recovery"
	ReasonReplacePod = "ReplacePod"
	ReasonRollout    = "Rollout"
	ReasonMakeRoom   = "MakeRoom"
	ReasonRegroup    = "Regroup"
	ReasonQuota      = "Quota"
	ReasonUnwanted   = "Unwanted"
	ReasonStuck      = "StuckTerminating"
)

// Proposal asks for something to be done with a unit.
type Proposal struct {
	Verb   Verb
	Reason string
	// The unit is Replica or, without one, Group. Group is nil for a Pod that belongs to none.
	Group   *Group
	Replica *target.Replica
	// CanWait: it must pass the gates.
	CanWait bool
	// Hung, unless nil, is the role replica whose engine is the reason. The proposal must then pass the limits for hangs.
	Hung *target.Replica
	// Pod is the object of DeletePod. A Delete with a Pod holds only while that Pod is unchanged.
	Pod *corev1.Pod
	// Recovery, unless nil, is the new state of the recoveries in the group.
	Recovery *recovery.Output
	// For are the groups to which a Withhold leaves the nodes.
	For []string
}

func (p *Proposal) unit() *target.Unit {
	if p.Replica != nil {
		return &p.Replica.Unit
	}
	return &p.Group.Unit
}

// Proposer makes proposals in view of the rulings on those before it.
type Proposer func(*Outcome) []Proposal

// Decide hears the proposers in order. The budgets count what the forced ones leave.
func Decide(t *target.Model, forced, chosen []Proposer) *Outcome {
	o := newOutcome(t)
	o.hear(forced)
	o.openBudgets()
	o.hear(chosen)
	return o
}

func (o *Outcome) hear(proposers []Proposer) {
	for _, propose := range proposers {
		proposals := propose(o)
		for i := range proposals {
			if p := &proposals[i]; o.allows(p) {
				o.accept(p)
			}
		}
	}
}

func (o *Outcome) allows(p *Proposal) bool {
	if p.Hung != nil {
		return o.admitHang(p)
	}
	return !p.CanWait || o.admit(p)
}

func (o *Outcome) accept(p *Proposal) {
	g := p.Group
	if p.Recovery != nil {
		g.Recovery = p.Recovery
		o.Clock.RequeueAt(p.Recovery.Next)
	}
	switch p.Verb {
	case Delete:
		g.delete(p.Replica, p.Reason)
		if p.Pod != nil {
			g.preconditions = append(g.preconditions, p.Pod)
		}
		o.MakesRoom = o.MakesRoom || p.Reason == ReasonMakeRoom
	case Replace:
		o.replace(p)
	case Withhold:
		g.withhold(p)
	case DeletePod:
		o.pods[g] = append(o.pods[g], *p)
	}
}

// delete deletes a role replica or, with nil, the group.
func (g *Group) delete(r *target.Replica, reason string) {
	if r != nil {
		g.deleteReplica(r.Replica, reason)
		return
	}
	g.reason = reason
	if reason == ReasonRollout {
		g.dropRecoveries(nil)
	}
}

// dropRecoveries forgets the recoveries of a role replica or, with nil, of the group. The rollout takes their place.
func (g *Group) dropRecoveries(r *target.Replica) {
	drops := func(roleID string) bool { return r == nil || roleID == r.ID }
	rest := *g.Recovery
	rest.Records = slices.DeleteFunc(slices.Clone(rest.Records), func(r workloadv1alpha1.RecoveryStatus) bool { return drops(r.RoleID) })
	rest.Events = slices.DeleteFunc(slices.Clone(rest.Events), func(e recovery.Event) bool { return drops(e.RoleID) })
	rest.EscalationDue = false
	g.Recovery = &rest
}
