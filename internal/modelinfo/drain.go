package modelinfo

import (
	"time"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// These defaults are not in the CRD schema, so that stored objects do not change.
const (
	defaultDrainSeconds    = 30
	defaultMaxDrainSeconds = 600
)

// DrainSeconds returns the minimum time that in-flight requests get to finish. It returns 0 for a model without a
// gatewayRef.
func DrainSeconds(ref *workloadv1alpha1.GatewayReference) int32 {
	if ref == nil {
		return 0
	}
	return max(0, ptr.Deref(ref.DrainSeconds, defaultDrainSeconds))
}

// DrainLimit returns the longest time that a drain waits for the in-flight requests that proxy Pods report. It returns
// 0 if the drain ignores the reports, because draining is turned off or maxDrainSeconds is not above drainSeconds.
func DrainLimit(ref *workloadv1alpha1.GatewayReference) time.Duration {
	if ref == nil || ref.MaxDrainSeconds == nil && DrainSeconds(ref) == 0 {
		return 0
	}
	if most := ptr.Deref(ref.MaxDrainSeconds, defaultMaxDrainSeconds); most > DrainSeconds(ref) {
		return time.Duration(most) * time.Second
	}
	return 0
}

// DrainingNodes returns the nodes that a ModelServing's status tracks as being drained, including the nodes that
// replicas are being moved off.
func DrainingNodes(st *workloadv1alpha1.ModelServingStatus) (nodes []string) {
	for i := range st.Drains {
		nodes = append(nodes, st.Drains[i].Node)
	}
	for _, s := range st.StandIns {
		if s.Node != "" {
			nodes = append(nodes, s.Node)
		}
	}
	return nodes
}

// RemovalReasonReplacement is the reason in status.removals for a replica whose replacement has taken over, and for a replacement that
// is no longer needed.
const RemovalReasonReplacement = "StandIn"
