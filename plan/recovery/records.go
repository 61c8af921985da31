package recovery

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

const (
	initialBackOff = 10 * time.Second
	maxBackOff     = 5 * time.Minute
)

// backOff returns the delay between the latest of count recoveries and the next one.
func backOff(count int32) time.Duration {
	if count <= 0 {
		return 0
	}
	d := initialBackOff
	for i := int32(1); i < count && d < maxBackOff; i++ {
		d *= 2
	}
	return min(d, maxBackOff)
}

// records are the recovery records of one group, by role replica; "" is the group itself.
type records map[string]*workloadv1alpha1.RecoveryStatus

func newRecords(list []workloadv1alpha1.RecoveryStatus) records {
	rs := records{}
	for _, r := range list {
		rs[r.RoleID] = r.DeepCopy()
	}
	return rs
}

// notBefore returns when the back-off of a unit ends.
func (rs records) notBefore(unit string) time.Time {
	r, ok := rs[unit]
	if !ok || r.Count == 0 {
		return time.Time{}
	}
	return r.LastRecoveryTime.Add(backOff(r.Count))
}

// recordRecovery records a recovery of a unit.
func (rs records) recordRecovery(group, unit, revision, exit string, now time.Time) *workloadv1alpha1.RecoveryStatus {
	r, ok := rs[unit]
	if !ok {
		r = &workloadv1alpha1.RecoveryStatus{Group: group, RoleID: unit}
		rs[unit] = r
	}
	r.Count++
	r.LastRecoveryTime = toSeconds(now)
	r.Revision = revision
	r.LastExit = exit
	r.Lost = false
	return r
}

// toSeconds truncates a time to the precision of the API.
func toSeconds(t time.Time) metav1.Time { return metav1.NewTime(t.Truncate(time.Second)) }
