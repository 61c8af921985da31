package drain

import (
	"time"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The defaults are not in the schema, so that stored objects do not change.
const (
	defaultSeconds    = 30
	defaultMaxSeconds = 600
)

// Seconds returns the least time that open requests have to finish; 0 for a model without a gatewayRef.
func Seconds(ref *workloadv1alpha1.GatewayReference) int32 {
	if ref == nil {
		return 0
	}
	return max(0, ptr.Deref(ref.DrainSeconds, defaultSeconds))
}

// Limit returns how long a drain waits at most for the requests that are reported. It is 0 if it does not, as where Seconds
// alone gives them that time.
func Limit(ref *workloadv1alpha1.GatewayReference) time.Duration {
	if ref == nil || ref.MaxDrainSeconds == nil && Seconds(ref) == 0 {
		return 0
	}
	if most := ptr.Deref(ref.MaxDrainSeconds, defaultMaxSeconds); most > Seconds(ref) {
		return time.Duration(most) * time.Second
	}
	return 0
}
