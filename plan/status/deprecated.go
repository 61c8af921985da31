package status

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/route"
)

// OfPods is the former name of DiagnosePods.
//
// Deprecated: Use [DiagnosePods].
func OfPods(pods []*corev1.Pod) (reason, message string, passing bool) { return DiagnosePods(pods) }

// WholeSince is the former name of AllAvailableSince.
//
// Deprecated: Use [AllAvailableSince].
func WholeSince(st *workloadv1alpha1.ModelServingStatus) time.Time { return AllAvailableSince(st) }

// Invalid is the former name of InvalidSpec.
//
// Deprecated: Use [InvalidSpec].
func Invalid(ms *workloadv1alpha1.ModelServing, message string, now time.Time) (workloadv1alpha1.ModelServingStatus, []action.Event) {
	return InvalidSpec(ms, message, now)
}

// Settle is the former name of WithFaults.
//
// Deprecated: Use [WithFaults].
func Settle(ms *workloadv1alpha1.ModelServing, planned workloadv1alpha1.ModelServingStatus, faults []action.Fault, routed route.Output, now time.Time) (workloadv1alpha1.ModelServingStatus, []action.Event) {
	return WithFaults(ms, planned, faults, routed, now)
}

// Replicas is the former name of FormatReplicas.
//
// Deprecated: Use [FormatReplicas].
func Replicas(n int) string { return FormatReplicas(n) }
