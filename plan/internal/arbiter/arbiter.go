// Package arbiter decides which proposed deletions and replacements may happen now, and which have to wait. No other
// package allows a disruption. In this package, a unit is a ServingGroup or a role replica.
//
//	gates.go     every reason why a rollout step or an escalated recovery waits
//	budgets.go   which units maxUnavailable protects, and which units count toward it
//	pairs.go     which prefill or decode replicas lose their partner in a step
//	hangs.go     the limits on recoveries from hung engines
//	eviction.go  whether to allow an eviction
//	replace.go   what an accepted rollout step does; inplace.go decides whether it can keep the Pods
//	outcome.go   the result, which other packages only read; waits.go reports what each unit waits for
//
// disruption_budget.go does the counting for budgets.go and eviction.go. additional.go decides which replicas a model
// withholds while another model is swapped in.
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

// Verb is the action that a Proposal requests.
type Verb uint8

const (
	// Keep leaves the ServingGroup or role replica as it is, and only records the state of its recovery.
	Keep Verb = iota
	// Delete deletes the Pods of the ServingGroup or role replica. If it is still wanted, a later plan recreates them.
	Delete
	// Replace moves the ServingGroup or role replica to the update revision: in place if possible, and otherwise by
	// deleting its Pods.
	Replace
	// Withhold postpones creating the missing Pods of the ServingGroup or role replica.
	Withhold
	// DeletePod deletes only Proposal.Pod.
	DeletePod
)

// These are the reasons for proposals, which also become the reasons for the resulting deletions. Package propose
// describes when each reason applies.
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

// Proposal asks the arbiter for an action on a ServingGroup or role replica, such as deleting or replacing it.
type Proposal struct {
	Verb   Verb
	Reason string
	// Group and Replica identify what the proposal applies to: Replica if it is set, and otherwise the whole Group.
	// Group is nil for a Pod that does not belong to any group.
	Group   *Group
	Replica *target.Replica
	// CanWait is true if the proposal must pass the checks in gates.go, which can postpone it.
	CanWait bool
	// Hung, if not nil, is the role replica whose hung engine caused the proposal. The proposal is then subject to the
	// limits in hangs.go.
	Hung *target.Replica
	// Pod is the Pod that DeletePod deletes. For Delete, it is an optional precondition: the deletion applies only
	// while that Pod is unchanged.
	Pod *corev1.Pod
	// Recovery, if not nil, is the new state of the group's recoveries.
	Recovery *recovery.Output
	// Move, if not nil, is the role replica that this deletion moves off a node on which it fails to start.
	Move *badnodemoves.Entry
	// For lists the groups for which a proposal with the verb Withhold keeps the nodes free.
	For []string

	// isFree is true if the proposal passed the gates at no cost to a budget, because its ServingGroup or role replica
	// is not in use.
	isFree bool
}

func (p *Proposal) unit() *target.Unit {
	if p.Replica != nil {
		return &p.Replica.Unit
	}
	return &p.Group.Unit
}

// Proposer returns proposals, based on the Outcome of the proposals that were decided earlier.
type Proposer func(*Outcome) []Proposal

// Decide runs each proposer in order, and accepts or postpones its proposals. The proposers in the forced list, such as
// scaling and recovery, run before the proposers in the chosen list. The budgets therefore count only the replicas that
// remain after scaling and failures.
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

// delete marks a role replica for deletion, or the whole group if r is nil.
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

// dropRecoveries discards the recovery records of a role replica, or of the whole group if r is nil, because the
// rollout replaces those Pods anyway.
func (g *Group) dropRecoveries(r *target.Replica) {
	drops := func(roleID string) bool { return r == nil || roleID == r.ID }
	rest := *g.Recovery
	rest.Records = slices.DeleteFunc(slices.Clone(rest.Records), func(r workloadv1alpha1.RecoveryStatus) bool { return drops(r.RoleID) })
	rest.Events = slices.DeleteFunc(slices.Clone(rest.Events), func(e recovery.Event) bool { return drops(e.RoleID) })
	rest.EscalationDue = false
	g.Recovery = &rest
}
