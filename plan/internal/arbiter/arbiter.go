// Package arbiter accepts or postpones proposals. No other package allows a disruption.
//
//	gates.go     every reason why a step of a rollout, or an escalation, waits
//	budgets.go   which units maxUnavailable protects, and which ones count toward it
//	pairs.go     which prefill or decode replicas lose their partner in a step
//	hangs.go     the limits on recoveries from engines that hang
//	eviction.go  the answer to an eviction
//	replace.go   what an accepted step of a rollout does; inplace.go says whether it can keep the Pods
//	outcome.go   the result, which other packages only read; waits.go names what each unit waits for
//
// disruption_budget.go does the counting for budgets.go and eviction.go.
// additional.go decides which replicas a model withholds while another model is swapped in.
package arbiter

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/badnodemoves"
	"github.com/gangway-serving/gangway/plan/internal/facts"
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
	ReasonScaleDown    = facts.ReasonScaleDown
	ReasonReplacement  = facts.ReasonReplacement
	ReasonRecovery     = "Recovery"
	ReasonReplacePod   = "ReplacePod"
	ReasonRollout      = facts.ReasonRollout
	ReasonFreeCapacity = "MakeRoom"
	ReasonWithheld     = "Withheld"
	ReasonRegroup      = "Regroup"
	ReasonReschedule   = "Reschedule"
	ReasonQuota        = "Quota"
	ReasonUnwanted     = "Unwanted"
	ReasonStuck        = "StuckTerminating"
)

// Proposal asks for something to be done with a unit.
type Proposal struct {
	Verb   Verb
	Reason string
	// The unit is Replica or, without one, Group. Group is nil for a Pod that belongs to none.
	Group   *Group
	Replica *target.Replica
	// CanWait is true if the proposal must pass the gates.
	CanWait bool
	// Hung, unless nil, is the role replica whose engine is the reason. The proposal must then pass the limits for hangs.
	Hung *target.Replica
	// Pod is the object of DeletePod. A Delete with a Pod holds only while that Pod is unchanged.
	Pod *corev1.Pod
	// Recovery, unless nil, is the new state of the recoveries in the group.
	Recovery *recovery.Output
	// Move, unless nil, is the role replica that leaves its node with this deletion.
	Move *badnodemoves.Entry
	// For are the groups to which a Withhold leaves the nodes.
	For []string

	// isFree is true if the gates have let it pass only because the unit is not in use.
	isFree bool
}

func (p *Proposal) unit() *target.Unit {
	if p.Replica != nil {
		return &p.Replica.Unit
	}
	return &p.Group.Unit
}

// Proposer makes proposals in view of the rulings on those before it.
type Proposer func(*Outcome) []Proposal

// Decide rules on the proposals of each proposer in turn. The forced ones come first, so that the budgets count only what
// scaling and failures have left.
func Decide(t *target.Model, forced, chosen []Proposer) *Outcome {
	o := newOutcome(t)
	o.rule(forced, func(p *Proposal) bool { return p.Hung == nil || admitHang(o, p) })

	keeper := newGatekeeper(o)
	o.Order, o.budgets = keeper.order, keeper.budgets
	o.rule(chosen, func(p *Proposal) bool { return !p.CanWait || keeper.admit(p) })
	return o
}

func (o *Outcome) rule(proposers []Proposer, admit func(*Proposal) bool) {
	for _, propose := range proposers {
		proposals := propose(o)
		for i := range proposals {
			isAdmitted := admit(&proposals[i])
			if isAdmitted {
				o.accept(&proposals[i])
			}
		}
	}
}

func (o *Outcome) accept(p *Proposal) {
	g := p.Group
	if p.Recovery != nil {
		g.Recovery = p.Recovery
		o.Clock.RequeueAt(p.Recovery.Next)
	}
	if p.Move != nil {
		p.Move.Begin(o.Clock.Now)
	}
	switch p.Verb {
	case Delete:
		g.delete(p.Replica, p.Reason)
		if p.Pod != nil {
			g.preconditions = append(g.preconditions, p.Pod)
		}
		o.FreesCapacity = o.FreesCapacity || p.Reason == ReasonFreeCapacity
	case Replace:
		o.replace(p)
	case Withhold:
		o.withhold(p)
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
