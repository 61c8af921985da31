// Package recovery decides what to recreate when Pods fail. The recovery rules live here, and the planner stage
// internal/propose only turns the Output into proposals.
//
// A unit is what the recovery policy recreates: a ServingGroup or a role replica. A recovery consists of many
// deletions, and the manager can restart between any two of them. A missing Pod does not show whether Gangway deleted
// it, another client deleted it, or it was never created. The following rules distinguish these cases from the observed
// objects and the status, without any mark on the Pods:
//
//   - Gangway's own deletions (rollout, scaling, recovery) always include all Pods of a unit. status.removals names the
//     unit from before the first deletion until its last Pod no longer exists. A Pod in such a unit counts as
//     terminating and not as failed, whatever the cache shows. An interrupted removal is finished, whatever the policy,
//     and counts once.
//   - A Pod that is terminating and is not part of a removal was deleted by another client.
//   - A Pod that no longer exists, and was never seen terminating, must be distinguished from a Pod that was never
//     created, for example because of a quota. status.roles[].replicas is the number of role replicas that had all of
//     their Pods when the status was written. If fewer have all of their Pods now, not counting removals, another
//     client deleted Pods from that many replicas. FindDeleted selects the replicas. All other missing Pods were never
//     created.
//
// A container that restarted while no manager was running may be Ready again. Input.AllReadySince shows that the
// restart was a failure, because all ServingGroups were Ready before it.
//
// status.removals and status.recoveries are written, with optimistic locking, before the deletions that they name. A
// decision based on an outdated status is therefore never carried out.
//
// The grace period does not apply to a Pod that was deleted or is in phase Failed. Unlike a Pod whose containers
// restarted, it cannot become Ready again, so its unit is recreated immediately.
package recovery

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/backoff"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/state"
)

// Input describes one ServingGroup that is not being deleted, and the recovery settings that apply to it.
type Input struct {
	Policy workloadv1alpha1.RecoveryPolicy
	// Grace is restartGracePeriodSeconds, and Deadline is progressDeadlineSeconds. A negative grace period never ends.
	Grace, Deadline time.Duration
	// Group is the name of the ServingGroup.
	Group string
	// Available is true if all wanted Pods of the group exist and are Ready.
	Available bool
	// Serving is true if the group can serve requests.
	Serving bool
	// DeferEscalation keeps Decide from escalating a role replica's recovery to the whole group. Decide then only sets
	// Output.EscalationDue, so that the caller can check its budget first.
	DeferEscalation bool
	// AllReadySince is a time at which all ServingGroups were Ready. The status has not reported any other state since
	// then. It is zero if unknown.
	AllReadySince time.Time
	// Revision is the name of the group's ControllerRevision, or "" if it is unknown.
	Revision string
	// Replicas are the role replicas that the group should have.
	Replicas []Replica
	// Records are this group's entries in status.recoveries.
	Records []workloadv1alpha1.RecoveryStatus
	Now     time.Time
}

// Replica describes a role replica that the ServingGroup should have.
type Replica struct {
	ID string
	// Size is the number of Pods that the role replica should have.
	Size int
	// Pods are the role replica's existing Pods.
	Pods []*state.Pod
	// Removing is true if Gangway is deleting the role replica.
	Removing bool
	// Available is true if all of the role replica's Pods exist and are Ready.
	Available bool
	// Unscheduled is true if some of the role replica's Pods do not exist or have no node.
	Unscheduled bool
	// PodDeleted is true if another client deleted one of the role replica's Pods, and that Pod no longer exists.
	PodDeleted bool
	// MissedDeadline is the time by which the role replica's in-place update should have finished. It is zero unless an
	// update is overdue.
	MissedDeadline time.Time
	// Revision is the name of the role replica's ControllerRevision, or "" if it is unknown.
	Revision string
}

// Output says what to delete in a ServingGroup to recover it, and what to record and report.
type Output struct {
	// Group is true if the whole group is to be deleted.
	Group bool
	// EscalationDue is true if the whole group would have been deleted, had Input.DeferEscalation not been set.
	EscalationDue bool
	// Replicas are the IDs of the role replicas to delete.
	Replicas []string
	// Pods are the Pods to delete individually, without the rest of their role replica.
	Pods []*state.Pod
	// Blocked holds the IDs of the failed role replicas that are waiting for the grace period or the back-off. The key
	// "" stands for the group itself. No Pods are created in a blocked role replica or group.
	Blocked map[string]bool
	// Records is the sorted list that replaces the group's entries in status.recoveries.
	Records []workloadv1alpha1.RecoveryStatus
	// Events report the recoveries that start now.
	Events []Event
	// Pending describes a waiting recovery for the status message. It is "" if no recovery is waiting.
	Pending string
	// Next is the time at which Decide must run again. It is zero if no such time is needed.
	Next time.Time
	// Waits are the recoveries that are not due yet.
	Waits []action.Wait
}

// Event is a Kubernetes Event about a role replica or, if RoleID is "", about the ServingGroup.
type Event struct{ Reason, Message, RoleID string }

// Decide applies the recovery policy to a group.
func Decide(in Input) Output {
	d := &decision{Input: in, records: backoff.New(in.Records), out: Output{}}
	d.cleanUpRecords()
	switch in.Policy {
	case workloadv1alpha1.RecoverNone:
		d.replacePods()
	case workloadv1alpha1.RecoverServingGroup:
		d.recreateGroup()
	default:
		d.recreateRoleReplicas()
	}
	d.out.Records = d.records.List()
	return d.out
}

type decision struct {
	Input
	records backoff.Records
	out     Output
}

func (d *decision) requeueAt(t time.Time) {
	if d.out.Next.IsZero() || t.Before(d.out.Next) {
		d.out.Next = t
	}
}

func (d *decision) addEvent(roleID, reason, format string, args ...any) {
	d.out.Events = append(d.out.Events, Event{Reason: reason, Message: fmt.Sprintf(format, args...), RoleID: roleID})
}

func (d *decision) block(unit, reason string) {
	if d.out.Blocked == nil {
		d.out.Blocked = map[string]bool{}
	}
	d.out.Blocked[unit] = true
	if d.out.Pending == "" {
		d.out.Pending = reason
	}
}

// cleanUpRecords deletes the recovery records of role replicas that are no longer wanted, and of groups and role
// replicas that have been Ready for resetAfter.
func (d *decision) cleanUpRecords() {
	byID := make(map[string]*Replica, len(d.Replicas))
	for i := range d.Replicas {
		byID[d.Replicas[i].ID] = &d.Replicas[i]
	}
	for unit, r := range d.records {
		// A record from the future, written with a clock that was ahead, must not delay recoveries.
		if now := metav1.NewTime(d.Now.Truncate(time.Second)); now.Before(&r.LastRecoveryTime) {
			r.LastRecoveryTime = now
		}
		replica, wanted := byID[unit]
		if unit != "" && !wanted {
			delete(d.records, unit)
			continue
		}
		available, pods := d.Available, d.pods()
		if unit != "" {
			available, pods = replica.Available, replica.Pods
		}
		if !available {
			continue
		}
		r.ProgressingSince = nil
		if at := readySince(pods).Add(resetAfter); d.Now.Before(at) {
			d.requeueAt(at)
			continue
		}
		delete(d.records, unit)
	}
}

func (d *decision) pods() []*state.Pod {
	var all []*state.Pod
	for _, r := range d.Replicas {
		all = append(all, r.Pods...)
	}
	return all
}

func readySince(pods []*state.Pod) time.Time {
	var since time.Time
	for _, p := range pods {
		if at := p.ReadySince(); at.After(since) {
			since = at
		}
	}
	return since
}

// replacePods implements the policy None. It replaces individual Pods that have terminated, subject to their role
// replica's back-off. Deleted Pods are recreated without a recovery, and the kubelet handles container restarts.
func (d *decision) replacePods() {
	for i := range d.Replicas {
		r := &d.Replicas[i]
		if rec := d.records[r.ID]; rec != nil {
			rec.Lost = false
		}
		var finished []*state.Pod
		for _, p := range r.Pods {
			if exitedcontainers.Pod(p) && !p.IsTerminating() {
				finished = append(finished, p)
			}
		}
		if len(finished) == 0 || r.Removing {
			continue
		}
		f := checkFinished(finished[0], unitHistory{}, 0, d.Now)
		if at := d.records.NotBefore(r.ID); d.Now.Before(at) {
			d.requeueAt(at)
			d.out.Waits = append(d.out.Waits, action.Wait{Reason: action.WaitBackOff, RoleID: r.ID, Until: at, Cause: f.what})
			if d.out.Pending == "" {
				d.out.Pending = f.what + "; it will be replaced after the back-off"
			}
			continue
		}
		d.records.Add(d.Group, r.ID, cmp.Or(r.Revision, d.Revision), f.exit, d.Now)
		d.out.Pods = append(d.out.Pods, finished...)
		d.addEvent(r.ID, workloadv1alpha1.EventRoleRecreating, "replacing a Pod of role replica %s/%s: %s", d.Group, r.ID, f)
	}
}

// recreateGroup implements the policy ServingGroupRecreate: any failure recreates the whole group.
func (d *decision) recreateGroup() {
	unit := d.historyOf(d.pods(), groupWasReady(d.Replicas))
	var first *failure
	for i := range d.Replicas {
		first = earlier(first, d.failureOf(&d.Replicas[i], unit))
	}
	if first == nil && d.hasRecordedLoss("") {
		first = &failure{what: "a Pod was deleted", due: d.Now, podDeleted: true}
	}
	if first == nil {
		return
	}
	isPostponed := d.postpone("", first)
	if !isPostponed {
		d.recoverGroup(workloadv1alpha1.EventGroupRecreating, first)
	}
}

// recreateRoleReplicas implements the policy RoleRecreate: it recreates the role replicas that failed.
func (d *decision) recreateRoleReplicas() {
	d.escalate()
	if d.out.Group {
		return
	}
	if rec := d.records[""]; rec != nil {
		rec.Lost = false
	}
	for i := range d.Replicas {
		r := &d.Replicas[i]
		f := d.failureOf(r, d.historyOf(r.Pods, replicaWasReady(r.Pods, r.Size)))
		if f == nil {
			continue
		}
		isPostponed := d.postpone(r.ID, f)
		if isPostponed {
			continue
		}
		rec := d.records.Add(d.Group, r.ID, cmp.Or(r.Revision, d.Revision), f.exit, d.Now)
		if rec.ProgressingSince == nil {
			rec.ProgressingSince = new(rec.LastRecoveryTime)
		}
		d.requeueAt(rec.ProgressingSince.Add(d.Deadline))
		d.out.Replicas = append(d.out.Replicas, r.ID)
		d.addEvent(r.ID, workloadv1alpha1.EventRoleRecreating, "recreating role replica %s/%s: %s", d.Group, r.ID, f)
	}
}

// failureOf returns the role replica's failure whose recovery is due first, or nil if the replica has not failed.
func (d *decision) failureOf(r *Replica, unit unitHistory) *failure {
	if r.Removing {
		return nil
	}
	if r.PodDeleted || d.hasRecordedLoss(r.ID) {
		return &failure{what: fmt.Sprintf("a Pod of role replica %q was deleted", r.ID), due: d.Now, podDeleted: true}
	}
	var first *failure
	if !r.MissedDeadline.IsZero() && d.Grace >= 0 {
		first = &failure{what: fmt.Sprintf("the in-place update of role replica %q missed its deadline", r.ID), due: r.MissedDeadline.Add(d.Grace)}
	}
	for _, p := range r.Pods {
		first = earlier(first, findFailure(p, unit, d.Grace, d.Now))
	}
	return first
}

// hasRecordedLoss reports whether an earlier plan saw that a Pod was deleted, and had to postpone the recovery. unit is
// a role replica's ID, or "" for the group.
func (d *decision) hasRecordedLoss(unit string) bool {
	rec := d.records[unit]
	return rec != nil && rec.Lost
}

// postpone blocks the recovery of a failed role replica while its grace period or back-off is not over, and reports
// whether it did so. The unit argument is the role replica's ID, or "" for the whole group. If a Pod was deleted,
// postpone also records that, because later snapshots would not show it.
func (d *decision) postpone(unit string, f *failure) bool {
	at, waits, reason := f.due, action.WaitGracePeriod, "it will be recreated after the grace period"
	if notBefore := d.records.NotBefore(unit); notBefore.After(at) {
		at, waits, reason = notBefore, action.WaitBackOff, "it will be recreated after the back-off"
	}
	if !d.Now.Before(at) {
		return false
	}
	if rec := d.records[unit]; rec != nil && f.podDeleted {
		rec.Lost = true
	}
	d.requeueAt(at)
	d.out.Waits = append(d.out.Waits, action.Wait{Reason: waits, RoleID: unit, Until: at, Cause: f.what})
	d.block(unit, f.what+"; "+reason)
	return true
}

// recoverGroup recreates the whole group and deletes the records of its role replicas.
func (d *decision) recoverGroup(reason string, f *failure) {
	d.records.ForgetReplicas()
	record := d.records.Add(d.Group, "", d.Revision, f.exit, d.Now)
	record.HungPod = f.hungPod
	d.out.Group = true
	d.out.Blocked, d.out.Waits = nil, nil
	d.out.Pending = ""
	d.addEvent("", reason, "recreating ServingGroup %s: %s", d.Group, f)
}
