package report

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/status"
)

const (
	eventNodeGoingAway   = "NodeGoingAway"
	eventStandbyReleased = "StandbyReleased"
)

// AddReplacements adds Events for new replacement replicas and for standby replicas that are being deleted. It omits a
// replacement for a node drain, because the rejected eviction has already informed the user.
func AddReplacements(o *arbiter.Outcome, out *status.Output) {
	if len(o.GroupsLosingNodes) == 0 {
		return
	}
	for _, r := range o.Releases {
		out.Events = append(out.Events, action.Event{
			Type: corev1.EventTypeNormal, Reason: eventStandbyReleased, Field: names.RecoveryField(r.Unit.Group, r.Unit.RoleID),
			Message: fmt.Sprintf("deleting %s, which was on standby: %s", facts.DescribeUnit(r.Unit.Group, r.Unit.RoleID), r.Cause),
		})
	}
	add := func(group, roleID string, d facts.NodeDisruption) {
		isRecorded := func(s workloadv1alpha1.StandInStatus) bool { return s.Group == group && s.RoleID == roleID }
		if d.Cause != "" && !slices.ContainsFunc(o.Status.StandIns, isRecorded) {
			reason := eventNodeGoingAway
			if d.FailsToStart {
				reason = workloadv1alpha1.ConditionStartsFailing
			}
			out.Events = append(out.Events, action.Event{
				Type: corev1.EventTypeNormal, Reason: reason, Field: names.RecoveryField(group, roleID),
				Message: fmt.Sprintf("adding %s as a replacement: %s", facts.DescribeUnit(group, roleID), d.Cause),
			})
		}
	}
	for _, g := range o.Groups {
		add(g.Name, "", g.ReplacementFor)
		for r := range g.WantedReplicas() {
			add(g.Name, r.ID, r.ReplacementFor)
		}
	}
}
