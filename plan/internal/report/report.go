// Package report is the planner's last stage. It turns a plan's decisions and writes into the model's status and
// Events, and does not change any decision.
//
// The rules for counts and conditions are in package status, for which this package prepares the Input. This package
// adds only the parts that need the planner's internal types, such as role coordination, model names, the fallback,
// stuck Pods, hung engines, and the Events about writes.
package report

import (
	"fmt"
	"slices"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/write"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// Input converts a plan's outcome and writes to the input of package status. The caller adds the records that the
// status stores for later plans.
func Input(o *arbiter.Outcome, w *write.Writes, current *state.Revision) status.Input {
	in := status.Input{
		ModelServing: o.ModelServing, Now: o.Clock.Now,
		Update: o.Update, CurrentRevision: current.Name, CollisionCount: o.History.CollisionCount,
		Replicas: o.Pool.Wanted, Asleep: o.ScaleToZeroCondition, Paused: o.Paused,
		ProgressDeadline: progressDeadline(o), CountByLabel: w.Selection.CountsByLabel(),
		Schedulers: *o.Schedulers,
		Route:      w.Route.Condition, Address: w.Route.Address, Coordination: coordinationCondition(o),
		HostClaimed: route.HostClaimed(o.View.Route, o.Generation, o.Clock.Now),
		Weights:     o.Download.Condition, WeightsFailed: o.Download.Failed,
		Groups: make([]status.Group, len(o.Groups)),
	}
	for i, g := range o.Groups {
		in.Groups[i] = describeGroup(o, g)
		in.Groups[i].Serving = in.Groups[i].Serving && w.Selection.Reaches(g.Observed)
		in.Groups[i].Creates = w.Groups[i].Creates
	}
	return in
}

// progressDeadline returns how long the model may show no progress. While Pods may be draining, it adds the drain
// limit, because no Pod makes progress during the wait for in-flight requests.
func progressDeadline(o *arbiter.Outcome) time.Duration {
	isReplaced := func(r workloadv1alpha1.RemovalStatus) bool { return r.Reason == arbiter.ReasonRollout }
	if len(o.Status.OpenRequests) > 0 || slices.ContainsFunc(o.Status.Removals, isReplaced) {
		return o.DrainLimit + o.Deadline
	}
	return o.Deadline
}

func describeGroup(o *arbiter.Outcome, g *arbiter.Group) status.Group {
	out := status.Group{
		Group: g.Observed, Kept: g.IsKept(), Recreating: g.Wanted && !g.IsKept(), Recovering: g.Reason(nil) == arbiter.ReasonRecovery,
		RevisionName: o.Revisions.NameOf(g.Hash), Outdated: g.Outdated, Updated: g.ActivePods > 0 && !g.Outdated,
		AwaitsUpdate: awaitsRollout(o, g) || g.IsUpdating() || len(g.Record.SurgeReplicas) > 0,
		Available:    o.StaysAvailable(g), Serving: o.Serves(g), Settled: g.Serving && o.IsSettled(g),
		ToDelete: g.Gone, PendingRecovery: g.Recovery.Pending, LacksWeights: facts.LacksWeights(g.Target()),
	}
	if g.Wanted && o.HasNoReplicas(o.Update) {
		// The group has no Pods that show its revision, so it counts as updated only while no other revision applies to
		// it.
		out.Outdated = out.Outdated || g.Target() != o.Update || o.Unproven.Fallback != nil
	}
	if g.Target() == nil {
		out.PendingRecovery = fmt.Sprintf("its ControllerRevision %s does not exist or is invalid, so no Pods can be created in the group; allow the rollout to replace the group (partition, paused)", out.RevisionName)
	}
	if i := slices.IndexFunc(g.Recovery.Records, func(r workloadv1alpha1.RecoveryStatus) bool { return r.Count > 0 }); i >= 0 {
		out.ActiveRecovery = describeRecovery(&g.Recovery.Records[i])
	}
	for _, role := range g.Roles {
		out.DesiredReplicas += len(role.Replicas)
	}
	return out
}

// awaitsRollout reports whether the rollout has steps left in a group, including steps that a pause, a queue or a
// pending download is blocking.
func awaitsRollout(o *arbiter.Outcome, g *arbiter.Group) bool {
	unprotected := g.Outdated && !g.Protected
	if o.Paused {
		return unprotected
	}
	for r := range g.WantedReplicas() {
		if r.Due {
			return true
		}
	}
	for _, r := range g.Surplus {
		if r.Due && g.Gone(r.Replica) {
			return true
		}
	}
	wait := g.WaitOf(&g.Unit)
	isGated := wait == action.WaitQueue || o.AwaitsWeights()
	return g.Due || wait == action.WaitRollout || isGated && unprotected
}

// describeRecovery returns the status message for a ServingGroup or role replica that is being recreated after
// failures.
func describeRecovery(r *workloadv1alpha1.RecoveryStatus) string {
	what := "it"
	if r.RoleID != "" {
		what = "role replica " + r.RoleID
	}
	exit := ""
	if r.LastExit != "" {
		exit = ": " + r.LastExit
	}
	if r.Count == 1 {
		return what + " is being recreated after a failure" + exit
	}
	return fmt.Sprintf("%s is being recreated after %d failures in a row%s", what, r.Count, exit)
}
