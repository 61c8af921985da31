// Package backoff counts the consecutive recoveries of ServingGroups and role replicas, and computes when the next
// recovery may start, so that a replica that keeps failing is not recreated in a tight loop.
package backoff

import (
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

const (
	initialBackOff = 10 * time.Second
	maxBackOff     = 5 * time.Minute
)

// Delay returns how long to wait for the next attempt after count attempts. The delay doubles with each attempt, up to
// maxBackOff.
func Delay(count int32) time.Duration {
	if count <= 0 {
		return 0
	}
	d := initialBackOff
	for i := int32(1); i < count && d < maxBackOff; i++ {
		d *= 2
	}
	return min(d, maxBackOff)
}

// Records holds one group's recovery records, keyed by role replica ID. The key "" is for the group itself.
type Records map[string]*workloadv1alpha1.RecoveryStatus

// New returns Records with copies of the given entries from status.recoveries.
func New(list []workloadv1alpha1.RecoveryStatus) Records {
	rs := Records{}
	for _, r := range list {
		rs[r.RoleID] = r.DeepCopy()
	}
	return rs
}

// NotBefore returns when the back-off ends for the role replica that unit names, or for the group if unit is "". It
// returns the zero time if there has been no recovery.
func (rs Records) NotBefore(unit string) time.Time {
	r, ok := rs[unit]
	if !ok || r.Count == 0 {
		return time.Time{}
	}
	return r.LastRecoveryTime.Add(Delay(r.Count))
}

// Add counts a new recovery of a role replica, or of the group if unit is "", and returns the updated record.
func (rs Records) Add(group, unit, revision, exit string, now time.Time) *workloadv1alpha1.RecoveryStatus {
	r, ok := rs[unit]
	if !ok {
		r = &workloadv1alpha1.RecoveryStatus{Group: group, RoleID: unit}
		rs[unit] = r
	}
	r.Count++
	r.LastRecoveryTime = metav1.NewTime(now.Truncate(time.Second))
	r.Revision = revision
	r.LastExit = exit
	r.HungPod = ""
	r.Lost = false
	return r
}

// ForgetReplicas deletes the role replicas' records, and keeps only the group's own record.
func (rs Records) ForgetReplicas() {
	maps.DeleteFunc(rs, func(unit string, _ *workloadv1alpha1.RecoveryStatus) bool { return unit != "" })
}

// List returns the records, sorted by role replica ID.
func (rs Records) List() (list []workloadv1alpha1.RecoveryStatus) {
	for _, unit := range slices.Sorted(maps.Keys(rs)) {
		list = append(list, *rs[unit])
	}
	return list
}
