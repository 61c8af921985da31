package explain

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
)

// leaderTimeout is how long the leader election Lease can go without renewal before the manager is reported as not
// running.
const leaderTimeout = time.Minute

// managerFindings returns a finding if no manager is running as the leader, or if the manager has not processed obj's
// latest spec yet.
func managerFindings(o Observed, obj metav1.Object, observedGeneration int64) []Finding {
	f := Finding{Subject: "Gangway", Advice: "check the Gangway Pods and their logs: kubectl get pods -A -l app.kubernetes.io/name=gangway"}
	hasHadLeader := o.Leader != nil && o.Leader.Spec.RenewTime != nil
	hasNoLeader := o.Leader != nil && o.Leader.Spec.RenewTime == nil
	switch {
	case hasHadLeader && o.Now.Sub(o.Leader.Spec.RenewTime.Time) > leaderTimeout:
		f.State, f.IsManagerDown = "not running", true
		f.Why = []string{fmt.Sprintf("no manager replica has renewed Lease %s/%s for %s, so Gangway is not making any changes",
			o.Leader.Namespace, o.Leader.Name, duration.HumanDuration(o.Now.Sub(o.Leader.Spec.RenewTime.Time)))}
	case observedGeneration != obj.GetGeneration() && hasNoLeader:
		f.State, f.IsManagerDown = "not running", true
		f.Why = []string{"no manager replica holds the leader election Lease, so Gangway is not making any changes"}
	case observedGeneration != obj.GetGeneration():
		f.State = "the latest spec change has not been processed yet"
		f.Why = []string{fmt.Sprintf("status.observedGeneration is %d, but metadata.generation is %d", observedGeneration, obj.GetGeneration())}
		if observedGeneration <= 0 {
			f.Why = []string{"the object still has its initial status"}
		}
		f.Next = []Step{{Action: "processes the change"}}
		f.Advice = "if this takes longer than a few seconds, " + f.Advice
	default:
		return nil
	}
	return []Finding{f}
}
