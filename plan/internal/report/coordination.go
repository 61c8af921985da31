package report

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
)

// obstacle is one reason for the CoordinatedRoleRolloutBlocked condition. The obstacle with the lowest rank is
// reported, because it causes the others.
type obstacle struct {
	rank         int
	reason, text string
}

var (
	coordinationWaits = map[action.WaitReason]obstacle{
		action.WaitDependency:   {1, workloadv1alpha1.ReasonDependencyNotReady, "is waiting for a Ready replica with the new template in"},
		action.WaitSkew:         {2, workloadv1alpha1.ReasonMaxSkewLimitReached, "has reached maxSkew and is waiting for more Ready replicas with the new template in"},
		action.WaitCallers:      {3, workloadv1alpha1.ReasonOldVersionDependencyPresent, "is keeping its last old replica for the old replicas of"},
		arbiter.WaitPartner:     {4, workloadv1alpha1.ReasonPartnerNotReady, "is waiting for a Ready replica with the new weights in"},
		arbiter.WaitLastPartner: {5, workloadv1alpha1.ReasonLastPartnerKept, "is keeping its last replica with the old weights for the old replicas of"},
	}
	notReady   = obstacle{6, workloadv1alpha1.ReasonTargetReplicaNotReady, "has replicas with the new template that are not Ready"}
	noObstacle = obstacle{rank: 7}
)

// coordinationCondition returns the CoordinatedRoleRolloutBlocked condition. It returns nil for a model without
// roleCoordination, unless a change of weights keeps old and new prefill and decode replicas from pairing.
func coordinationCondition(o *arbiter.Outcome) *metav1.Condition {
	out := metav1.Condition{
		Type: workloadv1alpha1.ConditionCoordinatedRoleRolloutBlocked, Status: metav1.ConditionFalse,
		Reason: workloadv1alpha1.ReasonUpToDate, Message: "no role is waiting for another role",
	}
	if len(o.CoordinationErrors) > 0 {
		out.Reason, out.Message = workloadv1alpha1.ReasonInvalidSpec, "roles are updated independently: "+o.CoordinationErrors[0].Error()
		return &out
	}
	if o.Coordination == nil && !slices.ContainsFunc(o.Groups, func(g *arbiter.Group) bool { return g.Split != nil }) {
		return nil
	}
	first := noObstacle
	for _, g := range o.Groups {
		for _, role := range g.Roles {
			p := o.Progress(&role.Pool)
			if p == nil && g.Split.Other(&role.Pool) == nil {
				continue
			}
			if next := obstacleOf(o, g, role); next.rank < first.rank {
				first, out.Status, out.Reason = next, metav1.ConditionTrue, next.reason
				out.Message = fmt.Sprintf("ServingGroup %q: role %s %s", g.Name, role.Role, next.text)
			} else if first == noObstacle && hasOldReplicas(role, p) {
				out.Reason = workloadv1alpha1.ReasonRollingUpdate
			}
		}
	}
	return &out
}

// hasOldReplicas reports whether the rollout has steps left in a role. p is nil if the role is not in roleCoordination,
// and is coordinated only to keep prefill and decode replicas paired.
func hasOldReplicas(role *target.Role, p *target.Progress) bool {
	if p != nil {
		return p.Old > 0
	}
	return slices.ContainsFunc(role.Replicas, func(r *target.Replica) bool { return r.Due })
}

func obstacleOf(o *arbiter.Outcome, g *arbiter.Group, role *target.Role) obstacle {
	first := noObstacle
	if p := o.Progress(&role.Pool); p != nil && p.Changed && p.Starting > 0 {
		first = notReady
	}
	for _, r := range role.Replicas {
		if next, waits := coordinationWaits[g.WaitOf(&r.Unit)]; waits && next.rank < first.rank {
			first = next
			first.text += " " + strings.Join(o.Awaited(g, &r.Unit), ", ")
		}
	}
	return first
}
