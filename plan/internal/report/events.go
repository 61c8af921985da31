package report

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/status"
)

// RecoveryEvents returns a warning Event for each recovery that this plan starts.
func RecoveryEvents(o *arbiter.Outcome) (events []action.Event) {
	for _, g := range o.Groups {
		for _, e := range g.Recovery.Events {
			events = append(events, action.Event{Type: corev1.EventTypeWarning, Reason: e.Reason, Message: e.Message, Field: names.RecoveryField(g.Name, e.RoleID)})
		}
	}
	return events
}

// reportedDeletions lists the deletion reasons for which AddRoleEvents emits an Event, because no other Event reports
// them.
var reportedDeletions = []string{
	arbiter.ReasonScaleDown, arbiter.ReasonReplacement, arbiter.ReasonRollout, arbiter.ReasonFreeCapacity, arbiter.ReasonRegroup, arbiter.ReasonWithheld,
	arbiter.ReasonReschedule,
}

// AddRoleEvents attaches Events to a plan's writes. For each role, the first creation gets one Event that covers all
// created replicas, and the first deletion gets one Event that covers all deleted replicas.
func AddRoleEvents(sequences []action.Sequence) {
	created, deleted := map[string]*roleEvent{}, map[string]*roleEvent{}
	for _, sequence := range sequences {
		for _, stage := range sequence.Stages {
			for i := range stage {
				a := &stage[i]
				pod, ok := a.Object.(*corev1.Pod)
				switch {
				case !ok || pod.Labels[names.LabelEntry] != names.EntryValue:
				case a.Verb == action.Create:
					addToRoleEvent(created, pod, a)
				case a.Verb == action.Delete && slices.Contains(reportedDeletions, a.Reason):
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
	// reasonOf maps each affected role replica, as "group/roleID", to the reason for its write.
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
