package recovery

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/action"
)

// escalate recreates the whole group if a recreated role replica is not fully Ready by its deadline.
func (d *decision) escalate() {
	var at time.Time
	var late string
	for i := range d.Replicas {
		if due := d.deadlineOf(&d.Replicas[i]); !due.IsZero() && (late == "" || due.Before(at)) {
			at, late = due, d.Replicas[i].ID
		}
	}
	if notBefore := d.records.NotBefore(""); notBefore.After(at) {
		at = notBefore
	}
	switch {
	case late == "":
	case d.Now.Before(at):
		d.requeueAt(at)
		d.out.Waits = append(d.out.Waits, action.Wait{Reason: action.WaitDeadline, Until: at})
	case d.DeferEscalation:
		d.out.EscalationDue = true
	default:
		d.recoverGroup(workloadv1alpha1.EventRecoveryEscalated, &failure{
			what: fmt.Sprintf("role replica %s is still not Ready %s after it was recreated", late, d.Deadline),
			exit: d.records[late].LastExit, hungPod: d.records[late].HungPod,
		})
	}
}

// deadlineOf returns the time by which a recreated role replica must be fully Ready, or zero if it has no deadline. In
// a group that is serving, the time until the replica was scheduled does not count, because such a group is not worth
// recreating for a replica that is waiting for capacity.
func (d *decision) deadlineOf(r *Replica) time.Time {
	rec := d.records[r.ID]
	onlyLacksNodes := d.Serving && r.Unscheduled
	if rec == nil || rec.ProgressingSince == nil || onlyLacksNodes {
		return time.Time{}
	}
	var waited time.Duration
	for _, p := range r.Pods {
		if c := p.Condition(corev1.PodScheduled); d.Serving && c != nil {
			waited = max(waited, c.LastTransitionTime.Sub(rec.LastRecoveryTime.Time))
		}
	}
	start := rec.ProgressingSince.Add(waited)
	for _, p := range r.Pods {
		start = initcontainer.AfterDownload(p.Pod, start, d.Now)
	}
	return start.Add(d.Deadline)
}
