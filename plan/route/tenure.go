package route

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/hostownership"
)

// ConditionHostClaimed is the condition whose lastTransitionTime records since when an object has asked for the host in
// status.host.claim. The time is kept in the status because tenants cannot write there, and because it must outlast the
// HTTPRoute and the Gateway.
const ConditionHostClaimed = "HostClaimed"

// Tenure says since when an object has claimed its host, which decides its precedence over other objects on that host.
// The zero value means since the object's creation.
type Tenure struct {
	Since metav1.Time
	// Joining is true if the object has just moved to the host, and its status does not record that yet. Such an object
	// ranks after all others.
	Joining bool
}

// claimMessage returns the message of the HostClaimed condition. The wording must not change, because earlier releases
// identify the host by it, including while they run alongside this release.
func claimMessage(r *Ref) string {
	return fmt.Sprintf("asks for host %q on listener %q of Gateway %s/%s", strings.ToLower(r.Host), r.SectionName, r.Namespace, r.Name)
}

// isStatusFor reports whether status.host and the HostClaimed condition refer to the host that the object asks for now.
func isStatusFor(ref *Ref, record *hostownership.Record, claimed *metav1.Condition) bool {
	if record != nil && record.Claim != "" {
		return record.Claim == ref.ClaimKey()
	}
	// Gangway 0.3.0 and earlier name the host only in the message.
	return claimed.Message == claimMessage(ref)
}

func tenureOf(o *metav1.ObjectMeta, ref *Ref, record *hostownership.Record, observed []metav1.Condition) Tenure {
	claimed := meta.FindStatusCondition(observed, ConditionHostClaimed)
	switch {
	case claimed == nil:
		// A status with RouteReady but without HostClaimed comes from an earlier release, which gave a host to the
		// oldest object.
		hadRoute := meta.FindStatusCondition(observed, workloadv1alpha1.ConditionRouteReady) != nil
		wasChanged := o.Generation > 1
		return Tenure{Joining: wasChanged && !hadRoute}
	case !isStatusFor(ref, record, claimed):
		return Tenure{Joining: true}
	case claimed.LastTransitionTime.Equal(&o.CreationTimestamp):
		return Tenure{}
	default:
		return Tenure{Since: claimed.LastTransitionTime}
	}
}

func (c Claim) since() time.Time {
	if c.Tenure.Since.IsZero() {
		return c.Owner.Created.Time
	}
	return c.Tenure.Since.Time
}

// HostClaimed returns the HostClaimed condition with its lastTransitionTime, or nil if there is no gatewayRef.
func HostClaimed(in Input, generation int64, now time.Time) *metav1.Condition {
	if in.Ref == nil {
		return nil
	}
	since := in.Claim().since()
	if in.Tenure.Joining || since.IsZero() {
		since = now.Truncate(time.Second)
		// Times are whole seconds and come from several clocks, so adjust the time to make the object rank after the
		// existing claims.
		for _, c := range in.Claims {
			if !c.Tenure.Joining && !since.After(c.since()) {
				since = c.since().Add(time.Second)
			}
		}
	}
	return &metav1.Condition{
		Type: ConditionHostClaimed, Status: metav1.ConditionTrue, Reason: "Claimed", Message: claimMessage(in.Ref),
		ObservedGeneration: generation, LastTransitionTime: metav1.NewTime(since),
	}
}
