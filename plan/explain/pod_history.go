package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// whyTerminating returns a sentence that says what deleted a terminating Pod and, if known, why.
func (x *explanation) whyTerminating(p position, pod *state.Pod) string {
	if facts.HasLostQuota(pod) {
		return "Kueue evicted it, which does not count as a failure"
	}
	if !pod.Removing {
		return "something other than Gangway deleted it, such as kubectl or a node drain"
	}
	if cause := x.deletionCause(p, x.Now); cause != "" {
		return cause
	}
	if !x.isWanted(p) {
		return "Gangway is deleting it: " + x.whyNotWanted(p)
	}
	return "Gangway is deleting it"
}

// unknownCause is shown for a deleted Pod if Gangway has not reported deleting it.
const unknownCause = "no Event shows what deleted it; it was probably something other than Gangway, such as kubectl or a node drain"

// recreated explains why a Pod has replaced an earlier Pod with the same name. It returns nil if there is no sign of an
// earlier Pod.
func (x *explanation) recreated(p position, pod *state.Pod, past []*corev1.Event) *Finding {
	created := pod.CreationTimestamp.Time
	cause := x.deletionCause(p, created)
	if cause == "" {
		if !slices.ContainsFunc(past, func(e *corev1.Event) bool { return !podstate.IsAbout(e, pod.Pod) }) {
			return nil
		}
		cause = unknownCause
	}
	return &Finding{
		Subject: "Pod", Names: []string{p.pod}, Why: []string{cause},
		State: fmt.Sprintf("recreated %s ago", duration.HumanDuration(x.Now.Sub(created))),
	}
}

const (
	// eventSlack is how long after a Pod's creation the Event about its predecessor's deletion can still be recorded.
	eventSlack = 5 * time.Second
	// replaceTime is the longest time that replacing a Pod is assumed to take, including the time for its containers to
	// stop.
	replaceTime = 15 * time.Minute
)

// deletionCause returns why Gangway last deleted a Pod before until, or "" if that is unknown. An Event about a
// recovery identifies the role replica or ServingGroup. An Event about a rollout or scaling identifies only the role,
// so it counts only if it is recent.
func (x *explanation) deletionCause(p position, until time.Time) string {
	recovered := x.recoveryEvent(p.group, p.roleID, until)
	if e := x.recoveryEvent(p.group, "", until); e != nil && (recovered == nil || podstate.LastSeen(e).After(podstate.LastSeen(recovered))) {
		recovered = e
	}
	deleted := x.lastEvent(names.RoleField(p.role), until, workloadv1alpha1.EventRoleDeleting)
	if deleted != nil && until.Sub(podstate.LastSeen(deleted)) > replaceTime {
		deleted = nil
	}
	switch {
	case recovered == nil && deleted == nil:
		return x.recordedRecovery(p, until)
	case deleted == nil, recovered != nil && podstate.LastSeen(recovered).After(podstate.LastSeen(deleted)):
		return "it was deleted during a recovery: " + recovered.Message
	}
	var reasons []string
	for _, reason := range []string{"Rollout", "ScaleDown", "StandIn", "MakeRoom", "Regroup", "Withheld", "Reschedule"} {
		if strings.Contains(deleted.Message, reason) {
			reasons = append(reasons, writeReasons[reason])
		}
	}
	return "Gangway deleted it because " + strings.Join(reasons, " or ")
}

// recordedRecovery returns the cause of a Pod's deletion according to status.recoveries, or "". It covers recoveries
// whose Event has expired.
func (x *explanation) recordedRecovery(p position, until time.Time) string {
	for _, r := range x.ms.Status.Recoveries {
		includesPod := r.Group == p.group && (r.RoleID == p.roleID || r.RoleID == "")
		hadBegun := r.Count > 0 && !r.LastRecoveryTime.After(until.Add(eventSlack))
		if includesPod && hadBegun {
			return fmt.Sprintf("it was deleted during a recovery of %s %s ago (status.recoveries)", describeUnit(r.RoleID), duration.HumanDuration(x.Now.Sub(r.LastRecoveryTime.Time)))
		}
	}
	return ""
}

// recoveryEvent returns the latest Event before until about the recovery of a role replica or, if roleID is "", of the
// group. A zero until means the current time.
func (x *explanation) recoveryEvent(group, roleID string, until time.Time) *corev1.Event {
	if until.IsZero() {
		until = x.Now
	}
	return x.lastEvent(names.RecoveryField(group, roleID), until,
		workloadv1alpha1.EventRoleRecreating, workloadv1alpha1.EventGroupRecreating, workloadv1alpha1.EventRecoveryEscalated)
}

// lastEvent returns the latest Event before until that is about a field of the ModelServing and has one of the reasons.
// It returns nil if there is none.
func (x *explanation) lastEvent(field string, until time.Time, reasons ...string) *corev1.Event {
	found := selectEvents(x.Events, func(e *corev1.Event) bool {
		isAboutField := x.isAboutModelServing(e) && e.InvolvedObject.FieldPath == field
		isTooLate := firstTime(e).After(until.Add(eventSlack))
		return isAboutField && slices.Contains(reasons, e.Reason) && !isTooLate
	})
	if len(found) == 0 {
		return nil
	}
	return found[len(found)-1]
}

func (x *explanation) isAboutModelServing(e *corev1.Event) bool {
	return e.InvolvedObject.Kind == workloadv1alpha1.ModelServingKind && e.InvolvedObject.UID == x.ms.UID
}

// history returns the Events about a Pod and about its role replica, ServingGroup and role, oldest first.
func (x *explanation) history(p position) []*corev1.Event {
	fields := []string{names.RoleField(p.role), names.RecoveryField(p.group, p.roleID), names.RecoveryField(p.group, "")}
	updates := []string{names.UnitField(p.group, p.roleID), names.UnitField(p.group, "")}
	return selectEvents(x.Events, func(e *corev1.Event) bool {
		switch {
		case x.isAboutModelServing(e):
			field := e.InvolvedObject.FieldPath
			isAboutUpdate := slices.Contains(updates, field) && e.Reason != workloadv1alpha1.EventRoleRunning
			return slices.Contains(fields, field) || isAboutUpdate
		case e.InvolvedObject.Kind == "PodGroup":
			// Skip messages such as "0/6 tasks in gang unschedulable", which Volcano also reports while it is
			// scheduling the Pods normally.
			name := e.InvolvedObject.Name
			isItsGang := name == p.group || name == podmeta.ReplicaGang(p.group, p.roleID)
			return isItsGang && !strings.HasPrefix(e.Message, "0/")
		default:
			return e.InvolvedObject.Kind == "Pod" && e.InvolvedObject.Name == p.pod
		}
	})
}
