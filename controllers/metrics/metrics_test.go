package metrics_test

import (
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/metrics"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
)

// collected fails the test unless the metrics with these names have the series of want.
func collected(t *testing.T, want string, names ...string) {
	t.Helper()
	if err := testutil.GatherAndCompare(crmetrics.Registry, strings.NewReader(want), names...); err != nil {
		t.Error(err)
	}
}

func TestSeriesAreDeletedWithTheModelServing(t *testing.T) {
	since := metav1.NewTime(time.Unix(1_800_000_000, 0))
	ms := gangwaytesting.MakeModelServing("ms").Replicas(4).Obj()
	status := &workloadv1alpha1.ModelServingStatus{
		AvailableReplicas: 3, UpdatedReplicas: 2,
		OpenRequests: []workloadv1alpha1.OpenRequestsStatus{{Count: 2}, {Count: 3}},
		Conditions: []metav1.Condition{
			{Type: workloadv1alpha1.ConditionUpdateInProgress, Status: metav1.ConditionTrue},
			{
				Type: workloadv1alpha1.ConditionGangSchedulingReady, Status: metav1.ConditionFalse,
				Reason: workloadv1alpha1.ReasonGangPending, LastTransitionTime: since,
			},
		},
	}
	names := []string{
		"gangway_modelserving_groups_desired", "gangway_modelserving_groups_available", "gangway_modelserving_groups_updated",
		"gangway_modelserving_rollout_in_progress", "gangway_modelserving_gang_pending_since_timestamp_seconds",
		"gangway_modelserving_draining_requests", "gangway_modelserving_drain_timeouts_total",
	}
	metrics.ReportStatus(ms, status)
	collected(t, `
# HELP gangway_modelserving_drain_timeouts_total Number of Pods that still had open requests when `+"`maxDrainSeconds`"+` expired.
# TYPE gangway_modelserving_drain_timeouts_total counter
gangway_modelserving_drain_timeouts_total{name="ms",namespace="default"} 0
# HELP gangway_modelserving_draining_requests Number of open requests that are delaying deletions and in-place updates.
# TYPE gangway_modelserving_draining_requests gauge
gangway_modelserving_draining_requests{name="ms",namespace="default"} 5
# HELP gangway_modelserving_gang_pending_since_timestamp_seconds Unix time at which a gang became unschedulable. The series is absent if no gang is pending.
# TYPE gangway_modelserving_gang_pending_since_timestamp_seconds gauge
gangway_modelserving_gang_pending_since_timestamp_seconds{name="ms",namespace="default"} 1.8e+09
# HELP gangway_modelserving_groups_available Number of ServingGroups whose Pods all exist and are Ready.
# TYPE gangway_modelserving_groups_available gauge
gangway_modelserving_groups_available{name="ms",namespace="default"} 3
# HELP gangway_modelserving_groups_updated Number of ServingGroups that run the update revision.
# TYPE gangway_modelserving_groups_updated gauge
gangway_modelserving_groups_updated{name="ms",namespace="default"} 2
# HELP gangway_modelserving_groups_desired Number of ServingGroups that the spec requires.
# TYPE gangway_modelserving_groups_desired gauge
gangway_modelserving_groups_desired{name="ms",namespace="default"} 4
# HELP gangway_modelserving_rollout_in_progress Equals 1 while a rollout is in progress or paused, and 0 otherwise.
# TYPE gangway_modelserving_rollout_in_progress gauge
gangway_modelserving_rollout_in_progress{name="ms",namespace="default"} 1
`, names...)

	status.Conditions = nil
	metrics.ReportStatus(ms, status)
	collected(t, "", "gangway_modelserving_gang_pending_since_timestamp_seconds")

	metrics.DeleteModelServing(types.NamespacedName{Namespace: "default", Name: "ms"})
	collected(t, "", names...)
}

func TestEachRecoveryIsCountedOnce(t *testing.T) {
	metrics.ResetCounters()
	at := func(s int64) metav1.Time { return metav1.NewTime(time.Unix(s, 0)) }
	ms := gangwaytesting.MakeModelServing("ms").RecoveryPolicy(workloadv1alpha1.RecoverServingGroup).Obj()
	before := []workloadv1alpha1.RecoveryStatus{
		{Group: "ms-0", Count: 1, LastRecoveryTime: at(100)},
		{Group: "ms-1", RoleID: "decode-0", Count: 1, LastRecoveryTime: at(100)},
	}
	after := []workloadv1alpha1.RecoveryStatus{
		{Group: "ms-0", Count: 2, LastRecoveryTime: at(120)},
		{Group: "ms-1", RoleID: "decode-0", Count: 1, LastRecoveryTime: at(100)},
		{Group: "ms-1", RoleID: "decode-1", Count: 1, LastRecoveryTime: at(120)},
	}
	metrics.RecordRecoveries(ms, before, after)
	metrics.RecordRecoveries(ms, after, after[:1])
	collected(t, `
# HELP gangway_recoveries_total Number of ServingGroups and role replicas recreated after a failure, by recovery policy.
# TYPE gangway_recoveries_total counter
gangway_recoveries_total{policy="ServingGroupRecreate"} 2
`, "gangway_recoveries_total")
}

func TestWritesAreCountedByVerbKindAndReason(t *testing.T) {
	metrics.ResetCounters()
	a := action.Action{Verb: action.Create, Object: &corev1.Pod{}, Reason: "ScaleUp"}
	metrics.RecordWrite(a, "Pod")
	metrics.RecordWrite(a, "Pod")
	metrics.RecordWriteFailure(action.Fault{Action: a, Kind: action.QuotaExceeded}, "Pod")
	collected(t, `
# HELP gangway_write_failures_total Number of failed API server writes. The `+"`fault=Overwritten`"+` label means that an admission webhook or policy reverted the write.
# TYPE gangway_write_failures_total counter
gangway_write_failures_total{fault="QuotaExceeded",kind="Pod",verb="Create"} 1
# HELP gangway_writes_total Number of objects created, updated, or deleted. The counter does not increase while the cluster is unchanged.
# TYPE gangway_writes_total counter
gangway_writes_total{kind="Pod",reason="ScaleUp",verb="Create"} 2
`, "gangway_writes_total", "gangway_write_failures_total")
}

func TestOnlyAFailedDownloadCountsAsARollout(t *testing.T) {
	defer metrics.DeleteModelServing(types.NamespacedName{Namespace: "default", Name: "ms"})
	for reason, want := range map[string]string{workloadv1alpha1.ReasonWeightsPending: "0", workloadv1alpha1.ReasonWeightsFailed: "1"} {
		metrics.ReportStatus(gangwaytesting.MakeModelServing("ms").Obj(), &workloadv1alpha1.ModelServingStatus{
			Conditions: []metav1.Condition{{Type: workloadv1alpha1.ConditionUpdateInProgress, Status: metav1.ConditionTrue, Reason: reason}},
		})
		collected(t, `
# HELP gangway_modelserving_rollout_in_progress Equals 1 while a rollout is in progress or paused, and 0 otherwise.
# TYPE gangway_modelserving_rollout_in_progress gauge
gangway_modelserving_rollout_in_progress{name="ms",namespace="default"} `+want+"\n", "gangway_modelserving_rollout_in_progress")
	}
}
