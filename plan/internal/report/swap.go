package report

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// noCapacityReasons lists the problem reasons of a group whose Pods the scheduler or its queue does not place.
var noCapacityReasons = []string{
	workloadv1alpha1.ReasonGangPending, workloadv1alpha1.ReasonUnschedulable,
	workloadv1alpha1.ReasonQueueNotFound, workloadv1alpha1.ReasonQueueNotOpen, workloadv1alpha1.ReasonWaitingForQuota,
}

// lacksCapacity reports whether a problem means that the scheduler or a queue cannot place a group's Pods. It returns
// false for Pods that the scheduler has not looked at, because free capacity would not help them.
func lacksCapacity(p podproblem.Problem) bool {
	return slices.Contains(noCapacityReasons, p.Reason) && p.Cause != podproblem.IgnoredByScheduler
}

// schedulerCheck is the delay before rechecking a group that the scheduler has neither placed nor rejected. This
// recheck is requested separately, because package status requests another plan only for the first group with a
// problem.
const schedulerCheck = 3 * time.Second

// AddSwapStatus adds status.turn for a model that uses model swapping (yieldSeconds) and is not scaled to zero. If the
// model cannot start, it also puts the cause in the Asleep condition.
func AddSwapStatus(o *arbiter.Outcome, in *status.Input) {
	if !modelinfo.UsesSwapping(o.View.Route.ScaleToZero) || o.Pool.Wanted == 0 {
		return
	}
	var analysis swapstartup.Analysis
	if !slices.ContainsFunc(o.Groups, o.Serves) {
		last := ptr.Deref(o.Status.Turn, workloadv1alpha1.TurnStatus{})
		analysis = swapstartup.Analyze(last.Start, observeStartup(o, in), o.Clock)
	}
	in.Base.Turn = &workloadv1alpha1.TurnStatus{Start: analysis.Record, Withheld: o.Withheld, Wanted: wantedReplicas(o)}
	in.Asleep = new(analysis.Describe(*in.Asleep))
	if swapstartup.CannotStart(*in.Asleep) != swapstartup.CannotStart(o.Status.Conditions...) {
		o.Clock.RequeueAt(o.Clock.Now) // Plan again at once, because the reason in the stored status decides whether the model may scale to zero.
	}
}

func observeStartup(o *arbiter.Outcome, in *status.Input) swapstartup.Observed {
	seen := swapstartup.Observed{TemplateHash: o.Update.Hash, Deadline: o.Deadline, WasDown: o.Status.ServingReplicas == 0}
	problems := status.Problems(*in)
	groups, anyRefused := startingGroups(o, problems)
	var anyComplete, anyUndecided bool
	for _, g := range groups {
		seen.Pods, seen.FreesCapacity = append(seen.Pods, startingPods(g)...), seen.FreesCapacity || freesCapacity(g)
		isComplete, isPlaced := requiredPods(g)
		anyComplete = anyComplete || isComplete
		switch {
		case isPlaced:
			seen.IsPlaced = true
		case lacksCapacity(problems[g.Name]), !isComplete && o.QuotaExceeded:
			anyRefused = true
		case isComplete:
			anyUndecided = true
		}
	}
	seen.LacksCapacity, seen.HasAllPods = anyRefused && !anyUndecided, hasAllPods(o, groups)
	if anyUndecided && (anyRefused || len(o.GroupsLosingNodes) > 0) {
		o.Clock.RequeueAt(o.Clock.Now.Add(schedulerCheck))
	}
	if !anyComplete {
		seen.Rejection = lastRejection(o)
	}
	return seen
}

// hasAllPods reports whether every wanted group has its required Pods, not counting Pods that a quota rejects. It also
// returns false while startingPods omits an outdated Pod, because that Pod may serve again before it is replaced.
func hasAllPods(o *arbiter.Outcome, groups []*arbiter.Group) bool {
	return !slices.ContainsFunc(groups, func(g *arbiter.Group) bool {
		isComplete, _ := requiredPods(g)
		return g.Wanted && (!isComplete && !o.QuotaExceeded || len(startingPods(g)) < g.ActivePods)
	})
}

// startingGroups returns the groups whose startup is analyzed. While a replacement replica lacks capacity, it omits the
// groups that cannot serve because they lost a node. Those groups are not loading the model, and do not free any
// capacity that the model could use. The replacement therefore counts as the model's first replica.
func startingGroups(o *arbiter.Outcome, problems map[string]podproblem.Problem) (groups []*arbiter.Group, hasBlockedReplacement bool) {
	if !replacementLacksCapacity(o, problems) {
		return o.Groups, false
	}
	return slices.DeleteFunc(slices.Clone(o.Groups), func(g *arbiter.Group) bool { return isStranded(o, g) }), true
}

// replacementLacksCapacity reports whether the scheduler finds no capacity for the replacement of a group or a role
// replica.
func replacementLacksCapacity(o *arbiter.Outcome, problems map[string]podproblem.Problem) bool {
	for _, g := range o.Groups {
		if g.IsPendingReplacement() && lacksCapacity(problems[g.Name]) {
			return true
		}
		for r := range g.WantedReplicas() {
			if r.IsPendingReplacement() && o.WaitsForNodes(r.Replica) {
				return true
			}
		}
	}
	return false
}

// isStranded reports whether a group has lost a node, and has too few role replicas on other nodes to serve.
func isStranded(o *arbiter.Outcome, g *arbiter.Group) bool {
	isNeeded := func(r *target.Replica) bool { return r.Priority != target.Optional }
	canLoad := func(r *target.Replica) bool { return facts.IsScheduled(r.Replica) && !o.NeedsOtherNode(r.Replica) }
	lacksReplicas := func(role *target.Role) bool {
		return facts.Count(role.Replicas, canLoad) < facts.Count(role.Replicas, isNeeded)
	}
	return slices.ContainsFunc(g.Replicas, o.NeedsOtherNode) && (!g.IsKept() || slices.ContainsFunc(g.Roles, lacksReplicas))
}

// startingPods returns a group's wanted Pods, except those that are terminating or due for an update. It includes the
// Pods that this plan deletes for a recovery, because no later plan would see their failure.
func startingPods(g *arbiter.Group) (pods []*state.Pod) {
	for r := range g.WantedReplicas() {
		if !g.Due && !r.Due {
			pods = append(pods, r.Pods...)
		}
	}
	return slices.DeleteFunc(pods, (*state.Pod).IsTerminating)
}

func freesCapacity(g *arbiter.Group) bool {
	for r, p := range g.AllPods() {
		if facts.HasNode(p) && (p.IsTerminating() || g.Gone(r)) {
			return true
		}
	}
	return false
}

// requiredPods reports whether all Pods that a group needs in order to serve exist, and whether they all have nodes.
func requiredPods(g *arbiter.Group) (exist, haveNodes bool) {
	exist = g.IsKept() && g.ActivePods > 0
	haveNodes = exist && g.HoldsNodes()
	for r := range g.WantedReplicas() {
		if r.Priority != target.Optional {
			exist, haveNodes = exist && r.Complete, haveNodes && facts.IsScheduled(r.Replica)
		}
	}
	return exist, haveNodes
}

// lastRejection returns why the previous plan could not create an object. It returns "" if no creation failed, if a
// quota was the cause, or if the spec has changed since.
func lastRejection(o *arbiter.Outcome) string {
	c := meta.FindStatusCondition(o.Status.Conditions, workloadv1alpha1.ConditionProgressing)
	isRejection := c != nil && (c.Reason == workloadv1alpha1.ReasonCreateFailed || c.Reason == workloadv1alpha1.ReasonNameConflict)
	if !isRejection || c.ObservedGeneration != o.Generation {
		return ""
	}
	return c.Message
}
