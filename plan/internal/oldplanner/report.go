package oldplanner

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/scheduler/volcano"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// manyCreates is the number of creates that take seconds. Their plan writes its status first, so that users
// do not see an old one, or none, in the meantime.
const manyCreates = 100

// reportStatus sets the status and the Events of the plan.
func (c *computation) reportStatus() {
	creates := 0
	for _, g := range c.groups {
		creates += g.creates
		for _, e := range g.recoveryEvents {
			c.plan.Events = append(c.plan.Events, action.Event{
				Type: corev1.EventTypeWarning, Reason: e.Reason, Message: e.Message, Field: names.RecoveryField(g.Name, e.RoleID),
			})
		}
	}
	c.plan.StatusFirst = c.plan.StatusFirst || creates >= manyCreates
	out := status.Report(c.statusInput())
	c.plan.Status = out.Status
	c.plan.Events = append(c.plan.Events, out.Events...)
	c.requeueAt(out.RequeueAt)
	c.addRoleEvents()
	c.plan.WaitsFor = c.exhaustedBudgets()
}

// statusInput describes the observed groups and the decisions about them.
func (c *computation) statusInput() status.Input {
	in := status.Input{
		ModelServing: c.ms, Now: c.now, Base: c.plan.Status,
		Update: c.update, CurrentRevision: c.revisions.NameOf(c.current), CollisionCount: c.collisionCount,
		Replicas: c.replicas, Asleep: c.sleep, Paused: c.paused,
		ProgressDeadline: c.deadline, CountByLabel: c.selection.counted != nil,
		GangInstalled: c.snapshot.Gang.PodGroups, Scheduler: c.scheduler,
		Route: c.route.Condition, Address: c.route.Address, Coordination: c.coordinationCondition(),
		HostClaimed: route.HostClaimed(c.snapshot.Route, c.ms.Generation, c.now),
		Groups:      make([]status.Group, 0, len(c.groups)),
	}
	for _, g := range c.groups {
		in.Groups = append(in.Groups, c.groupStatus(g))
	}
	return in
}

func (c *computation) groupStatus(g *group) status.Group {
	out := status.Group{
		Group: g.Group, Kept: g.decision == keep && !g.Removing, Recreating: g.decision == recreate || g.decision == keep && g.Removing,
		RevisionName: c.revisions.NameOf(g.revisionHash), Outdated: g.outdated,
		Updated:   g.ActivePods > 0 && !g.outdated,
		Available: c.staysAvailable(g), Serving: c.serves(g), Settled: g.serving && c.isSettled(g),
		ToDelete: func(r *state.Replica) bool { _, toDelete := g.toDelete[r]; return toDelete },
		Creates:  g.creates, PendingRecovery: g.pendingRecovery,
	}
	if i := slices.IndexFunc(g.recoveries, func(r workloadv1alpha1.RecoveryStatus) bool { return r.Count > 0 }); i >= 0 {
		out.ActiveRecovery = describeRecovery(&g.recoveries[i])
	}
	if g.decision == recreate {
		out.Recovering = g.reason == reasonRecovery
	}
	for i := range g.roles {
		out.DesiredReplicas += len(g.roles[i].replicas)
	}
	switch {
	case !c.byRole:
		out.AwaitsUpdate = g.outdated && !g.protected
	case c.paused:
		out.AwaitsUpdate = g.outdated
	default:
		out.AwaitsUpdate = g.heldBy == action.WaitRollout || g.heldBy == action.WaitQueue && g.outdated
		for i := range g.roles {
			out.AwaitsUpdate = out.AwaitsUpdate || slices.ContainsFunc(g.roles[i].replicas, func(r *replica) bool { return r.outdated })
		}
		for _, reason := range g.toDelete {
			out.AwaitsUpdate = out.AwaitsUpdate || reason == reasonRollout
		}
	}
	out.AwaitsUpdate = out.AwaitsUpdate || c.isUpdating(g) || len(g.record.SurgeReplicas) > 0
	return out
}

// describeRecovery describes the recoveries of a ServingGroup or role replica.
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

// addRoleEvents attaches one Event for all creations of a role to the first of them, and likewise for the
// deletions.
func (c *computation) addRoleEvents() {
	created, deleted := map[string]*roleEvent{}, map[string]*roleEvent{}
	for l := range c.plan.Sequences {
		for _, stage := range c.plan.Sequences[l].Stages {
			for i := range stage {
				a := &stage[i]
				pod, ok := a.Object.(*corev1.Pod)
				switch {
				case !ok || pod.Labels[names.LabelEntry] != names.EntryValue:
				case a.Verb == action.Create:
					addToRoleEvent(created, pod, a)
				case a.Verb == action.Delete && (a.Reason == reasonScaleDown || a.Reason == reasonRollout || a.Reason == reasonMakeRoom):
					addToRoleEvent(deleted, pod, a)
				}
			}
		}
	}
	for role, e := range created {
		e.first.Event = &action.Event{
			Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventRoleCreating, Field: names.RoleField(role),
			Message: fmt.Sprintf("creating %s of role %s", status.FormatReplicas(len(e.reasonOf)), role),
		}
	}
	for role, e := range deleted {
		e.first.Event = &action.Event{
			Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventRoleDeleting, Field: names.RoleField(role),
			Message: fmt.Sprintf("deleting %s of role %s (%s)", status.FormatReplicas(len(e.reasonOf)), role, e.describeReasons()),
		}
	}
}

// roleEvent collects the writes that one Event about a role reports.
type roleEvent struct {
	first *action.Action
	// reasonOf maps the role replicas to the reason of the write.
	reasonOf map[string]string
}

func addToRoleEvent(in map[string]*roleEvent, pod *corev1.Pod, a *action.Action) {
	role := pod.Labels[names.LabelRole]
	e, ok := in[role]
	if !ok {
		e = &roleEvent{first: a, reasonOf: map[string]string{}}
		in[role] = e
	}
	e.reasonOf[pod.Labels[names.LabelGroup]+"/"+pod.Labels[names.LabelRoleID]] = a.Reason
}

// describeReasons returns the reasons of the writes, with counts when there are several reasons.
func (e *roleEvent) describeReasons() string {
	counts := map[string]int{}
	for _, reason := range e.reasonOf {
		counts[reason]++
	}
	all := slices.Sorted(maps.Keys(counts))
	if len(all) == 1 {
		return all[0]
	}
	for i, reason := range all {
		all[i] = fmt.Sprintf("%s: %d", reason, counts[reason])
	}
	return strings.Join(all, ", ")
}

// StatusAfter returns the status and the Events after the plan was carried out for s with these faults.
// Without faults they are those of the plan.
func (p Plan) StatusAfter(s state.Snapshot, faults []action.Fault, now time.Time) (workloadv1alpha1.ModelServingStatus, []action.Event) {
	if len(faults) == 0 || s.ModelServing.DeletionTimestamp != nil {
		return p.Status, p.Events
	}
	planned := p.withdraw(s.ModelServing, faults)
	if volcano.Of(s.Gang).Refusal() != nil {
		// The status says already why the scheduler's webhook refuses new gangs.
		faults = slices.DeleteFunc(slices.Clone(faults), func(f action.Fault) bool {
			return f.Kind != action.NameConflict && action.KindOf(f.Action.Object) == "PodGroup"
		})
	}
	st, events := status.WithFaults(s.ModelServing, planned, faults, route.Decide(s.Route).WithFaults(faults), now)
	return st, append(slices.Clone(p.Events), events...)
}
