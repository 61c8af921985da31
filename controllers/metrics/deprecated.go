package metrics

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// Presented is the former name of SetCertificateExpiry.
//
// Deprecated: Use [SetCertificateExpiry].
func Presented(notAfter time.Time) { SetCertificateExpiry(notAfter) }

// Wrote is the former name of RecordWrite.
//
// Deprecated: Use [RecordWrite].
func Wrote(a action.Action, kind string) { RecordWrite(a, kind) }

// Failed is the former name of RecordWriteFailure.
//
// Deprecated: Use [RecordWriteFailure].
func Failed(f action.Fault, kind string) { RecordWriteFailure(f, kind) }

// Planned is the former name of ObservePlan.
//
// Deprecated: Use [ObservePlan].
func Planned(controller string, took time.Duration) { ObservePlan(controller, took) }

// Passed is the former name of ObservePass.
//
// Deprecated: Use [ObservePass].
func Passed(controller string, took time.Duration) { ObservePass(controller, took) }

// Report is the former name of ReportStatus.
//
// Deprecated: Use [ReportStatus].
func Report(ms *workloadv1alpha1.ModelServing, status *workloadv1alpha1.ModelServingStatus) {
	ReportStatus(ms, status)
}

// Recovered is the former name of RecordRecoveries.
//
// Deprecated: Use [RecordRecoveries].
func Recovered(ms *workloadv1alpha1.ModelServing, before, after []workloadv1alpha1.RecoveryStatus) {
	RecordRecoveries(ms, before, after)
}

// Forget is the former name of DeleteModelServing.
//
// Deprecated: Use [DeleteModelServing].
func Forget(name types.NamespacedName) { DeleteModelServing(name) }
